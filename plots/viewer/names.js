/* The names of nodes and processes, as the scenario and the algorithms give them. */

function indexNames(run) {
    run.placeOf = new Map(); /* node -> name of its place */
    run.processNames = new Map(); /* "node,process" -> [{ since, name }]: children use an index one after the other */
    run.namesakes = new Map(); /* name -> node -> the indices of the processes with that name */
    for (const { node, process, since, name } of run.about.names ?? []) {
        const key = `${node},${process}`;
        if (process < 0) {
            run.placeOf.set(node, name);
        } else {
            run.processNames.set(key, [...run.processNames.get(key) ?? [], { since, name }]);
            const nodes = run.namesakes.get(name) ?? new Map();
            run.namesakes.set(name, nodes.set(node, (nodes.get(node) ?? new Set()).add(process)));
        }
    }
    /* Fields that give their node a role if they are not 0, or whose values are roles. */
    run.roleFields = run.fields.filter((field) => field.role || (field.values && !field.array));
}

/* Locks know a process by its number in the scenario, calls by its index on the node. Processes of the scenario are
 * listed in their order, children with their number. Without that, see export_process_index() in sim/export/names.c. */
function indexOfClient(run, node, number, index) {
    const record = run.number[index] ?? Infinity;
    const child = (run.about.names ?? []).findLast((name) => name.node === node && name.number === number && name.since <= record);
    if (child) {
        return child.process;
    }
    const all = (run.about.names ?? []).filter(({ process, since }) => process >= 0 && since === 0);
    return all[number]?.process ?? (all.length > 0 ? all.filter((name) => name.node === node).length + number - all.length : number);
}

/* The index of the process of a PROCESS record. Its name can be that of another process, too. */
const processOfRecord = (run, index) =>
    indexOfClient(run, run.node[index], Number(fieldOf(run, index, 'process')), index);

/* The index of the process that has made a note, or undefined. The note about a kill() of an
 * unknown name has client 0, but begins with no name. */
function processOfNote(run, index) {
    const { client } = run.what[run.whatOf[index]], node = run.node[index];
    const process = client === undefined ? undefined : indexOfClient(run, node, client, index);
    const isOwn = bodyOf(run, index).startsWith(`${nameOfProcess(run, node, process, index)}: `);
    return isOwn ? process : undefined;
}

/* From here on, all spans of processes have their index. */
function indexClients(run) {
    const { spans } = run;
    for (let i = 0; i < spans.count; i++) {
        if (['waits', 'holds'].includes(run.about.spanKinds[spans.kind[i]]) && spans.client[i] >= 0) {
            spans.client[i] = indexOfClient(run, spans.node[i], spans.client[i], spans.from[i]);
        }
    }
}

function namesOnNode(run, node) {
    return [...run.processNames].filter(([key]) => key.startsWith(`${node},`)).flatMap(([, names]) => names.map(({ name }) => name));
}

/* The names that the scenario gives to the processes of a node. dasim calls the others p1, p2, ... */
const givenNames = (run, node) => namesOnNode(run, node).filter((name) => !/^p\d+$/.test(name));

const nameOfNode = (node) => (node < 0 ? 'the network' : `n${node}`);

/* The name that the process has at the record. */
function nameOfProcess(run, node, process, index = run.count) {
    const number = run.number[index] ?? Infinity;
    return run.processNames.get(`${node},${process}`)?.findLast(({ since }) => since <= number)?.name ?? `process ${process}`;
}

/* As in the summary: "b on node 2" if another node has a b; "b (process 1)" if its own node has
 * another one. */
function distinctName(run, node, process, name) {
    const nodes = run.namesakes.get(name), own = nodes?.get(node);
    return !own ? name : name + (own.size > 1 ? ` (process ${process})` : '') +
        (nodes.size > 1 ? ` on node ${node}` : '');
}

/* The name for a sentence. A label needs only nameOfProcess(), because it has its own place. */
const processInSentence = (run, node, process, index) =>
    distinctName(run, node, process, nameOfProcess(run, node, process, index));

/* The name of the child that has started before the record. The next child can get its index
 * directly after the record. */
function nameOfAwaitedChild(run, node, process, index) {
    const names = run.processNames.get(`${node},${process}`);
    const name = names?.findLast(({ since }) => since < run.number[index])?.name;
    return distinctName(run, node, process, name ?? `process ${process}`);
}

/* The name of the child that starts after the record. */
function labelOfChild(run, node, process, index) {
    const names = run.processNames.get(`${node},${process}`);
    return names?.find(({ since }) => since >= run.number[index])?.name ?? `process ${process}`;
}

const nameOfChild = (run, node, process, index) =>
    distinctName(run, node, process, labelOfChild(run, node, process, index));

/* No record says whether the only process of a node has made a request, or a workload or a fault. So the text of the scenario must. */
function hasOnlyProcesses(run) {
    const text = run.about.files?.[0]?.text;
    return text !== undefined && !/\b(workload|request)\b/.test(text.replace(/--.*/g, ''));
}

/* The name of the process that is the client of a lock. NULL: it has no name in the scenario, or the client need not be a process. */
function nameOfClient(run, { node, client, since }, nameOf = processInSentence) {
    const isNamed = client >= 0 ||
        (givenNames(run, node).length === 1 && namesOnNode(run, node).length === 1 && hasOnlyProcesses(run));
    return isNamed ? nameOf(run, node, Math.max(client, 0), since) : null;
}

/* The reason of a violation names processes as "left (line 3)", or at the beginning of a clause.
 * It can add the words of distinctName(). */
function namesProcess(reason, name, node, process) {
    const bare = reason.replaceAll(`${name} (process ${process})`, () => name)
        .replaceAll(`${name} on node ${node} `, () => `${name} `);
    const isSubject = (clause) => clause.startsWith(`${name} `) &&
        !/^ (\(process|on node) \d/.test(clause.slice(name.length));
    return ` ${bare}`.includes(` ${name} (line `) ||
        bare.split('; ').some((clause) => isSubject(clause.replace(/^at \S+ \S+ /, '')));
}

/* A link, or several of them: an end of -1 stands for any node. */
function linkInWords(from, to, nameOf = (node) => `node ${node}`) {
    const ends = [from >= 0 && `from ${nameOf(from)}`, to >= 0 && `to ${nameOf(to)}`].filter(Boolean);
    return [ends.length === 2 ? 'the link' : 'all links', ...ends].join(' ');
}

/* "a, b and c" */
function listWords(words) {
    return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words[words.length - 1]}`;
}

/* "node 3", "nodes 1 and 2", "all nodes", "12 nodes" */
function nodesInWords(run, nodes) {
    const all = [...new Set(nodes)].sort((a, b) => a - b);
    if (all.length === run.nodes && all.length > 3) {
        return 'all nodes';
    }
    return all.length === 1 ? `node ${all[0]}` : all.length > 6 ? `${all.length} nodes` : `nodes ${listWords(all)}`;
}

/* The same with the short names of the diagram: "n1, n2 and n4". `max`: the number of nodes that "all"
 * stands for. */
function shortNames(run, nodes, max = run.nodes) {
    const all = [...new Set(nodes)].sort((a, b) => a - b);
    return all.length === max && max > 2 ? 'all' : all.length > 5 ? `${all.length} nodes` : listWords(all.map(nameOfNode));
}

/* The fields of pages have an entry for each object, but only the first ones are used if objects share a page. */
function objectsPerPage(run) {
    const params = run.about.stack.find(({ service }) => service === 'memory')?.params ?? [];
    const valueOf = (name) => params.find((param) => param.name === name)?.value;
    return Math.floor(valueOf('page_size') / valueOf('object_size')) || 1;
}

/* The roles of a node after the record: "coordinator", "leader", "token_holder", "uncertain". */
function rolesAt(run, node, index) {
    if (run.roleFields.length === 0) {
        return [];
    }
    const state = stateAt(run, node, index), roles = [];
    for (const field of run.roleFields) {
        const values = state.values.subarray(field.slot, field.slot + field.count);
        if (field.role && values.some((value) => value !== 0)) {
            roles.push(field.role);
        } else if (field.values?.[values[0]] && !field.role) {
            roles.push(field.values[values[0]]);
        }
    }
    return [...new Set(roles)];
}

const capitalised = (text) => text.charAt(0).toUpperCase() + text.slice(1);
const inWords = (name) => name.replaceAll('_', ' ');

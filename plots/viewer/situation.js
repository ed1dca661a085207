/* What nodes do after a record, for the stage: who waits, holds, leads, has crashed, and what is wrong. */

/*
 * { index, nodes, rivals, conflicts, cycle, groups, cuts }
 * nodes: for each node { word, fill, ink, roles, facts, isBad }
 * rivals: nodes that hold the same resource, or lead, although only one may
 * conflicts: pairs of these nodes
 * cycle: [waiting node, node for which it waits] of a deadlock
 * groups: the group of each node in a partition, or null
 * cuts: the faults that cut links
 */
function situationAt(run, index, at = run.at[index]) {
    if (run.situation?.index !== index || run.situation.at !== at || run.situation.paper !== colours.paper) {
        run.situation = { index, at, paper: colours.paper, ...makeSituation(run, index, at) };
    }
    return run.situation;
}

function makeSituation(run, index, at) {
    const { waiting, holders } = waitsAt(run, index, at), nodes = Array.from({ length: run.nodes }, () => ({ word: '', roles: [], facts: [], isBad: false }));
    const set = (node, word, fill, ink) => Object.assign(nodes[node], { word, fill, ink });
    const numbers = (spans, node) => (run.about.resources > 1 ? ` ${[...new Set(spans.filter((span) => span.node === node).map((span) => span.resource))].join(', ')}` : '');
    waiting.filter((span) => span.kind !== 'call' || run.calls.get(span.since)?.hasWaited).forEach((span) => set(span.node, span.kind === 'waits' ? `waits${numbers(waiting, span.node)}` : 'waits', colours.wait, '#1b1f24'));
    const onlyReads = (node) => holders.every((span) => span.node !== node || span.reads);
    holders.forEach((span) => set(span.node, `${onlyReads(span.node) ? 'reads' : 'holds'}${numbers(holders, span.node)}`, colours.hold, colours['on-hold']));
    const active = run.faults.filter((fault) => fault.from <= index && (fault.lasts || index < fault.to));
    active.filter((fault) => fault.what === 'down' || fault.what === 'paused').forEach((fault) =>
        set(fault.node, fault.what, fault.what === 'down' ? colours.down : colours.paused, colours.paper));
    if (run.nodes <= NODES_WITH_ROLES) {
        nodes.forEach((node, n) => {
            const isUnknown = at > run.at[index] && changesInGap(run, n, index);
            node.roles = node.word === 'down' ? [] : rolesAt(run, n, index).filter((role) => !isUnknown || rolesAt(run, n, index + 1).includes(role));
            node.facts = isUnknown ? [] : factsAt(run, n, index);
        });
    }
    /* A node can step down before it names another leader; only its state shows that. */
    const isInState = run.nodes <= NODES_WITH_ROLES && run.roleFields.some((field) => field.values?.includes('leader'));
    (isInState ? [] : spansAt(run, 'leads', index, at)).forEach(({ node }) => nodes[node].roles.includes('leader') || nodes[node].roles.unshift('leader'));
    const wrong = wrongAt(run, index, holders);
    wrong.rivals.forEach((node) => { nodes[node].isBad = true; });
    wrong.cycle.forEach(([node]) => { nodes[node].isBad = true; });
    return { nodes, ...wrong, groups: active.find((fault) => fault.what === 'partition')?.groups ?? null,
        cuts: active.filter((fault) => fault.what === 'cut') };
}

const NODES_WITH_ROLES = 64;

/* The term that the node has named last; null if that record is not in the page. */
function termAt(run, node, index) {
    const named = run.events.subarray(run.eventStart[node], run.eventStart[node + 1])
        .findLast((i) => i <= index && run.kind[i] === KIND.INDICATION && run.what[run.whatOf[i]].label === 'LEADER');
    return named === undefined ? null : fieldOf(run, named, 'term');
}

/* Pairs of nodes that are in conflict. Each entry is joined to its last rival before it, or else to its first one: a line for
 * every pair would hide the stage. */
function conflictsAmong(entries, areInConflict) {
    const pairs = entries.flatMap((entry, i) => {
        const isRival = (other) => other.node !== entry.node && areInConflict(entry, other);
        const rival = entries.findLast((other, k) => k < i && isRival(other)) ?? entries.find(isRival);
        return rival ? [[entry.node, rival.node].sort((a, b) => a - b)] : [];
    });
    return [...new Map(pairs.map((pair) => [pair.join(), pair])).values()];
}

function conflictsOfLeaders(run, index) {
    const leaders = leadersAt(run, index).map(({ node }) => ({ node, term: termAt(run, node, index) }));
    return conflictsAmong(leaders, (a, b) => a.term !== null && a.term === b.term);
}

/* A violation is shown from its record until the nodes are correct again. */
function wrongAt(run, index, holders) {
    const has = (property) => run.violations.some((v) => v.property === property && v.index <= index);
    const ofHolders = has('mutual_exclusion') || has('fencing_safe') ? conflictsAmong(holders, areRivals) : [];
    const conflicts = ofHolders.length === 0 && has('one_leader_per_term') ? conflictsOfLeaders(run, index) : ofHolders;
    return { conflicts, rivals: [...new Set(conflicts.flat())], rivalsWord: ofHolders.length > 0 ? 'both hold it' : 'both lead',
        cycle: has('no_deadlock') ? deadlockAt(run, index).map(({ client, blocker }) => [client.node, blocker.node]) : [] };
}

/* ------------------------------------------------------------------------------------- facts */

/* Short texts below a node: its copies of shared objects; for an algorithm of the scenario, the value that
 * changed last. */
function factsAt(run, node, index) {
    if (!hasVolatileState(run, node, index)) {
        return [];
    }
    const component = run.about.stack[run.about.stack.length - 1];
    if (component.service === 'memory') {
        return copiesAt(run, node, index);
    }
    const isOfScenario = [...component.state, ...component.stable].every((field) => !field.help);
    return isOfScenario ? lastChange(run, component, node, index) : [];
}

/* The first three different objects that clients access. */
function firstObjectsUsed(run) {
    const used = new Set();
    for (let i = 0; i < run.count && used.size < 3; i++) {
        if (run.kind[i] === KIND.REQUEST && serviceOf(run, i) === 'memory' && fieldOf(run, i, 'object') !== undefined) {
            used.add(Number(fieldOf(run, i, 'object')));
        }
    }
    return [...used];
}

/* There is room for three objects. Those that a violation names come first, then those that are used. */
function copiesShown(run, count) {
    const named = run.violations.flatMap(({ reason }) => [...(reason ?? '').matchAll(/\b(object|page) (\d+)/g)])
        .map(([, word, number]) => Number(number) * (word === 'page' ? objectsPerPage(run) : 1));
    run.objectsUsed ??= count > 3 ? firstObjectsUsed(run) : [];
    return [...new Set([...named, ...run.objectsUsed, 0, 1, 2])].filter((object) => object < count).slice(0, 3).sort((a, b) => a - b);
}

function copiesAt(run, node, index) {
    const [value, valid] = ['value', 'valid'].map((name) => run.fields.find((field) => field.name === name && field.owner === run.about.stack.at(-1)));
    /* Only the role shows what `valid` means: in a memory of the user, it can be about other nodes. */
    if (!value || value.count < run.about.resources || (valid && valid.role !== 'reader')) {
        return [];
    }
    const state = stateAt(run, node, index);
    return copiesShown(run, run.about.resources).map((i) => {
        const hasCopy = !valid || state.values[valid.slot + Math.floor(i / objectsPerPage(run))] !== 0;
        return `${run.about.resources > 1 ? `object ${i}` : 'value'}: ${hasCopy ? slotValue(value, value.slot + i, state) : 'no copy'}`;
    });
}

function lastChange(run, component, node, index) {
    const { start, slot } = run.changes, fields = run.fields.filter((field) => field.owner === component && !field.array && !field.values && field.type !== 'time');
    for (let i = changesUpTo(run, node, index) - 1, from = Math.max(start[node], i - 40); i >= from; i--) {
        const field = fields.find((candidate) => candidate.slot === slot[i]);
        if (field?.type === 'bool') {
            return [`${stateAt(run, node, index).values[field.slot] ? '' : 'not '}${inWords(field.name)}`];
        }
        if (field) {
            return [`${inWords(field.name)} ${slotValue(field, field.slot, stateAt(run, node, index))}`];
        }
    }
    return [];
}

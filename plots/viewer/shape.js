/*
 * Where nodes stand on the stage. The links decide: if all of them end at one node, it
 * stands in the middle of a star; if they form a tree, its levels are rows; all others form a ring.
 * Positions are from -1 to 1.
 */

const LINKS_MAX = 5000;

/* [a, b] for each link, a < b. With routing, these are the links of the topology; otherwise those that messages have used. */
function findLinks(run) {
    const { neighbours } = run.about, pairs = new Set();
    if (neighbours) {
        return neighbours.flatMap((others, a) => others.filter((b) => a < b).map((b) => [a, b])).slice(0, LINKS_MAX);
    }
    for (let m = 0; m < run.messageSend.length && pairs.size < LINKS_MAX; m++) {
        const a = run.node[run.messageSend[m]], b = run.peer[run.messageSend[m]];
        if (a !== b && b >= 0 && run.what[run.whatOf[run.messageEnd[m]]]?.reason !== 'no link') {
            pairs.add(Math.min(a, b) * run.nodes + Math.max(a, b));
        }
    }
    return [...pairs].map((pair) => [Math.floor(pair / run.nodes), pair % run.nodes]);
}

/* The number of links from each node to this one; -1: there is no path. */
function distancesTo(neighbours, to) {
    const distances = new Int16Array(neighbours.length).fill(-1), found = [to];
    distances[to] = 0;
    for (const node of found) { /* also visits those that it adds */
        for (const other of neighbours[node].filter((candidate) => distances[candidate] < 0)) {
            distances[other] = distances[node] + 1;
            found.push(other);
        }
    }
    return distances;
}

/* The nodes that a message passes, with both ends. As in sim/kernel/routes.c, the lowest ID decides between equal paths. */
function routeOf(run, from, to) {
    const { neighbours } = run.about, route = [from];
    if (neighbours?.length > 0) {
        const distances = (run.distances ??= [])[to] ??= distancesTo(neighbours, to);
        for (let left = distances[from] - 1; left > 0; left--) {
            route.push(neighbours[route.at(-1)].find((node) => distances[node] === left));
        }
    }
    return [...route, to];
}

function ringOf(nodes, start = -Math.PI / 2) {
    return nodes.map((node, i) => {
        const angle = start + 2 * Math.PI * i / nodes.length;
        return [node, Math.cos(angle), Math.sin(angle)];
    });
}

/* The order of a ring in which each node exchanges messages with its neighbours only, or null. */
function cycleOf(near, count) {
    const order = [0], seen = new Set(order);
    if (near.some((others) => others.size !== 2)) {
        return null;
    }
    for (let node = 0; order.length < count;) {
        node = [...near[node]].sort((a, b) => a - b).find((other) => !seen.has(other));
        if (node === undefined) {
            return null;
        }
        order.push(node);
        seen.add(node);
    }
    return order;
}

/* Rows from the root (node 0) down; each node is above the middle of its children. Null: no tree, or a line,
 * which has more room as an open ring. */
function treeOf(near, count) {
    const parent = new Map([[0, -1]]), levels = [[0]];
    while (levels[levels.length - 1].length > 0) {
        levels.push(levels[levels.length - 1].flatMap((node) => [...near[node]].sort((a, b) => a - b)
            .filter((other) => !parent.has(other) && parent.set(other, node))));
    }
    levels.pop();
    if (parent.size < count || levels.length < 3 || levels.length === count) {
        return null;
    }
    const x = new Map();
    let leaves = 0;
    const visit = (node) => {
        const children = [...near[node]].filter((other) => parent.get(other) === node).sort((a, b) => a - b);
        children.forEach(visit);
        x.set(node, children.length > 0 ? (x.get(children[0]) + x.get(children[children.length - 1])) / 2 : leaves++);
    };
    visit(0);
    return levels.flatMap((nodes, level) => nodes.map((node) =>
        [node, 2 * x.get(node) / Math.max(1, leaves - 1) - 1, 2 * level / (levels.length - 1) - 1]));
}

/* run.positions[node] = [x, y] */
function indexPositions(run) {
    const count = run.nodes, links = findLinks(run), near = Array.from({ length: count }, () => new Set());
    for (const [a, b] of links) {
        near[a].add(b);
        near[b].add(a);
    }
    const all = [...Array(count).keys()], hub = links.length > 2 ? all.find((node) => near[node].size === links.length) : undefined;
    let placed;
    if (count === 1) {
        placed = [[0, 0, 0]];
    } else if (count === 2) {
        placed = [[0, -0.75, 0], [1, 0.75, 0]];
    } else if (count === 3) {
        placed = [[0, 0, -1], [1, -1, 1], [2, 1, 1]];
    } else if (hub !== undefined) {
        placed = [[hub, 0, 0], ...ringOf(all.filter((node) => node !== hub), count === 4 ? Math.PI / 2 : -Math.PI / 2)];
    } else {
        placed = (links.length === count - 1 && treeOf(near, count)) || ringOf(cycleOf(near, count) ?? all);
    }
    /* A ring of three nodes does not fill its square. */
    const ys = placed.map(([, , y]) => y), top = Math.min(...ys), height = Math.max(...ys) - top;
    run.links = links;
    run.positions = [];
    placed.forEach(([node, x, y]) => { run.positions[node] = [x, height > 0 ? 2 * (y - top) / height - 1 : 0]; });
}

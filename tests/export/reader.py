"""Reads a native trace by what sim/export/README.md says, with nothing of dasim: prints a line for
each record as JSON, then the last value of each declared field that is not 0. With a second argument,
prints only the file of this name that the trace contains."""
import json
import struct
import subprocess
import sys

KINDS = ("BOOT CRASH PAUSE RESUME SEND RECEIVE LOST TIMER REQUEST INDICATION SLOW CLOCK LINKS CHECK "
         "NOTE CLIENT PROCESS").split()
SEND, RECEIVE, LOST, CHECK = (KINDS.index(kind) for kind in "SEND RECEIVE LOST CHECK".split())
PER_NODE, PER_RESOURCE, PER_BOTH = 0xFFFFFF01, 0xFFFFFF02, 0xFFFFFF03
AFTER = 0xFFFFFFFF
FORMATS = "BBHIQiqIqq"  # of module struct, for each dasim_type


class Bytes:
    def __init__(self, data):
        self.data, self.at = data, 0

    def number(self):
        value = shift = 0
        while True:
            byte = self.data[self.at]
            self.at += 1
            value |= (byte & 0x7F) << shift
            shift += 7
            if byte < 0x80:
                return value

    def signed(self):
        return unfold(self.number())

    def take(self, size):
        self.at += size
        return self.data[self.at - size:self.at]

    def text(self):
        return self.take(self.number()).decode()

    def items(self, item):
        return [item() for _ in range(self.number())]

    def left(self):
        return self.at < len(self.data)


def unfold(value):
    return value // 2 if value % 2 == 0 else -(value + 1) // 2


def frames(data):
    assert data[:16] == b"dasim trace 10\n\0"
    at, checksum = 16, 0
    while at < len(data):
        magic, kind, raw, packed, first, count, previous = struct.unpack_from("<4sIIIQII", data, at)
        assert magic == b"DTRF" and previous == checksum
        contents = subprocess.run(["zstd", "-dcq"], input=data[at + 32:at + 32 + packed],
                                  stdout=subprocess.PIPE, check=True).stdout
        assert len(contents) == raw
        yield kind, first, count, Bytes(contents)
        checksum, = struct.unpack_from("<I", data, at + 32 + packed)
        at += 32 + packed + 8


def fields(b):
    names = "name type offset count stride role help used values".split()
    return b.items(lambda: dict(zip(names, (b.text(), b.number(), b.number(), b.number(), b.number(),
                                            b.text(), b.text(), b.text(), b.items(b.text)))))


def messages(b):
    return b.items(lambda: (b.text(), b.number(), b.number(), b.text(), fields(b), b.text())[0])


def operations(b):
    return dict(b.items(lambda: (b.number(), (b.text(), fields(b))[0])))


def component(b):
    c = {key: b.text() for key in ("name", "title", "reference", "service")}
    c["other_services"] = b.items(b.text)
    c["uses"] = b.items(lambda: (b.text(), b.number()))
    c["given"], c["offered"], c["assumes"] = b.number(), b.number(), b.number()
    c["promises"] = b.items(b.text)
    c["messages"], requests, indications = messages(b), messages(b), messages(b)
    c["blocks"] = {"": fields(b), "stable ": fields(b)}
    c["params"] = b.items(lambda: (b.text(), b.number(), b.signed(), b.signed(), b.signed(), b.text()))
    c["timers"] = b.items(b.text)
    c["REQUEST"], c["INDICATION"] = operations(b), operations(b)
    c["REQUEST"].update(enumerate(requests, 64))
    c["INDICATION"].update(enumerate(indications, 64))
    return c


def file(b):
    name, size, is_kept = b.text(), b.number(), b.number()
    return name, b.take(size) if is_kept else None


class Trace:
    def __init__(self, b):
        self.scenario, self.question, self.settings = b.text(), b.text(), b.text()
        self.seed, self.warm_up = b.number(), b.signed()
        self.expectations = b.items(lambda: (b.text(), b.number()))
        self.nodes, self.resources, self.clocks, self.states = (b.number() for _ in range(4))
        self.components = b.items(lambda: component(b))
        self.processes, self.together, self.duration = b.number(), b.number(), b.signed()
        self.files = b.items(lambda: file(b))
        self.latencies = b.items(b.number)
        assert len(self.latencies) == (self.nodes ** 2 if self.nodes <= 32 else 0)
        assert b.number() <= len(self.components)
        assert not b.left()
        self.sent, self.node_of = {}, {}
        self.values, self.size = [], 0  # name, format and offset of each value; bytes of a node
        for c in self.components:
            for kind, block in c["blocks"].items():
                self.add_block("%s %s" % (c["name"], kind), block)
        self.memory = [bytearray(self.size) for _ in range(self.nodes)]
        self.handling = None

    def add_block(self, prefix, block):
        end = extent = 0
        for f in block:
            form = "<" + FORMATS[f["type"]]
            size = struct.calcsize(form)
            many = {PER_NODE: self.nodes, PER_RESOURCE: self.resources,
                    PER_BOTH: self.nodes * self.resources}.get(f["count"], f["count"] or 1)
            first = -(-end // size) * size if f["offset"] == AFTER else f["offset"]
            offsets = [first + i * (f["stride"] or size) for i in range(many)]
            self.values += [("%s%s[%d]" % (prefix, f["name"], i), form, self.size + offset)
                            for i, offset in enumerate(offsets)]
            end = offsets[-1] + size
            extent = max(extent, end)
        self.size += -(-extent // 4) * 4

    def type_name(self, kind, component, number):
        c, kind = self.components[component], KINDS[kind]
        if kind in ("SEND", "RECEIVE", "LOST"):
            return c["messages"][number]
        if kind == "TIMER":
            return c["timers"][number]
        return c[kind][number] if kind in ("REQUEST", "INDICATION") else None

    def changes(self, b):
        index = -1
        while step := b.number():
            index += step
            old, = struct.unpack_from("<I", self.memory[self.handling], 4 * index)
            struct.pack_into("<I", self.memory[self.handling], 4 * index, (old + b.signed()) % 2**32)

    def locks(self, b):
        first = 0
        for _ in range(b.number()):
            client, node, resource = b.number() // 2 - 1, b.number(), b.number()
            first, length = first + b.signed(), b.number()
            assert client < self.processes and resource < self.resources
            assert self.node_of[first] == self.node_of[first + length] == node

    def records(self, first, count, b):
        shapes = b.items(lambda: (b.number(), b.number(), b.number()))
        at, clocked = b.number(), b.number()
        shape, time, cause, local, nodes, peers, bodies, changed = (
            Bytes(b.take(b.number())) for _ in range(8))
        assert not b.left()
        ahead = told = 0
        for number in range(first, first + count):
            what, kind_type, size = shapes[shape.number()]
            kind, component, reason = what & 255, what >> 8 & 255, what >> 16 & 255
            at += 0 if kind == SEND else time.number()
            back = cause.number()
            if number - first >= clocked:
                ahead += local.signed()
            if kind == RECEIVE and reason == 0:
                peer, node, kind_type, body = self.sent[number - back]
            else:
                told += nodes.signed()
                step = peers.number()
                node, peer = told - 1, -1 if step == 0 else told + unfold(step - 1) - 1
                body = bodies.take(size)
            self.node_of[number] = node
            if self.states and kind not in (SEND, LOST, CHECK):
                self.changes(changed)
                self.handling = node
            if kind == SEND:
                self.sent[number] = (node, peer, kind_type, body)
            yield {"number": number, "at": at, "local": at + (ahead if number - first >= clocked else 0),
                   "kind": KINDS[kind], "node": None if node < 0 else node,
                   "peer": None if peer < 0 else peer,
                   "type": self.type_name(kind, component, kind_type),
                   "cause": number - back if back else None}
        if changed.left():
            self.changes(changed)
        assert not any(c.left() for c in (shape, time, cause, local, nodes, peers, bodies, changed))


trace = None
for kind, first, count, contents in frames(open(sys.argv[1], "rb").read()):
    if kind == 1:
        trace = Trace(contents)
        if len(sys.argv) > 2:
            sys.stdout.buffer.write(dict(trace.files)[sys.argv[2]])
            sys.exit()
    elif kind == 2:
        for record in trace.records(first, count, contents):
            print(json.dumps(record))
    elif kind == 4:
        trace.locks(contents)
for node, memory in enumerate(trace.memory):
    for name, form, offset in trace.values:
        found, = struct.unpack_from(form, memory, offset)
        if found != 0:
            print("n%d %s = %d" % (node, name, found))

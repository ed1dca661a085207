"""Does a search find each history that a run has? histories.py DASIM FIRST LAST.

For each number from FIRST to LAST, this makes a protocol whose nodes send messages to themselves,
and runs it with faults within one instant. A property then forbids the history of this run, so no
search with the same kind of fault may prove it. Prints each scenario in which one does.
"""
import os
import random
import re
import subprocess
import sys
import tempfile

RUNS = 4  # of each protocol
HISTORY = """local function history(run)
  local steps = {}
  for _, e in ipairs(run.history) do steps[#steps + 1] = e.name .. e.node end
  return table.concat(steps, " ")
end
"""
PATTERNS = ['{ received = "M0" }', '{ received = "M1" }', '{ indication = "A" }',
            '{ indication = "B" }', '{ request = "GO" }']


def handler(draw, level):
    """Handlers of the level 0 and 1 send the messages M0 and M1; those of M1 send none."""
    calls = ['me:indicate("A")', 'me:indicate("B")']
    if level < 2:
        calls += [f'me:send(me.id, "M{level}")'] * 2
        calls += [f'me:send((me.id + 1) % me.nodes, "M{level}")']
    return " ".join(draw.choices(calls, k=draw.randint(1, 3)))


def protocol(draw):
    timer = draw.choice(["", 'me:arm("t", "1ms")', 'me:arm("t", "1ms")', 'me:arm("t", 0)'])
    on_timer = 'on_timer = { t = function(me) me:indicate("A") end },' if timer else ""
    return f"""local a = algorithm {{
  name = "a", provides = "top", requests = {{ GO = {{}} }}, indications = {{ A = {{}}, B = {{}} }},
  messages = {{ M0 = "m", M1 = "m" }}, stable = {{ has_run = false }},
  on_boot = function(me) if me.has_run then me:indicate("B") end me.has_run = true end,
  on_request = {{ GO = function(me) {handler(draw, 0)} {timer} end }}, {on_timer}
  on_message = {{ M0 = function(me) {handler(draw, 1)} end,
                 M1 = function(me) {handler(draw, 2)} end }},
}}
{HISTORY}"""


def fault(draw, kind, node):
    """Returns entries of `faults` that `--faults "KIND 1"` allows."""
    event = f"{draw.choice(PATTERNS)}, nth({draw.randint(1, 2)})"
    message = f'"M{draw.randint(0, 1)}", nth({draw.randint(1, 2)})'
    lasts = 'lasts = "2ms"' if kind == "restart" else ""
    crashes = [[f'at("2ms", crash({node}, {{ after_sends = {draw.randint(0, 2)}, {lasts} }}))'],
               [f"when({event}, crash({node}, {{ {lasts} }}))"]]
    pause = f'pause({node}, {{ lasts = "1ms" }})'
    return draw.choice({
        "loss": [[f"drop({message})"]],
        "duplicate": [[f"duplicate({message})"]],
        "crash": crashes,
        "restart": crashes + [[f'at("2ms", crash({node}))', f'at("3ms", recover({node}))']],
        "pause": [[f"when({event}, {pause})"], [f'at("2ms", {pause})'], [f'at("3ms", {pause})']],
    }[kind])


def dasim(command, text, *options):
    with tempfile.TemporaryDirectory() as folder:
        with open(os.path.join(folder, "a.lua"), "w", encoding="utf-8") as file:
            file.write(text)
        return subprocess.run([sys.argv[1], command, file.name, *options],
                              capture_output=True, text=True, check=False)


def is_right(number):
    draw = random.Random(number)
    algorithm, nodes = protocol(draw), draw.choice([2, 2, 2, 3])
    latency = draw.choice(["0", '"1ms"'])
    for _ in range(RUNS):
        kind = draw.choice(["loss", "duplicate", "crash", "restart", "pause"])
        faults = ['at("3ms", request(0, "GO"))', 'at("3ms", request(1, "GO"))']
        faults += fault(draw, kind, draw.randrange(nodes))
        draw.shuffle(faults)
        scenario = (f"return scenario {{ nodes = {nodes}, run = a {{}}, duration = '100ms',\n"
                    f"  links = {{ latency = {latency} }}, faults = {{ {', '.join(faults)} }} }}\n")
        shows = 'property("p", "s", function(run) return "(" .. history(run) .. ")" end)\n'
        result = dasim("run", algorithm + shows + scenario, "--json", "-")
        history = re.search(r"the run: \((.*?)\)", result.stdout)[1]
        forbids = (f'property("p", "s", function(run)\n'
                   f'  if history(run) == "{history}" then return "it is" end\nend)\n')
        search = dasim("explore", algorithm + forbids + scenario, "--faults", f"{kind} 1",
                       "--states", "30000")
        if search.returncode not in (1, 3):  # violated, or inconclusive
            print(f"protocol {number}, {kind}:\n{algorithm}{forbids}{scenario}{search.stderr}")
            return False
    return True


sys.exit(not all([is_right(number) for number in range(int(sys.argv[2]), int(sys.argv[3]) + 1)]))

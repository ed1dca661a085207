"""Compares searches with random runs: compare.py DASIM FIRST LAST.

For each protocol of protocols.lua from FIRST to LAST, no random run may reach a case that the search
calls unreachable. Prints a line for each one that does, and the counts.
"""
import json
import os
import re
import subprocess
import sys

SCENARIO = os.path.join(os.path.dirname(__file__), "protocols.lua")
FAULTS = "loss 1, duplicate 1, restart 1"


def dasim(command, protocol, *options):
    words = [sys.argv[1], command, SCENARIO, "--set", f"protocol={protocol}", *options]
    return subprocess.run(words, capture_output=True, text=True, check=False).stdout


def unreachable_cases(protocol):
    text = dasim("explore", protocol, "--faults", FAULTS, "--states", "1000000")
    return set(re.findall(r"^  (kept \d+) +unreachable", text, re.MULTILINE))


def seeds_of_reached_cases(protocol):
    text = dasim("sweep", protocol, "--set", "faults=true", "--seeds", "1..200", "--json")
    [cell] = [line for line in map(json.loads, text.splitlines()) if line["kind"] == "cell"]
    return {name: case["seed"] for name, case in cell["cases"].items() if case["reached"] > 0}


def main():
    excluded = reached = wrong = 0
    for protocol in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
        unreachable, seeds = unreachable_cases(protocol), seeds_of_reached_cases(protocol)
        excluded += len(unreachable)
        reached += len(seeds)
        for name in sorted(unreachable & seeds.keys()):
            wrong += 1
            print(f"protocol {protocol}: '{name}' is unreachable, but seed {seeds[name]} reaches it")
    print(f"{excluded} cases are unreachable, runs reach {reached}, {wrong} are both")
    return 0 if wrong == 0 and excluded > 0 and reached > 0 else 1


sys.exit(main())

"""Fails if a label of a diagram in SVG can be misread. Usage: labels.py FILE..."""

import sys
import xml.etree.ElementTree as ElementTree

HEIGHT, CAPITAL_WIDTH, GAP = 90, 72, 40  # in the units of the file


def elements(path, style):
    return [e for e in ElementTree.parse(path).iter() if e.get("class") == style]


def numbers(element, *names):
    return [int(element.get(name)) for name in names]


def faults(path):
    marks = [numbers(e, "x1", "y1", "y2") for e in elements(path, "instant")]
    crosses = [numbers(e, "x1", "y1") for e in elements(path, "cross")]
    crosses += [numbers(e, "x2", "y2") for e in elements(path, "cross")]
    labels = elements(path, "halo")
    if not labels or not marks + crosses:
        yield "there is nothing to check"
    for label in labels:
        x, y = numbers(label, "x", "y")
        if label.text.startswith(("read [", "write [")):
            if not any(abs(at - x) == GAP and top < y < bottom for at, top, bottom in marks):
                yield f"no mark leads to '{label.text}'"
        elif label.text.isupper():
            half = len(label.text) * CAPITAL_WIDTH / 2
            if any(abs(at - x) < half and y - HEIGHT < height < y for at, height in crosses):
                yield f"'{label.text}' covers the cross of a lost message"


sys.exit("\n".join(f"{path}: {fault}" for path in sys.argv[1:] for fault in faults(path)) or 0)

"""Gives a node days of simulated past work, for the tests of `vigie capacity`."""
import json
import subprocess

from federation import wait_until

TIMEOUT = 240  # seconds; only a hang reaches it


def give_history(nodes, days, exams_per_day, roster_days):
    """Replaces the past of a running node, and waits until its search index has it."""
    nodes.stop("lyon")
    subprocess.run([nodes.program("vigie-history"), nodes.path("lyon", "data"), str(days), str(exams_per_day),
                    str(roster_days)], check=True)
    nodes.spawn("lyon")

    def is_indexed():
        reply = nodes.vigie("capacity", "--next-hour", "--json", code=None)
        history = json.loads(reply)["history"] if reply else {}
        return history.get("complete") and history["days"] >= days
    wait_until("the node to be ready", lambda: nodes.is_ready("lyon"), TIMEOUT)
    wait_until("the search index", is_indexed, TIMEOUT, every=0.5)

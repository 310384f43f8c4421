#!/usr/bin/env python3
"""The model of the local room has no violation with all its rules, and has one without any single rule.

With -v, prints the size of each scenario and the shortest trace to each violation.
"""
import collections
import sys
import unittest

sys.dont_write_bytecode = True
from local_room import RULES, Model, Scenario, State  # noqa: E402

SCENARIOS = {s.name: s for s in (
    Scenario("proposal in flight", ("complete",), 1, {"kill", "in_flight"}),
    Scenario("ready elsewhere", ("order", "complete"), 1, {"kill", "pacs"}),
    Scenario("second cut", ("complete",), 1, {"delayed_import", "read_here", "lost_ack"}),
    Scenario("two entries", ("complete",), 2, {"lost_ack"}),
    Scenario("addenda", ("complete",), 1, {"addendum", "correct", "delayed_import"}),
    Scenario("stored report", ("complete",), 1, {"held_here"}),
    Scenario("change", ("complete", 1), 1, {"read_here"}),
    Scenario("two changes", ("order", 1, 2), 1, {"delayed_import"}),
    Scenario("change before images", ("order", 1, "complete", 2), 1, set()),
    Scenario("changes at two entries", ("order", 1, 2), 2, set()),
    Scenario("cancellation", ("complete", "cancel"), 1, {"read_here"}),
    Scenario("decisions elsewhere", ("order", "complete"), 1, {"cancel", "change"}),
    Scenario("first contact", ("complete",), 1, {"read_here", "contact", "lost"}),
    Scenario("closed meanwhile", ("complete",), 1, {"read_here", "close"}),
    Scenario("flapping link", ("complete", 1), 1, {"flapping"}),
    Scenario("last contact", ("complete",), 1, {"cut_for_good"}),
    Scenario("restored", ("complete",), 1, {"restore"}),
    Scenario("restored during a cut", ("complete",), 1, {"restore", "unheard"}),
    Scenario("restored changes", ("order", 1, 2), 1, {"restore"}),
    Scenario("submitted elsewhere", ("complete",), 1, {"submit"}),
    Scenario("phoned elsewhere", ("complete",), 1, {"phone"}),
)}

Result = collections.namedtuple("Result", "violation trace states")


def search(model):
    """Breadth first, so the trace is a shortest one. Every state must be able to settle."""
    parents, sources, queue = {State(): None}, collections.defaultdict(list), collections.deque([State()])
    while queue:
        state = queue.popleft()
        for step, after in model.moves(state):
            sources[after].append(state)
            if after in parents:
                continue
            parents[after] = (step, state)
            if violation := model.violation(after):
                return Result(violation, trace_to(after, parents), len(parents))
            queue.append(after)
    todo = [state for state in parents if model.is_settled(state)]
    can_settle = set(todo)
    while todo:
        for source in sources[todo.pop()]:
            if source not in can_settle:
                can_settle.add(source)
                todo.append(source)
    for state in parents:
        if state not in can_settle:
            return Result("an exam or a message waits for ever", trace_to(state, parents), len(parents))
    return Result(None, [], len(parents))


def trace_to(state, parents):
    steps = []
    while parents[state]:
        step, state = parents[state]
        steps.insert(0, step)
    return steps


# For each rule: a scenario that needs it, words of the violation, and the length of the shortest trace.
WITHOUT = {
    "single_entry": ("two entries", "two readings", 9),
    "known_order": ("ready elsewhere", "two readings", 10),
    "in_doubt": ("proposal in flight", "two readings", 10),
    "restart_doubts_all": ("proposal in flight", "two readings", 11),
    "copy_index": ("ready elsewhere", "two readings", 12),
    "list_dropped": ("proposal in flight", "two readings", 14),
    "messages_follow": ("second cut", "two readings", 10),
    "stored_applied": ("change", "does not see a change", 5),
    "stored_first": ("two changes", "change was lost", 7),
    "replay_before_import": ("change before images", "change was lost", 11),
    "replay_conflict": ("changes at two entries", "change was lost", 7),
    "mark": ("proposal in flight", "two readings", 11),
    "mark_ends_final": ("second cut", "two readings", 13),
    "mark_ends_delivery": ("addenda", "last message", 12),
    "remove_after_import": ("proposal in flight", "acknowledged order", 6),
    "remove_unchanged": ("ready elsewhere", "acknowledged order", 8),
    "revision": ("two changes", "change was lost", 11),
    "newer_import": ("ready elsewhere", "acknowledged order", 9),
    "import_changes": ("change before images", "or its images", 12),
    "import_conflict": ("changes at two entries", "change was lost", 10),
    "import_tasks": ("change", "another identity", 11),
    "late_if_signed": ("proposal in flight", "two current reports", 11),
    "late_if_changed": ("decisions elsewhere", "was lost without a task", 12),
    "late_addendum": ("addenda", "had not seen", 14),
    "final_after_import": ("proposal in flight", "never got the current report", 11),
    "late_task": ("proposal in flight", "no task", 14),
    "late_notice": ("proposal in flight", "was not told", 14),
    "closed_reopened": ("closed meanwhile", "was not told", 14),
    "claim": ("first contact", "could have told", 6),
    "claim_expires": ("first contact", "lost centre", 6),
    "stored_report_preliminary": ("stored report", "two readings", 8),
    "return_at_once": ("flapping link", "for ever", 1),
    "take_back": ("last contact", "for ever", 6),
    "freeze": ("restored", "two readings", 15),
    "freeze_lasts": ("restored", "two readings", 17),
    "frozen_new_opening": ("restored during a cut", "did not reach", 16),
    "frozen_conflicts": ("restored changes", "change was lost", 12),
    "twin_at_import": ("phoned elsewhere", "nobody has a task", 12),
    "twin_closed": ("phoned elsewhere", "nobody has a task", 13),
    "twin_at_entry": ("phoned elsewhere", "nobody has a task", 6),
}


def show(text):
    if "-v" in sys.argv:
        print(text)


class LocalRoomModel(unittest.TestCase):
    def test_all_rules_give_no_violation_and_every_state_can_settle(self):
        for name, scenario in SCENARIOS.items():
            with self.subTest(name):
                result = search(Model(scenario))
                show(f"{name}: {result.states} states")
                self.assertIsNone(result.violation, " > ".join(result.trace))

    def test_each_rule_is_needed(self):
        self.assertEqual(set(WITHOUT), set(RULES))
        for rule, (scenario, words, steps) in WITHOUT.items():
            with self.subTest(rule):
                result = search(Model(SCENARIOS[scenario], without=[rule]))
                show(f"without {rule}: {result.violation}\n  " + "\n  ".join(result.trace))
                self.assertIn(words, result.violation or "no violation")
                self.assertEqual(len(result.trace), steps, " > ".join(result.trace))


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
"""The installer's plans: their order, what they refuse, and what they ask (ops/installer/planner.py)."""
import itertools
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "ops"))
from installer.inventory import Centre  # noqa: E402
from installer.planner import Facts, Goal, Plan, Survey  # noqa: E402


class Planner(unittest.TestCase):
    """A centre's name, code, address and key are the same letter. `a` leads."""

    def setUp(self, names="abc"):
        self.goal = Goal([Centre(name, name, name) for name in names])
        self.sites = {name: {"code": name, "member": "voter", "wanted": "voter", "in_service": True,
                             "keys": [name], "node_key": name} for name in names}
        self.sites["a"]["raft"] = "leader"
        self.machines = {name: Facts(address=name, key=name, has_data=True) for name in names}
        self.survey = Survey(self.sites, machines=self.machines, was_founded=True)

    def expect(self, steps, asks=False):
        plan = Plan(self.goal, self.survey)
        groups = itertools.groupby(plan.steps, lambda step: step.action)
        text = "; ".join(" ".join([action, *(step.centre for step in group)]) for action, group in groups)
        self.assertEqual((text, plan.refusals, bool(plan.risks)), (steps, [], asks))

    def refusals(self):
        return "\n".join(Plan(self.goal, self.survey).refusals)

    def lose(self, name):
        self.sites[name]["in_service"] = False
        del self.machines[name]

    def exchange_c_for_d(self):
        self.goal.centres[2] = Centre("d", "d", "d")
        self.survey.former["c"] = self.machines.pop("c")
        for facts in self.machines.values():
            facts.outdated, facts.peers = ["monitoring"], {"c": "c"}
        self.machines["d"] = Facts()

    def test_only_what_differs_is_touched(self):
        self.expect("")
        self.machines["a"].outdated, self.machines["b"].outdated = ["monitoring"], ["vigie-board"]
        self.expect("configure b; monitor a")
        self.machines["b"].is_by_hand = True
        self.expect("monitor a")

    def test_an_upgrade_needs_the_package_resumes_and_takes_the_leader_last(self):
        self.goal.version = "2"
        self.assertIn("--package", self.refusals())
        self.goal.has_package = True
        self.expect("upgrade b c a")
        self.machines["b"].version = "2"
        self.expect("upgrade c a")

    def test_a_restart_is_refused_exactly_when_the_other_voters_are_no_majority(self):
        for names, down in itertools.product(("abc", "abcde", "abcdefg"), range(3)):
            self.setUp(names)
            self.goal.rotate = ["a"]
            for name in names[1:1 + down]:
                self.lose(name)
            self.assertEqual("quorum" in self.refusals(), down >= len(names) // 2, (names, down))

    def test_a_stopped_centre_is_started_before_another_restarts(self):
        self.sites["c"]["in_service"] = False
        self.machines["b"].outdated = self.machines["c"].outdated = ["vigied"]
        self.expect("configure c b")
        self.machines["c"].outdated = ["settings"]  # it runs, but is cut off
        self.assertIn("first bring back c", self.refusals())

    def test_a_new_voter_arrives_and_the_monitoring_changes_before_one_leaves(self):
        self.exchange_c_for_d()
        self.expect("add d; configure d; promote d; monitor b d a; remove c; retire c; configure b d a", True)

    def test_an_interrupted_admission_or_removal_is_finished_without_a_question(self):
        self.exchange_c_for_d()
        self.sites["d"] = self.sites.pop("c") | {"code": "d", "wanted": "learner", "member": "learner",
                                                 "in_service": False, "keys": ["d"]}
        self.machines["d"].key = "d"
        self.expect("add d; configure d; promote d; remove c; retire c; configure b d a; monitor b d a")

    def test_a_hospital_keeps_a_running_centre_that_has_its_feed(self):
        self.exchange_c_for_d()
        self.survey.hospitals = {"gap": ["c"], "die": ["c", "b"]}
        self.assertRegex(self.refusals(), r"^no running centre would serve gap.*\Z")
        self.survey.former["c"].hospitals = ["die"]
        self.assertIn("serve die", self.refusals())
        self.machines["b"].hospitals = ["die"]
        self.assertNotIn("serve die", self.refusals())
        self.lose("b")
        self.assertIn("serve die", self.refusals())

    def test_a_centre_stays_while_a_feed_names_it_or_it_has_local_exams(self):
        self.exchange_c_for_d()
        self.machines["a"].feed_centres, self.sites["c"]["local_room"] = ["c"], {"exams": 1}
        self.assertRegex(self.refusals(), "`doors`.*\n.*local room")

    def test_running_machines_are_replaced_one_at_a_time(self):
        for name in "ab":
            self.survey.former[name], self.machines[name] = self.machines[name], Facts()
        steps = "".join(f"replace {one}; retire {one}; configure {one}; promote {one}; " for one in "ab")
        self.expect(steps + "configure c a; monitor b a", True)
        self.survey.hospitals = {"gap": ["b"]}
        self.assertIn("No order from gap", Plan(self.goal, self.survey).risks[-1])
        self.goal.reinstall = ["a", "b"]
        self.expect(steps + "configure c a; monitor b a")
        self.lose("c")
        self.assertIn("replace a would lose the quorum", self.refusals())

    def test_a_moved_machine_keeps_its_data(self):
        self.goal.centres[1].address, self.survey.former["b"] = "new", self.machines["b"]
        self.expect("move b; configure b c a")
        self.machines["b"].address = "new"  # interrupted, and it still answers at both addresses
        self.expect("")

    def test_an_interrupted_rotation_is_finished_without_the_option(self):
        self.machines["b"].has_next_key = True
        self.machines["c"].key, self.sites["c"]["keys"] = "new", ["c", "new"]
        self.expect("rotate b c; configure b c a")

    def test_an_outdated_folder_changes_no_key_silently(self):
        self.machines["b"].backup_key, self.machines["b"].outdated = "newer", ["vigie-backup"]
        self.expect("configure b", True)
        self.machines["b"].key = "revoked"
        self.assertIn("removed or replaced", self.refusals())

    def test_only_empty_machines_are_founded_or_restored(self):
        self.sites.clear()
        for self.goal.restores, self.survey.was_founded in itertools.product((False, True), repeat=2):
            self.assertIn("there is data at a, b, c", self.refusals())
        self.machines.update({name: Facts() for name in "abc"})
        self.expect("restore a", True)
        self.goal.restores = False
        self.assertIn("runbook-backup", self.refusals())
        self.survey.was_founded, self.machines["a"] = False, Facts(has_data=True, founding="interrupted")
        self.expect("found a, b, c")


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
"""The installer's plans: their order, what they refuse, and what they ask (ops/installer/planner.py)."""
import base64
import dataclasses
import io
import itertools
import sys
import tarfile
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "ops"))
from installer import inventory_history, saved_settings  # noqa: E402
from installer.access import Ssh  # noqa: E402
from installer.destinations import Alerts  # noqa: E402
from installer.inventory import Centre, Inventory  # noqa: E402
from installer.planner import Facts, Goal, Plan, Survey  # noqa: E402
from installer.system import Failure  # noqa: E402
from installer.workstation import Installation  # noqa: E402


def archive(centre, changed_at, hospital="gap"):
    text, packed = f'site = "{centre}"\n[[feed]]\nestablishments = ["{hospital}"]\n'.encode(), io.BytesIO()
    entry = tarfile.TarInfo(saved_settings.SETTINGS[0])
    entry.size, entry.mtime = len(text), changed_at
    with tarfile.open(fileobj=packed, mode="w:gz") as file:
        file.addfile(entry, io.BytesIO(text))
    return saved_settings.Archive(base64.b64encode(packed.getvalue()).decode())


def holder(packed):
    return mock.Mock(**{"call.return_value": packed})


class OutdatedFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_the_newest_intact_copy_wins_wherever_it_is_unless_the_centre_answers(self):
        useless = [holder(one) for one in ("", "AAAA", archive("a", 9).packed[:60], archive("b", 9).packed)]
        for own, *others in itertools.permutations(archive("a", date) for date in (2, 3, 4)):
            saved_settings.store(self.folder, "a", own)
            holders = useless + [holder(one.packed) for one in others]
            for owners, date in (({}, 4), ({"a": holder(archive("a", 1).packed)}, 1)):
                found = saved_settings.newest(self.folder, "ac", owners, holders)
                self.assertEqual({name: one.changed_at for name, one in found.items()}, {"a": date})

    def test_a_copy_with_other_feeds_is_kept(self):
        for one in (archive("a", 1), archive("a", 2), archive("a", 3, "die")):
            saved_settings.share(self.folder, {"a": one}, [])
        self.assertEqual({path.name for path in self.folder.glob("settings/*")}, {"a.tar.gz", "a-2.tar.gz"})

    def test_only_newer_settings_replace_those_of_a_machine(self):
        for date, hospital, expected in ((2, "gap", "gap"), (1, "die", "gap"), (2 ** 33, "die", "die")):
            with mock.patch("shutil.chown"):
                archive("a", date, hospital).unpack(self.folder)
            self.assertIn(expected, (self.folder / saved_settings.SETTINGS[0]).read_text("utf-8"))

    def test_only_a_former_value_or_an_unseen_change_is_questioned(self):
        old = Inventory("f", "A", [Centre("a", "a", "a")])
        new = dataclasses.replace(old, alerts=Alerts(smtp_password="new"), pacs=[{"name": "south"}])
        records = [inventory_history.load(self.folder)]
        for one in (old, new, new):
            changed = inventory_history.changes(records[-1], one, "key")
            records.append(inventory_history.extended(records[-1], changed, ""))
        none, first, second, repeated = records
        self.assertLess(first["revision"], second["revision"])
        self.assertEqual(second, repeated)
        edited, both = dataclasses.replace(new, pacs=[{"name": "north"}]), ["alerts.smtp_password", "pacs"]
        for own, inventory, keys in ((none, old, both), (first, old, both), (second, old, both),
                                     (none, new, []), (first, edited, ["pacs"]), (second, edited, []),
                                     (first, dataclasses.replace(new, profile="lan"), [])):
            changed = inventory_history.changes(second, inventory, "key")
            self.assertEqual(inventory_history.overwritten(second, own, changed), keys)


class OlderRelease(unittest.TestCase):
    """`a` has no package yet, and `b` is a centre."""

    def connect(self, version):
        self.centre, self.installed = mock.Mock(), []
        self.centre.call.return_value = {"version": version, "has_data": True}

        def log_in(ssh, packages):
            if ssh.centre == "b":
                return self.centre
            if not packages:
                raise Failure("a lacks the package")
            self.installed.append(ssh.centre)
            return mock.Mock()

        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        options = mock.Mock(inventory=folder / "inventory.toml", ssh="ssh", dry_run=False,
                            package=["new.deb"], patience=[])
        options.inventory.touch()
        inventory = Inventory("f", "A", [Centre(name, name, name) for name in "ab"])
        with mock.patch.object(Ssh, "open", log_in):
            Installation(inventory, options, folder).connect()

    def test_before_0_4_0_nothing_is_changed_and_both_ways_are_named(self):
        for version in ("vigie 0.3.0+f750e0e", "vigie 0.2.0", "vigie"):
            with self.assertRaisesRegex(Failure, "^b has vigie.* install 0.4.0 first.* or stop all centres"):
                self.connect(version)
            self.assertEqual(self.installed, [])
            self.assertEqual(self.centre.mock_calls, [mock.call.call("facts", "f", "b")])

    def test_from_0_4_0_on_the_installation_goes_on(self):
        for version in ("vigie 0.4.0+22b6a0a", "vigie 0.10.0", "vigie 1.0.0"):
            self.connect(version)
            self.assertEqual(self.installed, ["a"])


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

    def test_an_upgrade_waits_for_level_12(self):
        self.goal.version, self.goal.has_package, self.survey.level = "2", True, 11
        self.assertRegex(self.refusals(), "at level 11.* install 0.4.0 first.* or stop all centres")

    def test_a_restart_is_refused_exactly_when_the_other_voters_are_no_majority(self):
        for names, down in itertools.product(("abc", "abcde", "abcdefg"), range(3)):
            self.setUp(names)
            self.goal.rotate = ["a"]
            for name in names[1:1 + down]:
                self.lose(name)
            self.assertEqual("quorum" in self.refusals(), down >= len(names) // 2, (names, down))

    def test_a_rejoin_touches_one_centre_and_can_be_repeated_at_any_point(self):
        self.goal.rejoin = ["b"]
        for serves, has_data, role in itertools.product((True, False), (True, False), ("voter", "learner")):
            self.sites["b"].update(in_service=serves, member=role, wanted=role)
            self.machines["b"].has_data = has_data
            self.expect("rejoin b; configure b; promote b" + ("" if has_data else "; monitor b"), asks=True)

    def test_a_rejoin_needs_its_machine_and_a_quorum_of_the_others(self):
        self.goal.rejoin = ["b"]
        self.lose("c")
        self.assertIn("to rejoin b would lose the quorum", self.refusals())
        self.goal.rejoin = ["c"]
        self.assertIn("c cannot be reached", self.refusals())
        self.sites.clear()
        self.assertIn("may have the only copy", self.refusals())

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

    def test_a_new_machine_names_the_hospitals_that_its_settings_lack(self):
        self.machines["a"], self.survey.hl7_hospitals = Facts(), ["gap", "die", "dax"]
        self.survey.hospitals = {"gap": ["a"], "die": ["b", "a"], "dax": ["b"], "web": ["a"]}
        self.assertEqual(list(Plan(self.goal, self.survey).missing_feeds()), [("a", "gap"), ("a", "die")])
        self.survey.saved["a"] = archive("a", 1)
        self.assertEqual(list(Plan(self.goal, self.survey).missing_feeds()), [("a", "die")])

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
        self.assertIn("settings/a.tar.gz is missing or damaged", self.refusals())
        self.survey.saved["a"] = archive("a", 1)
        self.expect("restore a", True)
        self.goal.restores = False
        self.assertIn("runbook-backup", self.refusals())
        self.survey.was_founded, self.machines["a"] = False, Facts(has_data=True, founding="interrupted")
        self.expect("found a, b, c")


if __name__ == "__main__":
    unittest.main()

#!/usr/bin/python3
"""What the verbs say to people: status with a centre missing, exams by a filter, submit by flags."""
import datetime
import json
import os
import pathlib
import sys
import unittest.mock

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from hospitals import messages  # noqa: E402

pytestmark = pytest.mark.represented_by("e2e/in_service")

GONE = "marseille: out of service: unreachable"


class Look(demo.Case):
    @classmethod
    def setUpClass(cls):
        cls.nodes = demo.Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()  # a federation is founded with all its voters
        cls.nodes.stop("marseille")

    def test_status_names_what_is_amiss(self):
        self.nodes.vigie("status", "--check", code=None)
        said = demo.wait_until("a silent centre", lambda: next(
            (said for said in [self.nodes.vigie("status", "--check", code=None)]
             if GONE in said), None))
        self.assertEqual([line for line in said.splitlines() if line.startswith("problem: ")],
                         ["problem: " + GONE])
        self.nodes.vigie("status", "--check", code=75)

    def test_the_doctor_names_what_is_amiss_and_its_page(self) -> None:
        def found() -> dict[str, str]:
            said = json.loads(self.nodes.vigie("doctor", self.nodes.settings("lyon"), "--json", code=75))
            self.assertTrue(any("centre lyon" in what for what in said["fine"]), said)
            return {trouble["what"]: trouble["page"] for trouble in said["troubles"]}
        troubles = demo.wait_until("a silent centre", lambda: next(
            (seen for seen in [found()] if GONE in seen), None))
        self.assertEqual(troubles[GONE], "ops/docs/runbook-alerts.md#vigienodedown")
        self.assertEqual(troubles["this centre has no backup yet"], "ops/docs/runbook-backup.md")

    def test_the_doctor_notices_a_read_only_data_directory_and_a_key_that_is_not_valid(self) -> None:
        def pages() -> dict[str, str]:
            said = self.nodes.ask("doctor", self.nodes.settings("marseille"), code=75)
            return {trouble["page"].removeprefix("ops/docs/"): trouble["what"]
                    for trouble in said["troubles"]}
        disk_page = "runbook-disk-full.md#read-only-data-directory"
        key_page = "runbook-keys.md#a-centres-key-is-refused"
        self.assertFalse({disk_page, key_page} & set(pages()))
        data = self.nodes.path("marseille", "data")
        self.addCleanup(os.chmod, data, 0o700)
        os.chmod(data, 0o500)
        key = self.nodes.path("marseille", "node.key")
        valid = self.nodes.rows("key", "show", key, config=None)[0]["public"]
        os.remove(key)
        self.nodes.vigie("key", "new", key, config=None)
        found = pages()
        self.assertIn("read-only", found[disk_page])
        self.assertIn(valid, found[key_page])

    def test_the_directory_may_be_shown_into_the_file_that_it_is_kept_in(self) -> None:
        kept = pathlib.Path(self.nodes.path("directory.toml"))
        self.addCleanup(kept.write_text, kept.read_text("utf-8"), "utf-8")
        kept.write_text("", "utf-8")  # as a shell does before it begins the program
        kept.write_text(self.nodes.vigie("directory", "show"), "utf-8")
        self.nodes.vigie("directory", "diff", str(kept))

    def test_exams_takes_a_state_in_any_case_and_says_when_there_is_none(self):
        self.nodes.vigie("submit", "-e", "mesa-xyz", "-o", "L1")
        self.assertIn("  L1  ", self.nodes.vigie("exams", "requested"))
        self.assertIn("  L1  ", self.nodes.vigie("exams", "L1"))
        self.assertIn("  L1  ", self.nodes.vigie("exams", "p2"))
        self.assertIn("  L1  ", self.nodes.vigie("exams", "mesa-xyz"))
        number = self.nodes.rows("submit", "-e", "mesa-xyz", "-o", "L1")[0]["exam"]
        self.assertIn("  L1  ", self.nodes.vigie("exams", number))
        self.assertEqual(self.nodes.vigie("exams", "reading"), "no exam: reading\n")

    def test_an_exam_is_found_however_its_number_is_written(self) -> None:
        number = self.nodes.rows("submit", "-e", "mesa-xyz", "-o", "LYS0011")[0]["exam"]
        row = json.loads(self.nodes.vigie("exam", number, "--json"))
        plain = number.replace("-", "").lower()
        for written in (row["id"], number.lower(), plain, f"{plain[:3]} {plain[3:]}", "LYS0011"):
            self.assertIn(number, self.nodes.vigie("exam", written))
            self.assertIn(number, self.nodes.vigie("why", written))
            self.assertIn(number, self.nodes.vigie("exams", written))

    def test_a_filter_that_means_nothing_is_refused_with_what_is_allowed(self) -> None:
        for words in (["exams", "redy"], ["exams", "p4", "--json"], ["figures", "nowhere"],
                      ["roster", "--days", "0"], ["watch", "--count", "-1"], ["incidents", "p1"],
                      ["status", "--centre", "paris"], ["incidents", "--centre", "paris"]):
            self.assertEqual(self.nodes.vigie(*words, code=64), "")
        self.nodes.vigie("exams", "in regulation")
        self.assertIn("no exam: X404", self.nodes.vigie("exams", "X404"))

    def test_people_are_shown_local_times_and_programs_utc(self) -> None:
        self.nodes.vigie("submit", "-e", "mesa-xyz", "-o", "L7")
        with unittest.mock.patch.dict(os.environ, TZ="VIG-5"):
            at = json.loads(self.nodes.vigie("exam", "L7", "--json"))["received_at"]
            self.assertRegex(at, r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$")
            local = datetime.datetime.fromisoformat(at[:19]) + datetime.timedelta(hours=5)
            self.assertIn(f"{local} VIG", self.nodes.vigie("exam", "L7"))
            self.assertIn(f"since {local} VIG", self.nodes.vigie("why", "L7"))
            self.assertIn(f" {local:%H:%M:%S}", self.nodes.vigie("exams", "L7"))

    def test_submit_takes_a_hospital_as_people_write_it_and_names_those_there_are(self):
        self.assertIn(" at index ", self.nodes.vigie("submit", "-e", "MESA XYZ", "-o", "L2"))
        for flags in (["-e", "CH Nowhere"], ["-e", "mesa-xyz", "--modality", "ZZ"]):
            self.nodes.vigie("submit", *flags, "-o", "L3", code=65)
        self.assertIn("no exam: L3", self.nodes.vigie("exams", "L3"))


class LongLists(demo.Case):
    def test_a_cut_list_begins_with_the_newest_urgent_exam_and_says_that_it_is_cut(self):
        nodes = self.federation("lyon")
        nodes.start()
        orders = pathlib.Path(nodes.path("orders.hl7"))
        orders.write_text("".join(
            messages.order(f"W{n}", procedure="Scanner", pid={7: "", 8: ""}, orc={7: "^^^^^R"})
            for n in range(1002)), "utf-8")
        nodes.vigie("submit", "--hl7", str(orders), "-e", "ch-gap")
        stroke = nodes.rows("submit", "-e", "mesa-xyz", "-o", "AVC1", "--urgency", "p1")[0]["exam"]
        table = nodes.vigie("exams").splitlines()
        self.assertIn(stroke, table[1])
        self.assertIn("LIST CUT: 1000 exams shown of 1003 (p0 0, p1 1,", table[-1])
        sheet = nodes.vigie("handover", "--say", "feuille")
        self.assertRegex(sheet, rf"(?s){stroke} p1.*LYS-\w+ p[23].*LISTE INCOMPLÈTE : 1000 examens")


if __name__ == "__main__":
    demo.main()

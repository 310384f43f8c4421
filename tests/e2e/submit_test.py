#!/usr/bin/python3
"""vigie submit, from an HL7 v2 file: what it says of each order, and that it is what a door makes of
the same message."""
import ctypes
import os
import re
import sys
from pathlib import Path

import pytest

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from hospitals import messages  # noqa: E402
from hospitals.mllp import framed, send_to  # noqa: E402


def order(number, control="M-", place="XYZ_RADIOLOGY", kind="NW", end="\r"):
    """The same arguments give the same message, so that a case can repeat one."""
    return messages.order(number, control=kind, msh={4: place, 7: "20260101", 10: control + number},
                          pid={3: "123^^^X^PI"}).replace("\r", end)


class Submit(demo.Case):
    @classmethod
    def setUpClass(cls):
        cls.nodes = demo.Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.start()

    def submit(self, content, *flags, code=0):
        file = self.nodes.path("orders.hl7")
        with open(file, "wb") as out:
            out.write(content if isinstance(content, bytes) else content.encode())
        return self.nodes.rows("submit", "--hl7", file, *flags, code=code)

    @pytest.mark.short
    def test_a_door_makes_the_same_exam_of_the_same_message(self):
        message = order("A1")
        (row,) = self.submit(message)
        self.assertEqual((row["ack"], row["code"], row["duplicate"]), ("replicated", "ok", False))
        self.assertEqual((row["message"], row["order"]), ("M-A1", "A1"))
        self.assertGreater(row["index"], 0)
        answer = send_to(self.nodes.port("lyon", "mesa-xyz-ris"), message).decode()
        self.assertIn("MSA|AA|M-A1", answer)
        self.assertIn(row["exam"], answer)

    def test_the_directory_is_not_read_once_for_each_person_or_order(self) -> None:
        opened_or_closed, event_bytes = 0x30, 16  # of inotify(7), which joins equal neighbours
        libc = ctypes.CDLL(None)
        events = libc.inotify_init1(os.O_NONBLOCK)
        self.addCleanup(os.close, events)
        libc.inotify_add_watch(events, os.fsencode(self.nodes.path("directory.toml")), opened_or_closed)
        self.assertEqual(len(self.submit(framed(*(order(f"ONCE{n}") for n in range(8))))), 8)
        readings = len(os.read(events, 65536)) // event_bytes // 2
        self.assertIn(readings, range(1, 7))
        self.assertGreater(len(os.listdir(self.nodes.path("people"))), 7)

    def test_bare_messages_with_any_line_ends_and_mllp_frames(self):
        for number, content in {"B1": order("B1"), "B2": order("B2", end="\n"),
                                "B3": order("B3", end="\r\n"),
                                "B4": framed(order("B4"))}.items():
            (row,) = self.submit(content)
            self.assertEqual((row["order"], row["code"]), (number, "ok"))
        rows = self.submit(order("B5", end="\n") + "\n" + order("B1", end="\n"))
        self.assertEqual([(r["order"], r["duplicate"]) for r in rows], [("B5", False), ("B1", True)])
        rows = self.submit(framed(order("B6"), order("B7")))
        self.assertEqual([r["order"] for r in rows], ["B6", "B7"])

    @pytest.mark.short
    def test_another_version_of_an_order_erases_no_allergy_and_an_older_one_no_side(self):
        def version(day, side, more=""):
            return order("V1", control=day).replace("20260101", day).replace(
                "TDM crâne", f"TDM genou {side}") + more
        (row,) = self.submit(version("20260102", "gauche", "AL1|1|DA|^iode\r"))
        self.submit(version("20260104", "droit") + version("20260103", "gauche"))
        exam = self.nodes.ask("exam", row["exam"])
        self.assertEqual(exam["side"], "right")
        self.assertIn("ctx.allergy=iode", exam["sealed"])
        self.assertIn("gauche → droit", exam["sealed"])

    def test_several_orders_in_one_message_are_a_row_each(self):
        two = order("C1") + "ORC|NW|C2\rOBR|1|C2||TDM^TDM^L" + "|" * 20 + "CT\r"
        rows = self.submit(two)
        self.assertEqual([r["order"] for r in rows], ["C1", "C2"])
        self.assertEqual(len({r["exam"] for r in rows}), 2)
        self.assertEqual(len({r["index"] for r in rows}), 1)

    def test_a_refusal_says_why_and_keeps_nothing_after_it_back(self):
        rows = self.submit(order("D1", place="NOWHERE") + order("D2", kind="XO") +
                           order("D3").replace("|M-D3|", "||") + order("D4"), code=65)
        self.assertEqual([r["ack"] for r in rows], ["refused"] * 3 + ["replicated"])
        self.assertEqual(rows[0]["code"], "unknown_establishment")
        self.assertIn("MSH^1^4", rows[0]["text"])
        self.assertIn("amend of D2", rows[1]["text"])
        self.assertIn("MSH^1^10", rows[2]["text"])

    def test_an_unnamed_hospital_needs_a_feed_or_a_hospital(self):
        message = order("E1", place="")
        (row,) = self.submit(message, code=65)
        self.assertIn("--feed", row["text"])
        (row,) = self.submit(message, "--feed", "mesa-xyz-ris")
        self.assertEqual(row["code"], "ok")
        (row,) = self.submit(message, "-e", "mesa-xyz")
        self.assertTrue(row["duplicate"])

    def test_without_a_sites_file_the_directory_says_who_the_hospitals_are(self):
        moved = self.nodes.path("lyon", "elsewhere.toml")
        os.rename(self.nodes.settings("lyon"), moved)
        try:
            (row,) = self.submit(order("F1", place="mesa-xyz"))
        finally:
            os.rename(moved, self.nodes.settings("lyon"))
        (again,) = self.submit(order("F1"))
        self.assertEqual(again["exam"], row["exam"])

    def test_a_byte_order_mark_and_a_nul_are_no_fault(self):
        (row,) = self.submit(b"\xef\xbb\xbf" + order("H1").encode() + b"\0")
        self.assertEqual((row["order"], row["code"]), ("H1", "ok"))

    def test_explain_tells_each_fields_way_and_stores_nothing(self):
        (row,) = self.submit(order("J1"), "--explain")
        self.assertEqual((row["message"], row["feed"], row["code"]), ("M-J1", "mesa-xyz-ris", "ok"))
        ways = {field["field"]: (field["source"], field["value"]) for field in row["fields"]}
        self.assertEqual(ways["key.number"], ("ORC-2.1", "J1"))
        outcomes = {field["place"]: field["outcome"] for field in row["outcomes"]}
        self.assertEqual((outcomes["ORC-2"], outcomes["MSH-10"]), ("mapped", "administrative"))
        (row,) = self.submit(order("J1", place="NOWHERE"), "--explain", code=65)
        self.assertEqual(row["code"], "unknown_establishment")
        (row,) = self.submit(order("J1"))
        self.assertFalse(row["duplicate"])

    def test_a_persons_file_hands_in_as_that_person(self):
        folder = self.nodes.path("people")
        files = {name.split("-")[0]: os.path.join(folder, name) for name in os.listdir(folder)}
        for person, place, code in (("501", "ch-gap", 0), ("501", "ch-pau", 77), ("101", "ch-gap", 77)):
            with self.subTest(person=person, place=place):
                self.nodes.vigie("-C", files[person], "submit", "-e", place, "-o", f"K{person}{place}",
                                 config=None, code=code)
        exam = self.nodes.rows("submit", "-e", "ch-gap", "-o", "K1")[0]["exam"]
        self.nodes.vigie("-C", files["101"], "finding", exam, "aidoc", "3.1", config=None, code=77)
        self.nodes.vigie("-C", files["501"], "finding", exam, "aidoc", "3.1", "--person", "101",
                         config=None, code=78)

    def test_a_client_file_needs_neither_a_person_nor_a_copy_of_the_directory(self):
        people, alone = Path(self.nodes.path("people")), Path(self.nodes.path("alone", "client.toml"))
        text = re.sub(r"(?m)^person = .*", "", next(people.glob("501-*.toml")).read_text("utf-8"))
        alone.parent.mkdir()
        alone.write_text(text.replace('key_file = "', 'key_file = "../people/'), "utf-8")
        self.nodes.vigie("-C", str(alone), "submit", "-e", "ch-gap", "-o", "ALONE", config=None)

    # domain O5
    def test_submit_says_why_ultrasound_goes_elsewhere(self):
        said = self.nodes.vigie("submit", "-e", "mesa-xyz", "-o", "L4", "--modality", "US")
        self.assertIn("; ultrasound is not read remotely: ", said)

    def test_what_is_no_message_is_refused_with_its_code(self):
        self.assertEqual(self.submit("", code=65), [])
        self.assertEqual(self.submit("no HL7\n", code=65), [])
        self.nodes.rows("submit", "--hl7", "/nowhere.hl7", code=66)
        self.nodes.rows("submit", "--hl7", self.nodes.folder, code=66)
        self.nodes.rows("submit", code=64)
        self.nodes.rows("submit", "--feed", "x", "-e", "mesa-xyz", "-o", "1", code=64)
        (row,) = self.submit(framed(order("G1")) + b"\x0bMSH|^~", code=65)  # a cut-off last frame
        self.assertEqual((row["order"], row["code"]), ("G1", "ok"))
        self.submit(order("G2"), "--feed", "unheard-of", code=66)


if __name__ == "__main__":
    demo.main()

#!/usr/bin/python3
"""The story's own reading and writing: orders, acknowledgements, failures in histories."""
import io
import json
import os
import sys
import tempfile
import unittest
from datetime import date

sys.dont_write_bytecode = True
ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
sys.path[:0] = [os.path.join(ROOT, "ops", "story"), os.path.join(ROOT, "ops")]

import colleagues  # noqa: E402
import generator  # noqa: E402
import hl7_text  # noqa: E402
import history  # noqa: E402
import progress  # noqa: E402
from hospitals import traffic  # noqa: E402
from hospitals.stories import Stories  # noqa: E402


def evening(seed):
    return [message for _, message in generator.evening(seed, 60, 24)]


def day(seed):
    return Stories(seed).day(date(2026, 3, 14), 100)


class Generator(unittest.TestCase):
    def test_the_same_seed_gives_the_same_bytes(self):
        first, again, other = ([traffic.disturbed(story) for story in day(seed)] for seed in (7, 7, 8))
        self.assertEqual(first, again)
        self.assertNotEqual(first, other)

    def test_every_evening_is_sixty_orders_from_twelve_hospitals(self):
        for seed in range(20):
            messages = evening(seed)
            self.assertEqual(len(messages), 60)
            self.assertEqual(len({m.orders for m in messages}), 60)
            self.assertEqual(len({m.hospital for m in messages}), 12)
            self.assertEqual(len({m.control_id for m in messages}), 60)
            self.assertIn("AVC", messages[len(generator.WARM_UP)].what)

    def test_what_a_message_says_is_read_back(self):
        for message in evening(5):
            self.assertEqual(hl7_text.control_id(message.payload), message.control_id)
            self.assertEqual(tuple(hl7_text.new_orders(message.payload)), message.orders)

    def test_feeds_differ_in_line_ends_charsets_and_types(self):
        payloads = [m.payload for m in evening(5)]
        self.assertTrue(any(b"\n" not in p for p in payloads))
        self.assertTrue(any(b"\r" not in p for p in payloads))
        self.assertTrue(any(b"OMI^O23" in p for p in payloads))
        self.assertTrue(any("Créatinin".encode("latin-1") in p and b"8859" in p for p in payloads))

    def test_some_patients_return(self):
        self.assertIn(len({story.patient for story in day(5)}), range(70, 100))

    def test_messages_are_repeated_and_reordered_but_never_lost(self):
        pairs = [(sum(traffic.course(story).values(), []), sum(traffic.disturbed(story).values(), []))
                 for story in day(5)]
        self.assertTrue(all(set(sent) == set(arrived) for sent, arrived in pairs))
        self.assertTrue(any(len(sent) < len(arrived) for sent, arrived in pairs))
        self.assertTrue(any(len(sent) == len(arrived) and sent != arrived for sent, arrived in pairs))

    def test_a_cancellation_is_a_new_message_about_the_same_order(self):
        for story in day(5):
            order, cancel = traffic.order(story), traffic.cancellation(story, 30).payload
            self.assertEqual(hl7_text.field(cancel, "ORC", 1), "CA")
            self.assertEqual(hl7_text.field(cancel, "ORC", 2), hl7_text.field(order.payload, "ORC", 2))
            self.assertNotEqual(hl7_text.control_id(cancel), order.control_id)


class AutomaticRegulator(unittest.TestCase):
    PROTOCOLS = {code: {"code": code, "modality": modality, "region": region, "vital": "stroke" in code}
                 for code, modality, region in (("stroke", "CT", "head"), ("head", "CT", "head"),
                                                ("chest", "CT", "chest"), ("MR stroke", "MR", "head"))}

    def choice(self, *suggested, asked="p1", **advice):
        exam = {"urgency": "p1", "asked_urgency": asked, "protocols": {"suggested": suggested, **advice}}
        chosen = colleagues.choose_protocol(exam, None, self.PROTOCOLS)
        return chosen and (chosen["protocol"], chosen["urgency"])

    def test_the_urgency_is_never_lowered(self):
        self.assertEqual(self.choice("stroke", "head"), ("stroke", "p0"))
        self.assertEqual(self.choice("head", "stroke"), ("head", "p1"))
        self.assertEqual(self.choice("chest", asked="p0"), ("chest", "p0"))

    def test_a_vital_ct_is_done_without_injection_on_the_same_region(self):
        for risks in (["stroke"], ["stroke", "chest", "head"]):
            self.assertEqual(self.choice("stroke", "chest", "head", risks=risks, contrast=["stroke"]),
                             ("head", "p0"))

    def test_no_unsafe_protocol_is_chosen(self):
        self.assertIsNone(self.choice("MR stroke", risks=["MR stroke"]))
        self.assertIsNone(self.choice("chest", "head", risks=["chest"], contrast=["chest"]))
        self.assertIsNone(self.choice())


class Progress(unittest.TestCase):
    STEPS = [f"[{n} of 200, {n}.5 s] Building CXX object {n}.o\n" for n in range(1, 201)]

    def shown(self, lines):
        out = io.StringIO()
        progress.follow(lines, "Building", out)
        return out.getvalue().splitlines()

    def test_without_a_terminal_a_build_takes_six_lines(self):
        shown = self.shown(["a warning\n", *self.STEPS])
        self.assertEqual(len(shown), 6)
        self.assertIn("#" * progress.WIDTH + "] 200 of 200", shown[-1])


class Texts(unittest.TestCase):
    def test_frames_are_cut_with_and_without_mllp(self):
        two = hl7_text.framed(b"MSH|1\rPID|") + hl7_text.framed(b"MSH|2")
        self.assertEqual(hl7_text.frames_of(two), [b"MSH|1\rPID|", b"MSH|2"])
        self.assertEqual(len(hl7_text.frames_of(b"MSH|1\r\nPID|\r\nMSH|2\r\n")), 2)

    def test_an_acknowledgement_names_its_exams_or_its_error(self):
        taken = hl7_text.Ack(b"MSH|^~\\&|V|G|R|S|1||ACK|1|P|2.5\rMSA|AA|M1|exam=MRS-0018,MRS-0023 ack=LOCAL")
        self.assertEqual(taken.exams(), ["MRS-0018", "MRS-0023"])
        refused = hl7_text.Ack(b"MSH|^~\\&|V|G|R|S|1||ACK|1|P|2.5\rMSA|AE|M1\rERR||MSH^1|101|E||||absent")
        self.assertEqual((refused.accepted, refused.error), (False, "absent"))


class Failures(unittest.TestCase):
    NAME = {"session": "a", "incarnation": 1, "request": 1}

    def measure(self, lines, timeline=("ReadOffered", "ReadAccepted", "ReportValidated")):
        with tempfile.TemporaryDirectory() as folder:
            with open(os.path.join(folder, "anne.jsonl"), "w", encoding="utf-8") as file:
                file.writelines(json.dumps(line) + "\n" for line in lines)
            exam = {"timeline": [{"event": event} for event in timeline]}
            return history.Failure("bordeaux", False, 100).measure(folder, "anne.jsonl", exam)

    def lines(self, attached="a", epoch=7):
        attach = {"op": "answer", "command": "attach", "code": "ok"}
        sign = {"command": "sign", "session": "a", "incarnation": 2, "request": 1}
        return [{"t": 1, "op": "connected", "site": "bordeaux"},
                {"t": 2, **attach, "attached": "a", **self.NAME},
                {"t": 50, "op": "event", "kind": "ReadAccepted", "exam": 5, "epoch": [0, 7]},
                {"t": 101, "op": "disconnected", "site": "bordeaux"},
                {"t": 120, "op": "connected", "site": "lyon"},
                {"t": 130, **attach, "attached": attached, **self.NAME},
                {"t": 200, "op": "invoke", "exam": 5, "epoch": [0, epoch], **sign},
                {"t": 210, "op": "answer", "code": "ok", **sign}]

    def test_session_and_exam_are_kept(self):
        found = self.measure(self.lines())
        self.assertEqual((found["gap_ms"], found["session_kept"], found["exam_kept"]), (30, True, True))

    def test_another_session_is_not_the_same(self):
        self.assertFalse(self.measure(self.lines(attached="b"))["session_kept"])

    def test_a_new_epoch_or_a_new_offer_is_not_the_same_exam(self):
        self.assertFalse(self.measure(self.lines(epoch=9))["exam_kept"])
        twice = ("ReadOffered", "ReadAccepted", "LeaseExpired", "ReadOffered", "ReadAccepted")
        self.assertFalse(self.measure(self.lines(), twice)["exam_kept"])

    def test_a_reader_who_signs_no_more_kept_nothing(self):
        found = self.measure(self.lines()[:5])
        self.assertEqual((found["gap_ms"], found["session_kept"], found["exam_kept"]), (-1, False, False))


if __name__ == "__main__":
    unittest.main()

"""Every message to a hospital survives the loss of a centre. Simulated hospitals (ops/hospitals) talk to
three real nodes by MLLP. `ops/check hl7` runs the class Outages with VIGIE_EXAMS=1000."""
import contextlib
import itertools
import math
import os
import random
import signal
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from federation import kill, wait_until
from hospitals.stories import HOSPITALS, Hospital, Stories
from support.alarms.guard import TIMEOUT, eventually
from support.case import EndToEnd
from support.outages.charts import LOST, UNANSWERED
from support.outages.exams import Exam, ProtocolGuard

pytestmark = pytest.mark.waits

SEED = int(os.environ.get("VIGIE_RUN_SEED", "1"))
EXAMS = int(os.environ.get("VIGIE_EXAMS", "24"))
PROTOCOL_SECONDS_MAX = 10
OPEN_EXAMS = 8
COURSES = ("refuse", *("protocol " + rest for rest in (
    "read", "revise revise read", "revise cancel", "read correct correct", "read correct withdraw",
    "read rewrite", "read cancel_late", "merge revise read", "read merge correct", "read merge withdraw",
    "move review revise read", "read move review correct", "read move withdraw")))


class ThreeCentres(EndToEnd):
    def setUp(self) -> None:
        self.guard = ProtocolGuard(self.enterContext(contextlib.ExitStack()), 3)
        self.nodes, self.charts = self.guard.nodes, self.guard.records
        self.stories = Stories(SEED)
        self.exams: list[Exam] = []

    def exam(self, hospital: Hospital, urgency: str = "") -> Exam:
        at = datetime.now() - timedelta(hours=3)
        story = self.stories.story(hospital, at, patient=self.stories.patient(at))
        other = self.stories.patient(at, "M" if story.patient.sex == "F" else "F")
        self.exams.append(Exam(self.guard, replace(story, urgency=urgency or story.urgency), other))
        return self.exams[-1]

    def exam_at(self, site: str, urgency: str = "p2") -> Exam:
        return self.exam(next(one for one in HOSPITALS if one.centre == site), urgency)

    def tried(self, exam: Exam, kind: str, count: int = 1) -> None:
        wait_until(f"{count} tries of the {kind}", lambda: sum(
            one.kind == kind for one in list(self.charts.tries[exam.story.order])) >= count, 2 * TIMEOUT)

    def assert_charts_are_current(self) -> None:
        eventually(lambda: not any(exam.difference() for exam in self.exams))
        if wrong := [text for exam in self.exams if (text := exam.difference())]:
            self.fail("\n".join([f"VIGIE_RUN_SEED={SEED}: {len(wrong)} exams are wrong", *wrong[:10]]))


class Outages(ThreeCentres):
    def interleaved(self, count: int) -> list[tuple[Exam, str]]:
        rng = self.stories.random
        exams = [(self.exam(rng.choice(HOSPITALS)), ["order", *next(self.courses).split()])
                 for _ in range(count)]
        steps = []
        while exams := [one for one in exams if one[1]]:
            exam, course = rng.choice(exams[:OPEN_EXAMS])
            steps.append((exam, course.pop(0)))
        return steps

    def outage(self, site: str, is_planned: bool, count: int) -> None:
        """The centre goes down with an urgent exam's protocol unacknowledged. It returns only once every
        protocol has arrived."""
        steps, urgent = self.interleaved(count - 1), self.exam_at(site, "p1")
        exams, third = self.exams[-count:], len(steps) // 3
        for exam, step in steps[:third]:
            exam.play(step)
        fate = self.stories.random.choice((LOST, UNANSWERED))
        self.charts.fate = lambda message: fate if message.order == urgent.story.order else "AA"
        self.tried(urgent.play("order protocol"), "protocol")
        self.charts.fate = lambda _: "AA"
        if is_planned:
            self.assertEqual(self.nodes.stop(site), 0)
        else:
            kill(self.nodes.running.pop(site))
            for exam in exams:
                exam.needed_tasks.add("phone_hospital")
        for exam, step in steps[third:2 * third]:
            exam.play(step)
        wait_until(f"{site} to be missed", lambda: self.guard.is_lost(site), TIMEOUT)
        urgent.play("revise")
        eventually(lambda: all(exam.is_held or exam.protocol_delay() < math.inf for exam in exams))
        self.nodes.spawn(site)
        for exam, step in [*steps[2 * third:], (urgent, "read")]:
            exam.play(step)
        wait_until(f"{site} to return", lambda: self.guard.is_back(site), 2 * TIMEOUT)

    def test_all_charts_are_current_after_each_centre_is_killed_and_stopped(self) -> None:
        self.courses = itertools.cycle(random.Random(SEED).sample(COURSES, len(COURSES)))
        turns = [(site, False) for site in self.nodes.sites] * (1 + EXAMS // 300)
        turns += [(site, True) for site in self.nodes.sites]
        for done, (site, is_planned) in enumerate(turns):
            self.outage(site, is_planned, (EXAMS - len(self.exams)) // (len(turns) - done))
        for exam in self.exams:
            exam.screen(self.guard.regulator, lambda row: all(
                one["state"] == "acked" for one in row["deliveries"]))
        slowest = max(self.exams, key=Exam.protocol_delay)
        print(f"\nseed {SEED}: {len(self.exams)} exams, {len(turns) - 3} kills, 3 planned stops, "
              f"{len(self.charts.ids)} messages filed, {self.charts.duplicates} duplicates dropped, "
              f"worst protocol delay {slowest.protocol_delay():.1f} s", flush=True)
        self.assert_charts_are_current()
        self.assertLessEqual(slowest.protocol_delay(), PROTOCOL_SECONDS_MAX, str(slowest))
        self.assertFalse([f"{tasks}: {exam}" for exam in self.exams if (tasks := exam.needless_tasks())][:10])


class Messages(ThreeCentres):
    def assert_nothing_more_from(self, site: str, *exams: Exam) -> None:
        """A new message of the same feed queues behind any that the returning centre still has."""
        wait_until(f"{site} to return", lambda: self.guard.is_back(site), TIMEOUT)
        self.charts.fate = lambda message: "AA" if self.charts.tries[message.order] else "AR"
        self.tried(self.exam_at(site).play("order protocol"), "protocol", 2)
        self.assert_charts_are_current()
        self.assertFalse([exam.needless_tasks() for exam in exams if exam.needless_tasks()])

    @pytest.mark.short
    def test_another_centre_sends_a_revision_and_an_unanswered_notice(self) -> None:
        revised = self.exam_at("bordeaux").play("order protocol")
        self.charts.fate = lambda message: LOST if message.kind == "UC" else "AA"
        begun = self.exam_at("bordeaux").play("order protocol begin cancel_late")
        self.tried(begun, "UC")
        for exam in (revised, begun):  # a vital protocol makes it a P0
            if self.guard.regulator.screen(exam.exam)["urgency"] == "p0":
                exam.needed_tasks.add("phone_hospital")
        kill(self.nodes.running.pop("bordeaux"))
        self.charts.fate = lambda _: "AA"
        revised.play("revise")
        self.assert_charts_are_current()
        self.assertEqual(len({one.control_id for one in self.charts.tries[begun.story.order]}), 2)
        self.nodes.spawn("bordeaux")
        self.assert_nothing_more_from("bordeaux", revised, begun)

    def test_a_frozen_centre_sends_nothing_outdated_when_it_resumes(self) -> None:
        revised, cancelled, corrected = (self.exam_at("marseille").play("order") for _ in range(3))
        self.tried(corrected.play("protocol read"), "report")
        self.charts.fate = lambda _: "AR"
        self.tried(corrected.play("correct"), "report", 2)
        for exam in (revised, cancelled):
            self.tried(exam.play("protocol"), "protocol")
        self.nodes.running["marseille"].send_signal(signal.SIGSTOP)
        revised.play("revise")
        self.guard.entry_nodes[cancelled.story.hospital.name].remove("marseille")
        cancelled.play("cancel")
        corrected.play("correct")
        self.charts.fate = lambda _: "AA"
        self.assert_charts_are_current()
        before = {number: list(tries) for number, tries in self.charts.tries.items()}
        self.nodes.running["marseille"].send_signal(signal.SIGCONT)
        self.assert_nothing_more_from("marseille")
        self.assertEqual({number: self.charts.tries[number] for number in before}, before)

    def test_a_revision_is_repeated_if_the_protocol_before_it_may_have_arrived_late(self) -> None:
        exam = self.exam_at("marseille").play("order")
        self.charts.fate = lambda message: LOST if message.mark == "Repere 1" else "AA"
        self.tried(exam.play("protocol"), "protocol")
        self.nodes.running["marseille"].send_signal(signal.SIGSTOP)
        exam.play("revise")
        self.assert_charts_are_current()
        order = exam.story.order
        self.charts.accepted[order].append(self.charts.tries[order][0])  # filed late, and never acknowledged
        self.assertTrue(exam.difference())
        self.nodes.running["marseille"].send_signal(signal.SIGCONT)
        wait_until("the repeated revision", lambda: not exam.difference(), 3 * TIMEOUT)

    def test_a_report_leaves_the_former_chart_when_its_order_had_only_an_ins(self) -> None:
        national = next(one for one in HOSPITALS if one.style.is_national)
        for rest in ("move review", "move withdraw", "merge withdraw"):
            exam = self.exam(national).play("order protocol read")
            self.tried(exam, "report")
            exam.play(rest)
        self.assert_charts_are_current()

    def test_refused_messages_open_tasks_delay_no_other_exam_and_arrive_without_a_resend(self) -> None:
        refused, signed, waiting = (self.exam_at("lyon").play("order") for _ in range(3))
        self.tried(signed.play("protocol"), "protocol")
        failing = {exam.story.order for exam in self.exams}
        self.charts.fate = lambda message: "AE" if message.order in failing else "AA"
        refused.play("refuse")
        signed.play("read")
        waiting.play("protocol").has_tasks("undelivered", "call_technologist")
        refused.has_tasks("undelivered")
        is_vital = signed.screen(self.guard.regulator)["urgency"] == "p0"  # by its protocol
        signed.has_tasks("undelivered", *(["call_hospital"] if is_vital else []))
        self.tried(self.exam_at("lyon").play("order protocol read"), "report")
        failing.clear()
        self.assert_charts_are_current()
        for exam in self.exams:
            exam.has_tasks()

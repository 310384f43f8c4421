"""Plays the imaging scenarios side by side, at one hospital for each protocol."""
import time
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from support.hl7.engines import engine_message
from support.hl7.sender import send_to_any
from support.pacs.rig import BIRTH_DATE, ISSUERS, NUMBERS, TIMEOUT, events_of, linked, order_message, tasks_of
from support.pacs.scenarios import SETTLED
from support.pacs.studies import write_headers

PROTOCOLS = {"ch-gap": "qido", "ch-pau": "cfind"}


class Case:
    """One scenario at one hospital."""

    def __init__(self, test, scenario, study, place):
        self.test, self.place, self.name = test, place, f"{scenario.__name__} over {PROTOCOLS[place]}"
        self.study = replace(study, issuer=ISSUERS[place], uid=f"{study.uid}.{next(NUMBERS)}")
        self.steps, self.facts = scenario(self), {}
        self.awaited = next(self.steps)

    def order(self, accession=None, **more):
        accession = self.study.accession if accession is None else accession
        message = order_message("N" + accession, accession, self.study.patient_number, self.place, **more)
        return self.test.service.send(message, self.place)

    def send(self, count=2, study=1, **more):
        """@param more Members of phantom.Study, and arguments of write_headers(). @return The study's UID."""
        members = {key: more.pop(key) for key in list(more) if hasattr(self.study, key)}
        sent = replace(self.study, uid=f"{self.study.uid}.{study}", **members)
        self.test.unsent.append(write_headers(self.test.folder(), sent, count, **more))
        return sent.uid

    def delete(self, uid):
        self.test.orthanc.delete(uid)

    def regulate(self, line):
        self.test.regulator.type(line)

    def engine_finds_a_bleed(self, uid):
        """The result names only the study, so it needs the gateway's link."""
        message = engine_message("1", self.place, f"PID|||{self.study.patient_number}||ESSAI||{BIRTH_DATE}|F",
                                 "OBR|1", "OBX|1|ST|bleed||YES||||||F", f"ZDS|{uid}")
        send_to_any([self.test.service.port("lyon", "triage")], message, TIMEOUT)

    def look_up(self, exam: str, keys: Iterable[str]) -> dict[str, Any]:
        """Sets `facts`. @return The exam's details."""
        detail = self.test.service.exam(exam)
        facts = {**detail, "is_ready": "ExamReady" in events_of(detail), "tasks": tasks_of(detail),
                 "linked": sorted(linked(detail)), "was_gone": "StudyGone" in events_of(detail),
                 "offered": sorted(one["study"] for one in detail["candidate_studies"]),
                 "possible_priors": [one["study"] for one in detail.get("possible_priors", [])]}
        self.facts = {key: facts[key] for key in keys}
        return detail

    def advance(self):
        if self.awaited is SETTLED:
            self.awaited = next(self.steps)
        while self.awaited not in (None, SETTLED):
            exam, expected = self.awaited
            detail = self.look_up(exam, expected)
            if self.facts != expected:
                return
            try:
                self.awaited = self.steps.send(detail)
            except StopIteration:
                self.awaited = None


def play(test: Any, cases: list[Case], seconds: float = TIMEOUT) -> None:
    """Runs all the cases at once. If none ends for `seconds`, those that remain fail as subtests."""
    deadline = time.monotonic() + seconds
    while (running := [case for case in cases if case.awaited]) and time.monotonic() < deadline:
        if test.unsent:
            test.orthanc.store(*test.unsent)
            test.unsent.clear()
        if any(case.awaited is SETTLED for case in running):
            test.settle()
        else:
            time.sleep(1)  # fewer lookups, which cost more than the searches
        for case in running:
            case.advance()
            if not case.awaited:
                deadline = time.monotonic() + seconds
    for name in PROTOCOLS.values() if running else ():
        print(f"\n{name}, exit code {test.service.running[name].poll()}:\n{test.service.log(name)[-2000:]}")
    for case in running:
        with test.subTest(case.name):
            test.assertEqual(case.facts, case.awaited[1])

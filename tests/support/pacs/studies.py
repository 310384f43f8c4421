"""TODO"""
import tempfile
import time
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

from federation import phantom
from federation.orthanc import Orthanc
from support.case import EndToEnd
from support.hl7.engines import ENGINE_FEED
from support.pacs.rig import (BIRTH_DATE, ISSUERS, NAME, NUMBERS, TIMEOUT, Service, events_of, hospital,
                              linked, order_message, tasks_of)
from support.pacs.scenarios import SETTLED

PROTOCOLS = {"ch-gap": "qido", "ch-pau": "cfind"}


def new_study(**more):
    number = next(NUMBERS)
    return replace(phantom.Study(f"ACC{number:04}", f"IPP{number:04}", NAME, BIRTH_DATE, "GAP"), **more)


def write_headers(folder, study, count, series=2, first=1, **tags):
    """CT instances without pixels. @param tags By DICOM keyword; None leaves one out. @return `folder`"""
    tags = {"ImageType": ["ORIGINAL", "PRIMARY", "AXIAL"], "SeriesDescription": "Crâne", **tags}
    for number in range(first, first + count):
        data = phantom.instance(study, series, number, phantom.uid.CTImageStorage, "CT")
        data.update({keyword: value for keyword, value in tags.items() if value is not None})
        for keyword in (keyword for keyword, value in tags.items() if value is None):
            data.pop(keyword, None)
        phantom.save(data, folder)
    return folder


class WithOrthanc(EndToEnd):
    SITES, STALLED = ("lyon",), None

    @classmethod
    def setUpClass(cls):
        cls.service = service = Service(*cls.SITES)
        cls.addClassCleanup(service.end)
        for site in cls.SITES:
            service.edit(f"{site}/site.toml", ("cda = false", "cda = true"))
        service.edit("directory.toml", (r"\Z", '\n[[engine]]\nname = "triage"\nraises_per_hour = 9\n'
                                               'finding = [{ code = "haemorrhage", ceiling = "p1" }]\n'))
        service.set_rules(images_stalled=cls.STALLED)
        feed = ENGINE_FEED.format(port=service.pacs_port + 4, engine="triage")
        service.write("lyon", service.text("lyon") + feed.replace('"ch-gap"', '"ch-gap", "ch-pau"'))
        cls.orthanc = Orthanc(service, service.pacs_port)
        cls.orthanc.start("--verbose-http")
        service.listen()
        service.begin(cls.orthanc.viewer)

    def folder(self):
        return tempfile.mkdtemp(dir=self.service.folder)

    def send(self, study, series=2, slices=2, **tags):
        self.orthanc.store(write_headers(self.folder(), study, slices, series, **tags))

    def order(self, study, **more):
        return self.service.order(study.accession, study.patient_number, **more)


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
        message = "\r".join((rf"MSH|^~\&|TRIAGE||VIGIE|{self.place}|||ORU^R01|1|P|2.5",
                             f"PID|||{self.study.patient_number}||ESSAI||{BIRTH_DATE}|F", "OBR|1",
                             "OBX|1|ST|bleed||YES||||||F", f"ZDS|{uid}", ""))
        listener = ("lyon", "127.0.0.1", self.test.service.port("lyon", "triage"))
        ack = hospital.send(message.encode(), [listener], TIMEOUT).ack
        assert ack.accepted, ack.error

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

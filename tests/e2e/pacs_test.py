#!/usr/bin/python3
"""From storescu through a real Orthanc and vigie-pacs to the reader and the regulator.

One hospital is searched by QIDO-RS and the other by C-FIND. Each scenario uses the same patient and accession
numbers at both, so it also shows that hospitals do not cross."""
import base64
import itertools
import os
import re
import sys
import tempfile
import time
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation import gateway, phantom  # noqa: E402
from federation.orthanc import Orthanc  # noqa: E402
from hl7_engines_test import ENGINE_FEED  # noqa: E402
from pacs_rig import (BIRTH_DATE, ISSUERS, NAME, NUMBERS, TIMEOUT, Service, events_of, hospital,  # noqa: E402
                      linked, order_message, tasks_of, wait)
from pacs_scenarios import REPORT, SCENARIOS, SETTLED  # noqa: E402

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


class WithOrthanc(demo.Case):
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


class Acceptance(WithOrthanc):
    STALLED = "2 s"

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        accesses, cls.gateways = ({"url": cls.orthanc.dicomweb}, cls.orthanc.cfind), []
        ports = cls.service.gateway_ports.values()
        for (place, name), access, port in zip(PROTOCOLS.items(), accesses, ports):
            server = {**access, "poll": "1 s", "sweep": "1 s", "requests_per_second": 200, "timeout": "1 min"}
            hospitals = [{"name": place, "issuers": [ISSUERS[place]], "quiet": "1 s"}]
            cls.gateways.append(gateway.Gateway(cls.service, name, port, server, hospitals))
            cls.gateways[-1].start()
        cls.regulator = demo.Desk(cls.service, "regulate", "--person", "202")
        cls.addClassCleanup(cls.regulator.end)
        cls.regulator.hears("attached", TIMEOUT)

    def settle(self):
        """Until a study that is sent now has been found by each gateway's sweep, and has become quiet."""
        witnesses = [new_study(issuer=issuer) for issuer in ISSUERS.values()]
        self.orthanc.store(*(write_headers(self.folder(), one, 2) for one in witnesses))
        for one in witnesses:
            wait("a quiet study", lambda: self.service.unmatched(one.uid).get("state") == "quiet", 0.5)

    def test_the_scenarios_over_qido_and_cfind(self):
        self.unsent = []
        studies = {scenario: new_study() for scenario in SCENARIOS}
        cases = [Case(self, scenario, study, place)
                 for scenario, study in studies.items() for place in PROTOCOLS]
        play(self, cases)
        self.check_the_previews({scenario.__name__: study for scenario, study in studies.items()})
        self.check_the_logs()

    def check_the_previews(self, studies):
        for one, (name, match) in zip(itertools.cycle(self.gateways), (
                ("localizer_inside_a_series", "instances 5, images 4\n +Match: linked to"),
                ("study_of_2019", "Match: not linked.*its date"),
                ("radiograph_for_a_ct_order", "Match: not linked.*its modality"),
                ("one_uid_with_two_patients", "Match: not linked.*two patients"))):
            ran = one.check("--accession", studies[name].accession)
            self.assertRegex(ran.stdout, match)
            self.assertNotRegex(ran.stdout, " no: |LEB|SECOND|IPP")
            self.assertEqual(ran.returncode, 0)

    def check_the_logs(self):
        """They name no patient, and only searches reach the PACS."""
        for name in PROTOCOLS.values():
            self.assertIn("pacs_answers", self.service.log(name))
            self.assertNotRegex(self.service.log(name), r"(?i)LEB|AUTRE|IPP\d|ACC\d|2\.25\.|" + BIRTH_DATE)
        logged = re.findall(r"\(http\) (\w+) /dicom-web/(\S+)", self.service.log("orthanc"))
        self.assertEqual({method + " " + re.sub(r"[\d.]+", "UID", path) for method, path in logged},
                         {"GET studies", "GET studies/UID/series", "GET studies/UID/series/UID/instances"})

    def test_a_reader_is_notified_of_changes_and_the_report_names_the_study(self):
        study = new_study()
        exam, stray = self.order(study), replace(study, uid=new_study().uid)
        self.send(study)
        self.send(stray)
        self.service.wait_for(exam, "two studies", lambda one: one["images"] == 4)
        reader = self.service.reader_of(exam)
        self.addCleanup(reader.end)
        reader.type("absent")
        self.send(study, 3)
        self.orthanc.delete(stray.uid)
        for event in ("ImagesAdded", "StudyGone"):
            reader.hears("heard", TIMEOUT, exam=exam, event=event)
        self.regulator.type(f"detacher {exam} {stray.uid} erreur")
        detail = self.service.wait_for(
            exam, "one quiet study", lambda one: [row["state"] for row in one["linked_studies"]] == ["quiet"])
        reader.type("signer Hématome profond gauche.")

        def report():
            texts = (file.read_text("latin-1") for file in Path(self.service.path("reports")).glob("*.hl7"))
            return next((text for text in texts if f"|{detail['placer_order']}" in text), None)
        oru = wait("the report", report)
        self.assertIn(study.uid, oru)
        self.assertIn(study.uid, base64.b64decode(re.search(r"\^Base64\^([^|\r]+)", oru)[1]).decode())

        self.send(study, 9, 1, **REPORT)
        self.send(study, 3)
        self.settle()
        before = self.service.exam(exam)
        self.assertEqual((before["images"], tasks_of(before)), (4, []))
        self.send(study, 4)
        detail = self.service.wait_for(exam, "6 images", lambda one: one["images"] == 6)
        self.assertEqual(tasks_of(detail), ["images_after_report"])
        self.assertEqual(events_of(detail).count("TaskOpened"), events_of(before).count("TaskOpened") + 1)

    def test_orthanc_is_reachable_on_loopback_only(self):
        def listeners(table):
            rows = (line.split() for line in Path("/proc/self/net", table).read_text().splitlines()[1:])
            return {row[1] for row in rows if row[3] == "0A"}
        ports = [f"{port:04X}" for port in (self.orthanc.port, self.orthanc.port + 1)]
        self.assertEqual({one for one in listeners("tcp") if one[-4:] in ports},
                         {"0100007F:" + port for port in ports})


if __name__ == "__main__":
    demo.main()

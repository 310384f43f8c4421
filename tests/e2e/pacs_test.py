#!/usr/bin/python3
"""From storescu through a real Orthanc and vigie-pacs to the reader and the regulator.

The numbers are those of `ops/check imaging`, which also runs the slow checks 6 and 8."""
import base64
import datetime
import os
import re
import sys
import tempfile
from dataclasses import replace
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation import phantom  # noqa: E402
from federation.orthanc import Orthanc  # noqa: E402
from pacs_rig import (BIRTH_DATE, FAST, NAME, NUMBERS, TIMEOUT, Service, events_of, linked,  # noqa: E402
                      order_message, tasks_of, wait)

SEARCHES = {("GET", "studies"), ("GET", "studies/UID/series")}


def new_study(**more):
    number = next(NUMBERS)
    return replace(phantom.Study(f"ACC{number:04}", f"IPP{number:04}", NAME, BIRTH_DATE, "GAP"), **more)


def is_quiet(detail):
    return detail["linked_studies"][0]["state"] == "quiet"


class WithOrthanc(demo.Case):
    SITES = ("lyon",)

    @classmethod
    def setUpClass(cls):
        cls.service = Service(*cls.SITES)
        cls.addClassCleanup(cls.service.end)
        for site in cls.SITES:
            cls.service.edit(f"{site}/site.toml", ("cda = false", "cda = true"))
        cls.orthanc = Orthanc(cls.service, cls.service.pacs_port)
        cls.orthanc.start("--verbose-http")
        cls.service.listen()
        cls.service.begin(cls.orthanc.viewer)

    def folder(self):
        return tempfile.mkdtemp(dir=self.service.folder)

    def send(self, study, series=2, slices=2, kind="AXIAL"):
        self.orthanc.store(phantom.write_series(self.folder(), study, series, slices, 16, kind=kind))

    def order(self, study, **more):
        return self.service.order(study.accession, study.patient_number, **more)


class Acceptance(WithOrthanc):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.gateway = cls.service.gateway(cls.orthanc.dicomweb, **FAST)

    def tearDown(self):
        """In every scenario, the log names no patient and only searches reach the PACS."""
        self.assertNotRegex(self.service.log("pacs"), r"(?i)LEB|AUTRE|IPP\d|ACC\d|2\.25\.|" + BIRTH_DATE)
        self.assertLessEqual(self.requests(), SEARCHES)
        self.assertNotIn("frames", self.service.log("orthanc"))

    def requests(self):
        logged = re.findall(r"\(http\) (\w+) /dicom-web/(\S+)", self.service.log("orthanc"))
        return {(method, re.sub(r"[\d.]+", "UID", path)) for method, path in logged}

    def pass_a_quiet_time(self):
        """Until a study that is sent now has been found by a sweep, and has become quiet."""
        witness = new_study()
        self.send(witness, slices=1)
        wait("a later study to be quiet", lambda: self.service.unmatched(witness.uid).get("state") == "quiet")

    def reader_of(self, exam):
        reader = self.service.reader_of(exam)
        self.addCleanup(reader.end)
        reader.type("absent")
        return reader

    def sign(self, reader, exam):
        reader.type("signer Hématome profond gauche.")
        reader.hears("signed", TIMEOUT, exam=exam)

    def test_01_an_exam_is_ready_after_its_slices_and_its_report_names_the_study(self):
        study = new_study()
        exam = self.order(study)
        self.send(study, 1, 1, "LOCALIZER")
        self.service.wait_for(exam, "a link", linked)
        self.pass_a_quiet_time()
        self.assertEqual(self.service.exam(exam)["state"], "ACQUIRING")
        self.send(study, slices=24)
        self.service.wait_ready(exam)
        detail = self.service.wait_for(exam, "24 images", lambda one: one["images"] == 24)
        self.sign(self.reader_of(exam), exam)

        def report():
            texts = (file.read_text("latin-1") for file in Path(self.service.path("reports")).glob("*.hl7"))
            return next((text for text in texts if f"|{detail['placer_order']}" in text), None)
        oru = wait("the report", report)
        self.assertIn(study.uid, oru)
        self.assertIn(study.uid, base64.b64decode(re.search(r"\^Base64\^([^|\r]+)", oru)[1]).decode())

    def test_02_done_in_hl7_is_not_ready_and_images_may_come_before_their_order(self):
        study = new_study()
        exam = self.service.send(order_message("DONE", study.accession, study.patient_number))
        self.service.wait_for(exam, "a protocol", lambda one: one["protocol"])
        self.service.send(order_message("DONE", study.accession, study.patient_number, status="CM"))
        early = new_study()
        self.send(early)
        wait("images without a request", lambda: self.service.unmatched(early.uid).get("state") == "quiet")
        self.assertEqual(self.service.unmatched(early.uid)["status"], "unrequested")
        detail = self.service.exam(exam)
        self.assertTrue(detail["acquisition_reported_at"])
        self.assertNotIn("ExamReady", events_of(detail))
        self.send(study)
        self.assertEqual(linked(self.service.wait_ready(self.order(early))), [early.uid])
        self.assertEqual(self.service.unmatched(early.uid), {})
        rows = self.service.ask("exams")["exams"]
        self.assertEqual([row["accession"] for row in rows].count(early.accession), 1)
        self.service.wait_ready(exam)

    def test_03_a_late_series_is_announced_and_a_late_report_or_a_repeat_is_not(self):
        study = new_study()
        exam = self.order(study)
        self.send(study, slices=1)
        reader = self.reader_of(exam)
        self.send(study, 3, 1)
        reader.hears("heard", TIMEOUT, exam=exam, event="ImagesAdded")
        self.service.wait_for(exam, "quiet", is_quiet)
        self.sign(reader, exam)
        self.orthanc.store(phantom.write_structured_report(self.folder(), study, 9))
        self.send(study, 3, 1)
        self.pass_a_quiet_time()
        detail = self.service.exam(exam)
        self.assertEqual((detail["images"], tasks_of(detail)), (2, []))
        self.send(study, 4, 1)
        detail = self.service.wait_for(exam, "3 images", lambda one: one["images"] == 3 and is_quiet(one))
        self.assertEqual(tasks_of(detail), ["images_after_report"])
        self.assertEqual(events_of(detail).count("TaskOpened"), 1)

    def test_04_another_patient_is_a_task_and_hospitals_do_not_cross(self):
        study = new_study()
        doubted = self.order(study)
        self.send(replace(study, patient_number="OTHER", name="AUTRE^Paul"))
        at_gap = new_study()
        at_pau = replace(at_gap, issuer="PAU", uid=at_gap.uid + ".1")
        last_year = at_gap.at - datetime.timedelta(days=365)
        priors = [replace(one, accession="OLD", uid=one.uid + ".2", at=last_year) for one in (at_gap, at_pau)]
        exams = [self.order(at_gap), self.order(at_pau, place="ch-pau")]
        for one in (*priors, at_gap, at_pau):
            self.send(one, slices=1)
        for exam, own, prior in zip(exams, (at_gap, at_pau), priors):
            self.service.wait_ready(exam)
            detail = self.service.wait_for(exam, "a prior", lambda one: one["priors"])
            self.assertEqual((linked(detail), detail["priors"]), ([own.uid], [prior.uid]))
        detail = self.service.wait_for(doubted, "a task", tasks_of)
        self.assertEqual((tasks_of(detail), linked(detail), detail["images"]), (["study_identity"], [], 0))
        self.assertIn("LEBŒUF", detail["sealed"])
        self.assertIn("AUTRE", detail["candidate_studies"][0]["patients"][0]["sealed"])

    def test_04_a_uid_with_two_patients_is_a_task(self):
        study = new_study()
        self.send(study, slices=1)
        self.send(replace(study, patient_number="SECOND", accession="ELSE"), slices=1)
        wait("both patients", lambda: len(self.service.unmatched(study.uid).get("patients", [])) == 2)
        detail = self.service.wait_for(self.order(study), "a task", tasks_of)
        self.assertEqual((tasks_of(detail), linked(detail)), (["study_identity"], []))

    def test_05_empty_and_wildcard_accession_numbers_match_no_other_study(self):
        study = new_study(accession="A1")
        exams = [self.service.order(accession, study.patient_number) for accession in ("", "A*", "A1,A2")]
        self.send(study)
        self.send(replace(study, accession="", uid=study.uid + ".1"))
        self.pass_a_quiet_time()
        for exam in exams:
            detail = self.service.exam(exam)
            self.assertEqual((linked(detail), detail["images"]), ([], 0))
        self.assertEqual(self.service.unmatched(study.uid)["status"], "offered")

    def test_07_a_deleted_study_is_announced_and_can_be_unlinked(self):
        study = new_study()
        exam = self.order(study)
        self.send(study)
        reader = self.reader_of(exam)
        self.orthanc.delete(study.uid)
        reader.hears("heard", TIMEOUT, exam=exam, event="StudyGone")
        self.assertEqual(tasks_of(self.service.exam(exam)), ["study_gone"])
        regulator = self.desk(self.service, "regulate", "--person", "202")
        regulator.hears("attached", TIMEOUT)
        regulator.type(f"detacher {exam} {study.uid} envoi erroné")
        detail = self.service.wait_for(exam, "no link", lambda one: not linked(one))
        self.assertEqual((detail["studies"], tasks_of(detail)), ([], []))
        self.sign(reader, exam)

    def test_11_the_log_has_no_patient_and_only_searches_reach_the_pacs(self):
        # tearDown checks both logs; this shows that they are not empty.
        self.pass_a_quiet_time()
        self.assertIn("pacs_answers", self.service.log("pacs"))
        self.assertEqual(self.requests(), SEARCHES)

    def test_orthanc_is_reachable_on_loopback_only(self):
        def listeners(table):
            rows = (line.split() for line in Path("/proc/self/net", table).read_text().splitlines()[1:])
            return {row[1] for row in rows if row[3] == "0A"}
        ports = [f"{port:04X}" for port in (self.orthanc.port, self.orthanc.port + 1)]
        self.assertEqual({one for one in listeners("tcp") if one[-4:] in ports},
                         {"0100007F:" + port for port in ports})


if __name__ == "__main__":
    demo.main()

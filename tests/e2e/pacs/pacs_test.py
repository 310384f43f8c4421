"""From storescu through a real Orthanc and vigie-pacs to the reader and the regulator.

One hospital is searched by QIDO-RS and the other by C-FIND. Each scenario uses the same patient and accession
numbers at both, so it also shows that hospitals do not cross."""
import base64
import itertools
import re
from dataclasses import replace
from pathlib import Path

import pytest

from federation import gateway
from federation.desk import Desk
from support.pacs.player import PROTOCOLS, Case, play
from support.pacs.rig import BIRTH_DATE, ISSUERS, TIMEOUT, events_of, tasks_of, wait
from support.pacs.scenarios import REPORT, SCENARIOS
from support.pacs.studies import WithOrthanc, new_study, write_headers

pytestmark = pytest.mark.waits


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
        cls.regulator = Desk(cls.service, "regulate", "--person", "202")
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

    @pytest.mark.short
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

    @pytest.mark.short
    def test_orthanc_is_reachable_on_loopback_only(self):
        def listeners(table):
            rows = (line.split() for line in Path("/proc/self/net", table).read_text().splitlines()[1:])
            return {row[1] for row in rows if row[3] == "0A"}
        ports = [f"{port:04X}" for port in (self.orthanc.port, self.orthanc.port + 1)]
        self.assertEqual({one for one in listeners("tcp") if one[-4:] in ports},
                         {"0100007F:" + port for port in ports})

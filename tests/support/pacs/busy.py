"""An Orthanc that holds many other studies and caps its results, and the checks of its gateways."""
import tempfile
from typing import Any

from federation import AUDITOR, kill
from federation.gateway import PERSON_ID, Gateway
from federation.orthanc import Orthanc
from support.case import EndToEnd
from support.pacs.busy_scenarios import LONG, NEIGHBOUR, OF_SEARCHES, OF_SENDERS
from support.pacs.load import fill, search_times
from support.pacs.player import PROTOCOLS, Case, play
from support.pacs.rig import (BIRTH_DATE, CAP_REPORTED, ISSUERS, TIMEOUT, Service, assert_within_rate,
                              events_of)
from support.pacs.studies import new_study, write_headers

KEYWORDS = {"issuers": "IssuerOfPatientID", "institutions": "InstitutionName"}
PATIENT_DATA = r"LEBŒUF|TIERS|IPP\d|" + BIRTH_DATE


def returns_series_institutions(orthanc: Orthanc, folder: str) -> bool:
    """Orthanc 1.12 answers every search with the institution of the study's first instance."""
    study, folder = new_study(), tempfile.mkdtemp(dir=folder)
    for series in (1, 2):
        write_headers(folder, study, 1, series, InstitutionName=f"CH {series}")
    orthanc.store(folder)
    uid = orthanc.ask(f"dicom-web/studies?AccessionNumber={study.accession}")[0]["0020000D"]["Value"][0]
    rows = orthanc.ask(f"dicom-web/studies/{uid}/series?includefield=00080080,00080008")
    orthanc.delete(uid)
    return rows[0]["00080080"] != rows[1]["00080080"]


class BusyCase(Case):
    def order(self, accession: str | None = None, **more: Any) -> str:
        self.exam = super().order(accession, **more)
        return self.exam

    def phone(self) -> str:
        self.exam = self.test.service.phone(self.study.patient_number, self.place)
        return self.exam

    def merge(self) -> str:
        """@return The patient's new number."""
        current = new_study().patient_number
        self.test.service.merge(self.study.patient_number, current, self.place)
        return current

    def send(self, count: int = 2, study: int = 1, **more: Any) -> str:
        tags = self.test.sent_by(more.pop("sender", self.study.issuer))
        return super().send(count, study, **tags, **more)

    def store(self) -> None:
        """Without it, the series reach the PACS when the scenario next waits."""
        self.test.orthanc.store(*self.test.unsent)
        self.test.unsent.clear()


class BusyPacs(EndToEnd):
    STUDIES, IS_LONG, maxDiff = 150, False, None
    SERVER: dict[str, Any] = {"requests_per_second": 40, "poll": "1 s", "timeout": "1 min"}

    @classmethod
    def setUpClass(cls) -> None:
        host = Service("lyon")  # only for its folder and ports: each test has a waiting room of its own
        cls.addClassCleanup(host.end)
        cls.orthanc = Orthanc(host, host.pacs_port)
        cls.orthanc.start("--verbose-http", "--verbose-dicom", LimitFindResults=100, LimitFindInstances=100)
        # The gateways count every study of their own hospitals, which takes time.
        fill(cls.orthanc, cls.STUDIES, [*ISSUERS.values(), *[NEIGHBOUR] * (0 if cls.IS_LONG else 48)])
        cls.has_series_institutions = returns_series_institutions(cls.orthanc, host.folder)

    def setUp(self) -> None:
        self.service, self.unsent = Service("lyon"), []
        self.addCleanup(self.service.end)
        self.service.begin()
        self.earlier = {name: len(search_times(self.orthanc, name)) for name in PROTOCOLS.values()}
        self.regulator = self.desk(self.service, "regulate", "--person", "202")
        self.regulator.hears("attached", TIMEOUT)

    def folder(self) -> str:
        return tempfile.mkdtemp(dir=self.service.folder)

    def sent_by(self, sender: str | None) -> dict[str, str | None]:
        return {"IssuerOfPatientID": None, KEYWORDS[self.key]: sender}

    def reports_only_first_sender(self) -> bool:
        return self.key == "institutions" and not self.has_series_institutions

    def start_gateways(self, **hospital: Any) -> None:
        accesses, self.gateways = ({"url": self.orthanc.dicomweb}, self.orthanc.cfind), []
        ports = self.service.gateway_ports.values()
        for (place, name), access, port in zip(PROTOCOLS.items(), accesses, ports):
            hospitals = [{"name": one, self.key: [sender], "quiet": "1 s", **hospital}
                         for one, sender in ((place, ISSUERS[place]), ("ch-avignon", NEIGHBOUR))]
            self.gateways.append(Gateway(self.service, name, port, {**access, **self.SERVER}, hospitals))
            self.gateways[-1].start()

    def settle(self) -> None:
        """Until a study that is sent now has made its exam ready, at each hospital."""
        studies = {place: new_study() for place in PROTOCOLS}
        self.orthanc.store(*(write_headers(self.folder(), one, 2, **self.sent_by(ISSUERS[place]))
                             for place, one in studies.items()))
        exams = [self.service.order(one.accession, one.patient_number, at) for at, one in studies.items()]
        for exam in exams:
            self.service.wait_ready(exam)

    def run_scenarios(self, key: str, report_unrequested: bool) -> None:
        """@param key The setting that tells the hospitals apart."""
        self.key, is_whole = key, self.IS_LONG or key == "issuers"
        scenarios = OF_SENDERS + (OF_SEARCHES if is_whole else []) + (LONG if self.IS_LONG else [])
        cases = [BusyCase(self, one, new_study(), place) for one in scenarios for place in PROTOCOLS]
        self.start_gateways(report_unrequested=report_unrequested)
        play(self, cases, TIMEOUT * (3 if self.IS_LONG else 1))
        self.check_the_rates()
        self.check_a_restart([case for case in cases if not case.awaited])
        self.check_the_audit_trail(cases)
        for name in PROTOCOLS.values():
            self.assertEqual(self.service.stop(name), 0)
            self.assertNotRegex(self.service.log(name), PATIENT_DATA)

    def searches(self, protocol: str) -> list[float]:
        return search_times(self.orthanc, protocol)[self.earlier[protocol]:]

    def check_the_rates(self) -> None:
        for protocol in PROTOCOLS.values():
            times, limit = self.searches(protocol), self.SERVER["requests_per_second"]
            seconds = times[-1] - times[0]
            print(f"\n{protocol}, {self.STUDIES} other studies: {len(times)} searches in {seconds:.0f} s, "
                  f"{len(times) / seconds:.1f} a second of {limit} allowed", flush=True)
            assert_within_rate(times, limit)

    def check_a_restart(self, cases: list[BusyCase]) -> None:
        """What each case has reached still holds once the gateways have forgotten their decisions."""
        def alarms(case: BusyCase) -> list[str]:
            events = events_of(case.look_up(case.exam, case.facts))
            return [event for event in events if event in ("TaskOpened", "StudyGone", "ImagesAdded")]
        before = [(case.facts, alarms(case)) for case in cases]
        kill(*(self.service.running.pop(one.name) for one in self.gateways))
        for one in self.gateways:
            one.start()
        for _ in range(4 if self.IS_LONG else 1):
            self.settle()
        for case, (facts, events) in zip(cases, before):
            with self.subTest(f"{case.name}, after a restart"):
                self.assertEqual(alarms(case), events)
                self.assertEqual(case.facts, facts)

    def check_the_audit_trail(self, cases: list[BusyCase]) -> None:
        records = self.service.ask("audit", "list", "--person", str(PERSON_ID), "--limit", "1000",
                                   config=self.service.person(AUDITOR))["records"]
        with self.subTest("each patient number that a gateway was given is audited"):
            read = {one["exam"] for one in records if one["kind"] == "read"}
            self.assertEqual([case.name for case in cases if case.exam not in read], [])
            self.assertNotRegex(str(records), PATIENT_DATA)

    def check_the_cap(self) -> None:
        # Debian 13's Orthanc limits only a page, not the whole list.
        is_capped = not self.orthanc.ask("dicom-web/studies?limit=1&offset=120")
        for one in self.gateways:
            with self.subTest(f"--check over {one.name}"):
                printed = one.check().stdout
                self.assertRegex(printed, CAP_REPORTED if is_capped else "Complete lists +yes")
                self.assertNotRegex(printed, "FAILED|" + PATIENT_DATA)

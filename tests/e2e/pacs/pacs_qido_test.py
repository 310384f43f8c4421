"""vigie-pacs against QIDO-RS servers that misbehave or imitate products, with each authentication."""
import base64
from pathlib import Path

import pytest

from federation import kill
from federation.cut import shorten_timers, wait_for_state
from federation.gateway import Gateway as GatewayProcess
from support.case import EndToEnd
from support.certificates import generate_certificate
from support.pacs.mock_qido import IMITATIONS, MockQido, Series, Study
from support.pacs.rig import (CAP_REPORTED, FAST, NUMBERS, Service, assert_within_rate, events_of, linked,
                              tasks_of, wait)

pytestmark = pytest.mark.waits


def new_study(**more):
    number = next(NUMBERS)
    return Study(f"2.25.{number:04}", f"ACC{number:04}", f"IPP{number:04}", **more)


class Gateway(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.service = Service("lyon")
        cls.addClassCleanup(cls.service.end)
        cls.service.set_rules(images_stalled="2 s")
        cls.service.begin()

    def start(self, certificate=None, pacs=None, hospital=None, **server):
        """@param hospital Settings of ch-gap, which is then the only one."""
        self.pacs = pacs or MockQido(certificate)
        self.addCleanup(self.pacs.end)
        Path(self.service.log_file("pacs")).write_text("")
        if hospital is None:
            self.gateway = self.service.gateway(self.pacs.url, **{**FAST, **server})
        else:
            self.gateway = GatewayProcess(self.service, "pacs", self.service.gateway_ports["pacs"],
                                          {"url": self.pacs.url, **FAST, **server},
                                          [{"name": "ch-gap", "quiet": "1 s", **hospital}])
            self.gateway.start()
        self.addCleanup(lambda: self.assertEqual(self.service.stop("pacs"), 0))

    def logs(self, text):
        wait(f"{text} in the log", lambda: text in self.service.log("pacs"), 0.05)

    def secret(self, name, text):
        path = Path(self.service.path(name))
        path.touch(0o600)
        path.write_text(text + "\n")
        return name

    def assert_read_whole(self, study, exam, images):
        """No image came after READY, and no other study was linked."""
        detail = self.service.wait_ready(exam)
        self.assertEqual((linked(detail), detail["images"], study.growth), ([study.uid], images, 0))
        self.assertNotIn("ImagesAdded", events_of(detail))
        self.assertEqual(detail["candidate_studies"], [])

    @pytest.mark.short
    def test_no_fault_causes_a_wrong_link_or_an_early_ready(self):
        self.start(requests_per_second=200)
        for faults in ({"204", "repeats", "short_pages"}, {"ignores_filters", "short_pages"},
                       {"ignores_filters", "ignores_offset", "repeats"}):
            with self.subTest(faults):
                # The series that grows is on the last page, for longer than the quiet time.
                study = new_study(series=[1, 4, 1], growth=12)
                decoy = Study(study.uid + ".9", study.accession.lower(), study.patient, date="20990101")
                elsewhere = Study(study.uid + ".8", study.accession, study.patient, issuer="PAU")
                with self.pacs.lock:
                    self.pacs.faults, self.pacs.studies = faults, [decoy, elsewhere, study]
                    exam = self.service.order(study.accession, study.patient)
                    self.service.wait_for(exam, "a protocol", lambda one: one["protocol"])
                self.assert_read_whole(study, exam, 17)

    def test_results_that_cannot_be_reached_are_an_error(self):
        self.start()
        self.pacs.faults = {"ignores_offset", "short_pages", "warns_of_more"}
        self.pacs.studies = [new_study()]
        self.logs("its limit on results is too low")

    def offers_among_many(self, faults: set[str], **limits: int) -> None:
        """A study without an accession number, behind 450 of another hospital."""
        pacs, study = MockQido(), new_study()
        exam, study.accession = self.service.order(study.accession, study.patient), ""
        others = [new_study(issuer="DAX", series=[1]) for _ in range(450)]
        vars(pacs).update(limits, faults=faults, studies=[*others, study])
        self.start(pacs=pacs)
        detail = self.service.wait_for(exam, "a task", tasks_of)
        self.assertEqual((tasks_of(detail), linked(detail)), (["study_offered"], []))
        assert_within_rate(sorted(pacs.times), FAST["requests_per_second"])

    def test_a_study_beyond_the_only_page_is_offered_and_the_cap_is_reported(self) -> None:
        self.offers_among_many({"ignores_offset"}, page_max=100)
        self.assertRegex(self.gateway.check().stdout, CAP_REPORTED)

    def test_pages_that_reach_every_study_are_no_cap(self) -> None:
        self.offers_among_many(set(), page_max=100)
        ran = self.gateway.check("--strict")
        self.assertNotRegex(ran.stdout, CAP_REPORTED)
        self.assertEqual(ran.returncode, 69, "the studies of DAX fit no hospital")

    def test_a_study_is_offered_although_searches_by_date_are_refused(self) -> None:
        self.offers_among_many({"refuses_dates"})

    def test_the_rate_limit_holds_when_more_searches_are_due(self) -> None:
        pacs = MockQido()
        pacs.studies = [new_study() for _ in range(10)]
        for study in pacs.studies:
            self.service.order(study.accession, study.patient)
        self.start(pacs=pacs, requests_per_second=20)
        wait("50 searches", lambda: len(pacs.times) >= 50)
        assert_within_rate(sorted(pacs.times), 20)

    def grow_beyond_100(self, faults: set[str], **limits: int) -> tuple[Study, str]:
        """On a PACS without counts. Meanwhile, two shorter studies become ready, one after the other."""
        pacs, study = MockQido(), new_study(series=[1, 98], growth=10 ** 6)
        vars(pacs).update(limits, faults={"no_counts", *faults}, studies=[study])
        exam = self.service.order(study.accession, study.patient)
        self.start(pacs=pacs, requests_per_second=200)
        self.service.wait_for(exam, "100 images", lambda one: one["images"] >= 100)
        for short in (new_study(series=[1, 60]), new_study()):
            pacs.studies.append(short)
            self.assert_read_whole(short, self.service.order(short.accession, short.patient), short.series[1])
        self.assertNotIn("ExamReady", events_of(self.service.exam(exam)))
        return study, exam

    def test_a_series_that_fills_the_only_page_is_not_complete(self) -> None:
        _, exam = self.grow_beyond_100({"ignores_offset"}, page_max=100)
        self.service.wait_for(exam, "a regulator's task", lambda one: tasks_of(one) == ["images_stalled"])
        self.assertEqual(self.gateway.metric("vigie_pacs_result_cap"), 100)

    def test_a_series_that_is_cut_before_paging_is_not_complete(self) -> None:
        self.grow_beyond_100(set(), results_max=101)

    def test_a_series_of_three_full_pages_is_complete(self) -> None:
        study, exam = self.grow_beyond_100(set(), page_max=100)
        with self.pacs.lock:
            study.series[1], study.growth = 300, 0
        self.assert_read_whole(study, exam, 300)

    def test_a_stall_is_no_quiet_time(self):
        self.start(timeout="1 s")
        study = new_study(growth=10 ** 6)
        exam = self.service.order(study.accession, study.patient)
        self.pacs.studies = [study]
        self.service.wait_for(exam, "images", lambda one: one["images"])
        self.pacs.is_running.clear()
        wait("twice the quiet time", lambda: self.gateway.metric("vigie_pacs_failing_seconds") > 2)
        self.assertNotIn("ExamReady", events_of(self.service.exam(exam)))
        self.logs("Timeout was reached")
        study.growth = 8
        images = study.series[-1] + 8
        self.pacs.is_running.set()
        self.assert_read_whole(study, exam, images)
        self.assertEqual(self.gateway.metric("vigie_pacs_failing_seconds"), 0)

    def test_a_study_of_no_known_hospital_is_counted_and_logged(self):
        self.start()
        self.pacs.studies = [new_study(issuer="DAX")]
        wait("the metric", lambda: self.gateway.metric("vigie_pacs_unknown_studies") == 1)
        self.logs("issuer=DAX")
        self.assertEqual(self.service.unmatched(self.pacs.studies[0].uid), {})
        self.assertLess(self.gateway.metric("vigie_pacs_worklist_age_seconds"), 30)

    def certificate(self):
        files = self.service.path("pacs.pem"), self.service.path("pacs-tls.key")
        generate_certificate(key=files[1], cert=files[0])
        return files

    def test_a_study_of_no_known_hospital_is_a_listed_problem_until_it_is_gone(self) -> None:
        def is_listed() -> bool:
            return "PACS pacs: some studies fit no enabled hospital" in self.service.vigie("incidents")
        self.start()
        self.pacs.studies = [new_study(issuer="NOWHERE")]
        wait("the problem", is_listed, 0.3)
        self.pacs.studies = []
        wait("its end", lambda: not is_listed(), 0.3)

    def test_an_untrusted_certificate_gets_no_request(self):
        self.start(self.certificate())
        self.logs("the certificate is not trusted")
        self.assertEqual(self.pacs.requests, 0)

    @pytest.mark.short
    def test_tls_with_a_password(self):
        self.start(self.certificate(), ca_file="pacs.pem", user="vigie",
                   password_file=self.secret("password", "a:b c"))
        self.pacs.authorization = "Basic " + base64.b64encode(b"vigie:a:b c").decode()
        self.logs("pacs_answers")

    def test_a_renewed_token_needs_no_restart(self):
        self.start(token_file=self.secret("token", "expired-token"))
        self.pacs.authorization = "Bearer renewed-token"
        self.logs("HTTP 401")
        self.assertGreater(self.gateway.metric("vigie_pacs_requests_total", '"failed"'), 0)
        self.secret("token", "renewed-token")
        self.logs("pacs_answers")
        self.assertNotIn("-token", self.service.log("pacs"))

    def test_a_client_certificate(self):
        files = self.certificate()
        self.start(pacs=MockQido(files, client_ca=files[0]), ca_file=files[0],
                   certificate_file=files[0], certificate_key_file=files[1])
        self.logs("pacs_answers")

    def test_a_missing_client_certificate_is_named(self):
        files = self.certificate()
        self.start(pacs=MockQido(files, client_ca=files[0]), ca_file=files[0])
        self.logs("check `certificate_file`")

    def oauth(self, pacs, secret="a:b+c &~"):
        pacs.client, pacs.authorization = ("vigie", "a:b+c &~", "dicom/.default read"), "no token yet"
        return {"token_url": pacs.url + "/token", "client_id": "vigie", "scope": pacs.client[2],
                "client_secret_file": self.secret("client-secret", secret)}

    def test_a_wrong_client_secret_is_named(self):
        pacs = MockQido()
        self.start(pacs=pacs, **self.oauth(pacs, "mistyped"))
        self.logs("HTTP 401 (invalid_client)")
        self.assertNotIn("mistyped", self.service.log("pacs"))

    def imitate(self, product, hospital, images):
        """Three exams at once, on tokens that last a second."""
        pacs = MockQido()
        pacs.faults, pacs.wants_form = IMITATIONS[product], product == "azure"
        preparation = [1, Series(1, "PreMonitoring"), Series(12, "Monitoring 10.0 B30s"),
                       Series(1, "Dose Report", "SR", "88.67", has_count=False)]
        pacs.studies = [new_study(series=preparation),
                        new_study(series=[*preparation, Series(20, "Low dose", localizers=1)]),
                        new_study(series=[Series(1, "Crâne", storage="2.1", frames=39)])]
        exams = [self.service.order(one.accession, one.patient) for one in pacs.studies]
        self.start(pacs=pacs, hospital=hospital, requests_per_second=200, **self.oauth(pacs))
        self.assert_read_whole(pacs.studies[1], exams[1], images)
        self.assert_read_whole(pacs.studies[2], exams[2], 39)
        waiting = self.service.wait_for(exams[0], "its study", linked)
        self.assertEqual((waiting["state"], waiting["images"]), ("ACQUIRING", 0))
        self.assertGreater(pacs.tokens, 1)
        self.assertEqual(self.gateway.metric("vigie_pacs_search_failing_seconds"), 0)
        self.assertNotIn("issued-", self.service.log("pacs"))

    def test_an_imitation_of_dcm4chee(self):
        self.imitate("dcm4chee", {"institutions": ["CH de Gap"]}, 19)

    def test_an_imitation_of_azure(self):
        self.imitate("azure", {}, 20)  # it returns no image type

    def test_an_imitation_of_google(self):
        self.imitate("google", {"issuers": ["GAP"]}, 19)

    def test_failing_series_searches_are_measured_and_throttling_is_obeyed(self):
        self.start()
        study = new_study()
        self.pacs.faults, self.pacs.studies = {"fails_series"}, [study]
        exam = self.service.order(study.accession, study.patient)
        wait("the metric", lambda: self.gateway.metric("vigie_pacs_search_failing_seconds", '"series"'), 0.05)
        self.service.wait_for(exam, "its study", linked)
        self.pacs.retry_after, times = "1", self.pacs.throttled
        self.logs("the PACS throttles the gateway")
        wait("the next request", lambda: times[-1] > times[0] + 0.95, 0.05)
        self.assertLessEqual(sum(at < times[0] + 0.95 for at in times), 8)  # those already under way


class WorkingAlone(EndToEnd):
    def test_local_and_shared_exams_get_their_images_during_a_cut(self):
        service, pacs = Service("lyon", "bordeaux", "marseille"), MockQido(None)
        self.addCleanup(service.end)
        self.addCleanup(pacs.end)
        shorten_timers(service, "lyon", 1)
        service.begin()
        gateway = service.gateway(pacs.url, **FAST)
        before, during = new_study(), new_study()
        shared = service.order(before.accession, before.patient)
        service.wait_for(shared, "a protocol", lambda one: one["protocol"])
        wait("the gateway's worklist", lambda: gateway.metric("vigie_pacs_open_exams") == 1)

        kill(service.running.pop("bordeaux"), service.running.pop("marseille"))
        wait_for_state(service, "lyon", "awaiting")
        service.vigie("local", "confirm", "--person", "401")
        wait_for_state(service, "lyon", "open")
        local = service.order(during.accession, during.patient)
        unnamed = Study("2.25.1.1", "", "PHONED", issuer="")
        phoned = service.phone(unnamed.patient)
        pacs.studies = [before, during, unnamed]
        service.wait_for(phoned, "an offer", lambda one: "study_offered" in tasks_of(one))
        self.assertEqual(linked(service.wait_ready(local)), [during.uid])

        def copy():
            rows = service.ask("exams")["exams"]
            return next((row["exam"] for row in rows if row["shared_exam"] == shared), None)

        wait("a local copy of the shared exam", copy)
        self.assertEqual(linked(service.wait_ready(copy())), [before.uid])
        self.assertEqual(service.exam(copy())["protocol"], service.exam(shared)["protocol"])

        service.spawn("marseille")
        wait_for_state(service, "lyon", "closed")
        self.assertEqual(linked(service.wait_ready(shared)), [before.uid])
        self.assertEqual(linked(service.exam(local)), [during.uid])

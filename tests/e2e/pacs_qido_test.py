#!/usr/bin/python3
"""vigie-pacs against a QIDO-RS server that misbehaves, over TLS, and with wrong settings."""
import base64
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
import demo  # noqa: E402
from federation.cut import shorten_timers, wait_for_state  # noqa: E402
from mock_qido import MockQido, Study  # noqa: E402
from pacs_rig import FAST, NUMBERS, Service, events_of, linked, wait  # noqa: E402


def new_study(**more):
    number = next(NUMBERS)
    return Study(f"2.25.{number:04}", f"ACC{number:04}", f"IPP{number:04}", **more)


class Gateway(demo.Case):
    @classmethod
    def setUpClass(cls):
        cls.service = Service("lyon")
        cls.addClassCleanup(cls.service.end)
        cls.service.begin()

    def start(self, certificate=None, **server):
        self.pacs = MockQido(certificate)
        self.addCleanup(self.pacs.end)
        Path(self.service.log_file("pacs")).write_text("")
        self.gateway = self.service.gateway(self.pacs.url, **{**FAST, **server})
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
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                        "-noenc", "-subj", "/CN=pacs", "-addext", "subjectAltName=IP:127.0.0.1",
                        "-out", files[0], "-keyout", files[1]], check=True, capture_output=True)
        return files

    def test_an_untrusted_certificate_gets_no_request(self):
        self.start(self.certificate())
        self.logs("the certificate is not trusted")
        self.assertEqual(self.pacs.requests, 0)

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

    def check(self, *changes):
        """Runs --check on the sample. @return The exit code and the errors."""
        text = Path(demo.OPS, "../config/samples/pacs.toml").read_text("utf-8")
        text = text.replace("/var/lib/vigie-pacs/", "")
        for pattern, instead in changes:
            text, count = re.subn(pattern, instead, text)
            self.assertGreater(count, 0, pattern)
        for name in ("password", "token"):
            self.secret(name, "secret")
        path = Path(self.service.path("sample.toml"))
        path.write_text(text, "utf-8")
        ran = subprocess.run([self.service.program("vigie-pacs"), "--check", path],
                             capture_output=True, text=True, check=False)
        return ran.returncode, ran.stderr

    def test_the_sample_is_valid_and_mistakes_are_named(self):
        self.assertEqual(self.check(), (0, ""))
        shutil.copy(self.certificate()[0], self.service.path("pacs-ca.pem"))
        self.assertEqual(self.check((r"# (ca_file|institutions|unrequested_from) =", r"\1 ="),
                                    ("/etc/vigie/pacs-ca", "pacs-ca")), (0, ""))
        for change, named in ((("https://pacs", "http://pacs"), "on loopback only"),
                              (("https://pacs", "https://me:secret@pacs"), "without a password"),
                              (("# token_file", "token_file"), "not both"),
                              (('(?m)^user = .*$', ""), "both user and password_file"),
                              (("CH-AVIGNON", "CH-GAP"), "no study of ch-gap"),
                              ((r'issuers = \["CH-AVIGNON"\]', ""), "no study of ch-gap"),
                              (('quiet_short = "10 s"', 'quiet_short = "40 s"'), "quiet_short"),
                              (("poll =", "pool ="), "pool")):
            with self.subTest(named):
                code, errors = self.check(change)
                self.assertEqual(code, 78)
                self.assertIn(named, errors)


class WorkingAlone(demo.Case):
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

        demo.kill(service.running.pop("bordeaux"), service.running.pop("marseille"))
        wait_for_state(service, "lyon", "awaiting")
        service.vigie("local", "confirm", "--person", "401")
        wait_for_state(service, "lyon", "open")
        local = service.order(during.accession, during.patient)
        pacs.studies = [before, during]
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


if __name__ == "__main__":
    demo.main()

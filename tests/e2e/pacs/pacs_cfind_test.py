"""C-FIND against dcmqrscp, which has no counts, and over TLS against Orthanc; `vigie-pacs --check`."""
import re
import socket
import subprocess
from pathlib import Path

import pytest

from federation.gateway import Gateway
from federation.orthanc import Orthanc, confined
from support.case import EndToEnd
from support.pacs.rig import FAST, Service, linked, wait
from support.pacs.scenarios import LAST_YEAR
from support.pacs.studies import new_study, write_headers
from support.programs import OPS

pytestmark = pytest.mark.waits

NAMES = (("ISO_IR 100", "latin-1", "LEFÈVRE"), ("ISO_IR 100", "cp1252", "CŒUR"), ("", "latin-1", "NOËL"),
         ("ISO_IR 192", "utf-8", "NGUYỄN"), ("ISO_IR 203", "iso8859-15", "LEBŒUF"),
         ("ISO_IR 101", "iso8859-2", "DVOŘÁK"))
ARCHIVE = """NetworkTCPPort = {port}
MaxPDUSize = 16384
MaxAssociations = 1
HostTable BEGIN
HostTable END
VendorTable BEGIN
VendorTable END
AETable BEGIN
PACS {folder} R (100, 10mb) ANY
AETable END
"""


class Cfind(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.service = Service("lyon")
        cls.addClassCleanup(cls.service.end)
        cls.service.begin()

    def gateway(self, port, **server):
        server = {**FAST, "address": f"127.0.0.1:{port}", "called_ae": "PACS", **server}
        return Gateway(self.service, "pacs", self.service.gateway_ports["pacs"], server,
                       [{"name": "ch-gap", "quiet": "1 s"}])

    def start_archive(self, folder, port):
        subprocess.run(["dcmqridx", folder, *Path(folder).glob("*/*.dcm")], check=True)
        Path(folder, "settings").write_text(ARCHIVE.format(port=port, folder=folder))
        self.service.run("archive", confined([port], "dcmqrscp", "--check-find", "-c", folder + "/settings"))
        self.addCleanup(self.service.stop, "archive")

    @pytest.mark.short
    def test_an_archive_with_one_association_no_counts_and_several_character_sets(self):
        folder, port, studies = self.service.path("archive"), self.service.pacs_port + 4, {}
        for declared, encoding, name in NAMES:
            study = studies[name] = new_study(name="#" * 12)
            write_headers(f"{folder}/{study.uid}", study, 4)
            write_headers(f"{folder}/{study.uid}", study, 1, series=1)  # a localizer, by its size
            for file in Path(folder, study.uid).iterdir():  # pydicom would correct or refuse these
                file.write_bytes(file.read_bytes().replace(b"ISO_IR 192", declared.encode().ljust(10))
                                 .replace(b"#" * 12, name.encode(encoding).ljust(12)))
        prior = new_study(patient_number=study.patient_number, at=LAST_YEAR, accession="ÉCHO 1")
        write_headers(folder + "/prior", prior, 4)
        exams = {name: self.service.order(one.accession, one.patient_number) for name, one in studies.items()}
        self.start_archive(folder, port)
        gateway = self.gateway(port, tls=False)

        def prints(pattern, *words):  # the archive takes a moment to start, and to free its association
            wait(pattern, lambda: re.search(pattern, gateway.check(*words).stdout))
        prints(f"(?s)counts of series +no: .*Match: linked to exam {exams[name]}",
               "--accession", study.accession)
        self.assertEqual(linked(self.service.exam(exams[name])), [], "a check changes nothing")
        prints(prior.uid, "--accession", prior.accession)
        gateway.start()
        for name, exam in exams.items():
            detail = self.service.wait_ready(exam)
            self.assertEqual((linked(detail), detail["images"]), ([studies[name].uid], 4))
            self.assertIn(name, detail["linked_studies"][0]["patients"][0]["sealed"])
        self.service.wait_for(exam, "its prior", lambda one: one["priors"] == [prior.uid])
        self.assertEqual(self.service.stop("pacs"), 0)

    def certificate(self, name):
        pem, key = self.service.path(name + ".pem"), self.service.path(name + "-tls.key")
        subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-noenc", "-subj", f"/CN={name}",
                        "-addext", "subjectAltName=IP:127.0.0.1", "-out", pem, "-keyout", key],
                       check=True, capture_output=True)
        return pem, key

    def test_mutual_tls_ae_titles_and_a_limit_on_results(self):
        (server, server_key), (client, client_key) = self.certificate("server"), self.certificate("client")
        orthanc = Orthanc(self.service, self.service.pacs_port)
        orthanc.start(DicomTlsEnabled=True, DicomTlsCertificate=server, DicomTlsPrivateKey=server_key,
                      DicomTlsTrustedCertificates=client, DicomCheckCalledAet=True, LimitFindResults=1)
        for accession in ("ONE", "TWO", "TWO"):
            folder = write_headers(self.service.path("scanner"), new_study(accession=accession), 1)
            orthanc.ask("instances", next(Path(folder).iterdir()).read_bytes())
        port = orthanc.port + 1
        good = {"ca_file": server, "certificate_file": client, "certificate_key_file": client_key}
        for settings, accession, code, text in (
                (good, "ONE", 0, "Match: no exam"), (good, "NONE", 66, "no study with"),
                (good, "O*", 64, "wildcard"), (good, "TWO", 69, "limit on results"),
                ({**good, "ca_file": client}, "ONE", 69, "not trusted"),
                ({**good, "address": f"localhost:{port}"}, "ONE", 69, "names another host"),
                ({**good, "certificate_key_file": server_key}, "ONE", 69, "certificate and its key"),
                ({**good, "called_ae": "OTHER"}, "ONE", 69, "`called_ae`"),
                ({**good, "calling_ae": "OTHER"}, "ONE", 69, "`calling_ae`"),
                ({"ca_file": server}, "ONE", 69, "`certificate_file`"), ({"tls": False}, "ONE", 69, "`tls`")):
            with self.subTest(text):
                ran = self.gateway(port, **settings).check("--accession", accession)
                if accession == "TWO" and ran.stdout.count("  Study ") == 2:
                    continue  # Debian 13's Orthanc ignores its limit on results over C-FIND
                self.assertIn(text, ran.stdout + ran.stderr)
                self.assertEqual(ran.returncode, code)

    def test_a_silent_pacs_times_out_and_does_not_delay_a_stop(self):
        with socket.create_server(("127.0.0.1", 0)) as silent:
            port = silent.getsockname()[1]
            self.gateway(port, tls=False, timeout="2 min").start()
            with silent.accept()[0]:
                self.assertEqual(self.service.stop("pacs"), 0)
            self.assertRegex(self.gateway(port, timeout="100 ms").check().stdout, "FAILED: .*`timeout`")
            self.assertEqual(self.gateway(port, timeout="100 ms").check("--strict").returncode, 69)

    def check_sample(self, *changes):
        """Its servers become a closed port of this test. @return The exit code and the errors."""
        text = Path(OPS, "../config/samples/pacs.toml").read_text("utf-8")
        for pattern, instead in changes:
            text, count = re.subn(pattern, instead, text)
            self.assertGreater(count, 0, pattern)
        text = re.sub(r"\w+\.example(:\d+)?", f"127.0.0.1:{self.service.gateway_ports['pacs-2']}", text)
        gateway = self.gateway(0)
        Path(gateway.settings).write_text(text.replace("/var/lib/vigie-pacs/", ""), "utf-8")
        ran = gateway.check()
        return ran.returncode, ran.stderr

    def test_the_sample_is_valid_without_a_pacs_and_mistakes_are_named(self):
        for name in ("password", "token", "client-secret", "pacs-ca.pem"):
            Path(self.service.path(name)).touch(0o600)
            Path(self.service.path(name)).write_text("secret\n")
        no_user = "(?m)^(user|password_file) =.*", ""
        cfind = no_user, ("(?m)^url =.*", ""), ("# (address|call.*_ae|tls) =", r"\1 =")
        for changes in ((), [("# (ca_file|institutions|unrequested_from) =", r"\1 =")], cfind,
                        (no_user, (r"# (token_url|client_\w+|scope) =", r"\1 ="))):
            self.assertEqual(self.check_sample(*changes), (0, ""))
        # The first has two mistakes, so that its host is never looked up, even if one check breaks.
        for *changes, named in ((("https://pacs.example", "http://pacs.invalid"), ("poll =", "pool ="),
                                 "(?s)on loopback only.*pool"),
                                (("https://pacs", "https://me:secret@pacs"), "without a password"),
                                (("# token_file", "token_file"), "not both"),
                                (("# token_url", "token_url"), "both token_url and client_id"),
                                (('(?m)^user = .*$', ""), "both user and password_file"),
                                (("CH-AVIGNON", "CH-GAP"), "no study of ch-gap"),
                                ((r'issuers = \["CH-AVIGNON"\]', ""), "no study of ch-gap"),
                                (('quiet_short = "10 s"', 'quiet_short = "40 s"'), "quiet_short"),
                                (cfind[-1], "only for DICOMweb"),
                                (*cfind, ('"VIGIE"', '"VIGIE-TELERADIOLOGIE"'), "1 to 16 ASCII")):
            with self.subTest(named):
                code, errors = self.check_sample(*changes)
                self.assertEqual(code, 78)
                self.assertRegex(errors, named)

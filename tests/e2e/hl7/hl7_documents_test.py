"""The report as a PDF, from a real node's CDA and from a real board, read back with Poppler."""
import base64
import os
import re
import shlex
import shutil
import urllib.error
import urllib.request
from pathlib import Path

import pytest

from federation import AUDITOR, wait_until
from federation.board import Board, Refused
from hospitals import messages
from support.hl7.documents import NAMESPACES, document_of, keep, pages_of, run
from support.hl7.reports import FEED, TIMEOUT, Guard, observations, text_of

READER, OTHER_READER, TECHNOLOGIST = "101", "103", "301"
SUPPORT, HOSPITAL, OTHER_HOSPITAL = "402", "501", "502"
VIEWER = "https://images.example.org/IHEInvokeImageDisplay?requestType=STUDY&studyUID=2.25.77"
PATIENT = ("PID|1||P7^^^CHGAP^PI~271030512345678^^^INS&1.2.250.1.213.1.4.8&ISO^INS||ROUX^Anaïs^^^^^L||"
           "19710305|F|||^^^^^^BDL^^05061" + "|" * 21 + "VALI")
ORDER = messages.message(
    "ORM^O01", PATIENT, "PV1|1|E",
    "ORC|NW|D1" + "|" * 10 + "810101010101^BLANC^Ève^^^DR^^^^^^^IDNPS",
    "OBR|1|D1||NZQK002^TDM du genou gauche^CCAM" + "|" * 20 + "CT",
    "OBX|1|CE|REGION_ANATOMIQUE|1.1|61685007^membre inférieur^SCT")
DONE = messages.message(
    "OMI^O23", PATIENT, "ORC|SR|D1", "TQ1||||||365^jours|20260314125000",
    "OBR||D1||COMPLEMENT_POST_ACTE^^TLR_OBR_PROCEDURE",
    "OBX|1|ED|URL_PARTIELLE_VIEWER||^TEXT^^Base64^" + base64.b64encode(VIEWER.encode()).decode(),
    "OBX|2|TX|APPAREIL_IMAGERIE|1.1|Scanner des urgences", "OBX|3|NM|113813^DLP^DCM||310|mGy.cm",
    "IPC|N1^^1.2.250.1.999.2^ISO||2.25.77")
REPORT = "Technique : hélice sans injection. Résultats : enfoncement de 6 mm. Conclusion : fracture gauche."


class Documents(Guard):
    def start(self, cda_format="pdf"):
        settings = re.sub(r"(?m)^(cda|profile) = (false|\"swf\")\n", "", self.nodes.text("lyon"))
        keys = f'\ncda = true\ncda_format = "{cda_format}"\nprofile = "tlr"'
        self.nodes.write("lyon", settings.replace(f'name = "{FEED}"', f'name = "{FEED}"{keys}'))
        self.nodes.start()
        self.exam = self.send(ORDER)
        self.regulate()
        self.send(DONE)
        self.reader = self.desk(self.nodes, "read")
        self.reader.hears("offered", TIMEOUT, exam=self.exam)
        self.reader.type("accepter")
        self.reader.hears("reading", TIMEOUT, exam=self.exam)

    def start_board(self):
        people = (READER, OTHER_READER, TECHNOLOGIST, SUPPORT, HOSPITAL, OTHER_HOSPITAL)
        board = self.nodes.start_board(people=people)
        self.address, self.logins = board.address, {person: board.log_in(person) for person in people}

    def download(self, query="", person=HOSPITAL, reason=None):
        """@return The status, the headers and the body."""
        address = f"{self.address}/api/v1/exams/{self.exam}/report.pdf?{query}"
        request = urllib.request.Request(address, headers={"X-Vigie-Reason": reason} if reason else {})
        try:
            with self.logins[person].opener.open(request, timeout=TIMEOUT) as reply:
                return reply.status, reply.headers, reply.read()
        except urllib.error.HTTPError as error:
            return error.code, error.headers, error.read()

    def pages(self, query=""):
        status, headers, pdf = self.download(query)
        self.assertEqual(status, 200, pdf)
        pages = pages_of(pdf)
        keep(f"{self._testMethodName[5:20]}-{query or 'newest'}-{len(pdf)}.pdf", pdf)
        return pages

    def received(self, count):
        """@return The CDA of the hospital's `count`-th message, and its body."""
        message = self.hospital.about("D1", count)[count - 1]
        return document_of(message, f"{self._testMethodName[5:20]}-{count}.xml")

    @pytest.mark.short
    def test_the_cda_has_the_pdf_that_the_board_serves_and_old_versions_are_marked(self):
        self.start()
        self.start_board()
        self.assertEqual(self.download()[0], 404)
        self.logins[TECHNOLOGIST].do("acquisition_complete", exam=self.exam, dose="PDL 315 mGy.cm")
        self.reader.type("preliminaire Fracture gauche probable.")
        self.hospital.about("D1")
        self.assertIn("COMPTE RENDU PRÉLIMINAIRE", self.pages()[0])

        self.reader.type("signer " + REPORT)
        cda, pdf = self.received(2)
        status, headers, downloaded = self.download()
        self.assertEqual((status, headers["Content-Type"], headers["Cache-Control"]),
                         (200, "application/pdf", "no-store"))
        self.assertEqual(headers["Content-Disposition"],
                         f'inline; filename="compte-rendu-{self.exam}-v1.pdf"')
        self.assertTrue(pdf == downloaded, "the same bytes")
        (page,) = self.pages()
        signer = self.nodes.ask("exam", self.exam)["reports"][-1]["author"]
        rpps = {one["name"]: one.get("rpps") for one in self.nodes.toml("directory.toml")["person"]}[signer]
        for part in ("Centre hospitalier de Gap", "ROUX Anaïs", "05/03/1971", "P7", "271030512345678",
                     self.exam, "CÔTÉ GAUCHE", "DÉFINITIF · VERSION 1", "enfoncement de 6 mm.", signer,
                     f"RPPS {rpps}", "PDL total : 310 mGy.cm", "Scanner des urgences", "365 jours",
                     "14/03/2026 à 12:50", "2.25.77", "PDL 315 mGy.cm", "Page 1 / 1"):
            self.assertIn(part, page)
        link = f"{VIEWER}&idCDA={cda.find('id', NAMESPACES).get('root')}"
        self.assertIn(link, page.replace(" ", ""))
        self.assertIn(link.encode(), run("pdfinfo", "-url", "-", data=pdf))
        self.assertIn(b"<pdfaid:part>1<", run("pdfinfo", "-meta", "-", data=pdf))
        self.assertTrue(pdf.startswith(b"%PDF-1.4") and b"/GTS_PDFA1" in pdf and b"/Transparency" not in pdf)

        scripts = "β ≥ 5 µg → ☢ 中文 <b>&amp;"
        self.reader.type(f"completer-critique {self.exam} EP {scripts} مرحبا {'Z' * 700} "
                         + "Une ligne de 34 mm, longue. ".replace(" ", "\u00a0") * 260)
        _, pdf = self.received(3)
        pages = self.pages()
        self.assertGreater(len(pages), 1)
        for number, page in enumerate(pages, 1):
            for part in ("ROUX Anaïs", "05/03/1971", "P7", self.exam, "CÔTÉ GAUCHE", "ADDENDUM · VERSION 2",
                         "RÉSULTAT CRITIQUE : EP", f"Page {number} / {len(pages)}"):
                self.assertIn(part, page)
        text = " ".join(pages)
        self.assertIn(scripts.replace(" ", ""), text.replace(" ", ""))
        self.assertLessEqual(set("مرحبا"), set(text))
        self.assertEqual((text.count("longue."), len("".join(re.findall("ZZ+", text)))), (260, 700))
        lines = run("pdftotext", "-raw", "-", "-", data=pdf).decode()
        self.assertEqual([len(re.findall(part, lines)) for part in ("ligne", "34.?mm")], [260, 260])
        for font in run("pdffonts", "-", data=pdf).decode().splitlines()[2:]:
            self.assertEqual(font.split()[-5], "yes", font)
        self.assertIn("REMPLACÉ · VERSION 1", self.pages("version=1")[0])
        self.assertEqual([self.download("version=" + text)[0] for text in ("9", "x", "-1")], [404, 400, 400])

        self.logins[READER].do("revise_report", exam=self.exam, report="77", kind="withdrawal",
                               text="Erreur de patient")
        (page,) = pages_of(self.received(4)[1])
        self.assertRegex(page, "COMPTE RENDU RETIRÉ .*Erreur de patient")
        self.assertNotIn("enfoncement", page)
        self.assertIn("RETIRÉ : NE PAS UTILISER", self.pages("version=1")[0])

        self.nodes.vigie("feed", "test", FEED, "--site", self.nodes.settings("lyon"))
        (document,) = observations(self.hospital.received[-1], "ED")
        self.assertIn(b'"application/pdf"', base64.b64decode(str(document[5]).rpartition("^")[2]))

    def test_a_closed_exams_pdf_is_within_rights_and_audited(self):
        self.nodes.set_rules(close_after="1 s")
        self.start(cda_format="text")
        self.start_board()
        self.reader.type("signer " + REPORT)
        self.assertEqual(self.received(1)[1].decode(), REPORT)
        self.reaches(self.exam, "archived", lambda row: row.get("archived"))
        self.assertIn("fracture gauche.", self.pages()[0])
        for person in (OTHER_HOSPITAL, SUPPORT, OTHER_READER):
            status, _, body = self.download(person=person)
            self.assertIn(status, (403, 404, 409), person)
            self.assertNotIn(b"ROUX", body)
        self.assertEqual(self.download("", OTHER_READER, "relecture")[0], 200)
        trail = self.nodes.vigie("audit", "list", "--json", config=self.nodes.person(AUDITOR))
        self.assertIn("relecture", trail)
        self.check_that_the_signer_leaves()

    def apply_directory(self, text, code=0):
        Path(self.nodes.path("edited.toml")).write_text(text, "utf-8")
        self.nodes.vigie("directory", "apply", self.nodes.path("edited.toml"), code=code)

    def check_that_the_signer_leaves(self):
        def history():
            lines = self.nodes.vigie("audit", "list", "--exam", self.exam, config=self.nodes.person(AUDITOR))
            return (self.download()[2], self.nodes.ask("exam", self.exam)["reports"],
                    [line.split() for line in lines.splitlines() if " sign " in line])
        (signer,) = (one for one in self.nodes.toml("directory.toml")["person"] if one["id"] == int(READER))
        name, before = f'"{signer["name"]}"', history()
        self.assertTrue(all(before))
        login = {"name": signer["name"], "password": "une phrase assez longue"}
        self.nodes.vigie(*shlex.split(Board(self.address).ask("enrol", login)["command"])[1:])
        shown = self.nodes.vigie("directory", "show")
        newcomer = shown.replace(name, '"Dr NOUVEAU"').replace(signer["rpps"], "10003456786")
        self.apply_directory(newcomer, code=65)
        self.apply_directory(shown.replace(name, '"Dr MARIÉE"').replace("hospitalier de Gap", "des Alpes")
                             .replace('"ch-gap"', '"ch-alpes"').replace("Europe/Paris", "Indian/Reunion"))
        self.nodes.vigie("directory", "retire", "Dr", code=65)
        self.nodes.vigie("directory", "retire", signer["rpps"])
        wait_until("the login to end", lambda: self.download(person=READER)[0] == 401, TIMEOUT)
        with self.assertRaisesRegex(Refused, "^40.*revoked"):
            Board(self.address).ask("login", login)
        self.apply_directory(newcomer, code=65)
        sheet = Path(self.nodes.path("people.csv"))
        ids = {READER}
        for rpps in ("10003456786", "10003456794"):
            shown = self.nodes.vigie("directory", "show")
            sheet.write_text(f"Nom;RPPS;Centre;Habilitations\nDr NOUVEAU;{rpps};lyon;TDM\n")
            self.nodes.vigie("directory", "import", str(sheet), "--yes")
            ids.update(re.findall(r'(\d+)\nname = "Dr NOUVEAU"', self.nodes.vigie("directory", "show")))
            self.apply_directory(shown)
        self.assertEqual((history(), len(ids)), (before, 3))

    def test_without_the_renderer_the_report_arrives_as_text_and_the_failure_is_loud(self):
        programs, self.nodes.bin = self.nodes.bin, self.nodes.path("bin")
        os.mkdir(self.nodes.bin)
        os.symlink(os.path.join(programs, "../lib"), self.nodes.path("lib"))  # the C++ runtime
        for program in ("vigied", "vigie-board"):
            shutil.copy(os.path.join(programs, program), self.nodes.bin)
        os.symlink(os.path.join(programs, "vigie"), self.nodes.program("vigie"))
        self.start()
        self.start_board()
        self.reader.type("signer " + REPORT)
        self.assertRegex(self.received(1)[1].decode(), r"(?s)^Technique.*gauche\.\n\nDose : PDL total")
        self.assertEqual(text_of(self.hospital.about("D1")[0]), REPORT)
        self.settles(self.exam)
        self.assertEqual(self.nodes.metric("lyon", 'vigie_report_pdfs_total{site="lyon",result="failed"'), 1)
        status, _, body = self.download()
        self.assertEqual((status, b"pdf_failed" in body), (500, True))
        for log in ("lyon", "board-lyon"):
            self.assertRegex(self.nodes.log(log), "report_pdf_failed .*cannot run .*vigie-pdf")

"""What ops/docs/data-exports.md promises, on a real node: no marked text in a pseudonymised export, no
pseudonym in two studies, no row without an audit line; and the monthly service report of the same exams."""
import csv
import datetime
import io
import itertools
import json
import os
import re
import subprocess
import zipfile
import zoneinfo
from pathlib import Path

import openpyxl
import pytest

from federation import AUDITOR, wait_until
from support.clock import avoid_month_end
from support.hl7 import reports as guard
from support.hl7.marked_messages import SHAPES, Patient, field_groups
from support.programs import OPS
from support.stored_bytes import files_with

HOSPITAL, REASON = "ch-gap", ("--reason", "DPO-2027-003")
ADMINISTRATOR, DUTY_HEAD, SUPPORT, REQUESTER, OTHER_REQUESTER = 403, 401, 402, 501, 502
GATEWAY = 601
PSEUDONYMS = ("exam", "patient", "hospital", "reader")
#: Every marker of marked_messages.py and of this test, and the people and places of the directory.
MARKED = re.compile(r"MQ\d{5}|PATIENT\d|Odile|ROCHE|genou|Chute|ch-gap|CHGAP|lyon|lecteur|aidoc")
SHAPE_OF_TYPE = {"pseudonym": r"[EPHR]-[0-9a-f]{24}", "week": r"\d{4}-W\d\d", "seconds": r"\d{1,4}",
                 "count": r"\d"}


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text)))


class Export(guard.Guard):
    def setUp(self):
        super().setUp()
        self.nodes.set_rules(close_after="1 s")
        self.nodes.edit("directory.toml",
                        (rf'(id = {OTHER_REQUESTER}\n(?:.+\n)*?roles = \[)', r'\1"auditor", '))
        self.patients = (Patient(number) for number in itertools.count(1))

    def vigie(self, *words, person=AUDITOR, code=0):
        ran = subprocess.run([self.nodes.program("vigie"), "-C", self.nodes.person(person), *words],
                             capture_output=True, text=True, timeout=guard.TIMEOUT, check=False)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran.stdout if code == 0 else ran.stderr

    def new_key(self, study):
        path = self.nodes.path(study + ".key")
        self.vigie("export", "--new-key", path, "--study", study)
        return path

    def export(self, key, *words, reason=REASON, **more):
        return self.vigie("export", "--pseudonymise", key, *words, *reason, **more)

    def cancelled(self, places=()):
        patient, shapes = next(self.patients), itertools.cycle(SHAPES)
        patient.mark("order", places, lambda: next(shapes))
        exam = self.send(patient.message("ORM^O01", "NW"))
        self.send(patient.message("ORM^O01", "CA"))
        return exam

    def signed(self):
        """With markers in what engines and readers write, codes included."""
        exam = self.send(next(self.patients).message("ORM^O01", "NW"))
        for finding in ("haemorrhage", "MQ90001Z"):
            self.vigie("finding", exam, "aidoc", "MQ90002Z", finding, person=GATEWAY)
        reader = self.reading(exam)
        reader.type("critique MQ90003Z MQ90004Z")
        reader.hears("signed", guard.TIMEOUT, exam=exam)
        self.settles(exam)
        return exam

    def test_marked_exams(self):
        avoid_month_end(120)
        self.nodes.start()
        exams = [self.signed()] + [self.cancelled(places) for places in field_groups()]
        first, second = self.new_key("first"), self.new_key("second")
        rows = self.check_files(first, exams)
        self.assertEqual(rows_of(self.export(first)), rows)
        pseudonyms = [{row[name] for row in some for name in PSEUDONYMS} - {""}
                      for some in (rows, json.loads(self.export(second, "--json")))]
        self.assertEqual(len(pseudonyms[0]), 2 * len(exams) + 2)
        self.assertEqual(pseudonyms[0] & pseudonyms[1], set())
        self.check_audit_trail(first, exams)
        self.check_objection_and_erasure(first, exams)
        self.check_another_hospitals_auditor(first)
        self.check_refusals(first)
        self.check_service_report(len(exams) - 1)

    @pytest.mark.short
    def test_a_signed_exam_is_exported_without_any_marker(self):
        self.nodes.start()
        self.check_files(self.new_key("first"), [self.signed()])

    def check_files(self, key, exams):
        for name in ("rows.csv", "rows.xlsx"):
            self.export(key, "--to", self.nodes.path(name))
        text, dictionary = (Path(self.nodes.path(name)).read_text("utf-8")
                            for name in ("rows.csv", "rows.dictionary.csv"))
        with zipfile.ZipFile(self.nodes.path("rows.xlsx")) as workbook:
            stored = text + dictionary + "".join(workbook.read(part).decode() for part in workbook.namelist())
        self.assertEqual(MARKED.findall(stored) + [exam for exam in exams if exam in stored], [])
        rows, columns = rows_of(text), rows_of(dictionary)
        self.assertEqual([row["exam"] for row in rows], sorted({row["exam"] for row in rows}))
        self.assertEqual((len(rows), list(rows[0])), (len(exams), [column["column"] for column in columns]))
        for row, column in itertools.product(rows, columns):
            allowed = SHAPE_OF_TYPE.get(column["type"]) or "|".join(
                map(re.escape, column["values"].split(" | ")))
            for value in filter(None, row[column["column"]].split(" | ")):
                self.assertRegex(value, f"^({allowed})$", column["column"])
        (signed,) = (row for row in rows if row["outcome"] == "signed")
        self.assertEqual(signed["ai_findings"], "haemorrhage | other")
        self.assertEqual(signed["critical_result"], "pending")
        book = openpyxl.load_workbook(self.nodes.path("rows.xlsx"))
        self.assertEqual(book.sheetnames, ["exams", "dictionary"])
        cells = [["" if cell is None else str(cell) for cell in row] for row in book["exams"].values]
        self.assertEqual(cells[1:], [list(row.values()) for row in rows])
        page = (Path(OPS) / "docs" / "data-exports.md").read_text("utf-8")
        self.assertEqual([name for name in rows[0] if f"`{name}`" not in page], [])
        return rows

    def check_audit_trail(self, key, exams):
        records = json.loads(self.vigie("audit", "list", "--json"))["records"]
        for study in ("first", "second"):
            self.assertEqual({record["exam"] for record in records if record["what"] == "research_export"
                              and record["detail"].startswith(f"study={study} ")} - {"", None}, set(exams))
        self.assertEqual(files_with(self.nodes.path("lyon"), Path(key).read_text("ascii").split()[-1]), [])

    def check_objection_and_erasure(self, key, exams):
        def counts():
            result = json.loads(self.export(key, "--json", "--to", self.nodes.path(f"{next(names)}.csv")))
            return len(exams) - result["exams"], result["objected"], result["erased"]
        names = itertools.count()
        recorded = self.vigie("patient", "object", HOSPITAL, "880002", *REASON, "--json")
        numbers = json.loads(recorded)["numbers"]
        self.assertEqual(counts(), (1, 1, 0))
        wait_until("an exam to close", lambda: self.nodes.ask("exam", exams[2]).get("archived"),
                   guard.TIMEOUT)
        self.vigie("patient", "forget", HOSPITAL, "880003", *REASON, "--yes")
        self.restart()
        self.assertEqual(counts(), (2, 1, 1))
        self.assertIn("880002", numbers)
        for number in numbers:
            self.vigie("patient", "object", HOSPITAL, number, *REASON, "--withdraw")
        self.assertEqual(counts(), (1, 0, 1))

    def check_another_hospitals_auditor(self, key):
        self.assertTrue(rows_of(self.export(key)))
        self.assertEqual(rows_of(self.export(key, person=OTHER_REQUESTER)), [])
        self.export(key, "--hospital", HOSPITAL, person=OTHER_REQUESTER, code=77)

    def check_refusals(self, key):
        for person in (ADMINISTRATOR, DUTY_HEAD):
            self.assertIn("the role `auditor`", self.export(key, person=person, code=77))
        self.assertRegex(self.vigie("service-report", HOSPITAL, code=77), "roles for it are: .*duty_head")
        for reason in ((), ("--reason", "stroke study"), ("--reason", "2027-003")):
            self.assertIn("such as DPO-2027-003", self.export(key, reason=reason, code=64))
        self.assertIn('"nowhere" is not the name', self.export(key, "--hospital", "nowhere", code=65))
        self.assertEqual(self.export(key, "--hospital", "Centre hospitalier de Gap", "--from", "31/01/2020"),
                         self.export(key))
        self.export(key, "--to", self.nodes.path("rows.csv"), code=73)
        self.vigie("export", "--new-key", key, "--study", "first", code=73)
        self.assertNotIn("hunter2", self.export("hunter2", code=66))
        os.chmod(key, 0o644)
        self.assertIn("chmod 600", self.export(key, code=65))
        Path(key).write_text("study first\nsecret " + "ab" * 32, "ascii")
        self.assertIn("weak", self.export(key, code=65))

    def check_service_report(self, requests):
        def report(*words, person=REQUESTER, **more):
            return self.vigie("service-report", HOSPITAL, *words, person=person, **more)
        today = datetime.datetime.now(zoneinfo.ZoneInfo("Europe/Paris")).date()
        month = ("--month", f"{today:%Y-%m}")
        wait_until("the search index", lambda: self.nodes.ask("service-report", HOSPITAL, *month,
                                                              code=None)["complete"], guard.TIMEOUT)
        statistics = json.loads(report(*month, "--json"))
        self.assertEqual((statistics["all"]["requests"], statistics["service"]["erased"],
                          statistics["service"]["critical"]["pending"]), (requests, 1, 1))
        self.assertRegex(report(*month), rf"(?s)effacés .* : 1\..*Demandes +{requests}\n")
        last = json.loads(report("--json"))
        self.assertEqual((last["to"], last["warnings"]), (str(today - datetime.timedelta(today.day)), []))
        report(*month, "--to", self.nodes.path("month.csv"))
        self.assertIn(f'"Demandes";{requests}\n', Path(self.nodes.path("month.csv")).read_text("utf-8"))
        report(*month, "--to", self.nodes.path("month.xlsx"), "--language", "en")
        sheet = openpyxl.load_workbook(self.nodes.path("month.xlsx")).active
        self.assertIn(("Requests", requests), [row[:2] for row in sheet.values])
        self.assertTrue(sheet.sheet_properties.pageSetUpPr.fitToPage)
        self.assertLess({"Turnaround", "Urgency"}, {cell.value for cell in sheet["A"] if cell.font.bold})
        self.assertIn("counts after 6 min", sheet["A"][-1].value)
        for person in (OTHER_REQUESTER, SUPPORT):
            report(person=person, code=77)
        for wrong in ("2027-13", "9999-01"):
            self.assertIn("month:", report("--month", wrong, code=65))

    def test_nothing_is_exported_while_the_audit_trail_cannot_be_written(self):
        Path(self.nodes.path("lyon", "data.audit")).touch()
        self.nodes.start()
        self.cancelled()
        file = self.nodes.path("rows.csv")
        self.assertIn("audit trail", self.export(self.new_key("first"), "--to", file, code=74))
        self.assertFalse(os.path.exists(file))

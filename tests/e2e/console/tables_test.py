"""Spreadsheets in and out: on a directory file, on a live centre, and at its board in a browser.

VIGIE_PAGES=DIR serves other pages, and VIGIE_PICTURES=DIR keeps pictures of the screen.
"""
import base64
import calendar
import datetime
import itertools
import os
import re
import shutil
import tomllib
import unittest.mock
from pathlib import Path

import icalendar
import openpyxl
import pytest

from federation import wait_until
from federation.board import Refused
from federation.browser import Browser
from support.case import EndToEnd
from support.nodes import Nodes
from support.programs import ROOT

SAMPLES = ROOT / "config/samples/spreadsheets"
PEOPLE, HOSPITALS = (str(SAMPLES / f"{name}.csv") for name in ("people", "hospitals"))
#: The shifts of these tests must lie ahead. As in the sample roster, the clocks go forward on SUNDAY, and
#: the next day is still in March.
SUNDAY = next(date for year in itertools.count(datetime.date.today().year + 1) for day in range(25, 31)
              if (date := datetime.date(year, 3, day)).weekday() == calendar.SUNDAY)
THURSDAY, FRIDAY, SATURDAY, MONDAY, NEXT_FRIDAY = (SUNDAY + datetime.timedelta(n) for n in (-3, -2, -1, 1, 5))
YEAR = SUNDAY.year
READER, DUTY_HEAD, ADMINISTRATOR, SITE_LEAD = 101, 401, 403, 406
TIMEOUT = 90  # seconds; only a hang reaches it
NAMESAKE = "Radiologue homonyme (99900070030)"
ITS_NIGHT = {"site": "lyon", "from": f"{FRIDAY}T17:00:00.000Z", "until": f"{SATURDAY}T07:00:00.000Z"}


def evening(day):
    """18:00 in French summer time."""
    return datetime.datetime.combine(day, datetime.time(16), datetime.UTC)


def in_french(month, day):
    date = datetime.date(YEAR, month, day)
    return f"{'lun mar mer jeu ven sam dim'.split()[date.weekday()]}. {date:%d/%m/%Y}"


def sample_roster():
    """Moved so that its last day, the 28th, is SUNDAY."""
    return re.sub(r"(\d\d)/03/2027", lambda day: f"{SUNDAY + datetime.timedelta(int(day[1]) - 28):%d/%m/%Y}",
                  (SAMPLES / "roster.csv").read_bytes().decode())


def upload(into, text, **more):
    file = {"name": "a.csv", "content": base64.b64encode(text.encode()).decode()}
    return {"into": into, "files": [file], **more}


class WithBoard(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.nodes = nodes = Nodes("lyon", "bordeaux", "marseille")
        cls.addClassCleanup(nodes.end)
        nodes.start()
        cls.server = nodes.start_board(people=(READER, DUTY_HEAD, ADMINISTRATOR, SITE_LEAD))
        cls.roster = nodes.path("sample-roster.csv")
        Path(cls.roster).write_text(sample_roster(), "utf-8")

    def at(self, person):
        self.nodes.catch_up()
        return self.server.log_in(person)

    def file(self, name, text):
        Path(self.nodes.path(name)).write_text(text, "cp1252")
        return self.nodes.path(name)

    def live(self):
        self.nodes.catch_up()
        return tomllib.loads(self.nodes.vigie("directory", "show"))

    def refusal(self, board, path, body):
        with self.assertRaises(Refused) as refused:
            board.ask(path, body)
        return refused.exception.status


class FirstImport(WithBoard):
    def test_the_samples_are_imported_amended_and_exported(self):
        self.nothing_changes_without_consent_or_with_an_error()
        self.a_swap_survives_a_preview_and_a_second_import()
        self.exports_are_text_and_change_nothing()
        self.the_duty_console_knows_imported_people_and_uses_the_centres_time()

    def nothing_changes_without_consent_or_with_an_error(self):
        before = self.live()
        self.assertIn("+ Radiologue neuro: RPPS",
                      self.nodes.vigie("directory", "import", PEOPLE, HOSPITALS, code=64))
        wrong = self.file("wrong.csv", "Nom;Rôles\nSupport bis;support\nX;pilote\n")
        self.assertIn("wrong.csv, row 3, column B (Rôles): \"pilote\"",
                      self.nodes.vigie("directory", "import", HOSPITALS, wrong, "--yes", code=65))
        self.nodes.vigie("directory", "import", HOSPITALS, "--yes", "--if-version", "99", code=75)
        self.nodes.vigie("directory", "import", HOSPITALS, "--yes", code=77,
                         config=self.nodes.person(DUTY_HEAD))
        self.assertEqual(self.live(), before)
        self.assertTrue(self.nodes.ask("directory", "import", HOSPITALS, "--yes")["applied"])
        board, people = self.at(ADMINISTRATOR), upload("directory", Path(PEOPLE).read_text("utf-8"))
        board.ask("imports/apply", {**people, "version": board.ask("imports/preview", people)["version"]})
        self.assertEqual(len(self.live()["person"]), len(before["person"]) + 7)

    def a_swap_survives_a_preview_and_a_second_import(self):
        as_head = {"config": self.nodes.person(DUTY_HEAD)}
        self.nodes.vigie("roster", "import", self.roster, "--yes", code=77, **as_head)  # not yet on duty
        self.nodes.vigie("duty", "--say", "prendre", **as_head)
        self.nodes.vigie("roster", "import", self.roster, "--yes", **as_head)
        longer = Path(self.roster).read_text("utf-8") + f"{MONDAY:%d/%m/%Y};18h;8h;lecteur neuro Lyon;;\n"
        administrator, head = self.at(ADMINISTRATOR), self.at(DUTY_HEAD)
        preview = administrator.ask("imports/preview", upload("roster", longer))
        wait_until("the new names", lambda: NAMESAKE in str(head.ask("directory?of=screens")), TIMEOUT)
        head.do("set_shift", "duty_head", reason="malade", before={"person": NAMESAKE, **ITS_NIGHT},
                after={"person": "lecteur thorax Lyon", **ITS_NIGHT})
        stale = upload("roster", longer, version=preview["version"])
        self.assertEqual(self.refusal(administrator, "imports/apply", stale), 409)
        preview = administrator.ask("imports/preview", upload("roster", longer))
        self.assertEqual([change["action"] for change in preview["changes"]], ["kept", "kept", "added"])
        administrator.ask("imports/apply", upload("roster", longer, version=preview["version"]))
        period = ("--from", f"{THURSDAY:%d/%m/%Y}", "--to", f"{SUNDAY:%d/%m/%Y}")
        self.assertFalse(self.nodes.ask("roster", "import", self.roster, *period, "--yes")["has_effect"])
        self.assertIn(f"- lecteur neuro Lyon: Mon {MONDAY}",
                      self.nodes.vigie("roster", "import", self.roster, "--dry-run"))
        self.assertIn("--allow-removals", self.nodes.vigie("roster", "import", self.roster, "--yes", code=64))
        shorter = upload("roster", Path(self.roster).read_text("utf-8"), version=self.live()["version"])
        self.assertEqual(self.refusal(administrator, "imports/apply", shorter), 400)
        readers = [shift["person"] for shift in self.live()["shift"]]
        self.assertEqual((len(readers), "lecteur thorax Lyon" in readers, NAMESAKE in readers),
                         (8, True, False))
        self.assertEqual(self.refusal(self.at(READER), "imports/preview", upload("roster", longer)), 403)

    def exports_are_text_and_change_nothing(self):
        for subject in ("directory", "roster"):
            file = self.nodes.path(subject + ".xlsx")
            self.nodes.vigie(subject, "export", file)
            rows = [row for sheet in openpyxl.load_workbook(file) for row in sheet]
            cells = [cell for row in rows for cell in row if cell.value]
            self.assertEqual({(cell.data_type, cell.number_format) for cell in cells}, {("s", "@")})
            plan = self.nodes.ask(subject, "import", file)
            self.assertEqual((plan["problems"], plan["changes"], plan["unchanged"] > 7), ([], [], True))
        self.nodes.vigie("roster", "export", self.nodes.path("own.ics"), config=self.nodes.person(READER))
        board = self.at(READER)
        downloaded = board.opener.open(board.address + "/api/v1/exports/my-shifts.ics").read()
        for text in (Path(self.nodes.path("own.ics")).read_bytes(), downloaded):
            (event,) = icalendar.Calendar.from_ical(text).walk("VEVENT")
            self.assertEqual(event.decoded("dtstart"), evening(MONDAY))

    def the_duty_console_knows_imported_people_and_uses_the_centres_time(self):
        with unittest.mock.patch.dict(os.environ, TZ="America/Cayenne"):
            output = self.nodes.vigie(
                "duty", "--take", "--say", f"renfort {NAMESAKE} Lyon {NEXT_FRIDAY:%d/%m/%Y} 18h-8h un pic",
                config=self.nodes.person(DUTY_HEAD))
        self.assertIn(f"{NAMESAKE} lyon {NEXT_FRIDAY} 18:00-08:00 (Europe/Paris)", output)
        self.assertEqual(self.live()["shift"][-1]["from"], evening(NEXT_FRIDAY))
        self.assertIn("nobody is on shift now", self.nodes.vigie("roster"))


class Tables(WithBoard):
    @pytest.mark.short
    def test_a_directory_file_is_filled_from_spreadsheets(self):
        file = shutil.copy(SAMPLES / "directory.toml", self.nodes.path("founding.toml"))
        self.nodes.vigie("directory", "import", PEOPLE, HOSPITALS, "--directory", file, "--yes", config=None)
        self.nodes.vigie("roster", "import", self.roster, "--directory", file, "--yes", config=None)
        self.assertIn("3 establishments, 1 agreements, 7 people",
                      self.nodes.vigie("directory", "check", file, config=None))
        self.nodes.edit("founding.toml",
                        (f"from = {SUNDAY}T06:00:00Z", f"from = {SUNDAY}T08:00:00+01:00"))
        self.assertIn(f'which is {SUNDAY} 09:00 at "marseille"',
                      self.nodes.vigie("directory", "check", file, config=None))
        expiry = self.file("expiry.csv", "Nom;RPPS;Habilitations\nneuro;99900070014;TDM, en formation\n")
        far = self.file("far.csv", f"Date;Horaires;Nom\n05/05/{YEAR};18h-8h;Radiologue neuro\n")
        for subject, table in (("directory", expiry), ("roster", far)):
            self.nodes.vigie(subject, "import", table, "--directory", file, "--yes", config=None)
        self.assertIn("no valid privilege", self.nodes.vigie("directory", "check", file, config=None))

    @pytest.mark.short
    def test_the_open_duty_console_learns_of_an_import(self):
        head = self.desk(self.nodes, "duty")
        head.hears("attached")
        late = self.file("late.csv", "Nom;RPPS;Centre;Habilitations\nRadiologue tardif;1234567897;lyon;TDM\n")
        self.nodes.vigie("directory", "import", late, "--yes")

        def is_known():
            head.type("rayer Radiologue tardif erreur")
            return any("rien au tableau pour Radiologue tardif" in row.get("text", "") for row in head.said)
        wait_until("the console to know the new reader", is_known, TIMEOUT)

    @pytest.mark.short
    def test_an_import_warns_of_a_struck_cell(self):
        book = openpyxl.Workbook()
        for row in (("Date", "Horaires", "Nom"), (f"05/05/{YEAR}", "18h-8h", "lecteur os Lyon")):
            book.active.append(row)
        book.active["C2"].font = openpyxl.styles.Font(strike=True)
        book.save(file := self.nodes.path("struck.xlsx"))
        self.assertIn('row 2, column C (Nom): warning: "lecteur os Lyon" is struck through',
                      self.nodes.vigie("roster", "import", file, "--dry-run"))

    def test_a_site_lead_corrects_a_file_and_applies_it_in_the_browser(self):
        def choose(rows, expected, picture):
            file = self.file("avril.csv", "Gardes d'avril\n\nDate;Horaires;Lecteur\n" + rows)
            page.wait("the file field", lambda: page.run("return document.querySelector('input[type=file]')"),
                      TIMEOUT).send_keys(file)
            page.reads(expected, TIMEOUT)
            if folder := os.environ.get("VIGIE_PICTURES"):
                page.picture(os.path.join(folder, picture + ".png"))

        good = f"10/04/{YEAR};18h-8h;lecteur neuro Bordeaux\n"
        with Browser(1366, 768) as page:
            page.open(self.server.link(SITE_LEAD) + "#admin")
            choose(good + f"31/04/{YEAR};18h-8h;Inconnu\n11/04/{YEAR};18h-8h;lecteur neuro Lyon\n",
                   "un chef de site ne modifie que les gardes de son centre", "errors")
            page.reads(f"la date « 31/04/{YEAR} » n'existe pas")
            choose(good, f"{in_french(4, 10)} 18h00 – 08h00, Bordeaux", "preview")
            page.reads(f"Bordeaux, {in_french(4, 1)} – {in_french(4, 30)}")
            page.run("""for (const field of document.querySelectorAll('input[type=date]')) {
                Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set
                    .call(field, arguments[0]);
                field.dispatchEvent(new Event('input', {bubbles: true}));
            }""", f"{YEAR}-04-10")
            page.reads(f"Bordeaux, {in_french(4, 10)} – {in_french(4, 10)}", TIMEOUT)
            page.press("Appliquer les changements")
            page.reads("Import terminé : avril.csv", TIMEOUT)
            later = self.file("later.csv", "Date;Horaires;Lecteur\n" + good.replace("10/", "12/"))
            self.nodes.vigie("roster", "import", later, "--add", "--yes")
            self.nodes.catch_up()
            page.press("Bordeaux")
            choose(good, "Bordeaux perdrait 1 garde hors des jours du fichier", "consent")
            self.assertIsNone(page.find("Appliquer", "button:enabled"))
            page.press("Je confirme les retraits")
            page.press("Appliquer les changements")
            page.reads("Import terminé : avril.csv", TIMEOUT)
            self.one_of_two_rival_sheets_is_chosen(page)
            self.assertEqual(page.complaints(), [])
        self.assertEqual(self.live()["shift"][-1]["from"], evening(datetime.date(YEAR, 4, 10)))

    def one_of_two_rival_sheets_is_chosen(self, page):
        book = openpyxl.Workbook()
        for name, hours in (("Plan A", "18h-8h"), ("Plan B", "20h-8h")):
            sheet = book.create_sheet(name)
            for row in (("Date", "Horaires", "Nom"), (f"03/06/{YEAR}", hours, "lecteur neuro Bordeaux")):
                sheet.append(row)
        book.save(file := self.nodes.path("juin.xlsx"))
        self.assertIn(f"+ lecteur neuro Bordeaux: {datetime.date(YEAR, 6, 3):%a %F} 20h00",
                      self.nodes.vigie("roster", "import", "--sheet", "Plan B", file, "--dry-run"))
        page.run("return document.querySelector('input[type=file]')").send_keys(file)
        page.reads("Erreurs à corriger", TIMEOUT)
        page.press("juin.xlsx, Plan B")
        page.reads(f"{in_french(6, 3)} 20h00 – 08h00, Bordeaux", TIMEOUT)

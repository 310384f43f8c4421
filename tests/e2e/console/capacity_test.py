"""`vigie capacity`, the staffing page and the forecast, on a real node that has served for eight days."""
import datetime
import re
import zoneinfo

import openpyxl
import pytest

from federation.board import Refused
from federation.browser import Browser
from support.case import EndToEnd
from support.history import TIMEOUT, give_history

READER, HEAD = 101, 401


class Capacity(EndToEnd):
    @pytest.mark.short
    def test_a_small_history_gives_a_forecast(self):
        nodes = self.federation("lyon")
        nodes.start()
        give_history(nodes, 2, 40, 1)
        reply = nodes.ask("capacity", "--next-hour", code=None)
        self.assertEqual(reply["history"]["quality"], "insufficient")  # for a plan
        self.assertIn("CT", [row["modality"] for row in reply["history"]["modalities"]])
        self.assertTrue(reply["next_hour"])

    def test_from_a_nodes_history_to_the_screens(self):
        self.nodes = self.federation("lyon")
        self.nodes.start()
        self.assertIn("too little history", self.nodes.vigie(
            "capacity", "--close", "Lyon", "--join-like", "Centre hospitalier de Gap", code=75))
        self.nodes.vigie("capacity", config=self.nodes.person(READER), code=77)
        today = datetime.datetime.now(zoneinfo.ZoneInfo("Europe/Paris")).date()
        give_history(self.nodes, 8, 100, 4)
        self.check_board(self.check_command(today))

    def check_command(self, today):
        workbook = self.nodes.path("capacity.xlsx")
        study = self.nodes.ask("capacity", "--out", workbook, "--urgency", "p0", "--language", "fr", code=75,
                               patience=TIMEOUT)
        history, plan = study["history"], study["plan"]
        self.assertEqual(history["quality"], "limited")
        self.assertEqual((history["exams_by_urgency"][0], plan["hours"][20]["by_urgency"][0]), (0, None))
        self.assertAlmostEqual(plan["exams_per_day"], 107, delta=15)  # with the nightly burst
        times = {row["modality"]: row["mean_minutes"] for row in history["modalities"]}
        self.assertAlmostEqual(times["CT"], 14, delta=2)
        self.assertAlmostEqual(times["CR"], 3.6, delta=1.5)
        worst = max(plan["nights"], key=lambda night: night["missing_reader_hours"])
        self.assertEqual(worst["verdict"], "understaffed")
        # The day may have changed since `today` was read.
        self.assertIn((datetime.date.fromisoformat(worst["date"]) - today).days, (2, 3))
        sheets = openpyxl.load_workbook(workbook)
        header, *rows = sheets["heures"].values
        self.assertEqual([row[header.index("Effectif requis")] for row in rows],
                         [hour["readers"] for hour in plan["hours"]])
        self.assertEqual([row[0].date().isoformat() for row in list(sheets["nuits"].values)[1:]],
                         [night["date"] for night in plan["nights"]])
        self.assertEqual(rows[0][0], "lundi")
        self.assertEqual(set(list(sheets["urgences"].values)[1][3:]), {None})  # no P0 exam
        self.assertTrue(plan["missed_hours"])
        summary = [row[:2] for row in sheets["synthèse"].values]
        for miss in plan["missed_hours"]:
            self.assertGreater(miss["delayed_percent"], study["tolerance_percent"])
            self.assertIn(("{hour:02}:00-{hour:02}:59".format(**miss), miss["urgency"].upper()), summary)
        later = (today + datetime.timedelta(days=40)).strftime("%d/%m/%Y")
        text = self.nodes.vigie("capacity", "--growth", "20", "--days", "1", "--from", later,
                                patience=TIMEOUT)
        self.assertIn("NO SHIFT IS PUBLISHED for 1 night from", text)
        self.assertNotIn("sufficient", text)
        self.assertIn("the history is short", text)
        before, after = map(int, re.search(r"(?m)^exams a day +(\d+) +(\d+)", text).groups())
        self.assertAlmostEqual(after, 1.2 * before, delta=2)
        self.nodes.vigie("capacity", "--close", "atlantis", code=65)
        return worst["date"]

    def check_board(self, thin_night):
        board = self.nodes.start_board(people=(HEAD, READER))
        with Browser(1366, 768) as browser:
            browser.open(board.link(HEAD))
            browser.reads("+1 radiologue dans 15 min", TIMEOUT)
            browser.open(board.address + "/#capacity")
            browser.reads("Radiologues nécessaires par heure", TIMEOUT)
            self.assertIn("Sous-effectif", browser.run(
                "return document.querySelector(arguments[0]).innerText", f"[data-key='{thin_night}']"))
            self.assertEqual(browser.complaints(), [])
        api = board.log_in(HEAD)
        for path, key in (("capacity", "study"), ("capacity/forecast", "next_hour")):
            reply = api.ask(path)
            self.assertIn(key, reply)
            with self.assertRaises(Refused) as refused:  # although the board has the result
                board.log_in(READER).ask(path)
            self.assertEqual(refused.exception.status, 403)
        for query in ("growth=much", "growth=900", "zone=Mars/Olympus", "close=atlantis"):
            with self.assertRaises(Refused) as refused:
                api.ask("capacity?" + query)
            self.assertEqual(refused.exception.status, 400, query)
        self.check_full_queue(api)

    def check_full_queue(self, api):
        with self.assertRaises(Refused) as refused:
            for growth in range(1, 200):
                api.ask(f"capacity?days=62&growth={growth}")
        self.assertGreater(growth, 4)
        self.assertEqual(refused.exception.status, 503)
        self.assertRegex(str(refused.exception), "the board has too many|le tableau a trop")
        self.assertIn("study", api.ask("capacity"))  # a stored result needs no place in the queue

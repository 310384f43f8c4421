"""Closed exams are found and read, by those who may, with the command line, the API and the board.

VIGIE_PICTURES names a folder for screenshots, and VIGIE_PAGES one to serve the pages from.
"""
import datetime
import json
import os
import pathlib
import subprocess

import pytest

from federation import wait_until
from federation.board import Refused
from federation.browser import Browser
from hospitals import messages, mllp
from support.board.world import ASSISTANT, SITE, TIMEOUT, World
from support.case import EndToEnd

SIGNER, READER, SUPPORT, AUDITOR, GAP, PAU = "104", "101", "402", "408", "501", "502"
PRIOR_FINDING = "Hypodensité séquellaire frontale."
PRIOR_REPORT = PRIOR_FINDING + " Conclusion : pas de lésion récente."


class WithExams(EndToEnd):
    """Lefèvre has a closed exam and an open one; Ørsted and Quixjzvw a closed one each."""

    @classmethod
    def setUpClass(cls):
        cls.world = World((SIGNER, READER, SUPPORT, GAP, PAU))
        cls.addClassCleanup(cls.world.end)
        cls.nodes = cls.world.nodes
        cls.nodes.edit("directory.toml", ('close_after = "12 h"', 'close_after = "1 s"'))
        cls.world.start()
        cls.prior = cls.order("1", "LEFÈVRE^Éléonore", "P1", "19590403")
        cls.other = cls.order("2", "ØRSTED^Hans", "P2", "19610814")
        cls.erased = cls.order("3", "QUIXJZVW^Anne", "P3", "19700101")
        for exam in (cls.prior, cls.other, cls.erased):
            epoch = cls.give(SIGNER, exam)
            cls.world.api(SIGNER).do("sign", exam=exam, epoch=epoch, report=str(epoch["index"]),
                                     text=PRIOR_REPORT)
        cls.world.api(SIGNER).do("set_reader", mode="away")
        cls.today = cls.order("4", "LEFÈVRE^Éléonore", "P1", "19590403")
        wait_until("three closed exams", lambda: [
            row["exam"] for row in cls.world.api(ASSISTANT).ask("exams")["exams"]] == [cls.today], TIMEOUT)
        cls.wait_for_index()

    @classmethod
    def wait_for_index(cls):
        wait_until("a complete index", lambda: cls.run_as(ASSISTANT, "search").returncode == 0, TIMEOUT)

    @classmethod
    def order(cls, number, name, patient, born):
        message = messages.order(f"ORD-{number}",
                                 pid={3: f"{patient}^^^CHGAP^PI", 5: f"{name}^^^^^L", 7: born},
                                 obr={4: "ACQK001^Scanner du crâne^CCAM", 18: f"ACC-{number}"})
        answer = mllp.send_to(cls.nodes.port(SITE, "ch-gap-ris"), message, TIMEOUT)
        assert b"\rMSA|AA|" in answer, answer
        return cls.world.exam(f"ORD-{number}")["exam"]

    @classmethod
    def give(cls, reader, exam):
        """@return The epoch under which the reader holds it."""
        cls.world.api(reader).do("set_reader", mode="free", accept="automatic")
        cls.world.accept(exam)
        cls.world.complete_images(exam)
        wait_until("its reader", lambda: cls.world.exam(exam)["state"] == "READING", TIMEOUT)
        return cls.world.exam(exam)["epoch"]

    @classmethod
    def run_as(cls, person, *words):
        return subprocess.run([cls.nodes.program("vigie"), "-C", cls.nodes.person(person), *words],
                              capture_output=True, text=True, timeout=60, check=False)

    def found(self, person, *words):
        reply = self.nodes.ask("search", *words, config=self.nodes.person(person))
        return [row["exam"] for row in reply["exams"]]


class Search(WithExams):
    def refusal(self, person, path, body=None):
        with self.assertRaises(Refused) as refused:
            self.world.api(person).ask(path, body)
        return refused.exception.code

    @pytest.mark.short
    def test_each_criterion_finds_open_and_closed_exams(self):
        both = [self.today, self.prior]
        day = datetime.date.today()
        before, after = (str(day + datetime.timedelta(days)) for days in (-2, 2))
        for words, exams in ((("eleo", "LEFEVRE"), both), (("--name", "orsted"), [self.other]),
                             (("--patient-number", "p1", "--hospital", "ch-gap"), both),
                             (("--birth-date", "03/04/1959"), both), (("--accession", "ACC-2"), [self.other]),
                             (("lefevre", "--reader", "neuro bordeaux"), [self.prior]),
                             (("lefevre", "--from", before, "--until", after), both),
                             (("3", "avril", "1959"), both), (("P2",), [self.other]),
                             ((self.other,), [self.other]), (("--status", "open"), [self.today]),
                             (("--sort=-patient", "--modality", "CT"),
                              [self.erased, self.other, self.today, self.prior]),
                             (("--until", before), []), (("--hospital", "ch-pau"), [])):
            with self.subTest(words):
                self.assertEqual(self.found(ASSISTANT, *words), exams)
        text = self.run_as(ASSISTANT, "search", "lefevre", "--size", "1").stdout
        self.assertRegex(text, self.today + r" .*LEFÈVRE Éléonore +1959-04-03 +P1 ")
        self.assertIn("(2 in all)", text)
        self.assertEqual(self.found(SIGNER, "--mine"), [self.erased, self.other, self.prior])
        self.assertEqual(self.found(ASSISTANT, "lefevre", "--size", "1", "--page", text.split()[-1]),
                         [self.prior])
        wrong = self.run_as(ASSISTANT, "search", "--birth-date", "1959-02-30")
        self.assertEqual((wrong.returncode, "birth_date: must be a year" in wrong.stderr), (64, True))

    @pytest.mark.short
    def test_a_closed_exam_is_read_from_the_archive(self):
        for name in (self.prior, self.prior.lower().replace("-", ""), "ORD-1"):
            self.assertIn(PRIOR_REPORT, self.run_as(GAP, "exam", name).stdout)
        self.assertIn("went to lecteur neuro Bordeaux", self.run_as(ASSISTANT, "why", self.prior).stdout)
        exam = self.world.api(GAP).ask("exams/" + self.prior)
        self.assertEqual((exam["state"], exam["archived"], exam["allows"], exam["reports"][0]["text"]),
                         ("CLOSED", True, [], PRIOR_REPORT))
        self.assertTrue(self.world.api(ASSISTANT).ask("why/" + self.prior)["archived"])
        self.assertEqual(self.refusal(ASSISTANT, "exams/ORD-9"), "unknown_exam")

    @pytest.mark.short
    def test_other_keys_learn_nothing_of_the_patient(self):
        for person in (PAU, READER):
            for key in ("name", "text"):
                replies = [self.world.api(person).ask("search", {key: name, "count": True})
                           for name in ("orsted", "absent")]
                self.assertEqual(*({**reply, "as_of": 0} for reply in replies))
        self.assertEqual(self.refusal(PAU, "exams/" + self.other), "unknown_exam")
        self.assertEqual(self.refusal(READER, "exams/" + self.other), "reason_required")
        self.assertEqual(self.refusal(SUPPORT, "search", {"name": "orsted"}), "unauthorised")
        tracked = self.world.api(SUPPORT).ask("search", {"accession": "ACC-2"})
        self.assertEqual([(row["exam"], row["patient"]) for row in tracked["exams"]], [(self.other, None)])
        seen = json.dumps(self.world.api(SUPPORT).ask("exams/" + self.other), ensure_ascii=False)
        self.assertNotRegex(seen, "RSTED|Hypodensité")
        self.assertEqual(self.run_as(AUDITOR, "search").returncode, 77)
        for body in ({"from": "hier"}, {"sort": "name"}, {"reason": "x" * 201}, {"size": 1000}):
            self.assertEqual(self.refusal(ASSISTANT, "search", body), "bad_value")

    @pytest.mark.short
    def test_a_search_is_recorded_with_its_reason_and_without_the_name(self):
        self.assertEqual(self.found(READER, "orsted", "--reason", "rappel pour Orsted"), [self.other])
        trail = self.run_as(AUDITOR, "audit", "list", "--exam", self.other, "--person", READER, "--json")
        self.assertIn("rappel pour", trail.stdout, trail.stderr)
        self.assertIn('"search"', trail.stdout)
        self.assertNotIn("rsted", trail.stdout.lower())

    def test_the_exam_list_has_addresses_and_asks_a_reader_for_a_reason(self):
        def picture(name):
            if folder := os.environ.get("VIGIE_PICTURES"):
                browser.picture(os.path.join(folder, name + ".png"))

        with Browser() as browser:
            browser.open(self.world.links[READER])
            browser.reads("liaison ok", TIMEOUT)
            self.give(READER, self.today)
            browser.reads(PRIOR_FINDING, TIMEOUT)
            browser.press("Examens")
            self.lists(browser, [self.today, self.erased, self.other, self.prior])
            self.assertNotIn("ØRSTED", browser.shown())
            picture("newest")
            browser.type("Patient ou numéro", "orsted\n")
            browser.reads("Aucun examen trouvé")
            browser.press("Étendre à tous les patients")
            browser.type("Motif", "avis\n")
            browser.reads("ØRSTED Hans")
            picture("search")
            browser.type("Patient ou numéro", "lefevre\n", replace=True)
            self.lists(browser, [self.today, self.prior])
            self.assertNotIn("Motif enregistré", browser.shown())
            browser.press("Demande")
            self.lists(browser, [self.prior, self.today])
            address = browser.run("return location.hash")
            self.assertNotIn("lefevre", address.lower())
            browser.press(self.prior)
            browser.reads(PRIOR_FINDING)
            browser.run("history.back()")
            self.lists(browser, [self.prior, self.today])

            browser.run("localStorage.setItem('vigie.language', 'en'); location.reload()")
            browser.reads("Turnaround")
            self.lists(browser, [self.prior, self.today])
            browser.type("Patient or number", "ACC-2\n", replace=True)
            self.lists(browser, [self.other])
            browser.press(self.other)
            browser.reads("Reason for access")
            self.assertNotIn("ØRSTED", browser.shown())
            browser.type("Reason", "opinion\n")
            browser.reads("ØRSTED Hans")
            browser.reads("Closed exam of")
            self.assertEqual(browser.complaints(), [])

            browser.open("about:blank")
            browser.open(self.world.links[SUPPORT] + address)
            browser.reads("only its author can read which")
            self.lists(browser, [self.prior, self.other, self.erased, self.today])
            self.assertNotIn("LEFÈVRE", browser.shown())
            picture("support")

    @staticmethod
    def lists(browser, exams):
        rows = """return [...document.querySelectorAll('[data-region=found] tbody tr')]
                      .map((row) => row.dataset.key)"""
        browser.wait(f"the rows {exams}", lambda: browser.run(rows) == exams)


class Index(WithExams):
    """These tests restart the node and erase an exam, so they have their own node."""

    def index_files(self):
        return list(pathlib.Path(self.nodes.path(SITE, "data", "search")).iterdir())

    def restart(self, meanwhile):
        self.nodes.stop(SITE)
        meanwhile()
        self.nodes.start()
        self.wait_for_index()

    def test_a_damaged_index_is_rebuilt(self):
        def damage():
            for file in self.index_files():
                file.write_bytes(b"damaged")
        self.restart(damage)
        self.assertEqual(self.found(ASSISTANT, "orsted"), [self.other])
        self.assertIn("search_index_rebuilding", self.nodes.log(SITE))

    def test_an_erased_exam_reports_it_and_leaves_the_index(self):
        def is_in_index():
            return any(b"quixjzvw" in file.read_bytes().lower() for file in self.index_files())
        self.restart(lambda: self.assertTrue(is_in_index()))
        forgot = self.run_as(AUDITOR, "patient", "forget", "ch-gap", "P3", "--reason", "demande", "--yes")
        self.assertEqual(forgot.returncode, 0, forgot.stderr)
        self.assertFalse(is_in_index())
        self.assertEqual(self.found(ASSISTANT, "--hospital", "ch-gap"), [self.today, self.other, self.prior])
        for name in (self.erased, "ORD-3"):
            self.assertIn("erased", self.run_as(GAP, "exam", name).stderr)
            self.assertNotIn("erased", self.run_as(PAU, "exam", name).stderr)

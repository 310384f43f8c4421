"""A hospital that phones its requests and has no report feed, at the console and in Chromium."""

import pytest

from federation import wait_until
from federation.browser import Browser
from support.board.world import ASSISTANT, REGULATOR, TIMEOUT, World
from support.case import EndToEnd
from support.hl7 import order_line as hl7

READER, HOSPITAL = "104", "501"


class WithoutFeed(EndToEnd):
    @classmethod
    def setUpClass(cls) -> None:
        cls.world = World((READER, HOSPITAL))
        cls.addClassCleanup(cls.world.end)
        cls.nodes = cls.world.nodes
        cls.nodes.edit("directory.toml", (r'recipients = \["ch-gap-ris"\]', "recipients = []"))
        cls.nodes.set_rules(undelivered_call="1 s")
        cls.world.start()

    def phoned(self, name: str) -> str:
        exam = self.world.api(ASSISTANT).ask("requests", {
            "id": name, "establishment": "ch-gap", "modality": "CT", "region": "chest", "urgency": "p1",
            "patient": {"name": name, "given": "Léa", "birth_date": "1959-04-03"}})["exam"]
        self.world.accept(exam, "EP-TDM v2", "p1")
        return exam

    def wait_for_tasks(self, exam: str, *tasks: str) -> None:
        wait_until(f"the tasks {tasks}", lambda: tasks == tuple(
            one["task"] for one in self.world.exam(exam)["tasks"]), TIMEOUT)

    @pytest.mark.short
    def test_a_later_allergy_stops_a_phoned_exam(self) -> None:
        exam = self.phoned("TARDIF")
        hl7.exchange(self.nodes, hl7.message(
            "ADT^A60", "PID|1||55^^^CHGAP^PI||TARDIF^LEA||19590403|F", "IAM|1|DA|^Iode|SV"))
        self.wait_for_tasks(exam, "review_change")
        self.assertIn("risques repris", str(self.world.api(REGULATOR).ask("exams/" + exam)))

    def test_an_allergy_typed_during_a_call_stops_the_patients_other_exam(self) -> None:
        exam = self.phoned("APPEL")
        console = self.desk(self.nodes, "regulate", "--person", "401")
        console.hears("attached", TIMEOUT)
        console.type("appel ch-gap CT head p2 0492001122 chute, allergie à l'iode "
                     "nom=Appel prenom=Léa naissance=03/04/1959")
        self.wait_for_tasks(exam, "review_change")

    def test_each_version_is_a_task_until_the_hospital_opens_it(self) -> None:
        exam, reader = self.phoned("OUVERT"), self.world.api(READER)
        self.world.complete_images(exam)
        reader.do("set_reader", mode="free")
        wait_until("the offer", lambda: self.world.exam(exam)["state"] == "OFFERED", TIMEOUT)
        reader.do("sign", exam=exam, text="Normal.")
        page = Browser(1366, 768)
        self.addCleanup(page.end)
        page.open(self.world.links[HOSPITAL])
        page.reads("OUVERT", TIMEOUT)
        self.wait_for_tasks(exam, "call_hospital")
        page.run("document.querySelector('[data-region=new-reports] .row-opener').click()")
        self.wait_for_tasks(exam)

        page.press("Retour", TIMEOUT)
        reader.do("revise_report", exam=exam, kind="correction", text="Embolie.")
        self.wait_for_tasks(exam, "call_hospital")
        page.reads("Embolie.", TIMEOUT)
        page.run("document.querySelector('.hospital-need .actions button').click()")
        self.wait_for_tasks(exam)

        page.open("about:blank")
        reader.do("revise_report", exam=exam, kind="addendum", text="Nodule.")
        self.wait_for_tasks(exam, "call_hospital")
        console = self.desk(self.nodes, "hospital", "--person", HOSPITAL)
        console.hears("attached", TIMEOUT)
        console.type("voir " + exam)
        self.wait_for_tasks(exam)

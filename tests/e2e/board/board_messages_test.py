"""Messages on an exam, notices and the pages' addresses, in Chromium."""

import pytest

from federation import wait_until
from federation.browser import Browser
from support.board.world import ASSISTANT, TIMEOUT, World
from support.case import EndToEnd

pytestmark = pytest.mark.represented_by("e2e/board_screens")

READER, HOSPITAL, OTHER_HOSPITAL = "104", "501", "502"
TEXT = "<b>Glasgow 9</b> depuis =1+1 minutes"


class Messages(EndToEnd):
    @classmethod
    def setUpClass(cls):
        cls.world = World((READER, HOSPITAL, OTHER_HOSPITAL))
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.page = Browser(1366, 768)
        cls.addClassCleanup(cls.page.end)
        cls.tabs = {}

    def at(self, person, address=""):
        """Each person has a tab under a host name of their own, and so a login of their own."""
        if person not in self.tabs:
            self.page.driver.switch_to.new_window("tab")
            self.page.open(self.world.links[person].replace("127.0.0.1", f"p{person}.localhost", 1) + address)
            self.page.reads("liaison ok", TIMEOUT)
            self.tabs[person] = self.page.driver.current_window_handle
        self.page.driver.switch_to.window(self.tabs[person])
        if address:
            self.page.run("location.hash = arguments[0]", address)
        return self.page

    def ready_exam(self, name):
        exam = self.world.api(ASSISTANT).ask("requests", {
            "id": name, "establishment": "ch-gap", "modality": "CT", "region": "head", "urgency": "p2",
            "patient": {"name": name, "given": "Léa", "birth_date": "1959-04-03", "number": name}})["exam"]
        self.world.accept(exam)
        self.world.complete_images(exam)
        return exam

    def take(self, exam):
        reader = self.world.api(READER)
        reader.do("set_reader", mode="free")
        wait_until("the offer", lambda: self.world.exam(exam)["state"] == "OFFERED", TIMEOUT)
        reader.do("accept_offer", exam=exam, epoch=self.world.exam(exam)["epoch"])
        reader.do("set_reader", mode="away")

    def sign(self, exam):
        self.world.api(READER).do("sign", exam=exam, epoch=self.world.exam(exam)["epoch"], text="Normal.")

    def open_thread(self, person, exam):
        page = self.at(person, "#exam/" + exam)
        page.click("the tab", lambda: page.find("Messages", ".tabs button"), TIMEOUT)
        return page

    def test_a_message_waits_silently_for_a_busy_reader_and_is_answered(self):
        self.at(READER)
        first = self.ready_exam("PREMIER")
        self.take(first)
        self.sign(first)
        second = self.ready_exam("SECOND")
        self.take(second)
        self.at(READER).type("Compte rendu", "Début")

        page = self.open_thread(HOSPITAL, first)
        page.type("Nouveau message", TEXT)
        page.press("Envoyer le message")
        page.reads("non lu", TIMEOUT)

        page = self.at(READER)
        page.wait("the notice", lambda: page.find("Notifications : 1"), TIMEOUT)
        self.assertNotIn("(!)", page.driver.title)
        self.assertNotIn("Glasgow", page.shown())
        self.assertEqual(page.run("return document.activeElement.dataset.purpose"), "report")

        page.driver.refresh()
        page.press("Notifications : 1", TIMEOUT)
        notice = "PREMIER Léa · 1 message non lu"
        page.click("its text", lambda: page.find(notice, "dialog .notice-text"), TIMEOUT)
        self.assertTrue(page.driver.current_url.endswith("#exam/" + first))
        page = self.open_thread(READER, first)
        page.reads(TEXT, TIMEOUT)
        self.assertNotIn("SECOND", page.shown())
        page.type("Nouveau message", "Je relis les images.")
        page.press("Envoyer le message")
        page.wait("no notice", lambda: not page.find("Notifications : "), TIMEOUT)
        page.press("Lecture")
        page.wait("the draft", lambda: page.run(
            "return document.querySelector('[data-purpose=report]')?.value.includes('Début')"), TIMEOUT)

        page = self.at(HOSPITAL)
        page.reads("Je relis les images.", TIMEOUT)
        page.reads("lu par", TIMEOUT)
        page.press("J’ai lu")
        wait_until("both to be read", lambda: not any(
            one["unread"] for one in self.world.exam(first)["messages"]), TIMEOUT)

        page = self.at(OTHER_HOSPITAL, "#exam/" + first)
        page.wait("the refusal", lambda: "Chargement" not in page.shown(), TIMEOUT)
        self.assertNotRegex(page.shown(), "PREMIER|Glasgow")
        self.sign(second)
        self.assertEqual(page.complaints(), [])

    def test_an_offer_alerts_behind_another_page_but_takes_no_key_there(self):
        page = self.at(READER, "#federation")
        exam = self.ready_exam("TROISIEME")
        self.world.api(READER).do("set_reader", mode="free")
        page.reads("Revenir à l’écran", TIMEOUT)
        self.assertIn("(!)", page.driver.title)
        self.assertTrue(page.run("return dispatchEvent(new KeyboardEvent('keydown', "
                                 "{key: 'a', altKey: true, cancelable: true}))"), "the key was taken")
        page.press("Revenir à l’écran")
        page.press("Accepter")
        wait_until("the reading", lambda: self.world.exam(exam)["state"] == "READING", TIMEOUT)
        self.world.api(READER).do("set_reader", mode="away")
        self.sign(exam)

    def test_the_theme_lasts_and_an_unknown_address_is_explained(self):
        page = self.at(HOSPITAL, "#admin")
        page.reads("votre rôle n’y donne pas accès", TIMEOUT)
        ground = "return getComputedStyle(document.body).backgroundColor"
        dark = page.run(ground)
        page.press("Thème clair")
        page.driver.refresh()
        page.reads("liaison ok", TIMEOUT)
        self.assertNotEqual(page.run(ground), dark)

"""A reader's screen in Chromium, beside one node and its board."""
import itertools
import json
import os

from selenium.webdriver import ActionChains, Keys

from federation.browser import Browser
from support.board.three_boards import FORM, Web
from support.nodes import Nodes

READER, COLLEAGUE, REGULATOR, TECHNOLOGIST, HEAD, HOSPITAL = "101", "104", "201", "301", "401", "501"
SUPPORT = "402"
TIMEOUT = 90
VIEWER = "https://pacs.example/view?studies={studies},{priors}"
ENGINE = TECHNOLOGIST  # also a gateway here, to send AI results
ORDERS = itertools.count(7001)


class Window(Browser):
    def wait(self, what, check, seconds=0):
        return super().wait(what, check, TIMEOUT)

    def element(self, selector):
        return self.wait(selector, lambda: self.run(
            "return [...document.querySelectorAll(arguments[0])].pop()", selector))

    def has(self, selector):
        return self.run("return !!document.querySelector(arguments[0])", selector)

    def reads_in(self, region, *texts):
        for text in texts:
            self.wait(f"{text!r} in {region}", lambda t=text: t in self.run(
                "return [...document.querySelectorAll(arguments[0])].map((one) => one.innerText).join()",
                f"[data-region={region}]"))

    def field(self, purpose):
        return self.element(f":is(input, textarea)[data-purpose={purpose}]")

    def value(self, purpose):
        return self.field(purpose).get_property("value")

    def write(self, purpose, text):
        """Replaces the field's text."""
        self.field(purpose).send_keys(Keys.CONTROL, "a", Keys.NULL, text)

    def saved(self, purpose):
        self.element(f"[data-draft={purpose}][data-state=saved]")

    def keys(self, text):
        """To wherever the focus is."""
        ActionChains(self.driver).send_keys(text).perform()

    def chord(self, modifier, key):
        ActionChains(self.driver).key_down(modifier).send_keys(key).key_up(modifier).perform()

    def selection(self):
        """The selected text of the report; None if the focus is elsewhere."""
        return self.run("""const area = document.activeElement;
            if (area.dataset.purpose !== 'report') return null;
            return area.value.slice(area.selectionStart, area.selectionEnd)""")

    def is_enabled(self, label):
        return bool(self.find(label, "button:enabled"))

    def show(self, exam):
        self.element(f"button[data-exam='{exam}']").click()

    def width_on_a_phone(self):
        def resize(width, height):
            self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
                "width": width, "height": height, "deviceScaleFactor": 1, "mobile": False})
        resize(390, 844)
        self.snapshot("phone")
        width = self.run("return document.documentElement.scrollWidth")
        resize(1366, 768)
        return width

    def snapshot(self, name):
        if folder := os.environ.get("VIGIE_PICTURES"):
            self.picture(os.path.join(folder, name + ".png"))


class ReaderRig(Web):
    viewer = VIEWER
    linked = (READER, COLLEAGUE, REGULATOR, TECHNOLOGIST, HEAD, SUPPORT, HOSPITAL)

    @classmethod
    def setUpClass(cls):
        cls.nodes = Nodes("lyon")
        cls.addClassCleanup(cls.nodes.end)
        cls.nodes.edit("directory.toml", (r'(?m)^(offer_timeout\w*) = "\d+ s"', r'\1 = "120 s"'),
                       (r'(?m)^recipients = \["ch-gap-ris"\]', f'\\g<0>\nviewer = "{cls.viewer}"'),
                       (rf'(?m)^(id = {ENGINE}\n.*\nroles = \[)', r'\1"gateway", '))
        cls.nodes.start()
        cls.nodes.listen()
        cls.login_links = {"lyon": cls.serve("lyon")}
        head = cls().api(HEAD)
        head.do("take_duty", number=head.ask("status")["duty"]["number"])
        cls.page = Window(1366, 768)
        cls.addClassCleanup(cls.page.end)

    def setUp(self):
        self.enter(READER)

    def tearDown(self):
        complaints = self.page.complaints()
        self.page.open("about:blank")
        head = self.api(HEAD)
        for row in head.ask("exams?of=open")["exams"]:
            if row["state"] in ("READY", "OFFERED", "READING", "PRELIMINARY"):
                head.do("hold", "duty_head", exam=row["exam"], reason="fin du test")
        self.assertEqual([line for line in complaints if "WebSocket connection" not in line], [])

    def api(self, person):
        return self.at("lyon", person)

    def enter(self, person):
        self.page.open(self.login_links["lyon"][person])
        self.page.reads("liaison ok")

    def use_full_browser(self):
        """For tests of notifications and of a closed page's locks, in which the headless shell differs."""
        self.page.open("about:blank")
        self.page = Window(1366, 768, full=True)
        self.addCleanup(self.page.end)
        self.enter(READER)
        return self.page

    def order(self, name, patient_number="", **more):
        """An exam that waits for a reader; `self.form` is its request."""
        number = str(next(ORDERS))
        patient = {**FORM["patient"], "name": name, "number": patient_number or number}
        self.form = {**FORM, "order": number, "patient": patient, "question": "Chute", **more}
        exam = self.api(HOSPITAL).ask("requests", self.form)["exam"]
        regulator = self.api(REGULATOR)
        regulator.do("claim", exam=exam)
        regulator.do("accept", exam=exam, relevance="yes", protocol="CRANE-TDM v2", urgency="p2",
                     instructions="Coupes fines")
        self.api(TECHNOLOGIST).do("acquisition_complete", exam=exam, images=12,
                                  studies=["2.25." + number], dose="PDL 850 mGy.cm")
        return exam

    def accept(self, exam, person=READER):
        self.api(person).do("set_reader", mode="free")
        self.page.element(f"[data-region=offer][data-exam='{exam}']")
        self.page.press("Accepter")
        self.page.element(f"[data-region=reading][data-exam='{exam}'] textarea")
        return exam

    def sign(self, text):
        self.page.write("report", text)
        self.page.press("Relire et signer")
        self.page.press("Signer et envoyer")
        self.page.wait("the editor to close", lambda: not self.page.has("[data-purpose=report]:is(textarea)"))

    def detail(self, exam):
        return self.api(HEAD).ask("exams/" + exam)

    def drafts(self, exam, person=READER):
        return json.dumps([one for one in self.api(person).ask("drafts?kind=all")["drafts"]
                           if one["exam"] == exam], ensure_ascii=False)

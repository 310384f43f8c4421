"""What any person of the random walk does on a page, whatever the role: type, press, confirm, cancel."""
import re
import time
from collections import Counter

from selenium.webdriver import Keys

from support.walk.oracle import FORM

#: Never pressed: they discard text on purpose, merge two exams, or leave the screens.
AVOIDED = re.compile("Menu|Jeter|Vider|Supprimer|Écarter|Ignorer|Abandonner|Relier|Joindre|Même patient|"
                     "Modèles|Imprimer|Au repos|Pause|Passer la garde|Activer")
#: Pressed more often: they lead to text, or move an exam on.
FAVOURED = re.compile(r"Recevoir|Accepter|Prendre|Compléter|Rectifier|Résultat dit|Demander un|Continuer|"
                      r"Question|Plus urgent|Seconde|Appel$|Tout l|Voir|.*LYS-|.*PATIENT")
#: What a field must hold for its form to be sent, by label.
FIXED = (("Né", "3/4/1959"), ("Nombre|Poids|Créatinine", "54"), ("Hôpital|Établissement", "gap"),
         ("Téléphone|Rappel", "0492000000"))
#: Letters that are shortcuts on some screen, so that a stolen keystroke does something.
WORDS = " ad "


class User:
    """Acts on `tab`, and registers each marker that it types with the oracle."""

    def __init__(self, chance, oracle):
        self.random, self.oracle = chance, oracle
        self.tab, self.step, self.counts = None, 0, Counter()

    def note(self, text):
        raise NotImplementedError

    def type_into(self, field, interruption=None):
        """Types a new marker at the end of the field. @param interruption Happens in mid-sentence."""
        tab, fixed = self.tab, [text for label, text in FIXED if re.match(label, field["label"])]
        if field["type"] == "tel" or fixed:
            if not field["value"] and tab.focus_end(field["element"]):
                tab.insert((fixed or ["0492000000"])[0])
            return
        if len(field["value"]) > 60 and not field["isLong"] or not tab.focus_end(field["element"]):
            return
        name = self.oracle.new_marker(tab.station.person, field["subject"], field["label"], self.step,
                                      tab.station.name)
        self.note(f"types {name} into {field['label']!r} of {field['subject'] or '?'}")
        if interruption:
            tab.keys("x")
            interruption()
        tab.keys(WORDS)
        tab.insert(name)
        is_report = field["purpose"] in ("report", "addendum", "correction") or (
            field["isLong"] and re.match("Compte rendu|Texte", field["label"]))
        self.oracle.markers[name].is_report = bool(is_report) and name in tab.value(field["element"])
        self.counts["field " + re.sub(r" ?LYS-\w+", "", field["label"])] += 1

    def type_somewhere(self):
        if fields := self.tab.survey()["fields"]:
            self.type_into(self.random.choice(fields))

    def press(self, button):
        self.note(f"presses {button['label'][:60]!r}")
        self.counts["button " + button["label"][:12]] += 1
        if self.tab.click(button["element"]):
            self.settle()

    def settle(self):
        """Gives the page a moment to react. No check depends on it: it only makes the walk go further."""
        self.tab.browser.wait_for("new Promise((done) => setTimeout(done, 120))")

    def press_label(self, pattern, seconds=0.0):
        end = time.monotonic() + seconds
        while True:
            found = [one for one in self.tab.survey()["buttons"] if re.match(pattern, one["label"])]
            if found:
                self.press(self.random.choice(found))
            if found or time.monotonic() >= end:
                return bool(found)
            self.settle()

    def press_something(self):
        survey = self.tab.survey()
        usable = survey["buttons"] + survey["choices"][:3]
        buttons = [one for one in usable if not AVOIDED.match(one["label"])]
        if buttons:
            weights = [(10 if FAVOURED.match(one["label"]) else 1)
                       / (1 + self.counts["button " + one["label"][:12]]) ** 0.5 for one in buttons]
            self.press(self.random.choices(buttons, weights)[0])

    def write_something(self):
        """Presses on until a new field appears, types there, and sends, cancels or leaves it open."""
        before = {field["element"] for field in self.tab.survey()["fields"]}
        for _ in range(4):
            self.press_something()
            if any(field["element"] not in before for field in self.tab.survey()["fields"]):
                self.fill()
                self.random.choice((self.send, self.send, self.escape, self.settle))()
                return

    def fill_and_send(self):
        self.fill()
        self.send()

    def fill(self):
        survey = self.tab.survey()
        for field in survey["fields"]:
            is_needed = re.match("Nom de|Pourquoi|Téléphone|Hôpital|Examen", field["label"])
            if not field["value"] and (is_needed or len(survey["fields"]) < 4 or self.random.random() < 0.3):
                self.type_into(field)
        if any(field["subject"] == FORM for field in survey["fields"]):
            for choice in [one for one in survey["choices"] if one["label"].startswith("Scanner crâne")]:
                self.tab.click(choice["element"])

    def send(self):
        """Confirms the open dialog or form."""
        survey = self.tab.survey()
        for box in survey["confirmations"]:
            self.tab.click(box)
        main = [one for one in self.tab.survey()["buttons"] if not AVOIDED.match(one["label"])
                and (one["label"].startswith("Envoyer") or one["isMain"] and survey["hasDialog"])]
        if main:
            self.press(main[0])
        elif survey["fields"] and not survey["fields"][-1]["isLong"]:
            self.note("presses Enter")
            self.tab.keys(Keys.ENTER)

    def escape(self):
        self.note("presses Escape")
        self.tab.keys(Keys.ESCAPE)

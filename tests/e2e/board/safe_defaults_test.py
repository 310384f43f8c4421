"""A regulator who accepts every default keeps the protocol and the urgency that were chosen (T68)."""
import re
import tomllib
from datetime import date

import pytest
from federation import ASSISTANT, wait_until
from support.programs import ROOT
from support.ris import distinct_name
from support.staff import DUTY_HEAD, REGULATOR, REQUESTER, TIMEOUT
from support.terminal import enter

PROTOCOLS = tomllib.loads((ROOT / "config/samples/federation-3/directory.toml").read_text())["protocol"]
QUESTION = "Début brutal"
FORM_CHOICES = {
    "CT head": "Scanner crâne", "CT chest": "Scanner thorax", "CT abdomen_pelvis": "Scanner abdomen",
    "CT spine": "Scanner rachis", "CT limb": "Scanner membre", "CT whole_body": "Scanner polytraumatisé",
    "MR head": "IRM crâne", "MR spine": "IRM rachis", "CR chest": "Radio thorax", "CR limb": "Radio membre"}


def patient_of(protocol):
    return distinct_name(10 + PROTOCOLS.index(protocol)).partition("^")[0]


def new_exam(browser, pattern, known):
    """@return The exam that the page confirms."""
    return browser.wait(pattern, lambda: set(re.findall(pattern, browser.shown())) - set(known),
                        TIMEOUT).pop()


def take_call(browser, protocol, known, button="Appel"):
    browser.press(button, TIMEOUT)
    browser.type("Hôpital", "gap")
    browser.type("Examen", protocol["code"])
    browser.type("Pourquoi", QUESTION)
    browser.type("Nom", patient_of(protocol))
    if protocol["region"] == "limb":
        browser.type("Côté", "droit")
    browser.press("Enregistrer")
    return new_exam(browser, r"(\S+) enregistré\b", known)


def accept_default(browser, staff, exam, protocol, urgency):
    urgency = "p0" if protocol.get("vital") else urgency
    browser.press(f"Accepter : {protocol['name']}, {urgency.upper()}", TIMEOUT)
    browser.reads(f"{exam} accepté", TIMEOUT)
    accepted = staff.exam(exam)
    assert (accepted["protocol"], accepted["urgency"]) == (protocol["code"], urgency)
    assert "vital_procedure" not in accepted["flags"]


def regulate_in_turn(browser, staff, exams, urgency):
    """The vital requests, which came last, ring and are taken first."""
    browser.open(staff.board.link(REGULATOR))
    browser.wait("the alarm", lambda: "URGENCE VITALE À RÉGULER" in browser.driver.title, TIMEOUT)
    assert "DEMANDÉ" not in browser.shown()
    for exam, protocol in sorted(exams.items(), key=lambda one: not one[1].get("vital")):
        assert ("vital_procedure" in staff.exam(exam)["flags"]) == protocol.get("vital", False)
        browser.press("Prendre la plus urgente", TIMEOUT)
        accept_default(browser, staff, exam, protocol, urgency)


def test_every_protocol_survives_the_request_form(staff, browser):
    browser.open(staff.board.link(REQUESTER))
    exams = {}
    for protocol in reversed(PROTOCOLS):
        is_stroke = protocol["code"].startswith("AVC-TDM")
        browser.press("Demander un examen", TIMEOUT)
        browser.type("Nom de naissance", patient_of(protocol))
        browser.press("Scanner AVC" if is_stroke else FORM_CHOICES["{modality} {region}".format(**protocol)])
        browser.type("Précisez", "avec TSA" if is_stroke else protocol["name"])
        if protocol["region"] == "limb":
            browser.press("droit")
        browser.find("", "textarea").send_keys(QUESTION)
        browser.type("Téléphone direct", "04", replace=True)
        browser.press("Envoyer la demande")
        exams[new_exam(browser, r"demande envoyée, ([\w-]+)", exams)] = protocol
    regulate_in_turn(browser, staff, exams, "p2")


def test_every_protocol_survives_hl7(staff, ris, browser):
    exams = {ris.order(one["name"], QUESTION, modality=one["modality"]): one for one in reversed(PROTOCOLS)}
    regulate_in_turn(browser, staff, exams, staff.exam(next(iter(exams)))["asked_urgency"])


def test_every_protocol_survives_an_assistants_call(staff, browser):
    browser.open(staff.board.link(ASSISTANT))
    exams = {}
    for protocol in reversed(PROTOCOLS):
        exams[take_call(browser, protocol, exams)] = protocol
    regulate_in_turn(browser, staff, exams, "p1")


def test_every_protocol_survives_a_regulators_p0_call(staff, browser):
    browser.open(staff.board.link(REGULATOR))
    exams = []
    for protocol in PROTOCOLS:
        exams.append(take_call(browser, protocol, exams, "Appel P0"))
        accept_default(browser, staff, exams[-1], protocol, "p0")


@pytest.mark.short
def test_an_order_that_becomes_vital_leads_the_console_and_pages(federation, ris, staff, console, clock):
    ordinary = ris.order("TDM contrôle AVC", "Somnolence")
    possible = ris.order("TDM crâne", "Chute, antécédent d'AVC")
    vital = ris.order("TDM crâne", "Aphasie")
    ris.change(vital, procedure="TDM alerte AVC")
    assert vital in federation.vigie("exams").splitlines()[1]
    screen = console(REGULATOR, "regulate")
    screen.sees("EXAMEN D'URGENCE VITALE")
    start = len(screen.shown)
    enter(screen, "prendre", "prendre laquelle")
    for exam in vital, possible, ordinary:
        start = screen.sees(exam, start)
    ris.send_lab_result(ordinary, "Lactate", 9, "mmol/L", "HH")
    screen.sees("résultat de biologie critique")

    def duty_alert(exam):
        return staff.api(DUTY_HEAD).ask(f"exams/{exam}?role=duty_head")["alert"]
    clock.advance(minutes=2)
    assert (duty_alert(vital), duty_alert(possible)) == ("alarm", "notice")
    clock.advance(minutes=3)
    wait_until("a page", lambda: "request_waits" in str(staff.api(DUTY_HEAD).ask("problems")), TIMEOUT)
    ris.change(vital, procedure="TDM crâne sans injection")
    assert "vital_procedure" in staff.exam(vital)["flags"]
    ris.change(vital, procedure="TDM thorax")
    assert "vital_procedure" not in staff.exam(vital)["flags"]


def test_a_stroke_is_proposed_as_p0_with_a_plain_scan_too(ris, staff):
    screen = staff.screen(REGULATOR, "regulator")
    ris.order("CT stroke", "Aphasie")
    card = screen.wait_for("RequestSubmitted")["card"]
    assert card["protocols"]["suggested"][:2] == ["AVC-TDM v3", "CRANE-TDM v2"]
    assert (card["urgency"], card["proposed_urgency"]) == ("p2", "p0")


def test_a_form_asks_about_pregnancy_only_at_a_childbearing_age(staff):
    for age, is_asked in (74, False), (30, True):
        patient = {"name": f"TEST{age}", "sex": "F", "birth_date": f"01/01/{date.today().year - age}"}
        exam = staff.api(REQUESTER).ask("requests", {"modality": "CT", "patient": patient})["exam"]
        checks = staff.api(REGULATOR).ask(f"exams/{exam}?role=regulator")["checks"]
        assert ("pregnancy" in [one["item"] for one in checks]) == is_asked

"""What the screens say after a lost reply, whom their notices name, and what they cover; in Chromium."""
import pytest

from federation import ASSISTANT
from federation.board import BoardServer, Refused
from federation.browser import Browser
from support.board.page import Page
from support.ris import Ris
from support.staff import DUTY_HEAD, NEURO_READER, REGULATOR, REQUESTER, TECHNOLOGIST, TIMEOUT, Staff

pytestmark = [pytest.mark.represented_by("e2e/board_screens"),
              pytest.mark.federation(offer_timeout="10 min", offer_timeout_p0="10 min")]

BANNER, TASKS, PROTOCOL = ".patient-banner", "[data-region=tasks]", "CRANE-TDM v2"

#: Holds the page's next POST to a path, until release() decides what the network does with it.
HOLD = """const path = arguments[0], real = window.fetch;
    window.held = null;
    window.fetch = async (url, options) => {
      if (options.method !== 'POST' || !url.includes(path)) return real(url, options);
      window.fetch = real;
      window.held = JSON.parse(options.body);
      const lost = await new Promise((resolve) => { window.release = resolve; });
      if (lost === 'body') return real(url, {...options, body: '{}'});  // the board refuses it
      const reply = lost !== 'request' && await real(url, options);
      if (lost) throw new TypeError('lost');
      return reply;
    };"""

#: Drawing the choice of an urgency throws.
BREAK_URGENCIES = """const map = Array.prototype.map;
    Array.prototype.map = function (...given) {
      if (this.includes('p3')) throw new Error('planted');
      return map.apply(this, given);
    };"""

#: What lies over the banner at any scroll position, until the banner leaves with its own panel.
COVERS = """const root = [...document.querySelectorAll('dialog[open]')].pop() || document;
    const banner = [...root.querySelectorAll('.patient-banner')].find((one) => one.checkVisibility());
    const scroller = root.querySelector('dialog[open] .dialog-body') || document.scrollingElement;
    document.querySelectorAll('*').forEach((one) => { one.style.pointerEvents = 'auto'; });
    const covers = new Set();
    let points = 0;
    for (let top = 0; top < scroller.scrollHeight; top += 23) {
      scroller.scrollTop = top;
      const box = banner.getBoundingClientRect();
      if (banner.parentElement.getBoundingClientRect().bottom - box.bottom < 30) break;
      for (let y = box.top + 4; y < Math.min(box.bottom - 3, innerHeight - 1); y += 12)
        for (let x = box.left + 8; x < box.right - 8; x += 120, points++) {
          const found = document.elementFromPoint(x, y);
          if (!banner.contains(found)) covers.add(found?.outerHTML.slice(0, 100));
        }
    }
    return points ? [...covers] : ['the banner is never in view'];"""


@pytest.fixture
def page(board: BoardServer, browser: Browser, ris: Ris) -> Page:
    return Page(browser, board)


def press_and_hold(page: Page, label: str, path: str) -> dict[str, object]:
    page.browser.run(HOLD, path)
    page.press(label)
    return dict(page.browser.wait("a POST", lambda: page.browser.run("return window.held"), TIMEOUT))


def release(page: Page, lost: str = "") -> None:
    page.browser.run("window.release(arguments[0])", lost)


def assert_uncovered(page: Page, name: str, picture: str) -> None:
    page.sees(BANNER, name, picture=picture)
    page.browser.wait_for("new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)))")
    assert page.browser.run(COVERS) == []
    page.sees(BANNER, name, picture=picture + "-scrolled")
    page.browser.run("scrollTo(0, 0)")


def start_reading(staff: Staff, exam: str) -> None:
    staff.regulate(exam, PROTOCOL, "p2")
    staff.do(TECHNOLOGIST, "acquisition_complete", exam, images=40)
    staff.start_reading(NEURO_READER, exam)


def test_nothing_covers_the_banner_and_notices_name_their_patient(ris: Ris, staff: Staff, page: Page) -> None:
    names = ["AUBRY", "BRUNET", "CARON", "DUVAL", "EVRARD", "FAURE", "GIRARD"]
    claimed, read, *others = [ris.order("TDM crâne", "Chute. " * 150, name=one + "^Paul") for one in names]
    start_reading(staff, read)
    for exam in others:
        staff.regulate(exam, PROTOCOL, "p2")
    page.become(REGULATOR)
    page.press("Prendre")
    for exam in others:
        staff.do(REQUESTER, "set_urgency", exam, urgency="p0", reason="coma")
    staff.do(REQUESTER, "post_message", others[1], message="1", to="regulator", text="Rappelez-moi")
    page.sees(".pinned", "CARON")
    page.sees(".attention-list", "GIRARD")
    page.sees(".notice-strip", "DUVAL")
    assert_uncovered(page, "AUBRY", "regulator")
    page.browser.run(f"location.hash = '#regulator/{claimed}'")
    page.sees(".dialog-alarm", "AUTRE EXAMEN : CARON")
    assert_uncovered(page, "AUBRY", "record")

    page.become(TECHNOLOGIST)
    page.sees(BANNER, "CARON")
    staff.do(REGULATOR, "hold", others[2], reason="avis du néphrologue")
    page.sees("[data-region=stopped]", "EVRARD")
    page.sees(".pinned", "Paul")
    assert_uncovered(page, "CARON", "technologist")

    page.become(DUTY_HEAD)
    page.sees(".notice-strip", "EVRARD", picture="duty")
    page.sees("[data-region=vital] > b:first-child", "DEMANDE P0")
    page.browser.run(f"location.hash = '#exam/{claimed}'")
    page.sees("[data-region=hidden-alarms]", "CARON")
    assert_uncovered(page, "AUBRY", "duty-exam")

    page.become(NEURO_READER)
    page.sees(BANNER, "BRUNET")
    staff.do(REGULATOR, "set_urgency", others[0], urgency="p0", reason="coma")
    ris.complete_scan(others[0])
    head = staff.api(DUTY_HEAD)
    head.do("take_duty", "duty_head", number=head.ask("status")["duty"]["number"])
    staff.do(NEURO_READER, "set_reader", mode="free")
    head.do("direct", "duty_head", exam=others[0], reader=str(NEURO_READER), reason="coma")
    page.sees(".pinned", others[0])
    assert_uncovered(page, "BRUNET", "reader")


def fill_request(page: Page, name: str, kind: str) -> None:
    page.press(kind)
    for label, text in {"Nom de naissance": name, "Pourquoi": "Dyspnée", "Téléphone": "0492"}.items():
        page.type(label, text)


def form_values(page: Page) -> str:
    return str(page.browser.run("return [...document.querySelectorAll('.hospital-form input')]"
                                ".map((one) => one.value).join()"))


def test_a_late_refusal_rings_and_loses_no_form(staff: Staff, page: Page) -> None:
    page.become(REQUESTER)
    page.press("Demander un examen")
    fill_request(page, "MARTY", "Scanner thorax")
    press_and_hold(page, "Envoyer la demande", "requests")
    page.press("Autre patient")
    fill_request(page, "NOEL", "Scanner crâne")
    release(page, lost="body")
    page.sees(".notice-strip", "MARTY", "NON ENVOYÉE", picture="not-sent")
    page.alerts("DEMANDE NON ENVOYÉE")
    for name in "MARTY", "NOEL":
        page.press("Reprendre la demande")
        page.browser.wait(name, lambda: name in form_values(page), TIMEOUT)
        page.press("Envoyer la demande")
        page.sees(".confirmation", name, "demande envoyée")
    page.lacks("[data-region=parked], [data-notice^=request]")
    assert sorted(row["region"] for row in staff.api(REQUESTER).ask("exams")["exams"]) == ["chest", "head"]


def test_a_screen_that_fails_rings(page: Page) -> None:
    page.become(REQUESTER)
    page.browser.run(BREAK_URGENCIES)
    page.press("Demander un examen")
    page.alerts("Cet écran ne s’affiche plus")
    assert any("planted" in one for one in page.browser.complaints())


def test_a_sent_form_never_changes_its_exam(staff: Staff, page: Page) -> None:
    page.become(REQUESTER)
    page.press("Demander un examen")
    fill_request(page, "INCONNU", "Scanner thorax")
    sent = press_and_hold(page, "Envoyer la demande", "requests")
    page.sees(".hospital-send", "saisie bloquée", picture="awaited")
    page.type("Allergie", "iode")
    assert "iode" not in form_values(page)
    page.press("Autre patient")
    fill_request(page, "INCONNU", "Scanner crâne")
    release(page, lost="reply")
    page.sees(".confirmation", "INCONNU", "demande envoyée", picture="form")
    page.lacks("[data-region=parked]")
    page.press("Envoyer la demande")
    page.lacks(".hospital-form")
    desk = staff.api(REQUESTER)
    exams = {row["region"]: row["exam"] for row in desk.ask("exams")["exams"]}
    assert sorted(exams) == ["chest", "head"]

    # A second workstation still has the first form.
    assert desk.ask("requests", sent)["exam"] == exams["chest"]
    desk.ask("requests/" + exams["chest"], {"modality": "CT", "region": "spine", "procedure": "TDM rachis"})
    with pytest.raises(Refused, match="already has an exam"):
        desk.ask("requests", sent)
    assert sorted(row["region"] for row in desk.ask("exams")["exams"]) == ["head", "spine"]


def test_a_regulator_learns_what_became_of_an_unanswered_command(staff: Staff, page: Page) -> None:
    page.become(REGULATOR)
    for name, lost in ("HAMON", "reply"), ("IMBERT", "request"):
        page.press("Appel P0")
        for label, text in {"Hôpital": "gap", "Examen": "crâne", "Nom": name}.items():
            page.type(label, text)
        call = press_and_hold(page, "Enregistrer", "requests")
        release(page, lost)
        page.sees(BANNER, name)
        with pytest.raises(Refused, match="already has an exam"):
            staff.api(ASSISTANT).ask("requests", {**call, "region": "chest", "procedure": "TDM thorax"})
        decision = press_and_hold(page, "Accepter", "commands/accept")
        release(page, lost)
        if lost == "request":
            page.sees(".reg-decide", "pas confirmée", name, picture="unconfirmed")
            staff.api(REGULATOR).ask("commands/accept", decision)  # it arrives after all
        page.sees(".confirmation", name, "accepté", picture="accepted")
        page.lacks(".reg-taken")
    assert len(staff.api(ASSISTANT).ask("exams")["exams"]) == 2


def test_a_call_that_resembles_several_orders_is_one_question(ris: Ris, staff: Staff, page: Page) -> None:
    call = staff.api(ASSISTANT).ask("requests", {"phoned": True, "establishment": "ch-gap", "modality": "CT",
                                                 "region": "head", "patient": {"name": "JOLY"}})["exam"]
    start_reading(staff, call)
    staff.sign(NEURO_READER, call, "Pas de saignement.")
    orders = [ris.order("TDM crâne", "Chute", name=name) for name in ("KLEIN^Paul", "LEROY^Luc")]
    page.become(REGULATOR)
    page.sees(TASKS + " tbody tr:only-child", "JOLY", "KLEIN", "LEROY", picture="resemblance")
    assert not page.text(".attention, .pinned")
    page.press("Prendre")
    page.sees(".reg-taken", "KLEIN", "À comparer avec JOLY")
    page.press("Rendre à la file")
    page.lacks(".reg-taken")
    page.press("C’est un autre examen")
    page.sees("dialog", "JOLY", "KLEIN", "LEROY")
    page.type("Motif", "autres patients\n")
    page.lacks(TASKS)
    assert [staff.tasks(one) for one in orders] == [{}, {}]
    page.become(REQUESTER)
    page.sees("[data-region=new-reports]", "JOLY")
    assert "JOLY" not in page.text("[data-region=all-reports]")


def test_an_acknowledgement_covers_only_the_findings_on_screen(ris: Ris, staff: Staff, page: Page) -> None:
    exam = ris.order("TDM crâne", "Chute")
    start_reading(staff, exam)
    staff.sign(NEURO_READER, exam, "Hématome droit.", critical="HSD")
    page.become(REQUESTER)
    press_and_hold(page, "J’ai lu ce résultat", "ack_critical")
    staff.do(NEURO_READER, "revise_report", exam, kind="addendum", text="Fracture de C2.", critical="RACHIS")
    release(page)
    page.sees("[data-region=critical]", "UN AUTRE RÉSULTAT", "HSD", "Fracture de C2", picture="newer-result")
    assert "critical" in staff.exam(exam)["flags"]
    page.become(REGULATOR)
    page.browser.run(f"location.hash = '#regulator/{exam}'")
    page.press("L’hôpital sait")
    page.sees("dialog:has(form)", "RACHIS", picture="regulator-ack")
    page.press("L’hôpital sait")
    page.lacks(TASKS)
    assert "critical" not in staff.exam(exam)["flags"]


def test_a_caller_is_told_that_the_scan_is_already_done(ris: Ris, staff: Staff, page: Page) -> None:
    exam = ris.order("TDM crâne", "Céphalée")
    staff.regulate(exam, "CEPH-BRUTALE v2")
    staff.do(REGULATOR, "revise_protocol", exam, protocol=PROTOCOL, reason="allergie",
             instructions="Ne pas injecter.", revision=staff.exam(exam)["revision"])
    ris.complete_scan(exam)
    page.become(REGULATOR)
    page.sees("[data-region=say]", "Ne pas injecter", "DÉJÀ RÉALISÉ")

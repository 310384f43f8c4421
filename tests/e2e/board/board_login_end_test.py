"""The end of a login in Chromium: its renewal, the alarm without one, and a locked hospital screen."""
from datetime import timedelta

import pytest

from federation.board import totp_code
from federation.browser import Browser
from support.board.failover_rig import READER, REQUESTER, Tab
from support.board.login_rig import PASSWORD, Centres
from support.board.mock_provider import MockProvider
from support.certificates import generate_certificate
from support.clock import Clock

pytestmark = pytest.mark.represented_by("e2e/board_failover")
OFFER = "[data-region=login-ending]"

#: The board takes the next request, its reply is lost, and the login ends before the page repeats it.
#: `isRepeatAnswered` becomes true when the board has answered that repeat.
LOSE_REPLY_AND_LOGIN = """const real = window.fetch;
    let attempts = 0;
    window.fetch = async (url, options) => {
      if (options.method !== 'POST' || !url.includes('requests')) return real(url, options);
      if (++attempts > 1) return real(url, options).finally(() => (window.isRepeatAnswered = true));
      await real(url, options);
      await real('/api/v1/logout', {...options, body: '{}'});
      throw new TypeError('lost');
    };"""


@pytest.fixture
def nodes():
    centres = Centres("lyon")
    yield centres
    centres.end()


@pytest.fixture
def browser():
    """Its sockets are refused while the board restarts."""
    with Browser(1366, 768) as made:
        yield made
        assert [one for one in made.complaints() if "WebSocket connection" not in one] == []


def log_in(nodes: Centres, browser: Browser, person: int) -> tuple[Tab, list[str]]:
    """@return The tab, and the unused recovery codes."""
    nodes.enrol(person)
    setup = nodes.pending_login(person)
    codes = setup.ask("totp/confirm", {"code": totp_code(setup.ask("totp", {})["secret"])})["recovery_codes"]
    setup.ask("logout", {})
    tab = Tab(browser, nodes.address())
    tab.sees("Mot de passe")
    tab.page.type("Nom", nodes.account(person)["name"])
    tab.page.type("Mot de passe", PASSWORD + "\n")
    enter_code(tab, codes)
    tab.sees("liaison ok")
    tab.count_tones()
    return tab, codes


def enter_code(tab: Tab, codes: list[str]) -> None:
    tab.press("Téléphone ou carte perdus")
    tab.page.type("Code de secours", codes.pop() + "\n")


def ask(tab: Tab, path: str) -> dict:
    return tab.page.wait_for(f"fetch('/api/v1/{path}').then((reply) => reply.json())")


def test_a_reader_stays_on_duty_through_renewals_by_code_and_by_provider(nodes, browser, request):
    tls = nodes.path("provider.key"), nodes.path("provider.pem")
    generate_certificate(*tls)
    provider = MockProvider(*tls)
    request.addfinalizer(provider.end)
    usual = nodes.board_files["lyon"]
    nodes.board_files["lyon"] = 'login_lasts = "25 min"\n' + usual
    nodes.start()
    nodes.start_board()
    tab, codes = log_in(nodes, browser, READER)
    tab.press("Recevoir un examen")
    tab.wait("duty", lambda: ask(tab, "reader")["mode"] == "free")
    cookies = browser.driver.get_cookies()

    tab.press("Prolonger la session")
    tab.page.type("Mot de passe", PASSWORD + "\n")
    tab.sees("Code à 6 chiffres")
    tab.picture("renewal")
    assert ask(tab, "reader")["mode"] == "free" and browser.driver.get_cookies() == cookies
    enter_code(tab, codes)
    tab.wait("the new cookie", lambda: browser.driver.get_cookies() != cookies)

    nodes.board_files["lyon"] = usual
    nodes.start_board(issuer=provider.issuer, ca_file=tls[1])
    tab.sees("liaison ok")
    tab.press("Prolonger la session")
    tab.page.type("Mot de passe", PASSWORD + "\n")
    tab.press("S’identifier avec")
    driver = browser.driver
    driver.switch_to.window(tab.wait("its window", lambda: set(driver.window_handles) - {tab.handle}).pop())
    tab.wait("the provider", lambda: driver.current_url.startswith(provider.issuer))
    response = provider.authorize(driver.current_url, nodes.person_records[READER]["rpps"])
    browser.run("setTimeout(() => location.assign(arguments[0] + '/?' + new URLSearchParams(arguments[1])))",
                nodes.address(), response)
    driver.switch_to.window(tab.handle)
    tab.wait("the long login", lambda: not tab.text(OFFER) and driver.window_handles == [tab.handle])
    assert ask(tab, "reader")["mode"] == "free" and browser.run("return 'tones' in window")

    second = Tab(browser, nodes.address())
    second.press("Menu", "Se déconnecter")
    tab.sees("Première connexion")
    assert not tab.alarm()


def test_a_locked_hospital_screen_rings_for_a_question_and_when_its_login_ends(nodes, browser):
    clock = Clock(nodes)
    nodes.start()
    board = nodes.start_board(people=(202,))
    regulator = board.log_in(202)
    tab, _ = log_in(nodes, browser, REQUESTER)
    exam = regulator.ask("requests", {
        "id": "1", "establishment": ask(tab, "me")["establishment"], "modality": "CT", "region": "head",
        "question": "Chute", "phone": "0492000000", "patient": {"name": "MOREL"}})["exam"]
    tab.sees("MOREL")
    assert not tab.text(OFFER)
    tab.press("Menu", "Verrouiller")
    tab.wait("the lock", lambda: ask(tab, "me").get("code") == "locked")
    regulator.do("claim", exam=exam)
    regulator.do("ask_info", exam=exam, question="Anticoagulant ?")
    tab.wait("the question's alarm", lambda: "question" in browser.driver.title.lower())
    assert "MOREL" not in str(ask(tab, "hospital-alerts?role=requester"))

    clock.advance(hours=14, step=timedelta(hours=7))
    nodes.start_board()  # a running board counts a login's age in real time
    tab.sees("Première connexion")
    assert "reconnectez-vous" in tab.alarm()
    tab.hears_ringing()
    tab.page.driver.refresh()
    tab.wait("the alarm after a reload", tab.alarm)
    tab.picture("login-ended")
    tab.press("Couper l’alarme")
    tab.wait("silence", lambda: browser.driver.title == "Vigie")


def test_a_request_whose_login_ends_while_it_is_repeated_is_not_called_unsent(nodes, browser):
    nodes.start()
    nodes.start_board()
    tab, codes = log_in(nodes, browser, REQUESTER)
    tab.press("Demander un examen", "Scanner rachis", "P3")
    for label, text in (("Nom de naissance", "ROUX"), ("Né(e) le", "03/04/1959"), ("Pourquoi", "Fracture ?"),
                        ("Téléphone direct", "0492001122")):
        tab.page.type(label, text, replace=True)
    browser.run(LOSE_REPLY_AND_LOGIN)
    tab.press("Envoyer la demande")
    tab.sees("Première connexion")
    tab.wait("the refused repeat", lambda: browser.run("return window.isRepeatAnswered"))
    tab.page.type("Nom", nodes.account(REQUESTER)["name"], replace=True)
    tab.page.type("Mot de passe", PASSWORD + "\n")
    enter_code(tab, codes)
    tab.sees("peut-être été enregistrée")
    assert "NON ENVOYÉE" not in tab.page.shown()

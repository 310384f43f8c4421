"""install.md, up to a report that reaches the hospital."""
import contextlib
import os
import re
import time
import urllib.parse

from federation import board

from .machines import Refused, wait_until
from .manual import FOUNDERS
from .orders import is_accepted
from .trial import WORKSTATION, MONITORING, PROCESSES, USERS, Federation

TYPED_MAX = 4


def accept_invitation(federation: Federation, output: str) -> board.Board:
    """Makes the requests of the radiologist's browser, which trusts the generated certificate."""
    address, secret, name = re.findall(r"(https://\S+)/#invitation/(\S+)\?name=(\S+)", output)[0]
    certificate = str(federation.machines["lyon"].disk / "var/lib/vigie-board/board.pem")
    os.environ.update(SSL_CERT_FILE=certificate, WEBSOCKET_CLIENT_CA_BUNDLE=certificate, no_proxy="*")
    browser = board.Board(address)
    account = {"name": urllib.parse.unquote(name), "password": "girafe tabouret violon nuage ficelle"}
    browser.ask("enrol", account | {"invitation": secret})
    with contextlib.suppress(board.Refused):
        browser.ask("login", account)
        raise Refused("the board asked for no second factor")
    browser.ask("totp/confirm", {"code": board.totp_code(browser.ask("totp", {})["secret"])})
    return browser


def read_first_exam(federation: Federation, anne: board.Board) -> None:
    if not is_accepted("10.8.0.3", "A1"):
        raise Refused("the hospital's order was refused")
    exam = wait_until("the exam", lambda: list(anne.ask("exams")["exams"]), 60)[0]["exam"]
    with contextlib.closing(anne.listen("reader")):
        anne.do("set_reader", "reader", mode="free")
        anne.do("claim", "regulator", exam=exam)
        anne.do("accept", "regulator", exam=exam, relevance="yes", protocol="TDM v1", urgency="p2")
        anne.do("acquisition_complete", "regulator", exam=exam, images=12)
        wait_until("the offer", lambda: str(anne.ask(f"exams/{exam}")["state"]) == "OFFERED", 60)
        anne.do("accept_offer", "reader", exam=exam)
        anne.do("sign", "reader", exam=exam, text="Examen normal.")
    wait_until("the report", lambda: str(anne.ask(f"exams/{exam}")["state"]) == "DELIVERED", 60)
    if not any(b"Examen normal" in path.read_bytes() for path in federation.work.glob("reports/*")):
        raise Refused("the hospital does not have the report")
    federation.machines["lyon"].type(f"bash -lc 'vigie incidents && vigie resend {exam} on-call test'")


def install_again(federation: Federation) -> None:
    files = "find /etc/vigie /etc/prometheus /var/backups/vigie -type f -printf '%p %T@\\n'"
    state = f"{PROCESSES} {' '.join(MONITORING)}; {files}; vigie -C /etc/vigie/client.toml directory show"
    before = federation.on_founders(state)
    federation.install("vigie install inventory.toml --reinstall lyon --ssh none")
    federation.install("vigie install inventory.toml")
    if "Nothing to change" not in federation.output or federation.on_founders(state) != before:
        raise Refused(f"a second installation changed something:\n{federation.output}")
    federation.log_step("a second installation changes nothing")


def add_command_line_users(federation: Federation) -> None:
    workstation = federation.machines[WORKSTATION]
    people = "Name;Roles;Centre;Hospital\npaul;requester;;ch-gap\ndpo;auditor;lyon;\nastreinte;observer;lyon;"
    workstation.type(f"echo '{people}' >people.csv; vigie -C client.toml directory import --yes people.csv")
    for name, (person, _) in USERS.items():
        workstation.type(f"vigie key new {name}.key; vigie -C client.toml key confirm {person} {name}.key")
    federation.copy_client_files()


def follow_guide(federation: Federation) -> None:
    federation.add(federation.package, *FOUNDERS, WORKSTATION)
    federation.log_step("four machines have the package")
    federation.typed, begun = [], time.monotonic()
    federation.follow("install.md", "1. Write the inventory", WORKSTATION)
    federation.follow("install.md", "2. Install the centres", WORKSTATION)
    federation.log_step("three centres are a federation")
    federation.take_test_pages()
    federation.follow("install.md", "3. Invite a radiologist", WORKSTATION)
    anne = accept_invitation(federation, federation.output)
    federation.follow("install.md", "4. Connect a hospital", WORKSTATION)
    read_first_exam(federation, anne)
    if len(federation.typed) > TYPED_MAX or federation.keys:
        raise Refused(f"the guide needs a pasted key, or more than {TYPED_MAX} commands: {federation.typed}")
    federation.log_step(f"a signed report reached the hospital after {len(federation.typed)} typed commands, "
                        f"no pasted key and {time.monotonic() - begun:.0f} s")
    federation.wait_for_monitoring(3)
    federation.check_nobody_is_paged()
    federation.log_step("every centre is monitored and calls the watchdog, and only test pages were sent")
    install_again(federation)
    federation.machines[WORKSTATION].type("python3 -c 'import urllib.request as web; "
                                          """web.urlopen("http://10.8.0.3:7406/readyz?feed=ch-gap-ris")'""")
    add_command_line_users(federation)

"""Three centres whose boards each have a host name and a certificate, and browsers that trust their CA."""
import json
import os
import re
import shlex
import shutil
import signal
import tempfile
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

from selenium import webdriver
from selenium.webdriver.firefox.service import Service

from federation import Trouble, wait_until
from federation.board import Board, Refused
from federation.browser import Browser
from federation.cut import Cuttable
from support.authority import Authority
from support.programs import bin_dir

HOME = "marseille"
SITES = ("lyon", "bordeaux", HOME)
READER, REGULATOR, REQUESTER, COLLEAGUE = 107, 201, 501, 202
PASSWORD = "girafe tabouret violon nuage ficelle"
TIMEOUT = 120  # seconds; only a hang reaches it


class Centres(Cuttable):
    def __init__(self) -> None:
        super().__init__(tempfile.mkdtemp(prefix="vigie-e2e-"), bin_dir(), SITES)
        self.create(seconds=2, moved={REGULATOR: HOME})
        self.set_rules(relax_any="100 ms", relax_overflow="200 ms", offer_timeout="10 min",
                       offer_timeout_p0="10 min", claim_lease="1 h")
        self.names = {one["id"]: one["name"] for one in self.toml("directory.toml")["person"]}
        self.listens = {site: self.toml(site, "board.toml")["listen"] for site in SITES}
        self.authority = Authority(self.folder)
        for site in SITES:
            self.authority.issue(f"{site}.localhost", "127.0.0.1", self.path(site, "https.pem"),
                                 self.path(site, "https.key"))
            self.configure_board(site)

    def url(self, site: str) -> str:
        """For a browser, these names are three unrelated sites."""
        return "https://" + self.listens[site].replace("127.0.0.1", site + ".localhost")

    def configure_board(self, site: str) -> None:
        """It reaches the other nodes through the relays, so that a cut isolates it too."""
        file = Path(self.path(site, "board.toml"))
        others = [one for one in self.toml("client.toml")["centre"] if one["site"] != site]
        urls = ", ".join(f'{one["site"]} = "{self.url(one["site"])}"' for one in others)
        text = f'certificate = "https.pem"\nprivate_key = "https.key"\nother_boards = {{{urls}}}\n'
        text += re.sub(r"(?m)^other_boards = .*\n", "", file.read_text("utf-8"))
        for one in others:
            port = self.network.relay(site, one["site"], self.port(one["site"], "client_listen"))
            table = {**one, "address": f"127.0.0.1:{port}"}
            text += "\n[[centre]]\n" + "".join(f"{key} = {json.dumps(table[key])}\n" for key in table)
        file.write_text(text, "utf-8")

    def found(self) -> None:
        shutil.copytree(os.environ.get("VIGIE_PAGES") or Path(bin_dir()).parent / "pages", self.path("pages"))
        self.listen()
        self.repair()
        for person in (READER, REGULATOR, REQUESTER, COLLEAGUE):
            command = Board("https://" + self.listens[HOME]).ask("enrol", self.account(person))["command"]
            self.vigie(*shlex.split(command)[1:], patience=50)
        self.colleague = Board("https://" + self.listens["bordeaux"], "fr")
        wait_until("a login", self.log_colleague_in, TIMEOUT, every=0.5)

    def account(self, person: int) -> dict[str, str]:
        return {"name": self.names[person], "password": PASSWORD}

    def log_colleague_in(self) -> bool:
        try:
            return bool(self.colleague.ask("login", self.account(COLLEAGUE)))
        except Refused:
            return False

    def is_board_ready(self, site: str) -> bool:
        try:
            with urllib.request.urlopen(f"https://{self.listens[site]}/readyz", timeout=TIMEOUT) as reply:
                return bool(json.load(reply)["has_leader"])
        except OSError:
            return False

    def send_signal(self, number: int, *names: str) -> None:
        for name in names:
            self.running[name].send_signal(number)

    def repair(self) -> None:
        """Ends every failure, and waits for all nodes and boards."""
        self.heal()
        self.send_signal(signal.SIGCONT, *self.running)
        if missing := [site for site in SITES if site not in self.running]:
            self.start(*missing)
        for site in SITES:
            if "board-" + site not in self.running:
                self.start_board(site, options=("--pages", self.path("pages")), wait=False)
        for site in SITES:
            wait_until(f"the board of {site}", lambda: self.is_ready(site) and self.is_board_ready(site),
                       TIMEOUT, every=0.2)

    def order(self, region: str) -> str:
        number = os.urandom(4).hex()
        return str(self.colleague.ask("requests", {
            "id": number, "establishment": "ch-pau", "modality": "CT", "region": region, "urgency": "p1",
            "question": "Chute", "phone": "0492000000", "allergy": "non",
            "patient": {"name": "MOREL", "given": "Léa", "birth_date": "1959-04-03", "number": number},
        })["exam"])

    def end(self) -> None:
        super().end()
        shutil.rmtree(self.folder)


class Firefox(Browser):
    def __init__(self, centres: Centres):
        options = webdriver.FirefoxOptions()
        options.binary_location = shutil.which("firefox-esr") or shutil.which("firefox")
        options.accept_insecure_certs = False
        options.set_preference("intl.accept_languages", "fr")
        profile = centres.authority.make_browser_store(tempfile.mkdtemp(dir=centres.folder))
        for word in ("--headless", "--profile", profile):
            options.add_argument(word)
        driver = shutil.which("geckodriver")
        if not driver:
            raise Trouble("geckodriver is not on PATH")
        self.driver = webdriver.Firefox(service=Service(driver, log_path=os.devnull), options=options)
        self.driver.set_window_size(1366, 900)


class Tab:
    def __init__(self, browser: Browser, url: str):
        self.browser = browser
        if hasattr(browser, "front"):
            browser.driver.switch_to.new_window("tab")
        self.handle = browser.driver.current_window_handle
        self.page.open(url)

    @property
    def page(self) -> Browser:
        if getattr(self.browser, "front", None) is not self:
            self.browser.driver.switch_to.window(self.handle)
            self.browser.front = self
        return self.browser

    def wait(self, what: str, check: Callable[[], Any]) -> Any:
        return self.page.wait(what, check, TIMEOUT)

    def text(self, selector: str) -> str:
        return str(self.page.run("const one = document.querySelector(arguments[0]);"
                                 "return one?.value ?? one?.textContent ?? ''", selector))

    def sees(self, text: str) -> None:
        self.page.reads(text, TIMEOUT)

    def press(self, *labels: str) -> None:
        for label in labels:
            self.page.press(label, TIMEOUT)

    def keys(self, text: str) -> None:
        """To whatever has the focus."""
        webdriver.ActionChains(self.page.driver, duration=0).send_keys(text).perform()

    def reload(self) -> None:
        """As F5 does. Firefox's driver would force the reload, which bypasses the service worker."""
        self.page.run("window.isOld = true; setTimeout(() => location.reload())")
        self.wait("the new page", lambda: self.page.run("return !window.isOld"))

    def has_moved(self) -> bool:
        return bool(self.text("[data-region=moved]"))

    def alarm(self) -> str:
        return self.text("[data-region=cannot-ring]")

    def count_tones(self) -> None:
        self.page.run("""const start = OscillatorNode.prototype.start;
            window.tones = 0;
            OscillatorNode.prototype.start = function (at) { window.tones++; start.call(this, at); };""")

    def hears_ringing(self) -> None:
        """More than the four tones of any single sound. Call count_tones() first."""
        self.page.run("window.tones = 0")
        self.wait("a repeating sound", lambda: self.page.run("return window.tones > 4"))

    def picture(self, name: str) -> None:
        if folder := os.environ.get("VIGIE_PICTURES"):
            self.page.picture(os.path.join(folder, name + ".png"))

    def close(self) -> None:
        self.page.open("about:blank")

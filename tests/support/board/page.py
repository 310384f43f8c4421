"""The board in Chromium, on a laptop's screen. VIGIE_PICTURES=DIR saves a picture of each step there."""
import os

from federation.board import BoardServer
from federation.browser import Browser
from support.staff import TIMEOUT

COUNT_TONES = """window.tones = 0;
    const start = OscillatorNode.prototype.start;
    OscillatorNode.prototype.start = function (at) { window.tones++; start.call(this, at); };"""


class Page:
    """One browser, in which one person works at a time."""

    def __init__(self, browser: Browser, board: BoardServer):
        self.browser, self.board, self.type = browser, board, browser.type
        browser.resize(1366, 768)

    def become(self, person: int) -> None:
        self.browser.open(self.board.link(person))
        self.sees("body", "liaison ok")
        self.browser.touch()
        self.browser.run(COUNT_TONES)

    def text(self, selector: str) -> str:
        return str(self.browser.run("return [...document.querySelectorAll(arguments[0])]"
                                    ".map((one) => one.innerText).join('\\n')", selector))

    def sees(self, selector: str, *texts: str, picture: str = "") -> None:
        self.browser.wait(f"{texts} in {selector}",
                          lambda: all(one in self.text(selector) for one in texts), TIMEOUT)
        if picture and os.environ.get("VIGIE_PICTURES"):
            self.browser.picture(os.path.join(os.environ["VIGIE_PICTURES"], picture + ".png"))

    def lacks(self, selector: str) -> None:
        self.browser.wait("no " + selector, lambda: not self.text(selector), TIMEOUT)

    def press(self, *labels: str) -> None:
        for label in labels:
            self.browser.press(label, TIMEOUT)

    def choose(self, value: str) -> None:
        script = f"return document.querySelector('dialog option[value=\"{value}\"]')"
        self.browser.click(value, lambda: self.browser.run(script), TIMEOUT)

    def close_dialog(self) -> None:
        self.browser.driver.switch_to.active_element.send_keys("\ue00c")
        self.lacks("dialog")

    def alerts(self, title: str) -> None:
        self.browser.wait(title, lambda: f"(!) {title}" in self.browser.driver.title, TIMEOUT)

    def chimes(self) -> int:
        return int(self.browser.run("return window.tones / 2"))

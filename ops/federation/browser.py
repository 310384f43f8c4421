"""Drives headless Chromium through Selenium. Elements are found by their visible text."""
import os
import shutil
from collections.abc import Callable
from typing import Any

from . import Trouble, wait_until

#: These options stop Chromium from contacting Google's servers at each start.
QUIET = ("--disable-gpu", "--no-first-run", "--disable-background-networking",
         "--disable-component-update", "--disable-sync")
#: Debian's script of that name does not exec the program, which would then outlive its driver.
HEADLESS_SHELL = "/usr/lib/chromium/chromium-headless-shell"


class Browser:
    def __init__(self, width: int = 1280, height: int = 900, trusted_key: str = "", full: bool = False,
                 language: str = "fr", home: str = "", arguments: tuple[str, ...] = ()):
        """@param trusted_key SHA-256, in base64, of the public key of a test server's certificate.
        @param home A home folder, with certificate authorities in .pki/nssdb.
        @param full The whole browser, as with VIGIE_BROWSER=full. The default is Chromium's headless shell,
          which has the same engine and takes less than half the CPU time, but has no notifications."""
        from selenium import webdriver  # python3-selenium
        from selenium.webdriver.chrome.service import Service
        options: Any = webdriver.ChromeOptions()
        for word in QUIET + arguments:
            options.add_argument(word)
        options.add_argument("--force-prefers-reduced-motion")  # without a GPU, animations take a whole core
        options.add_argument("--accept-lang=" + language)
        if trusted_key:
            options.add_argument("--ignore-certificate-errors-spki-list=" + trusted_key)
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")  # else it does not start as root
        full = full or os.environ.get("VIGIE_BROWSER") == "full"
        if full:
            options.add_argument("--headless=new")
        options.binary_location = (shutil.which("chromium") or "") if full else HEADLESS_SHELL
        options.set_capability("goog:loggingPrefs", {"browser": "ALL"})
        service = Service(shutil.which("chromedriver") or "chromedriver",
                          env={**os.environ, "HOME": home} if home else None)
        self.driver: Any = webdriver.Chrome(service=service, options=options)
        self.driver.set_page_load_timeout(90)
        self.driver.set_script_timeout(60)
        self.resize(width, height)

    def resize(self, width: int, height: int) -> None:
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride", {
            "width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 500})

    def touch(self) -> None:
        """Clicks in the window's corner, after which the browser allows sound."""
        for kind in ("mousePressed", "mouseReleased"):
            self.driver.execute_cdp_cmd("Input.dispatchMouseEvent",
                                        {"type": kind, "button": "left", "clickCount": 1, "x": 1, "y": 1})

    def set_theme(self, theme: str) -> None:
        """@param theme "dark" or "light". It works while a dialog covers the switch, too."""
        self.run("localStorage.setItem('vigie.theme', arguments[0]);"
                 "dispatchEvent(new StorageEvent('storage', {key: 'vigie.theme'}))", theme)

    def __enter__(self) -> "Browser":
        return self

    def __exit__(self, *_: object) -> None:
        self.end()

    def end(self) -> None:
        self.driver.quit()

    def open(self, address: str) -> None:
        self.driver.get(address)

    def run(self, script: str, *about: Any) -> Any:
        return self.driver.execute_script(script, *about)

    def wait_for(self, promise: str) -> Any:
        """What a JavaScript promise comes to."""
        return self.driver.execute_async_script(
            f"const done = arguments[arguments.length - 1]; ({promise}).then(done, (e) => done(String(e)))")

    def picture(self, path: str) -> None:
        self.driver.save_screenshot(path)

    def complaints(self) -> list[str]:
        """Errors that the page had since the last call; what a server refused is for the page to tell."""
        return [str(entry["message"]) for entry in self.driver.get_log("browser")
                if entry["level"] == "SEVERE" and "Failed to load resource" not in entry["message"]]

    def find(self, text: str, kind: str = "button") -> Any:
        """A thing that is shown, by the beginning of what is written on it; None: there is none."""
        return self.run("""
            const [text, kind] = arguments;
            const isShown = (one) => one.checkVisibility() && !one.closest('[inert]');
            const all = [...document.querySelectorAll(kind)].filter(isShown);
            const top = [...document.querySelectorAll('dialog[open]')].pop();
            const name = (one) => one.innerText.trim() || one.getAttribute('aria-label') || '';
            return all.find((one) => name(one).startsWith(text) && (!top || top.contains(one)))
                || null;""", text, kind)

    def press(self, text: str, seconds: float = 20) -> None:
        """Waits for the button, choice or link whose name begins with this text, and clicks it."""
        def found() -> Any:
            return self.find(text, "button:enabled") or self.find(text, "label, a[href], summary")
        self.click(f"a button {text!r}", found, seconds)

    def click(self, what: str, find: Callable[[], Any], seconds: float = 20) -> None:
        """Waits for the element that `find` returns, and clicks it. A redrawn element is looked up again."""
        from selenium.common.exceptions import StaleElementReferenceException

        def was_clicked() -> bool:
            try:
                element = find()
                if element:
                    element.click()
                return bool(element)
            except StaleElementReferenceException:
                return False
        self.wait(what, was_clicked, seconds)

    def shown(self) -> str:
        return str(self.run("return document.body.innerText"))

    def reads(self, text: str, seconds: float = 20) -> None:
        """Waits until that is on the screen."""
        self.wait(f"{text!r}", lambda: text in self.shown(), seconds)

    def wait(self, what: str, check: Callable[[], Any], seconds: float = 20) -> Any:
        """@raise Trouble with what is on the screen instead."""
        try:
            return wait_until(what, check, seconds)
        except Trouble as trouble:
            raise Trouble(f"{trouble}, and there is:\n{self.shown()}") from None

    def type(self, label: str, text: str, replace: bool = False) -> None:
        """Into the field with that label."""
        def found() -> Any:
            return self.run("""
                const top = [...document.querySelectorAll('dialog[open]')].pop() || document;
                const label = [...top.querySelectorAll('label')].find((one) =>
                    one.checkVisibility() && one.innerText.trim().startsWith(arguments[0]));
                return label && (label.control || document.getElementById(label.htmlFor));""", label)
        field: Any = self.wait(f"a field {label!r}", found)
        if replace:
            self.run("arguments[0].focus(); arguments[0].select()", field)
        field.send_keys(text)

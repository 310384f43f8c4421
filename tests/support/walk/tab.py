"""A browser tab of the random walk, used as a person does: by keyboard and mouse.

One Chromium plays several workstations. Each has a host name of its own, and so its own cookies and storage.
"""
import re

from selenium.common import exceptions
from selenium.webdriver import ActionChains, Keys

from federation import wait_until
from support.board.world import PASSWORD, TIMEOUT
from support.walk import probe

#: The page was replaced while a script ran.
REPLACED = (exceptions.JavascriptException, exceptions.TimeoutException)


class Station:
    def __init__(self, name, port):
        self.name, self.address = name, f"http://{name}.localhost:{port}/"
        self.person = ""  # the last to log in; empty after a logout
        self.tabs = []


class Tab:
    def __init__(self, browser, station, oracle):
        self.browser, self.driver, self.station, self.oracle = browser, browser.driver, station, oracle
        self.name = f"{station.name}/{len(station.tabs) + 1}"
        station.tabs.append(self)
        self.driver.switch_to.new_window("tab")
        self.handle = self.driver.current_window_handle
        self.driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument",
                                    {"source": probe.RECORD_POSTS})
        self.load()

    def front(self):
        if self.driver.current_window_handle != self.handle:
            self.driver.switch_to.window(self.handle)

    def survey(self):
        def try_survey():
            try:
                return self.browser.run(probe.SURVEY, self.oracle.exam_of)
            except REPLACED:
                return None
        survey = wait_until(f"a page in {self.name}", try_survey, TIMEOUT)
        for url, body in survey["posts"]:
            self.oracle.posted(self.station.person, url, body)
        self.oracle.check_subjects(survey)
        return survey

    def wait(self, what, check, seconds=TIMEOUT):
        """@return The first survey that passes `check`."""
        def passed():
            survey = self.survey()
            return survey if check(survey) else None
        return self.browser.wait(f"{what} in {self.name}", passed, seconds)

    def load(self):
        self.driver.get(self.station.address)
        self.wait("the page", lambda survey: survey["isLogin"] or survey["isLoaded"])

    def on(self, element, script):
        """Runs `script` with `one` as the element of that name. @return None if it is gone."""
        try:
            return self.browser.run("const one = window.walkElements && walkElements.get(arguments[0]);"
                                    f"if (one && one.isConnected) {{ {script} }}", element)
        except REPLACED:
            return None

    def click(self, element):
        """With the mouse, at its middle, unless something covers it."""
        point = self.on(element, """
            one.scrollIntoView({block: 'center'});
            const box = one.getBoundingClientRect(), x = box.x + box.width / 2, y = box.y + box.height / 2;
            const top = document.elementFromPoint(x, y);
            return top && (one.contains(top) || (top.closest('label') || {}).control === one) && {x, y};""")
        for kind in ("mousePressed", "mouseReleased") if point else ():
            self.driver.execute_cdp_cmd("Input.dispatchMouseEvent",
                                        {"type": kind, "button": "left", "clickCount": 1, **point})
        return bool(point)

    def press(self, pattern):
        """Presses the first button whose label matches. @return Whether there was one."""
        found = [one for one in self.survey()["buttons"] if re.match(pattern, one["label"])]
        return bool(found) and self.click(found[0]["element"])

    def focus_end(self, element):
        """Puts the caret at the end of a field, so that no earlier marker is split."""
        return self.on(element, """
            one.focus();
            one.setSelectionRange(one.value.length, one.value.length);
            return document.activeElement === one;""")

    def has_focus(self, element):
        return self.on(element, "return document.activeElement === one")

    def value(self, element):
        return self.on(element, "return one.value") or ""

    def insert(self, text):
        """In one piece, as dictation software does."""
        self.driver.execute_cdp_cmd("Input.insertText", {"text": text})

    def keys(self, text):
        """Key by key, to whatever has the focus."""
        ActionChains(self.driver, duration=0).send_keys(text).perform()

    def close_dialogs(self):
        for _ in range(4):
            if not self.survey()["hasDialog"]:
                return
            self.keys(Keys.ESCAPE)

    def log_in(self, person):
        """On the login form of the page as it is, without a reload."""
        def submitted():
            survey = self.survey()
            if not survey["isLogin"]:
                return survey["isLoaded"]
            if any(one["label"].startswith("Entrer") for one in survey["buttons"]):
                self.fill_login(survey, self.oracle.name(person))
            return False
        self.wait("the login form", lambda survey: survey["isLogin"])
        self.station.person = person
        self.browser.wait(f"the login of {person} in {self.name}", submitted, TIMEOUT)

    def fill_login(self, survey, name):
        for field, text in ((survey["fields"][0]["element"], name), (survey["password"], PASSWORD)):
            if not self.on(field, "one.focus(); one.select(); return true"):
                return
            self.insert(text)
        self.keys(Keys.ENTER)

    def log_out(self):
        def is_out():
            if self.survey()["isLogin"]:
                return True
            if not self.press("Se déconnecter|Quitter|Déconnexion"):
                self.close_dialogs()
                self.press("Menu")
            return False
        self.browser.wait(f"the logout in {self.name}", is_out, TIMEOUT)
        self.station.person = ""

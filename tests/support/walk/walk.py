"""A seeded random walk through the web board in Chromium.

People of several roles and hospitals share two workstations, one with two tabs. They press what there is to
press and type a unique marker into every kind of field, while exams arrive and are offered, pages are
reloaded, people log out and in, and the board is killed. After each step oracle.py checks that no marker
is shown or stored under another exam or for a person who may not see it; at the end, that no report is lost.
Every notice on the screen must be true of the room as it is.

A seed fixes every choice, given what is on the screen. That depends on timing too, so a replay can differ;
a failure therefore also prints its last steps and keeps a screenshot.
"""
import os
import random
import tempfile
import time
import traceback

from federation import Trouble, wait_until
from federation.board import Refused
from federation.browser import Browser
from support.board.world import ASSISTANT, TIMEOUT, World
from support.walk.oracle import Oracle
from support.walk.tab import Station, Tab
from support.walk.user import User

READERS = ("104", "102")
DUTY_HEAD = "401"
#: Regulator, requesters of two hospitals, technologist, duty head, support.
OTHERS = ("201", "501", "502", "301", DUTY_HEAD, "402")
SHIFT_STEPS = 3  # then another person logs in; a reader stays twice as long


def is_true(key, text, rows, person):
    """Whether the room's rows bear out a notice. A kind that is not known here counts as untrue."""
    cause, *subjects = key.split()
    row = next((rows[one] for one in subjects if one in rows), None)
    if cause in ("confirmation", "announcement"):  # of a past action
        return "plus attribué" not in text or row["reader"] != person
    if not row:
        return False
    if cause == "messages":
        return int(subjects[1]) in row.get("unread_messages", {}).values()
    if cause == "unsent":
        return "late_report" in row["flags"]
    return cause in ["state_" + row["state"], *("flag_" + flag for flag in row["flags"]),
                     *("task_" + task["task"] for task in row["tasks"])]


class Walk(User):
    def __init__(self, seed, world, browser, is_verbose):
        super().__init__(random.Random(seed), Oracle(world.people, self.fault))
        self.seed, self.world, self.is_verbose = seed, world, is_verbose
        self.faults, self.trail, self.begun = 0, [], time.monotonic()
        self.users, self.waiting, self.shift_end = set(), [], 2 * SHIFT_STEPS
        first, second = Station("poste-a", world.port), Station("poste-b", world.port)
        self.tabs = [Tab(browser, station, self.oracle) for station in (first, first, second)]
        self.tab, self.habits = self.tabs[0], []

    def note(self, text):
        self.trail.append(f"{self.step:4} {time.monotonic() - self.begun:5.1f} s {self.tab.name} "
                          f"{self.tab.station.person or '-':3} {text}")
        if self.is_verbose:
            print(self.trail.pop(), flush=True)

    def fault(self, text):
        """Prints a fault with the steps that led to it. The walk goes on."""
        self.faults += 1
        picture = os.path.join(tempfile.gettempdir(), f"vigie-walk-{self.seed}-{self.faults}.png")
        self.tab.browser.picture(picture)
        print(*self.trail[-15:], f"seed {self.seed}, step {self.step}: FAULT: {text}",
              f"screenshot: {picture}", sep="\n", flush=True)
        self.trail.clear()

    def run(self, steps):
        for _ in range(3):
            self.order(is_ready=True)
        self.order(is_ready=False)
        for tab, person in ((self.tabs[2], self.random.choice(OTHERS[:2])), (self.tabs[0], READERS[0])):
            self.use(tab)
            self.log_in(person)
        self.habits = [self.open_an_exam_page, self.type_in_both_tabs, self.add_to_a_report, self.sign]
        for self.step in range(1, steps + 1):
            self.move()
            self.check_screen()
            if self.step % 15 == 0:
                self.check_stores()
        self.check_nothing_is_lost()

    def move(self):
        survey = self.tab.survey()
        if survey["isLogin"] or survey["isLoginCovered"]:
            return self.return_to_work()
        is_reader = self.tab.station.person in READERS
        if self.step >= self.shift_end:
            return self.random.choice((self.change_person, self.crash_board))()
        if self.habits:
            return self.habits.pop()()
        is_empty = any(not field["value"] for field in survey["fields"])
        moves = {self.type_somewhere: 20 if survey["fields"] else 0,
                 self.fill_and_send: (40 if is_empty else 15) if survey["hasDialog"] else 8 * is_empty,
                 self.press_something: 12, self.write_something: 35,
                 self.escape: 6 * survey["hasDialog"],
                 self.sign: 10 * is_reader,
                 self.add_to_a_report: 5 * is_reader,
                 self.type_through_an_offer: 12 * (is_reader and survey["hasDialog"]),
                 self.type_in_both_tabs: 3 * is_reader,
                 self.switch_tab: 4, self.world_moves: 6 if len(survey["buttons"]) > 2 else 60,
                 self.open_an_exam_page: 8, self.reload: 3, self.crash_board: 2}
        move = self.random.choices(list(moves), list(moves.values()))[0]
        return move()

    # --- a reader's habits ------------------------------------------------------------------------

    def editor(self, seconds=0.0):
        end = time.monotonic() + seconds
        while True:
            fields = [one for one in self.tab.survey()["fields"]
                      if one["purpose"] == "report" or one["label"].startswith("Compte rendu")]
            if fields or time.monotonic() >= end:
                return fields[0] if fields else None
            self.settle()

    def take_an_exam(self):
        """@return The report's field, if an exam could be had."""
        self.tab.close_dialogs()
        if not self.editor():
            self.order(is_ready=True)
            self.press_label("Recevoir un examen")
            self.press_label("Accepter$", 3)
        return self.editor(5)

    def sign(self):
        if not (editor := self.take_an_exam()):
            return
        self.type_into(editor)
        if self.random.random() < 0.6 and self.press_label("Résultat dit|Demander un avis"):
            self.type_somewhere()
            self.random.choice((self.send, self.escape))()
            self.check_screen()
            self.tab.close_dialogs()
        if self.press_label("Relire et signer") and self.wait_for_read_back():
            self.send()

    def wait_for_read_back(self):
        end = time.monotonic() + 3
        while time.monotonic() < end:
            survey = self.tab.survey()
            if survey["confirmations"] or any(one["label"].startswith("Signer") for one in survey["buttons"]):
                return True
        return False

    def add_to_a_report(self):
        """Opens one of the reader's signed reports and begins an addendum or a correction."""
        if self.take_an_exam():
            self.try_as(self.tab.station.person, "set_reader", mode="away")
            self.sign()
        if self.press_label(r".*LYS-", 5) and self.press_label("Compléter|Rectifier", 5):
            self.type_through_an_offer()

    def crash_while_writing(self):
        self.take_an_exam()
        self.crash_board()

    def type_through_an_offer(self):
        survey = self.tab.survey()
        if not survey["fields"]:
            return
        field, had_offer = survey["fields"][0], survey["hasOffer"]

        def offer():
            exam = self.order(is_ready=True)
            self.try_as(self.tab.station.person, "set_reader", mode="free")
            time.sleep(1.7)  # a pause for thought, longer than the pages take for continued typing
            if self.tab.survey()["hasOffer"] and not had_offer:
                self.counts["offers while typing"] += 1
                if not self.tab.has_focus(field["element"]):
                    self.fault(f"an offer (of {exam}?) took the keyboard from {field['label']!r}")
        self.type_into(field, offer)

    def type_in_both_tabs(self):
        if len(self.tab.station.tabs) < 2 or not self.take_an_exam():
            return
        first = self.tab
        second = next(tab for tab in first.station.tabs if tab is not first)
        self.use(second)
        self.reload()
        for tab in (second, first, first, second)[:self.random.randint(2, 4)]:
            self.use(tab)
            if editor := self.editor(5):
                self.type_into(editor)
                self.counts["texts in two tabs"] += 1
                self.settle()

    # --- tabs, logins and crashes -----------------------------------------------------------------

    def use(self, tab):
        self.tab = tab
        tab.front()

    def switch_tab(self):
        self.use(self.random.choice([tab for tab in self.tabs if tab is not self.tab]))
        self.note("comes to this tab")

    def open_an_exam_page(self):
        """Follows the address of any exam, which the person may not be allowed to see, and comes back."""
        exam = self.random.choice(sorted(self.oracle.ordered))
        self.note(f"opens the page of {exam}")
        self.counts["exam pages"] += 1
        self.tab.browser.run("location.hash = arguments[0]", "#exam/" + exam)
        self.settle()
        self.settle()
        self.write_something()
        self.check_screen()
        self.tab.browser.run("location.hash = ''")
        self.settle()

    def reload(self):
        self.note("reloads")
        self.tab.survey()
        self.tab.load()

    def log_in(self, person):
        self.note(f"logs in as {person}")
        self.users.add(person)
        self.tab.log_in(person)
        self.habits = self.habits_of(person)

    def habits_of(self, person):
        """The first moves after a login, which chance alone would make too seldom in a short walk."""
        if person in READERS:
            usual = [self.sign, self.add_to_a_report, self.type_in_both_tabs, self.crash_while_writing]
            return self.random.sample(usual, 2)
        return ([self.request_an_exam] * (person in ("201", "501", "502")) +
                [self.cause_a_notice] * (person in ("201", "501", "301", DUTY_HEAD)))

    def request_an_exam(self):
        if self.press_label("Demander un examen|Appel$", 2):
            self.fill()
            self.random.choice((self.send, self.send, self.escape, self.reload))()

    def anybody(self):
        """Whose turn it is: every other shift is a reader's, and all other roles come before one returns."""
        if not self.waiting:
            self.waiting = [person for other in self.random.sample(OTHERS, len(OTHERS))
                            for person in (self.random.choice(READERS), other)]
        person = self.waiting.pop()
        self.shift_end = self.step + SHIFT_STEPS * (2 if person in READERS else 1)
        return person

    def return_to_work(self):
        """At a login form: the same person goes on, or another one sits down at the page as it is."""
        if self.tab.survey()["isLoginCovered"]:
            self.fault("a dialog that was left open blocks the login form")
            self.tab.close_dialogs()
        last = self.tab.station.person
        self.log_in(last if last and self.step < self.shift_end else self.anybody())

    def change_person(self):
        self.note("logs out")
        self.tab.log_out()
        self.check_screen()
        self.log_in(self.anybody())

    def crash_board(self):
        """kill -9 just after a keystroke; the person may type on while the board is down."""
        self.type_somewhere()
        self.note("the board is killed")
        self.counts["crashes"] += 1
        self.world.kill_board()
        if self.random.random() < 0.6:
            self.type_somewhere()
        self.world.start_board()
        if self.random.random() < 0.3:
            self.reload()
        self.tab.browser.wait("the connection", lambda: self.tab.browser.run(
            "return !!document.querySelector('.service-state.ok')"), TIMEOUT)

    # --- the rest of the guard --------------------------------------------------------------------

    def order(self, is_ready, hospital=""):
        number = len(self.oracle.ordered)
        patient = "PATIENT" + chr(65 + number // 26 % 26) + chr(65 + number % 26)
        exam = self.world.api(ASSISTANT).ask("requests", {
            "id": patient, "establishment": hospital or self.random.choice(("ch-gap", "ch-gap", "ch-pau")),
            "modality": "CT", "region": "head", "urgency": "p2", "question": "Chute", "phone": "0492000000",
            "patient": {"name": patient, "given": "Léa", "birth_date": "1959-04-03", "sex": "F",
                        "number": str(7000 + number)}})["exam"]
        self.oracle.know(self.world.exam(exam))
        self.oracle.exam_of[patient] = exam
        self.oracle.ordered.add(exam)
        self.note(f"({exam} of {patient} is {'ready' if is_ready else 'requested'})")
        if is_ready:
            self.world.accept(exam)
            self.world.complete_images(exam)
        return exam

    def try_as(self, person, command, **fields):
        """The people at the browser may have been quicker: a refusal is no fault."""
        try:
            self.world.api(person).do(command, **fields)
        except Refused as refused:
            self.note(f"({command}: {refused.code})")

    def world_moves(self):
        """A new exam, or one that changes under the hands of the people at the browser."""
        steps = {"REQUESTED": [("202", "claim", {}), ("202", "accept", {
                     "relevance": "yes", "protocol": "CRANE-TDM v2", "urgency": "p2"})],
                 "PROTOCOLLED": [("202", "acquisition_complete", {"images": 12})],
                 "READING": [(DUTY_HEAD, "take_over", {"role": "duty_head", "reason": "un autre le lit"})]}
        rows = [row for row in self.rows() if row["state"] in steps]
        if not rows or self.random.random() < 0.5:
            exam = self.order(is_ready=False)
            if self.random.random() < 0.6:
                self.try_as("202", "claim", exam=exam)
                self.try_as("202", "ask_info", exam=exam, question="Créatinine ?")
            return
        row = self.random.choice(sorted(rows, key=lambda one: one["received_at"]))
        for person, command, fields in steps[row["state"]]:
            self.note(f"({command} {row['exam']})")
            self.try_as(person, command, exam=row["exam"], **fields)

    def rows(self):
        rows = self.world.api(ASSISTANT).ask("exams")["exams"]
        for row in sorted(rows, key=lambda one: one["received_at"]):
            self.oracle.know(row)
        return rows

    # --- checks -----------------------------------------------------------------------------------

    def check_screen(self):
        self.rows()
        self.oracle.check_viewer(self.tab.station.person, self.settled_survey())
        try:
            wait_until("the notices", lambda: not self.untrue_notices(), TIMEOUT / 2, every=0.3)
        except Trouble:
            self.fault(f"notices are untrue or repeated: {self.untrue_notices()}")

    def untrue_notices(self):
        survey = self.tab.survey()
        notices = [] if survey["isLogin"] or survey["isLoginCovered"] else survey["notices"]
        self.counts["notices"] += len(notices)
        rows = {row["exam"]: row for row in self.rows()} if notices else {}
        texts = [text for _, text in notices]
        return [text for key, text in notices
                if texts.count(text) > 1 or not is_true(key, text, rows, survey["person"])]

    def cause_a_notice(self):
        """Gives the person's screen a notice, and then ends its cause."""
        person = self.tab.station.person
        role = {"201": "regulator", "501": "requester", "301": "technologist", DUTY_HEAD: "duty_head"}[person]
        exam = self.order(is_ready=False, hospital="ch-gap")
        self.try_as("202", "post_message", exam=exam, message="1", to=role, text="Rappelez-moi")
        self.try_as("202", "hold", exam=exam, reason="patient agité")
        self.tab.wait("a notice", lambda survey: survey["notices"])
        self.check_screen()
        self.try_as(person, "read_messages", role=role, exam=exam)
        self.try_as("202", "resume", exam=exam)

    def settled_survey(self):
        """A second tab learns of a login or logout in the first by a message, which takes a moment. What
        it shows after that is judged."""
        survey, end = self.tab.survey(), time.monotonic() + 10
        name = self.oracle.name(self.tab.station.person)
        while survey["person"] not in ("", name) and not survey["isLogin"] and time.monotonic() < end:
            survey = self.tab.survey()
        return survey

    def check_stores(self):
        """@return The exams' records, and the drafts by person."""
        records = [self.world.exam(row["exam"]) for row in self.rows()]
        for record in records:
            self.oracle.check_record(record)
        drafts = {person: self.world.api(person).ask("drafts?kind=all")["drafts"]
                  for person in sorted(self.users)}
        for person, own in drafts.items():
            for draft in own:
                self.oracle.check_draft(person, draft)
        return records, drafts

    def check_nothing_is_lost(self):
        """Text that the board never got may wait in a page or in the browser: its author logs in again."""
        for tab in self.tabs:
            self.use(tab)
            self.check_screen()
        for name in self.oracle.lost(*self.check_stores()):
            marker = self.oracle.markers[name]
            for tab in [tab for tab in self.tabs if tab.station.name == marker.station]:
                if name in self.oracle.lost(*self.check_stores()):
                    self.use(tab)
                    if tab.station.person != marker.author and not tab.survey()["isLogin"]:
                        tab.log_out()
                    if tab.survey()["isLogin"]:
                        self.log_in(marker.author)
            try:
                wait_until(name, lambda: name not in self.oracle.lost(*self.check_stores()),
                           1 if self.faults else TIMEOUT / 2, every=0.5)
            except Trouble:
                self.oracle.fault(name, "is in no report and in no draft of its author")
        for line in self.tab.browser.complaints():
            if "Uncaught" in line or "TypeError" in line:
                self.fault(f"a page failed: {line}")


def walk(seed, steps, is_verbose=False):
    """@return Whether the walk found nothing."""
    world = World()
    try:
        world.start()
        for person in READERS + OTHERS:
            world.enrol(person)
        world.api(DUTY_HEAD).do("take_duty", "duty_head", number=0)
        with Browser() as browser:
            one = Walk(seed, world, browser, is_verbose)
            try:
                one.run(steps)
                if not any(marker.is_report and marker.is_sent for marker in one.oracle.markers.values()):
                    one.fault("no report was signed: the walk no longer finds its way through the pages")
            except Exception:  # a hang, or a refusal that the walk does not expect
                one.fault(traceback.format_exc())
    finally:
        world.end()
    markers = one.oracle.markers.values()
    print(f"seed {seed}: {steps} steps by {len(one.users)} people; {len(markers)} markers in "
          f"{sum(key.startswith('field ') for key in one.counts)} kinds of field, "
          f"{sum(m.is_report for m in markers)} in reports, {sum(m.is_sent for m in markers)} sent; "
          f"{one.counts['crashes']} crashes, {one.counts['offers while typing']} offers while typing, "
          f"{one.counts['texts in two tabs']} texts in two tabs, {one.counts['notices']} notices checked",
          flush=True)
    if one.faults:
        pages = f" --pages {folder}" if (folder := os.environ.get("VIGIE_PAGES")) else ""
        print(f"seed {seed}: FAILED with {one.faults} faults. Replay:\n"
              f"ops/check walk --seeds {seed} --steps {steps}{pages} --verbose")
    return not one.faults

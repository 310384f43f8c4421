"""The story, act by act. Everything in it is done by real processes over real sockets.

Each step waits for the condition that the next one needs, never for a time: a reader who must be busy
during a kill signs only when told to. The verdict is therefore the same on a slow or loaded machine.
"""
import os
import time
from pathlib import Path

import alone
import generator
import hl7_text
import hospital
import past_weeks
from boards import GUESTS, StartPage
from checker import Checker
from clients import REPORT, Client, HeldReader, stop_all
from demonstration import SITES, TIMEOUT, Demonstration
from federation import Trouble, wait_until
from history import Failure, lines_of
from hospitals.traffic import Message
from report import Teller, centre_table, tally, timeline_table
from scenes import Scenes
from senders import Senders

EVENING_SECONDS = 24
LATE_READ = 1.2
REGULATORS = ["--think-seconds", "0.3", *(f"--person={person}" for person in range(201, 205))]
OVER = ("DELIVERED", "CLOSED", "REFUSED", "CANCELLED")


class Story:
    def __init__(self, options, teller: Teller, federation: Demonstration, page: StartPage):
        self.options, self.teller, self.federation, self.page = options, teller, federation, page
        self.checker = Checker(federation.bin, teller)
        self.tell, self.detail = teller.line, teller.detail
        self.senders = Senders(federation, teller)
        self.desks: list[Client] = []  # regulators and technologists
        self.early: dict[int, HeldReader] = {}
        self.late: dict[int, Client] = {}
        self.people: dict[int, dict] = {}
        self.warm_up: list[Message] = []
        self.star: Message | None = None
        self.evening: list[Message] = []
        self.star_exam, self.star_reader = "", 0
        self.evening_exams = self.evening_reports = 0
        self.failures: list[Failure] = []
        self.problems: list[str] = []
        self.true_reports: dict[str, str] = {}  # by order number

    # --- what everybody does ----------------------------------------------------------------------

    def problem(self, text: str) -> None:
        self.problems.append(text)
        self.tell("PROBLEM", text)

    def play(self) -> dict:
        self.prepare()
        if self.options.alone:
            return self.play_alone()
        self.plan()
        for act in (self.act_one, self.act_two_and_three, self.act_four, self.act_evening):
            self.link_to_start_page()
            act()
        self.link_to_start_page()
        self.evening_exams, self.evening_reports = len(self.room()), self.reports_delivered()
        self.act_guard()
        rows, by_site = self.act_five()
        return self.close(rows, by_site)

    def play_alone(self) -> dict:
        self.link_to_start_page()
        self.act_alone()
        self.act_five()
        verdict = self.verify()
        return {"ok": bool(verdict.get("ok")) and not self.problems,
                **{key: verdict.get(key) for key in ("reports_delivered", "lost", "double_assignments",
                                                     "digests_equal")}}

    def link_to_start_page(self) -> None:
        """Once, as soon as the board is built."""
        if not self.page.link and not self.options.once and self.checker.has_board():
            self.tell("browser", f"watch the centres live: {self.page.open()}")

    def prepare(self) -> None:
        tell, fed = self.tell, self.federation
        fed.clear()
        self.teller.transcript = fed.path("story.log")
        self.teller.act("Three centres")
        fed.begin()
        if self.options.build_checker:
            self.checker.begin(fed.path("checker.log"), not self.options.once, self.options.images)
        tell("", f"keys, settings and a directory are generated in {fed.folder}")
        self.people = {person["id"]: person for person in fed.toml("directory.toml")["person"]}
        if not self.options.once:  # its exams are closed by now, so the room holds only the evening's
            tell("room", f"is given a history: {past_weeks.DAYS} days of fictitious exams ...")
            past_weeks.write(fed, quiet_hours=12)
        fed.start_hospital(self.options.listener)
        where = f", and forward them to {self.options.listener}" if self.options.listener else ""
        self.detail("hospitals", f"listen for reports at {fed.listener}{where}")
        begun = time.monotonic()
        fed.start_nodes()
        for site in SITES:
            self.detail(site, f"vigied is up, pid {fed.pids[site]}, clients at "
                              f"{fed.toml(site, 'site.toml')['client_listen']} (CURVE)")
        tell(fed.leader(), f"is elected leader of {', '.join(SITES)}, "
                           f"{time.monotonic() - begun:.1f} s after the nodes start")

    def plan(self) -> None:
        if self.options.orders:
            self.plan_from_file(self.options.orders)
            return
        evening = generator.evening(self.options.seed, 60, EVENING_SECONDS)
        self.true_reports = {story.order: story.report for story, _ in evening}
        messages = [message for _, message in evening]
        count = len(generator.WARM_UP)
        self.warm_up, self.star = messages[:count], messages[count]
        self.evening = messages[count + 1:]
        self.tell("hospitals", f"will send {len(messages)} orders by HL7 (seed {self.options.seed})")

    def plan_from_file(self, path: str) -> None:
        """Marseille's exam is the first new order of a hospital of Marseille; up to six new orders
        of others go first, to keep the readers of Lyon and Marseille busy."""
        found = [self.message_of(text) for text in hl7_text.frames_of(Path(path).read_bytes())]
        if not found:
            raise Trouble(f"{path}: no message in it (0x0B message 0x1C 0x0D, or bare MSH lines)")
        new = [m for m in found if m.orders]
        readable = [m for m in new if b"|US" not in m.payload and b"^US^" not in m.payload] or new
        stars = [m for m in readable if m.centre == "marseille"] or readable
        if not stars:
            raise Trouble(f"{path}: no new order (ORC-1 NW) in it")
        self.star = stars[0]
        first = found.index(self.star)
        alone = {m.hospital for m in found[:first]}
        self.warm_up = [m for m in new if m.centre != "bordeaux" and m.hospital != self.star.hospital
                        and m is next(n for n in found if n.hospital == m.hospital)][:6]
        taken = {id(m) for m in self.warm_up} | {id(self.star)}
        self.evening = [m for m in found if id(m) not in taken]
        if self.star.hospital in alone:
            self.tell("hospitals", "earlier messages of this hospital are sent after the Marseille exam")
        self.tell("hospitals", f"{len(found)} messages with {sum(len(m.orders) for m in found)} new "
                               f"orders from {path}")

    def message_of(self, text: bytes) -> Message:
        field = lambda name, n: hl7_text.field(text, name, n)
        names = [field("ORC", 21).split("^")[0], *field("ORC", 21).split("^")[9:10],
                 field("MSH", 4).split("^")[0], (field("PV1", 3).split("^") + [""] * 4)[3],
                 field("ORC", 17).split("^")[0]]
        place = self.federation.establishment_of(names) or generator.STAR
        what = " ".join(hl7_text.field(text, "MSH", 9).split("^")[:2])
        return Message(place, self.federation.home_of(place), hl7_text.control_id(text),
                       tuple(hl7_text.new_orders(text)), what, text)

    def name(self, person: int) -> str:
        return self.people[person]["name"]

    def history_of(self, person: int) -> str:
        """`people/104-lecteur-neuro-bordeaux.toml` writes lecteur-neuro-bordeaux.jsonl."""
        return Path(self.federation.person(person)).stem.partition("-")[2] + ".jsonl"

    def readers_of(self, *sites: str) -> list[int]:
        """Without the guest, whose own figures the evening's short readings would distort."""
        return [number for number, person in self.people.items()
                if "reader" in person["roles"] and person["site"] in sites and number < 200
                and number != GUESTS["reader"]]

    def held_reader(self, person: int) -> HeldReader:
        return HeldReader(self.federation, self.name(person).replace(" ", "-"), person, self.heard)

    def automatic_reader(self, person: int) -> Client:
        words = ["read", "--auto", "--person", str(person), "--read-seconds", str(LATE_READ)]
        return Client(self.federation, self.name(person).replace(" ", "-"), words, self.heard)

    def heard(self, client: Client, event: dict) -> None:
        """A line of detail for what readers do."""
        who, site = event.get("who", client.name), event.get("site", "")
        if event["op"] == "offered":
            self.detail("room", f"{event['exam']} {event.get('urgency', '')} {event.get('modality', '')} "
                                f"{event.get('protocol', '')} is offered to {who}")
        elif event["op"] == "signed":
            self.detail(site, f"{who} signs {event['exam']}"
                              + ("" if event["code"] == "ok" else f" ({event['code']})"))
        elif event["op"] in ("taken_away", "refused", "lost", "kept"):
            reason = event.get("event") or f"{event.get('what', '')} {event.get('code', '')}"
            self.detail("room", f"{who}: {event['op']} {event.get('exam', '')} {reason}".rstrip())
        elif event["op"] == "disconnected":
            self.detail(site, f"{who} lost the connection: {event.get('why', '')}")

    def room(self) -> list[dict]:
        return self.federation.ask("exams")["exams"]

    # --- acts -------------------------------------------------------------------------------------

    def act_one(self) -> None:
        self.teller.act("Act 1: the evening begins; every reader of Lyon and Marseille is busy")
        fed = self.federation
        self.desks = [Client(fed, "regulators", ["regulate", "--auto", *REGULATORS]),
                      Client(fed, "technologists", ["acquire", "--auto", "--acquire-seconds", "0.5"])]
        count = sum(len(m.orders) for m in self.warm_up)
        for person in self.readers_of("lyon", "marseille")[:count]:
            self.early[person] = self.held_reader(person)
        for client in [*self.desks, *self.early.values()]:
            client.hears("attached")
        self.tell("lyon", "the regulators and every hospital's technologists log in")
        if not self.warm_up:
            return
        self.senders.start(self.warm_up)
        self.senders.wait(TIMEOUT)

        def all_busy():
            under_way = [r for r in self.room() if r["state"] in ("REQUESTED", "IN_REGULATION", "PROTOCOLLED",
                                                                  "ACQUIRING")]
            return all(c.in_hand() for c in self.early.values()) or (self.options.orders and not under_way)
        fed.wait("the first orders to be read", all_busy, self.desks[0].log, 0.2)
        for person, client in list(self.early.items()):
            if not client.in_hand():  # an order of --orders may be one that nobody reads
                stop_all([self.early.pop(person)])
                self.detail(self.people[person]["site"], f"{self.name(person)} has no exam and leaves")
        self.tell("room", f"the first {count} orders are regulated and imaged; {len(self.early)} readers are "
                          "reading them")

    def act_two_and_three(self) -> None:
        self.teller.act("Acts 2 and 3: a Marseille patient; the free readers are in Bordeaux")
        fed, free = self.federation, self.readers_of("bordeaux")
        for person in free:
            self.early[person] = self.held_reader(person)
        for person in free:
            event = self.early[person].hears("attached")
            self.detail("bordeaux", f"{self.name(person)} logs in (session {event['session']})")
        self.tell("bordeaux", f"{len(free)} readers log in")
        self.send_star()
        judged = self.desks[0].hears("accepted", exam=self.star_exam)
        self.tell("lyon", f"{judged['who']} accepts {self.star_exam}: protocol {judged['protocol']}, "
                          f"urgency {judged['urgency']}")
        done = self.desks[1].hears("images_complete", exam=self.star_exam)
        self.tell("marseille", f"the images of {self.star_exam} are complete")

        def taken():
            for person in free:
                if self.early[person].in_hand() not in ("", self.star_exam):  # left over from act 1
                    self.early[person].sign()
            return next((p for p, c in self.early.items() if c.seen("reading", exam=self.star_exam)), 0)
        self.star_reader = fed.wait(f"a reader for {self.star_exam}", taken, fed.log_file(fed.leader()), 0.02)
        event = self.early[self.star_reader].seen("reading", exam=self.star_exam)
        self.tell(self.people[self.star_reader]["site"],
                  f"{self.name(self.star_reader)} reads {self.star_exam}, "
                  f"{max(event['t'] - done['t'], 0)} ms after its images")
        for person in [p for p in self.early if p != self.star_reader]:
            self.finish_early_shift(person)

    def send_star(self) -> None:
        """Marseille's order, and the same once more through Lyon, as after a lost acknowledgement."""
        fed, star = self.federation, self.star
        sent = self.senders.send(star, "marseille")
        exams = sent.ack.exams()
        if not exams:
            raise Trouble(f"Marseille's order was not accepted: {sent.ack.code} {sent.ack.error}",
                          fed.log_file("marseille"))
        self.star_exam = exams[0]
        self.tell(sent.door, f"{star.hospital} orders {star.what}: exam {self.star_exam}")
        wait_until(f"Lyon to know {self.star_exam}", lambda: self.star_exam in fed.vigie(
            "exams", config=os.path.join("at", "lyon.toml")), TIMEOUT, fed.log_file("lyon"))
        again = self.senders.send(star, "lyon")
        if again.ack.exams() != exams:
            self.problem(f"sent again through Lyon it became {again.ack.exams()}, not {exams}")
        else:
            self.tell("lyon", f"the same order, sent again to this node, is the same exam: {again.ack.text}")

    def finish_early_shift(self, person: int) -> None:
        self.early[person].type("absent")  # no further exam
        offer = self.early[person].seen("offered", exam=self.early[person].in_hand()) or {}
        self.early[person].sign(self.true_reports.get(offer.get("placer_order", ""), REPORT))
        stop_all([self.early.pop(person)])

    def act_four(self) -> None:
        kill = self.options.kill or "reader"
        fed = self.federation
        client = self.early[self.star_reader]
        if kill == "leader":
            self.teller.act("Act 4: the leader is killed under load, while Bordeaux reads")
            self.begin_evening()
            self.senders.wait_for_answers(3)
        else:
            self.teller.act("Act 4: a node is killed while Bordeaux reads")
        victim = {"reader": self.people[self.star_reader]["site"], "origin": "marseille"}.get(kill)
        failure = self.kill(victim or fed.leader())
        wait_until(f"{client.name} at another centre", lambda: client.site() != failure.site, TIMEOUT,
                   client.log, 0.02)
        if back := self.attached_after(client, failure.at_ms):
            self.tell(back["site"], f"{back['who']} continues here {back['t'] - failure.at_ms} ms later, "
                                    f"in the same session and with {back['exam']}")
        signed_at = hospital.boot_ms()
        self.finish_early_shift(self.star_reader)
        self.tell(client.site(), f"{self.name(self.star_reader)} signs the report of {self.star_exam}")
        self.star_delivered(signed_at)
        self.revive(failure.site)

    def attached_after(self, client: Client, at_ms: int):
        return next((e for e in list(client.said) if e["op"] == "attached" and e["t"] >= at_ms), None)

    def star_delivered(self, signed_at: int) -> None:
        fed, order = self.federation, self.star.orders[0]

        def arrived():
            return next((r for r in self.reports() if r["order"] == order and r["status"] == "F"), None)
        report = wait_until(f"the report of order {order} at {fed.listener}", arrived, TIMEOUT,
                            fed.path("reports.log"))
        wait_until(f"{self.star_exam} to be DELIVERED",
                   lambda: fed.ask("exam", self.star_exam)["state"] == "DELIVERED", TIMEOUT)
        self.tell("hospital", f"receives it as ORU^R01, {report['t'] - signed_at} ms after the signature: "
                              f"{self.star_exam} is DELIVERED")

    def reports(self) -> list[dict]:
        rows = lines_of(self.federation.path("reports.log"))
        return [row for row in rows if row["op"] == "report" and row["control"] == "RE"]

    def reports_delivered(self) -> int:
        return len({r["id"] for r in self.reports() if r["status"] == "F"})

    def kill(self, site: str) -> Failure:
        fed = self.federation
        leader = fed.leader()
        led = "it was the leader" if site == leader else f"the leader is {leader}"
        self.tell(site, f"KILLED: kill -9 {fed.pids[site]}; {led}")
        at = hospital.boot_ms()
        fed.kill9(site)
        failure = Failure(site, site == leader, at)
        self.failures.append(failure)
        new = fed.leader()
        if site == leader:
            self.tell(new, f"is the new leader, seen {hospital.boot_ms() - at} ms after the kill")
        return failure

    def revive(self, site: str) -> None:
        begun = time.monotonic()
        self.federation.start_nodes([site])
        row = self.federation.status_of(site)
        self.tell(site, f"restarts from its disk in {time.monotonic() - begun:.1f} s and catches up "
                        f"(log index {row['applied_index']})")

    def begin_evening(self) -> None:
        """Those who are not busy begin the late shift; the hospitals begin to send."""
        self.late_shift()
        self.senders.start(self.evening)

    def late_shift(self) -> None:
        for person in self.readers_of(*SITES):
            if person not in self.late and person not in self.early:
                self.late[person] = self.automatic_reader(person)

    def act_evening(self) -> None:
        kill = self.options.kill
        if kill == "leader":
            self.late_shift()
        else:
            more = "; the leader is killed under load" if not kill else ""
            self.teller.act(f"The evening: {len(self.evening)} more messages{more}")
            self.begin_evening()
        self.tell("room", f"{len(self.late)} readers work in three centres while the orders come in")
        if not kill and self.evening:
            self.senders.wait_for_answers(len(self.evening) * 2 // 5)
            victim = self.kill(self.federation.leader()).site
            self.senders.wait_for_answers(len(self.evening) // 8)
            self.revive(victim)
        self.senders.wait(EVENING_SECONDS + 2 * TIMEOUT)
        self.wait_delivered()
        stop_all([*self.late.values(), *self.desks])

    def act_guard(self) -> None:
        """With the evening of the demonstration, nobody killed on demand: people at their desks."""
        if self.options.kill or self.options.orders:
            return
        self.teller.act("Other situations, typed at the consoles")
        Scenes(self.federation, self.tell).play()
        self.wait_delivered()
        self.act_alone()

    def act_alone(self) -> None:
        self.teller.act("Marseille loses the other centres, and works alone")
        alone.play(self.federation, self.senders, self.tell, self.reports)

    def wait_delivered(self) -> None:
        """Until every exam has ended. It fails only if none ends for a long time."""
        expected = {order for m in [*self.warm_up, self.star, *self.evening] for order in m.orders}
        fewest, deadline = None, 0.0
        while True:
            self.federation.check_alive()
            rows = self.room()
            left = [f"{r['exam']} {r['state']}" for r in rows if r["state"] not in OVER]
            if not self.options.orders:  # a node without a leader stores an order, and forwards it later
                left += [f"order {order}" for order in expected - {r["placer_order"] for r in rows}]
            if not left:
                return self.tell("room", tally(rows))
            if fewest is None or len(left) < fewest:
                fewest, deadline = len(left), time.monotonic() + TIMEOUT
            if time.monotonic() > deadline:
                return self.problem(f"{len(left)} exams have not ended: {', '.join(left[:8])}; "
                                    f"read {self.federation.log_file(self.federation.leader())}")
            time.sleep(0.3)

    def act_five(self):
        fed = self.federation

        def same():
            by_site = {site: fed.status_of(site) for site in SITES}
            views = {(row["applied_index"], row["digest"]) for row in by_site.values()}
            return by_site if len(views) == 1 else None
        try:
            by_site = fed.wait("the same applied index and digest at all three", same, every=0.3)
        except Trouble as trouble:
            by_site = {site: fed.status_of(site) for site in SITES}
            self.problem(str(trouble))
        for site, row in by_site.items():
            self.detail(site, f"{row['raft']}, applied {row['applied_index']}, digest {row['digest']}")
        return self.room(), by_site

    # --- the end ----------------------------------------------------------------------------------

    def close(self, rows: list[dict], by_site: dict) -> dict:
        fed, teller = self.federation, self.teller
        star = fed.ask("exam", self.star_exam)
        why = fed.vigie("why", self.star_exam)
        teller.act(f"{self.star_exam}, order {star['placer_order']} of {star['establishment']}", True)
        teller.table(timeline_table(star), True)
        teller.act(f"Why this reader: vigie why {self.star_exam}", True)
        teller.raw("  " + why.strip().replace("\n", "\n  "), True)
        teller.act("Act 5: three nodes, one state")
        teller.table(centre_table(SITES, rows, by_site))
        verdict = self.verify()
        result = self.result(star, verdict)
        self.judge(result, star)
        result["ok"] = result["ok"] and not self.problems
        return result

    def verify(self) -> dict:
        self.teller.act("An independent checker compares clients, hospitals and the nodes' logs")
        for site in self.federation.stop(SITES):
            self.problem(f"{site} did not stop on SIGTERM; read {self.federation.log_file(site)}")
        self.checker.wait()
        verdict, problem = self.checker.verdict(self.federation.folder)
        if problem:
            self.problem(problem)
            return verdict
        self.detail("checker", "; ".join(f"{k} {v}" for k, v in verdict.items()
                                         if isinstance(v, (int, str))))
        states = "are equal" if verdict.get("digests_equal") else "DIFFER"
        self.tell("checker", f"{verdict.get('reports_delivered')} reports delivered, "
                             f"{verdict.get('lost')} lost, {verdict.get('double_assignments')} exams with "
                             f"two readers; the nodes' states {states}")
        for violation in verdict.get("violations", [])[:10]:
            self.tell("checker", f"VIOLATION {violation}")
        return verdict

    def result(self, star: dict, verdict: dict) -> dict:
        index_of = lambda event: next((t["index"] for t in star["timeline"] if t["event"] == event), 0)
        failure = self.failures[0].measure(self.federation.path("histories"),
                                           self.history_of(self.star_reader), star)
        for other in self.failures[1:]:
            found = other.measure(self.federation.path("histories"), "", star)
            self.tell(other.site, f"killed as leader: {found['gap_ms']} ms until the next acknowledged write")
        return {
            "ok": bool(verdict.get("ok")),
            "exams": self.evening_exams,
            "reports_delivered": self.evening_reports,
            "lost": verdict.get("lost", -1),
            "double_assignments": verdict.get("double_assignments", -1),
            "digests_equal": bool(verdict.get("digests_equal", False)),
            "marseille": {"exam": star["exam"], "placer_order": star["placer_order"],
                          "origin_site": star["origin_site"], "reading_site": star["reading_site"],
                          "reader": star["reader"], "state": star["state"],
                          "index_submitted": index_of("RequestSubmitted"),
                          "index_delivered": index_of("ExamDelivered")},
            "failover": failure,
        }

    def judge(self, result: dict, star: dict) -> None:
        """What the checker does not know: the story's own promises."""
        for text in self.senders.failed:
            self.problem(text)
        if not self.options.orders:
            for text in self.senders.refused:
                self.problem(text)
            if result["exams"] != 60:
                self.problem(f"{result['exams']} exams, not 60")
        if star["reading_site"] != "bordeaux" or star["state"] not in ("DELIVERED", "CLOSED"):
            self.problem(f"{star['exam']} was read in {star['reading_site']} and is {star['state']}")
        for key in ("session_kept", "exam_kept"):
            if not result["failover"][key]:
                self.problem(f"{key} is false: read the histories in "
                             f"{self.federation.path('histories')}")
        failover = result["failover"]
        kept = "kept" if failover["session_kept"] and failover["exam_kept"] else "DID NOT KEEP"
        self.tell(failover["killed_site"], f"killed: {failover['gap_ms']} ms without service; the reader "
                                           f"{kept} the session and the exam")

"""What a guard is beside its main road, scene by scene, by people who type: one duty head, an ultrasound
that is refused, a stroke phoned in, a colleague's opinion, an agreement that begins with the guard, a
hand-over. Every line is said by a real `vigie` process."""
import datetime
import time
import tomllib
from dataclasses import replace
from pathlib import Path

import generator
import past_weeks
from clients import Client
from demonstration import TIMEOUT, Demonstration
from federation import AUDITOR, Trouble, wait_until
from hospitals import traffic
from hospitals.catalogue import ABDOMEN, COLIC, HEAD, SPINE, STROKE, Kind
from hospitals.stories import HOSPITALS, Hospital, Stories, Story, finess

GAP = HOSPITALS[0]
HOSPITAL = GAP.name
COMPIEGNE = replace(GAP, name="ch-compiegne", facility="CHCOMPIEGNE", finess=finess(60))
ULTRASOUND = replace(ABDOMEN, modality="US", ccam="ZCQM008", label="Échographie abdominale",
                     is_injected=False)
OTHER_READER, STATED_REASON = 109, "avis demandé par téléphone"
EVENING_AGREEMENT = "compiegne-scanner-garde"


def now() -> datetime.datetime:
    return datetime.datetime.now(datetime.timezone.utc)


def received_at(exam: dict) -> datetime.datetime:
    """By the federation's clock, which decides about agreements and may lag behind now()."""
    return datetime.datetime.fromisoformat(exam["received_at"])


class Scenes:
    def __init__(self, federation: Demonstration, tell):
        self.federation, self.tell = federation, tell
        self.desks: list[Client] = []
        self.generator = Stories(past_weeks.SEED + 2)
        self.stories: dict[str, Story] = {}  # by exam
        self.regulator: Client | None = None

    def play(self) -> None:
        try:
            guard_begins = self.agree_with_compiegne()
            self.take_the_duty()
            self.refuse_an_ultrasound()
            self.phone_a_stroke_in()
            self.begin_the_guard(guard_begins)
            self.hand_the_duty_over()
        finally:
            for desk in self.desks:
                desk.end(TIMEOUT)

    # --- what scenes are made of ------------------------------------------------------------------

    def desk(self, *words: str) -> Client:
        desk = Client(self.federation, f"{words[0]}-typed", list(words))
        self.desks.append(desk)
        desk.hears("attached")
        return desk

    def story(self, kind: Kind, hospital: Hospital = GAP, ages: range = range(60, 90)) -> Story:
        """The first case of this kind, for a new patient."""
        patient = replace(self.generator.patient(generator.now(), ages=ages), hazards=())
        return self.generator.story(hospital, generator.now(), replace(kind, cases=kind.cases[:1]), patient)

    def order(self, story: Story, *words: str) -> dict:
        file = Path(self.federation.path("scene.hl7"))
        file.write_bytes(traffic.order(story).payload)
        row = self.submit("-e", story.hospital.name, "--hl7", str(file), *words)
        self.stories[row["exam"]] = story
        return row

    def order_from_compiegne(self) -> dict:
        """It has no feed at the nodes, so its order is read with a copy of Gap's. @return The exam."""
        text = Path(self.federation.settings("lyon")).read_text("utf-8")
        for name in ("name", "facility", "finess"):
            text = text.replace(getattr(GAP, name), getattr(COMPIEGNE, name))
        feeds = Path(self.federation.path("lyon", "compiegne.toml"))
        feeds.write_text(text, "utf-8")
        return self.state(self.order(self.story(HEAD, COMPIEGNE), "--feeds", str(feeds))["exam"])

    def submit(self, *words: str) -> dict:
        return self.federation.rows("submit", *words)[0]

    def make(self, exam: str) -> None:
        """Its images are there."""
        technologist = self.desk("acquire", "--person", self.technologist())
        technologist.type(f"debut {exam}")
        technologist.hears("acquisition_started", exam=exam)
        technologist.type(f"complet {exam} 300")
        technologist.hears("images_complete", exam=exam)
        self.desks.remove(technologist)
        technologist.end(TIMEOUT)

    def technologist(self) -> str:
        for person in self.federation.toml("directory.toml")["person"]:
            if "technologist" in person["roles"] and person.get("establishment") == HOSPITAL:
                return str(person["id"])
        raise Trouble(f"no technologist of {HOSPITAL} in the directory")

    def state(self, exam: str) -> dict:
        return self.federation.ask("exam", exam)

    # --- scenes -----------------------------------------------------------------------------------

    def take_the_duty(self) -> None:
        self.federation.vigie("duty", "--person", "401", "--say", "adjoint 405")
        duty = self.federation.ask("status")["duty"]
        self.tell("lyon", f"{duty['head']} takes the duty, with {duty['deputy']} as deputy")

    def refuse_an_ultrasound(self) -> None:
        row = self.order(self.story(ULTRASOUND, replace(HOSPITALS[1], style=GAP.style), range(13, 15)))
        self.tell("room", f"{row['exam']}: an ultrasound is refused, with a referral: {row['text']}")
        if self.state(row["exam"])["state"] != "REFUSED" or not row["text"]:
            raise Trouble("an ultrasound was not refused with its recourse centre")

    def phone_a_stroke_in(self) -> None:
        """Three exams wait; the stroke has no order yet, and is read first, by two."""
        regulator = self.regulator = self.desk("regulate")
        waiting = [self.order(self.story(kind))["exam"] for kind in (HEAD, COLIC, SPINE)]
        for exam in waiting:
            regulator.decide(exam, f"accepter {self.stories[exam].kind.protocol} p2", "accepted")
            self.make(exam)
        row = self.submit("-e", HOSPITAL, "--phoned", "--procedure", STROKE.label, "--region", "head")
        exam = row["exam"]
        self.tell("lyon", f"the assistant records a phone call: {exam}, a stroke, before its order exists")
        regulator.decide(exam, "accepter AVC-TDM v3", "accepted")
        self.make(exam)
        reader = self.desk("read", "--person", "104", "--accept-at-once")
        offered = self.state(reader.hears("reading")["exam"])
        if offered["exam"] != exam:
            raise Trouble(f"{offered['exam']} was offered before the stroke {exam}")
        self.tell("room", f"{exam} is {offered['urgency']} by its protocol and overtakes {len(waiting)} "
                          "waiting exams")
        self.join_the_order(regulator, exam)
        self.ask_a_colleague(reader, exam, waiting)
        self.open_with_a_reason(exam)

    def open_with_a_reason(self, exam: str) -> None:
        """A reader who never had the exam needs a reason to open it, and the auditor finds that reason."""
        fed = self.federation
        fed.vigie("exam", exam, config=fed.person(OTHER_READER), code=77)
        fed.vigie("exam", exam, "--reason", STATED_REASON, config=fed.person(OTHER_READER))

        def recorded() -> dict | None:
            records = fed.ask("audit", "list", "--exam", exam, config=fed.person(AUDITOR))["records"]
            return next((record for record in records if record["reason"] == STATED_REASON), None)
        record = wait_until(f"the audit record of {exam}", recorded, TIMEOUT, every=0.5)
        self.tell(record["centre"], f"{record['name']} needs a reason to open {exam}; the auditor finds it "
                                    "in the audit trail")

    def join_the_order(self, regulator: Client, exam: str) -> None:
        story = self.story(STROKE)
        order = story.order
        regulator.type(f"relier {exam} {HOSPITAL} {GAP.style.placer} {order}")
        regulator.hears("link_order", exam=exam)
        again = self.order(story)
        if again["exam"] != exam:
            raise Trouble(f"the order {order} became {again['exam']} beside {exam}")
        self.tell("hospital", f"its order {order} arrives later and is linked to {exam}")

    def ask_a_colleague(self, reader: Client, exam: str, waiting: list[str]) -> None:
        reader.type(f"avis {exam} thrombus en M1 gauche ?")
        child = reader.hears("ask_read")["exam"]
        colleague = self.desk("read", "--person", "102", "--accept-at-once")
        offered = colleague.hears("reading")["exam"]
        if offered != child:
            raise Trouble(f"{offered} was offered to the colleague, not the opinion {child}")
        colleague.sign("thrombus confirmé")
        reader.sign(self.stories[exam].report)
        self.tell("room", f"{colleague.hears('attached')['who']} gives an opinion; "
                          f"{reader.hears('attached')['who']} signs the report of {exam}")
        self.read_all([reader, colleague], waiting)

    def read_all(self, readers: list[Client], waiting: list[str]) -> None:
        """The readers sign what they are offered until each of `waiting` is signed."""
        left = set(waiting)
        while left:
            reader, exam = wait_until(f"an offer of {', '.join(sorted(left))}", lambda: next(
                ((one, one.in_hand()) for one in readers if one.in_hand() in left), None), TIMEOUT)
            reader.sign(self.stories[exam].report)
            left.remove(exam)

    def agree_with_compiegne(self) -> datetime.datetime:
        """A CT of Compiègne just before its guard, and so without agreement. A machine that is too slow
        to order in time tries again with a later guard. @return When the guard begins."""
        self.add_compiegne()
        for margin in (5, 60, TIMEOUT):
            begins = (now() + datetime.timedelta(seconds=margin + 60)).replace(second=0, microsecond=0)
            self.set_guard(begins)
            exam = self.order_from_compiegne()
            if received_at(exam) < begins:
                break
        if "no_agreement" not in exam["flags"]:
            raise Trouble(f"{exam['exam']} came before the guard and is under {exam['agreement']}")
        self.tell("room", f"{exam['exam']}: a CT of Compiègne before its guard ({begins:%H:%M} UTC) has no "
                          "agreement; the regulator decides")
        return begins

    def set_guard(self, begins: datetime.datetime) -> None:
        """Compiègne's guard begins then, in a zone where that is between 18:00 and 19:00."""
        hours = (18 - begins.hour + 12) % 24 - 12
        zone = f"Etc/GMT{'-' if hours >= 0 else '+'}{abs(hours)}" if hours else "Etc/GMT"
        self.federation.edit("directory.toml", (
            r'(name = "compiegne"\n)zone = .*\nguard_begin = .*',
            rf'\1zone = "{zone}"\nguard_begin = "{18 * 60 + begins.minute} min"'))
        version = self.federation.toml("directory.toml")["version"]
        self.federation.edit("directory.toml", (rf"(?m)\A((?:.*\n)*?)version = {version}$",
                                                rf"\1version = {version + 1}"))
        self.federation.vigie("directory", "apply", self.federation.path("directory.toml"))

    def add_compiegne(self) -> None:
        """To the directory's file: a hospital with an agreement for CT during its guard only."""
        text = self.federation.vigie("directory", "show")
        shown = tomllib.loads(text)
        names = ", ".join(f'"{e["name"]}"' for e in shown["establishment"])
        common = 'name = "commune scanner et IRM"\n'
        text = text.replace(common, f"{common}establishments = [{names}]\n", 1)
        text = text.replace("[rules]", f"""[[entity]]
id = 60
name = "ch-compiegne"
kind = "public"

[[calendar]]
id = 60
name = "compiegne"
zone = "Europe/Paris"
guard_begin = "18 h"
guard_end = "8 h"

[[establishment]]
id = 60
name = "ch-compiegne"
legal_entity = "ch-compiegne"
finess = "{finess(60)}"
calendar = "compiegne"
doors = ["lyon", "bordeaux"]

[[agreement]]
name = "{EVENING_AGREEMENT}"
kind = "provider"
legal_basis = "CSP L. 6146-2"
establishments = ["ch-compiegne"]
modalities = ["CT"]
bands = ["evening"]
group = "tous"
requester = {{ by = "direction de ch-compiegne", on = 2026-01-05 }}
provider = {{ by = "direction de la garde", on = 2026-01-05 }}

[rules]""", 1)
        Path(self.federation.path("directory.toml")).write_text(text, "utf-8")

    def begin_the_guard(self, begins: datetime.datetime) -> None:
        if (left := (begins - now()).total_seconds()) > 5:
            self.tell("room", f"waiting {left:.0f} s for the guard of Compiègne to begin")
        time.sleep(max(left, 0) + 1)

        def ordered_in_the_guard() -> dict | None:
            exam = self.order_from_compiegne()
            return exam if received_at(exam) >= begins else None
        exam = wait_until("the guard of Compiègne", ordered_in_the_guard, TIMEOUT, every=2)
        if exam["agreement"] != EVENING_AGREEMENT:
            raise Trouble(f"{exam['exam']} came in the guard and is under {exam['agreement'] or 'none'}")
        self.tell("room", f"{exam['exam']}: the same CT during the guard is covered by {exam['agreement']}")

    def hand_the_duty_over(self) -> None:
        fed = self.federation
        fed.vigie("duty", "--person", "401", "--say", "passer 405")
        exams = sorted({row["exam"] for row in fed.rows("handover", "--person", "405", "--auto")
                        if row["op"] == "exam"})
        duty = fed.ask("status")["duty"]
        if duty["number"] != 2:
            raise Trouble(f"the duty was not handed over: {duty}")
        self.tell("bordeaux", f"{duty['head']} takes over the duty after reviewing the open exams: "
                              f"{', '.join(exams)}")
        for exam in exams:  # Compiègne's two are no longer wanted
            self.regulator.decide(exam, "refuser examen fictif de la démonstration", "refuse")

"""The true story of each exam: who the patient is, what is wanted, and what the radiologist will find."""
import itertools
import random
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta

from .catalogue import HEAD, KINDS, SPINE, Case, Kind
from .hazards import LONG_KNOWN, Hazard
from .styles import STYLES, Style

#: Relative number of orders in each hour of a day.
HOURS = (48, 38, 30, 23, 18, 15, 13, 13, 16, 22, 28, 32, 34, 36, 40, 42, 43, 48, 62, 76, 87, 91, 83, 62)
RETURNING_SHARE = 0.15
SIDES = {"": "", "left": "gauche", "right": "droit"}

FAMILIES = (
    "LEFÈVRE,BÉRANGER,NOËL,MARTIN,DURAND,FOURNIER,GIRARD,ANDRÉ,MOREAU,SÉGUY,LACOMBE,BENALI,NGUYEN,DA SILVA,"
    "LE GOFF,D'ANGELO,ROUX,FABRE,BONNET,CHEVALIER,GAUTHIER,MERCIER,DIALLO,HADDAD,ETCHEVERRY,LABORDE,PEYRON,"
    "ARNAUD,REYNAUD,GARCIA,MULLER,PERRIN,BRUN,COSTE,MARCHAND,DUFOUR,BARTHÉLEMY,TRAORÉ,ROSSI,CARPENTIER,"
    "AUBERT,LEMOINE,PICARD,ROCHE,GUÉRIN,VASSEUR,DELMAS,SAINT-JEAN,KOWALSKI,MEUNIER,COLIN,BOYER").split(",")
#: By sex, and by whether the patient is 60 or older.
GIVEN = {
    ("F", False): "Chloé Zoé Inès Maëlle Camille Sarah Aurélie Nadia Céline Manon Émilie Sandrine".split(),
    ("F", True): "Hélène Monique Françoise Marie-Claire Odette Josiane Colette Fatima Nicole Denise".split(),
    ("M", False): "Rémi Jérôme Thomas Karim Lucas Julien Sébastien Hugo Mehdi Nicolas Loïc Antoine".split(),
    ("M", True): "François Louis Paul Jean-Pierre Michel Gérard René Ahmed Bernard Alain Marcel".split()}


@dataclass(frozen=True)
class Hospital:
    name: str  # in the directory
    facility: str  # MSH-4
    finess: str
    centre: str  # to which it sends
    style: Style


@dataclass(frozen=True)
class Doctor:
    family: str
    given: str
    rpps: str


@dataclass(frozen=True)
class Patient:
    number: str
    ins: str
    family: str
    birth_family: str
    given: str
    birth: date
    sex: str
    weight: int
    street: str
    hazards: tuple[Hazard, ...]


@dataclass(frozen=True)
class Story:
    hospital: Hospital
    at: datetime  # of the order, in the hospital's time zone
    patient: Patient
    kind: Kind
    case: Case
    side: str
    urgency: str
    creatinine: int  # µmol/L, normal
    requester: Doctor
    phone: str
    visit: str
    order: str
    goes_home: bool  # after this exam

    @property
    def accession(self) -> str:
        return "A" + self.order

    @property
    def study(self) -> str:
        return f"1.2.250.1.999.4.{int(self.order)}"

    @property
    def procedure(self) -> str:
        return self.kind.label.format(side=SIDES[self.side])

    @property
    def indication(self) -> str:
        return self.case.indication

    @property
    def critical(self) -> str:
        return self.case.conclusion if self.case.is_critical else ""

    @property
    def report(self) -> str:
        return (f"INDICATION : {self.indication}\nTECHNIQUE : {self.kind.technique}\n"
                f"RÉSULTATS : {self.case.findings}\nCONCLUSION : {self.case.conclusion}"
                ).format(side=SIDES[self.side])


def with_luhn_digit(digits: str) -> str:
    doubled = [int(digit) * (2 - place % 2) for place, digit in enumerate(reversed(digits))]
    return digits + str(-sum(value - 9 * (value > 9) for value in doubled) % 10)


def finess(number: int) -> str:
    """As in the sample directory."""
    return with_luhn_digit(f"9900{number:04}")


#: The hospitals of `vigie init`.
HOSPITALS = tuple(
    Hospital(name, name.replace("-", "").upper(), finess(index + 1),
             ("marseille", "lyon", "bordeaux")[index // 4], STYLES[index % len(STYLES)])
    for index, name in enumerate(("ch-gap", "ch-avignon", "hopital-marseille-nord", "ch-orange",
                                  "ch-vienne", "ch-valence", "ch-annonay", "hopital-lyon-est",
                                  "ch-pau", "ch-dax", "ch-agen", "ch-libourne")))
DOCTORS = tuple(Doctor(family, given, with_luhn_digit(f"99900010{index:02}"))
                for index, (family, given) in enumerate((("RÉMY", "Claire"), ("ACHARD", "Yann"),
                                                         ("MANSOURI", "Leïla"), ("TISSOT", "Benoît"))))


class Stories:
    """Seeds that differ in their last five digits share no patient or order number."""

    def __init__(self, seed: int):
        self.random = random.Random(seed)
        self._numbers = (f"{seed % 100000:05}{serial:05}" for serial in itertools.count(1))
        self._last_visits: dict[str, dict[Patient, datetime]] = defaultdict(dict)

    def day(self, day: date, count: int, hospitals: Sequence[Hospital] = HOSPITALS) -> list[Story]:
        """In the order of their times."""
        times = sorted(datetime.combine(day, time(hour)) + timedelta(seconds=self.random.randrange(3600))
                       for hour in self.random.choices(range(24), HOURS, k=count))
        stories: list[Story] = []
        for at in times:
            second = self._second_exam(stories[-1]) if stories else None
            stories.append(second or self.story(self.random.choice(hospitals), at))
        return stories

    def story(self, hospital: Hospital, at: datetime, kind: Kind | None = None,
              patient: Patient | None = None) -> Story:
        rng = self.random
        kind = kind or rng.choices(KINDS, [one.share for one in KINDS])[0]
        patient = patient or self._returning(hospital, at) or self.patient(at)
        self._last_visits[hospital.name][patient] = at
        age = at.year - patient.birth.year
        case = rng.choice([one for one in kind.cases if age in one.ages] or kind.cases)
        number = next(self._numbers)
        side = rng.choice(("left", "right")) if kind.has_side else ""
        return Story(hospital, at, patient, kind, case, side, case.urgency, rng.randrange(52, 84),
                     rng.choice(DOCTORS), f"04000004{rng.randrange(100):02}", "7" + number, "4" + number,
                     not case.is_critical and rng.random() < 0.55)

    def patient(self, at: datetime, sex: str = "", ages: range = range(19, 94)) -> Patient:
        rng = self.random
        sex, age = sex or rng.choice("FM"), rng.choice(ages)
        birth = date(at.year - age, rng.randint(1, 12), rng.randint(1, 28))
        family, number = rng.choice(FAMILIES), next(self._numbers)
        # No birthplace has a code that begins with 00, so this is no real person's INS.
        ins = f"{1 + (sex == 'F')}{birth:%y%m}00{rng.randrange(10)}{number[-5:]}"
        return Patient("0" + number, f"{ins}{97 - int(ins) % 97:02}", family,
                       rng.choice(FAMILIES) if sex == "F" and rng.random() < 0.4 else family,
                       rng.choice(GIVEN[sex, age >= 60]), birth, sex, rng.randrange(52, 98),
                       f"{rng.randint(1, 90)} allée des Sorbiers",
                       (rng.choice(LONG_KNOWN),) if rng.random() < 0.06 else ())

    def _second_exam(self, first: Story) -> Story | None:
        if first.kind != HEAD or first.goes_home or self.random.random() >= 0.3:
            return None
        return replace(self.story(first.hospital, first.at, SPINE, first.patient), visit=first.visit,
                       creatinine=first.creatinine, requester=first.requester, goes_home=False)

    def _returning(self, hospital: Hospital, at: datetime) -> Patient | None:
        if self.random.random() >= RETURNING_SHARE:
            return None
        discharged = [patient for patient, last in self._last_visits[hospital.name].items()
                      if at - last > timedelta(hours=4)]
        return self.random.choice(discharged) if discharged else None

"""HL7 messages with a unique marker in each field and component, and the documented list of the places
whose markers may be missing from the screens."""
import datetime
import itertools
import re
from dataclasses import dataclass

from hospitals import messages
from support.programs import OPS

FIELDS_PAGE = OPS / "docs/hl7-fields.md"
#: The number of fields of each segment, in the order of a message. ZQX and XYZ are in no standard.
SEGMENTS = {"MSH": 25, "EVN": 7, "PID": 39, "PD1": 21, "NK1": 39, "PV1": 52, "PV2": 49, "AL1": 6, "IAM": 20,
            "GT1": 4, "IN1": 4, "ORC": 31, "TQ1": 14, "OBR": 50, "NTE": 8, "DG1": 21, "OBX": 25, "SPM": 8,
            "IPC": 9, "ZDS": 3, "ZQX": 5, "XYZ": 3}
ORDER_ONLY = ("ORC", "TQ1", "OBR", "IPC", "ZDS")
#: They say what the message is, and which hospital, patient and order it is about: a marker would make it
#: another message.
STEERING = {"MSH": (1, 2, 4, 9, 10, 11, 12, 15, 16, 18), "PID": (3,), "ORC": (1, 2, 3, 5), "OBR": (2, 3)}
COMPONENTS = 7
FIELDS_IN_A_GROUP = 26  # three groups fit into an exam's payload
#: How a field is filled: one text; a text or a code in each component; subcomponents and repetitions.
SHAPES = ("text", "components", "codes", "nested")


@dataclass(frozen=True)
class Mark:
    name: str
    message: str  # "order", "change" or "ADT"
    segment: str
    field: int
    component: int
    shape: str

    def __str__(self):
        return f"{self.segment}-{self.field}.{self.component} ({self.shape} in the {self.message})"


def field_groups():
    """Every field that can be marked, in groups of neighbours."""
    places = [(segment, field) for segment, count in SEGMENTS.items() for field in range(1, count + 1)
              if field not in STEERING.get(segment, ())]
    return [places[at:at + FIELDS_IN_A_GROUP] for at in range(0, len(places), FIELDS_IN_A_GROUP)]


class AdministrativeList:
    """The table under "Administrative fields" in ops/docs/hl7-fields.md."""

    def __init__(self):
        with open(FIELDS_PAGE, encoding="utf-8") as file:
            section = file.read().split("## Administrative fields")[1].split("\n## ")[0]
        self.places = [(*place, row.split("|")[2].strip())
                       for row in section.splitlines() if row.startswith("| `")
                       for place in re.findall(r"`([A-Z][A-Z0-9]{2})(?:-(\d+)(?:\.(\d+)(\+?))?)?`",
                                               row.split("|")[1])]
        assert self.places, f"no table in {FIELDS_PAGE}"

    def has(self, mark):
        """Whether the mark's place is listed, under a condition that its value meets."""
        meets = {"any": True, "structured": mark.shape != "text", "code": mark.shape == "codes",
                 "code with text": mark.shape == "codes", "in ADT": mark.message == "ADT"}
        return any(segment == mark.segment and field in ("", str(mark.field)) and meets.get(condition)
                   and (not component or mark.component == int(component)
                        or onwards and mark.component > int(component))
                   for segment, field, component, onwards, condition in self.places)


class Patient:
    """What a hospital's system knows of one patient and one order. As in a real system, each message
    repeats what earlier ones said."""
    numbers = itertools.count(1)

    def __init__(self, number):
        self.name = f"PATIENT{number:03d}"
        self.marks = []
        order = f"MQ{number:05d}^RIS"
        self.fields = {
            "MSH": {},
            "PID": {3: f"{880000 + number}^^^IPP^PI", 5: f"{self.name}^Odile", 7: "19570612", 8: "F"},
            "PV1": {2: "E"},
            "ORC": {2: order, 12: "99900001234^ROCHE^Anne", 14: "0400000101"},
            "OBR": {2: order, 4: "GEN^TDM du genou", 13: "Chute, impotence", 24: "CT", 46: "LT"},
            "OBX": {2: "ST", 3: "DOUL^Douleur", 5: "vive", 11: "F"}}
        self.adt_only = {}
        self.clock = datetime.datetime.now() - datetime.timedelta(hours=1)

    def mark(self, message, places, shape_of):
        for segment, field in places:
            if message == "ADT" and segment in ORDER_ONLY:
                continue
            shape = shape_of()

            def marker(component):
                name = f"MQ{next(self.numbers):05d}Z"
                self.marks.append(Mark(name, message, segment, field, component, shape))
                return name if shape == "codes" else f"{name} é"
            if shape == "text":
                value = marker(1)
            elif shape == "nested":
                value = f"{marker(1)}&{marker(1)}^{marker(2)}&{marker(2)}~{marker(1)}^{marker(2)}"
            else:
                value = "^".join(marker(component) for component in range(1, COMPONENTS + 1))
            self.fields.setdefault(segment, {})[field] = value

    def message(self, kind, control=""):
        """@param kind MSH-9. @param control ORC-1 of an order message."""
        self.clock += datetime.timedelta(minutes=1)
        own = {"MSH": {7: f"{self.clock:%Y%m%d%H%M%S}"}, "ORC": {1: control}}
        fields = {name: own.get(name, {}) | self.fields[name] for name in SEGMENTS
                  if name in self.fields and (control or name not in ORDER_ONLY)}
        header = fields.pop("MSH")
        return messages.message(kind, *map(messages.segment, fields, fields.values()), msh=header).encode()

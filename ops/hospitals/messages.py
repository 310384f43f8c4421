"""Minimal HL7 v2 messages, for a test that states every field that matters. `traffic` has realistic ones."""
import re
import uuid

ENCODINGS = {"UNICODE UTF-8": "utf-8", "8859/1": "latin-1", "8859/15": "iso8859-15", "ASCII": "ascii"}
Fields = dict[int, str]


def field(message: bytes | str, name: str, number: int) -> str:
    """Of the first segment with that name; empty if there is none. Bytes are read as Latin-1."""
    text = message if isinstance(message, str) else message.decode("latin-1")
    found = re.search(rf"(?:^|[\r\n])({name}\|[^\r\n]*)", text)
    position = number - 1 if name == "MSH" else number  # MSH-1 is the separator itself
    return "".join(found[1].split("|")[position:position + 1]) if found else ""


def encoding_of(message: bytes | str) -> str:
    return ENCODINGS.get(field(message, "MSH", 18), "utf-8")


def encoded(message: bytes | str) -> bytes:
    return message if isinstance(message, bytes) else message.encode(encoding_of(message))


def decoded(message: bytes) -> str:
    return message.decode(encoding_of(message))


def segment(name: str, fields: Fields) -> str:
    return "|".join([name, *(fields.get(number, "") for number in range(1, max(fields) + 1))]).rstrip("|")


def message(kind: str, *segments: str, msh: Fields | None = None) -> str:
    """From the RIS of Gap's hospital, with a new control id, unless `msh` replaces those fields."""
    fields = {2: r"^~\&", 3: "RIS", 4: "CHGAP", 5: "VIGIE", 6: "GARDE", 9: kind, 10: uuid.uuid4().hex[:20],
              11: "P", 12: "2.5.1", 18: "UNICODE UTF-8"} | (msh or {})
    header = segment("MSH", {number - 1: value for number, value in fields.items()})
    return "\r".join([header, *segments, ""])


def patient(number: str, fields: Fields | None = None) -> str:
    usual = {1: "1", 3: f"{number}^^^CHGAP^PI", 5: "ROUX^Anaïs^^^^^L", 7: "19710305", 8: "F"}
    return segment("PID", usual | (fields or {}))


def order(number: str, *more: str, control: str = "NW", procedure: str = "TDM crâne",
          msh: Fields | None = None, pid: Fields | None = None, orc: Fields | None = None,
          obr: Fields | None = None) -> str:
    """A CT for the patient "P<number>".

    @param more Segments that follow OBR. @param msh, pid, orc, obr Fields to add or replace."""
    return message("ORM^O01", patient("P" + number, pid), "PV1|1|E",
                   segment("ORC", {1: control, 2: number} | (orc or {})),
                   segment("OBR", {1: "1", 2: number, 4: f"TDM^{procedure}^L", 24: "CT"} | (obr or {})),
                   *more, msh=msh)


def acknowledgement(of: bytes | str, code: str = "AA", text: str = "", *more: str) -> str:
    """@param more Segments that follow MSA."""
    return message("ACK", segment("MSA", {1: code, 2: field(of, "MSH", 10), 3: text}), *more)

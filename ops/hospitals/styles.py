"""How a hospital's systems write. GAM admits patients, DPI orders exams, RIS performs them, and SIL is the
laboratory."""
from dataclasses import dataclass, field
from typing import Literal

from . import hazards

System = Literal["GAM", "DPI", "RIS", "SIL"]
ENCODINGS = {"8859/1": "latin-1", "8859/15": "iso8859-15", "UNICODE UTF-8": "utf-8", "": "cp1252"}


@dataclass(frozen=True)
class Style:
    message: str = "ORM^O01^ORM_O01"
    version: str = "2.5.1"
    newline: str = "\r"
    charset: str = "UNICODE UTF-8"
    placer: System = "DPI"
    is_national: bool = False  # the French teleradiology profile
    priority_in: Literal["ORC-7", "OBR-27", "OBR-5", "TQ1"] = "OBR-27"
    side_in: Literal["label", "OBR-15", "OBR-46", "OBX"] = "label"
    questionnaire: dict[str, str] = field(default_factory=hazards.TICK_BOXES.copy, hash=False)
    creatinine_unit: str = "µmol/L"
    keeps_order_time: bool = False  # ORC-9 remains the time of the prescription
    ris_minutes_slow: int = 0
    ris_control: str = "XO"  # ORC-1 of its scheduling and progress messages
    ris_catalogue: int = 0  # index into Kind.ris_labels
    ris_has_own_codes: bool = False
    ris_uses_capitals: bool = False  # without accents
    ris_drops_zeros: bool = False  # of the patient number
    ris_repeats_questionnaire: bool = False
    lab_codes: Literal["LOINC", "local", "both"] = "LOINC"
    lab_attaches_report: bool = False  # with the national routing flags
    omits_optional_segments: bool = False
    technologists_log_in: bool = True
    serves_one_connection: bool = False  # its listener for reports


STYLES = (
    Style(ris_minutes_slow=7, ris_uses_capitals=True, keeps_order_time=True),
    Style("ORM^O01", "2.3.1", "\n", "", priority_in="ORC-7", side_in="OBR-15", questionnaire=hazards.TERSE,
          creatinine_unit="mg/L", ris_control="SC", ris_catalogue=1, ris_has_own_codes=True,
          ris_uses_capitals=True, ris_drops_zeros=True, ris_minutes_slow=60, lab_codes="local",
          omits_optional_segments=True, technologists_log_in=False, serves_one_connection=True),
    Style("OMI^O23^OMI_O23", newline="\r\n", placer="RIS", priority_in="TQ1", side_in="OBR-46",
          creatinine_unit="mg/dL", ris_control="SC", lab_codes="both", technologists_log_in=False),
    Style(placer="RIS", is_national=True, side_in="OBX", questionnaire=hazards.NATIONAL,
          lab_attaches_report=True),
    Style("OMG^O19^OMG_O19", "2.5", charset="8859/15", priority_in="TQ1", questionnaire=hazards.FREE_TEXT,
          ris_catalogue=2, ris_minutes_slow=-4, lab_attaches_report=True, technologists_log_in=False),
    Style(charset="8859/1", priority_in="OBR-5", side_in="OBX", questionnaire=hazards.FREE_TEXT,
          creatinine_unit="mg/L", keeps_order_time=True, ris_catalogue=1, ris_has_own_codes=True,
          ris_uses_capitals=True, ris_repeats_questionnaire=True, ris_minutes_slow=2, lab_codes="local"),
)

"""A story as HL7 segments, in the style of one of its hospital's systems."""
import unicodedata
import zlib
from dataclasses import dataclass
from datetime import timedelta

from . import hazards
from .messages import segment
from .stories import SIDES, Story
from .styles import Style, System

PRIORITIES = {"p0": "S", "p1": "A", "p2": "R", "p3": "R"}
SNOMED_SIDES = {"left": "7771000^gauche^SCT", "right": "24028007^droit^SCT"}
NATIONAL_ACTS = {"CA": "ANNULATION_DEMANDE", "SR": "COMPLEMENT_POST_ACTE"}
EMERGENCY, IMAGING, WARD = "2010^BOX4", "3300^SCAN", "2040^112^P"
ADMISSION_MINUTE = -35


def capitals(text: str) -> str:
    return "".join(letter.upper() if letter.isascii() else letter
                   for letter in unicodedata.normalize("NFD", text) if not unicodedata.combining(letter))


@dataclass(frozen=True)
class Writer:
    story: Story
    system: System
    minute: int  # since the order, by a correct clock

    @property
    def style(self) -> Style:
        return self.story.hospital.style

    @property
    def is_copy(self) -> bool:
        """The system holds a reduced copy of another system's order."""
        return self.system == "RIS" != self.style.placer

    @property
    def is_national(self) -> bool:
        return self.style.is_national and self.system in ("DPI", "RIS")

    @property
    def now(self) -> str:
        return self.time(self.minute - (self.style.ris_minutes_slow if self.is_copy else 0))

    def time(self, minute: int) -> str:
        return f"{self.story.at + timedelta(minutes=minute):%Y%m%d%H%M%S}"

    def text(self, text: str) -> str:
        return capitals(text) if self.is_copy and self.style.ris_uses_capitals else text

    def header(self, message_type: str, control_id: str) -> str:
        version = "2.5^FRA^2.10" if self.system == "GAM" else self.style.version
        profile = "|||1.0^CISIS_TLR_HL7_V2" if self.is_national else ""
        return (f"MSH|^~\\&|{self.system}|{self.story.hospital.facility}|VIGIE|GARDE|{self.now}||"
                f"{message_type}|{control_id}|P|{version}|||||FRA|{self.style.charset}{profile}")

    # The patient and the stay.

    def identifier(self, number: str, kind: str) -> str:
        hospital = self.story.hospital
        oid = "" if self.is_copy else f"&1.2.250.1.999.1.{hospital.finess}&ISO"
        return f"{number}^^^{hospital.facility}{oid}^{kind}"

    def doctor(self) -> str:
        doctor = self.story.requester
        if self.is_copy:
            return self.text(f"U{doctor.rpps[-3:]}^{doctor.family}^{doctor.given}")
        return f"{doctor.rpps}^{doctor.family}^{doctor.given}^^^DR^^^RPPS&1.2.250.1.71.4.2.1&ISO^D^^^RPPS"

    def address(self) -> str:
        return self.text(f"{self.story.patient.street}^Bâtiment C^VALCLAIR^^99120^FRA^H")

    def pid(self) -> str:
        patient = self.story.patient
        title = "Mme" if patient.sex == "F" else "M."
        names = f"{patient.birth_family}^{patient.given}^{patient.given} Dominique^^{title}^^L"
        if patient.family != patient.birth_family:
            names = f"{patient.family}^{patient.given}^^^{title}^^D~{names}"
        fields = {1: "1", 5: self.text(names), 7: f"{patient.birth:%Y%m%d}", 8: patient.sex,
                  11: self.address(), 18: self.identifier(self.story.visit, "AN")}
        if self.is_copy:
            number = patient.number.lstrip("0") if self.style.ris_drops_zeros else patient.number
            return segment("PID", fields | {3: self.identifier(number, "PI"), 13: "0639980142"})
        ins = f"{patient.ins}^^^ASIP-SANTE-INS-NIR&1.2.250.1.213.1.4.8&ISO^INS"
        return segment("PID", fields | {
            3: ins if self.is_national else f"{self.identifier(patient.number, 'PI')}~{ins}",
            11: self.address() + "~^^MONTFAUX^^99300^FRA^BDL^^99217",
            13: "^PRN^CP^^^^^^^^^+33639980142~^NET^Internet^patient@example.org", 15: "FR", 16: "M",
            23: "MONTFAUX", 26: "FRA^France^ISO3166", 30: "N", 31: "N", 32: "VALI", 33: self.now})

    def pv1(self, place: str = EMERGENCY, is_discharged: bool = False) -> str:
        story = self.story
        patient_class = "I" if place == WARD else "O" if story.case.urgency == "p3" else "E"
        fields = {1: "1", 2: patient_class, 3: place, 7: self.doctor(),
                  19: self.identifier(story.visit, "VN")}
        if not self.is_copy:
            fields |= {4: "U", 6: "" if place == EMERGENCY else EMERGENCY, 10: "211", 14: "8", 16: "N",
                       17: self.doctor(), 21: "03" if place == WARD else "10", 22: "N", 41: "N",
                       44: self.time(ADMISSION_MINUTE), 51: "V"}
        return segment("PV1", fields | ({36: "8", 41: "D", 45: self.now} if is_discharged else {}))

    def stay(self, place: str = EMERGENCY, is_discharged: bool = False, action: str = "INSERT") -> list[str]:
        """What follows PID in the French PAM profile."""
        if self.style.omits_optional_segments:
            return [self.pv1(place, is_discharged)]
        story, facility = self.story, self.story.hospital.facility
        unit = f"{'UHCD' if place == WARD else 'Accueil des urgences'}^^^^^{facility}^UF^^^{place[:4]}"
        return [
            segment("PD1", {2: "F", 12: "N"}),
            "ROL||UC|ODRP|99900020019^CASTAN^Odile^^^DR^^^RPPS&1.2.250.1.71.4.2.1&ISO^D^^^RPPS",
            segment("NK1", {1: "1", 2: f"{story.patient.family}^Claude^^^^^D", 3: "SIB^Frère ou soeur",
                            4: self.address(), 5: "^PRN^CP^^^^^^^^^0639980177", 7: "C^Personne à prévenir"}),
            self.pv1(place, is_discharged),
            segment("PV2", {7: "MO", 9: self.time(1440) if place == WARD else "", 22: "N", 36: "N",
                            38: "3" if place == EMERGENCY else "0",
                            12: "Hospitalisation de courte durée" if place == WARD else ""}),
            f"ZBE|{story.visit}{place[:4]}^{facility}|{self.now}||{action}|N||{unit}|{unit}|MH",
            f"ZFA|ACTIF|20220314||Y|{self.time(ADMISSION_MINUTE)}|N",
            "ZFP|1|54",
            f"ZFV|{story.hospital.finess}^{self.time(-80)}|{'3' if is_discharged else ''}||||"
            + self.address(),
            f"ZFM|8|{'8' if is_discharged else ''}|5",
            "ZFD|||Y|N|CV|20240517|PA|20330902"]

    def insurance(self) -> list[str]:
        patient = self.story.patient
        return [segment("IN1", {1: "1", 2: "AMO", 3: "019990000", 4: "CPAM DE VALCLAIR", 12: "20240101",
                                16: f"{patient.family}^{patient.given}", 19: self.address(),
                                49: patient.ins})]

    # Clinical facts.

    def dated(self, line: str, minute: int) -> str:
        if not line.startswith("OBX"):
            return self.text(line)
        return segment("OBX", dict(enumerate(self.text(line).split("|"))) | {11: "F", 14: self.time(minute)})

    def known_hazards(self) -> list[str]:
        return [self.dated(hazard.segment, ADMISSION_MINUTE) for hazard in self.story.patient.hazards]

    def questionnaire(self, without: str) -> list[str]:
        """@param without A kind of hazard that the message reports, and so does not deny."""
        story, patient = self.story, self.story.patient
        if self.is_copy and not self.style.ris_repeats_questionnaire:
            return []
        answers = self.style.questionnaire | {
            "renal": hazards.creatinine(story.creatinine, self.style.creatinine_unit),
            "weight": f"OBX|#|NM|29463-7^Poids^LN||{patient.weight}|kg",
            "access": "OBX|#|ST|VVP^Voie veineuse en place^L||Oui"}
        omitted = {without, *(hazard.kind for hazard in patient.hazards)}
        if patient.sex == "M" or story.at.year - patient.birth.year > 52:
            omitted.add("pregnancy")
        return self.known_hazards() + [self.dated(line, -10) for kind, line in answers.items()
                                       if kind not in omitted]

    # The order.

    def procedure(self) -> str:
        kind, style = self.story.kind, self.style
        side = SIDES[self.story.side] if style.side_in == "label" or self.is_copy else ""
        label = kind.ris_labels[style.ris_catalogue] if self.is_copy else kind.label
        if self.is_copy and style.ris_has_own_codes:
            side = side[:1]
        label = self.text(" ".join(label.format(side=side).split()))
        if self.system == "RIS" and not style.ris_has_own_codes:
            return f"{kind.ccam}^{label}^CCAM"
        return f"{kind.modality}{zlib.crc32(label.encode()) % 10000:04}^{label}^99{self.system}"

    def order(self, control: str, status: str, result: str) -> list[str]:
        """ORC, TQ1 and OBR. @param status ORC-5. @param result OBR-25."""
        story, style = self.story, self.style
        placer, priority = f"{story.order}^{style.placer}", PRIORITIES[story.urgency]
        start = self.time(15 if status else 0)
        timing = {style.priority_in: f"1^^^{start}^^{priority}"}
        orc = {1: control, 2: placer, 5: status, 7: timing.get("ORC-7", ""), 12: self.doctor(),
               9: self.time(0) if style.keeps_order_time and not self.is_copy else self.now}
        obr = {1: "1", 2: placer, 4: self.procedure(), 5: priority if style.priority_in == "OBR-5" else "",
               13: self.text(story.indication), 16: self.doctor(), 24: story.kind.modality, 25: result,
               27: timing.get("OBR-27", ""), 30: "BRANCARD" if self.is_copy else "CART"}
        if not self.is_copy:
            orc |= {10: "inf204^JOLY^Maud", 13: "2010", 14: f"^WPN^PH^^^^^^^^^{story.phone}",
                    17: "2010^Accueil des urgences",
                    21: f"{story.hospital.name}^^^^^FINESS&1.2.250.1.71.4.2.2&ISO^FINEG^^^"
                        + story.hospital.finess}
        if self.is_national:
            act = NATIONAL_ACTS.get(control, "TRANSMISSION_DEMANDE")
            obr |= {4: f"{act}^^TLR_OBR_PROCEDURE", 24: "", 30: ""}
        elif self.system == "RIS":
            orc[3] = obr[3] = f"F{story.order}^RIS"
            obr |= {7: self.now if status in ("IP", "CM") else "", 18: story.accession, 19: "P" + story.order,
                    20: "S" + story.order, 21: "SALLE2", 34: "M17&RIVIERE&Tom" if status else "", 36: start}
        if story.side:
            obr |= {"OBR-15": {15: f"^^^^{story.side[0].upper()}"},
                    "OBR-46": {46: SNOMED_SIDES[story.side]}}.get(style.side_in, {})
        tq1 = [segment("TQ1", {1: "1", 7: start, 9: priority})] if style.priority_in == "TQ1" else []
        return [segment("ORC", orc), *tq1, segment("OBR", obr)]

    def act(self, is_done: bool) -> list[str]:
        """The observations that describe the exam."""
        story, kind = self.story, self.story.kind
        if not self.is_national:
            has_side = story.side and self.style.side_in == "OBX"
            return [self.dated(f"OBX|#|ST|LAT^Latéralité^L||{SIDES[story.side]}", 0)] if has_side else []
        values = [("MODALITE_IMAGERIE", "", f"{kind.modality}^^DCM"),
                  ("REGION_ANATOMIQUE", "1.1", f"{kind.anatomy}^SCT")]
        if story.side:
            values.append(("REGION_ANATOMIQUE", "1.2", SNOMED_SIDES[story.side]))
        if is_done:
            values.append(("CODE_ACTE_IMAGERIE", "", self.procedure()))
        if is_done and kind.is_injected:
            values.append(("PRODUIT_ADMINISTRE", "1.1", "V08AB11^iobitridol^ATC"))
        return [f"OBX|#|CE|{code}^^TLR_OBSERVATION|{part}|{value}||||||{'F' if is_done else 'O'}"
                for code, part, value in values]

    def study(self, message_type: str) -> list[str]:
        story = self.story
        if message_type.startswith("OMI"):
            return [f"IPC|{story.accession}^^1.2.250.1.999.2^ISO|P{story.order}|{story.study}|S{story.order}|"
                    + story.kind.modality]
        return [f"ZDS|{story.study}^RIS^Application^DICOM"] if self.is_copy else []

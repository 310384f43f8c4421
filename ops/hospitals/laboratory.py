"""Blood tests of an emergency department, as its laboratory reports them. The shares are estimates."""
import base64
import random
from dataclasses import dataclass

from .segments import Writer
from .stories import Story
from .traffic import Message, assemble


@dataclass(frozen=True)
class Analyte:
    loinc: str  # empty if the laboratory has not mapped it
    code: str
    name: str
    unit: str
    low: float
    high: float
    abnormal: float  # a usual value outside that range
    share: float = 1.0  # of the emergency patients who have such a value

    def segment(self, story: Story, value: float, is_critical: bool = False) -> str:
        national, local = f"{self.loinc}^{self.name}^LN", f"{self.code}^{self.name}^L"
        codes = {"LOINC": national, "local": local, "both": f"{self.code}^{self.code}^L^{national}"}
        flag = "L" if value < self.low else "H" if value > self.high else "N"
        return (f"OBX|#|NM|{codes[story.hospital.style.lab_codes] if self.loinc else local}||{value:.1f}|"
                f"{self.unit}|{self.low:g}-{self.high:g}|{flag * (1 + is_critical)}")


HAEMOGLOBIN = Analyte("718-7", "HGB", "Hémoglobine", "g/dL", 12, 17, 10.4, 0.25)
POTASSIUM = Analyte("2823-3", "POT", "Potassium plasmatique", "mmol/L", 3.5, 5, 3.1, 0.12)
LACTATE = Analyte("2524-7", "LACV", "Lactates veineux", "mmol/L", 0.5, 2, 2.9, 0.15)
PANEL = (
    HAEMOGLOBIN, POTASSIUM, LACTATE,
    Analyte("6690-2", "LEU", "Leucocytes", "G/L", 4, 10, 13.6, 0.4),
    Analyte("751-8", "NEU", "Polynucléaires neutrophiles", "G/L", 1.5, 7, 10.2, 0.4),
    Analyte("777-3", "PLT", "Numération plaquettaire", "G/L", 150, 400, 121, 0.1),
    Analyte("2951-2", "SOD", "Sodium", "mmol/L", 135, 145, 131, 0.15),
    Analyte("22664-7", "URE", "Urée", "mmol/L", 2.5, 7.5, 9.8, 0.2),
    Analyte("14749-6", "GLY", "Glycémie", "mmol/L", 3.9, 6.1, 8.3, 0.35),
    Analyte("1988-5", "CRP", "Protéine C-réactive", "mg/L", 0, 5, 64, 0.5),
    Analyte("5894-1", "TP", "Taux de prothrombine", "%", 70, 100, 54, 0.12),
    Analyte("67151-1", "TNT", "Troponine T hypersensible", "ng/L", 0, 14, 31, 0.15))
CRITICAL_VALUES = ((HAEMOGLOBIN, 6.3), (POTASSIUM, 6.6), (LACTATE, 7.2))
FILTRATION = Analyte("62238-1", "CKD", "DFG estimé (CKD-EPI)", "mL/min/1.73m2", 90, 140, 54)
#: Only the laboratory knows what these names mean.
OBSCURE = (Analyte("", "X41", "IG% auto", "%", 0, 0.5, 1.8), Analyte("", "X77", "Cell. LUC", "%", 0, 4, 6))
ROUTING_FLAGS = {"DESTDMP^Envoi au dossier partagé": "Y", "MASQUE_PS^Masquage aux soignants": "N",
                 "INVISIBLE_PATIENT^Masquage au patient": "N", "DESTMSSANTEPS^Envoi par messagerie": "Y"}


def panel(story: Story, rng: random.Random) -> list[str]:
    lines = [one.segment(story, one.abnormal if rng.random() < one.share else rng.uniform(one.low, one.high))
             for one in PANEL]
    if rng.random() < 0.2:
        lines.append("OBX|#|ST|GS^Groupe sanguin ABO-RhD^L||" + rng.choice(("A positif", "O négatif", "B+")))
    if rng.random() < 0.3:
        lines.append("NTE|#|L|" + rng.choice(("Résultats validés biologiquement", "Tube hémolysé")))
    return lines


def document(title: str, rng: random.Random) -> str:
    """@param title OBX-3."""
    content = base64.b64encode(b"%PDF-1.4\n" + rng.randbytes(15000)).decode()
    return f"OBX|#|ED|{title}||^application^pdf^Base64^{content}"


def result_message(story: Story, minute: int, results: list[str]) -> Message:
    writer = Writer(story, "SIL", minute)
    number = f"B{story.order}{minute}^SIL"
    optional = [] if writer.style.omits_optional_segments else [writer.pv1(), f"ORC|SC||{number}"]
    if writer.style.lab_attaches_report:
        results = [*results, document("11502-2^Résultats de biologie^LN", random.Random(number)),
                   *(f"OBX|#|CE|{flag}^MetaDMPMSS||{value}^^expandedYes-NoIndicator"
                     for flag, value in ROUTING_FLAGS.items())]
    return assemble(writer, "ORU^R01^ORU_R01", "SIL results", [
        writer.pid(), *optional, f"OBR|1||{number}|URG^Bilan d'urgence^L|||{writer.now}",
        *(writer.dated(line, minute) for line in results)])

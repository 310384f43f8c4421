"""Hazards and their absence, as hospitals write them. Model-written.

In a segment, `#` stands for its sequence number. The sender adds the status and time of an OBX.
"""
from dataclasses import dataclass


@dataclass(frozen=True)
class Hazard:
    kind: str  # allergy, implant, pregnancy, renal or isolation
    segment: str


def worded(kind: str, *segments: str) -> tuple[Hazard, ...]:
    return tuple(Hazard(kind, segment) for segment in segments)


CONTRAST_ALLERGIES = worded(
    "allergy",
    "AL1|#|DA|V08AB10^Ioméprol^ATC|SV|Choc anaphylactique",
    "AL1|#|MA|^Produits de contraste iodés|MO|Urticaire géante, sans signe respiratoire",
    "IAM|#|DA|^XENETIX|SV|Oedème de Quincke|A",
    "OBX|#|CE|ALPCI^Allergie aux produits de contraste iodés^L||Y^Oui^HL70136",
    "OBX|#|ST|ALG^Allergies^L||Pas d'allergie alimentaire, mais bronchospasme après Omnipaque",
    "OBX|#|ST|RPC^Réaction antérieure à un produit de contraste^L||OUI")
IMPLANTS = worded(
    "implant",
    "OBX|#|CE|STIM^Stimulateur cardiaque^L||Y^Oui^HL70136",
    "OBX|#|ST|DMI^Dispositif médical implanté^L||Défibrillateur non compatible IRM",
    "OBX|#|ST|PM^Porteur de pace-maker^L||O",
    "OBX|#|ST|CIIRM^Contre-indication à l'IRM^L||Implant cochléaire")
PREGNANCIES = worded(
    "pregnancy",
    "OBX|#|CE|82810-3^Statut de grossesse^LN||77386006^Enceinte^SCT",
    "OBX|#|ST|GRO^Grossesse^L||en cours, 11 SA",
    "OBX|#|ST|ENC^Patiente enceinte ?^L||OUI")
RENAL_FAILURES = worded(
    "renal",
    "OBX|#|NM|14682-9^Créatinine^LN||386|µmol/L|45-104|HH",
    "OBX|#|NM|CREA^Créatininémie^L||41,5|mg/L",
    "OBX|#|NM|2160-0^Créatinine sérique^LN||3.9|mg/dL",
    "OBX|#|SN|62238-1^DFG estimé (CKD-EPI)^LN||<^15|mL/min/1.73m2")
ISOLATIONS = worded(
    "isolation",
    "OBX|#|CE|ISO^Isolement^L||Y^Oui^HL70136",
    "OBX|#|ST|PCH^Précautions complémentaires^L||Air : suspicion de tuberculose")
#: Known from the admission on. They rule out no protocol.
LONG_KNOWN = worded("allergy", "AL1|#|DA|J01CA04^Amoxicilline^ATC|MO|Éruption cutanée",
                    "AL1|#|MA|^Latex|MI|Eczéma de contact")

#: The questionnaires of a patient without any hazard.
TICK_BOXES = {
    "allergy": "OBX|#|CE|ALPCI^Allergie aux produits de contraste iodés^L||N^Non^HL70136",
    "implant": "OBX|#|CE|STIM^Stimulateur cardiaque^L||N^Non^HL70136",
    "pregnancy": "OBX|#|CE|82810-3^Statut de grossesse^LN||60001007^Non enceinte^SCT",
    "isolation": "OBX|#|CE|ISO^Isolement^L||N^Non^HL70136"}
FREE_TEXT = {
    "allergy": "OBX|#|ST|ALG^Allergies^L||Aucune connue à ce jour",
    "implant": "OBX|#|ST|DMI^Dispositif médical implanté^L||néant",
    "pregnancy": "OBX|#|ST|GRO^Grossesse^L||exclue, bêta-hCG négatifs",
    "isolation": "OBX|#|ST|PCH^Précautions complémentaires^L||RAS"}
TERSE = {
    "allergy": "AL1|#|MA|^PAS D'ALLERGIE CONNUE",
    "implant": "OBX|#|ST|PM^Porteur de pace-maker^L||N",
    "pregnancy": "OBX|#|ST|ENC^Patiente enceinte ?^L||NON"}
NATIONAL = {"pregnancy": "OBX|#|CE|82810-3^Statut de grossesse^LN||N^^expandedYes-NoIndicator"}


def creatinine(micromoles: int, unit: str) -> str:
    return {"µmol/L": f"OBX|#|NM|14682-9^Créatinine^LN||{micromoles}|µmol/L|45-104|N",
            "mg/L": f"OBX|#|NM|CREA^Créatininémie^L||{micromoles / 8.84:.1f}|mg/L".replace(".", ","),
            "mg/dL": f"OBX|#|NM|2160-0^Créatinine sérique^LN||{micromoles / 88.4:.2f}|mg/dL"}[unit]

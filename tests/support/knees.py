"""Exams that have a side, and the changes of their orders that make a text outdated."""
import dataclasses

from hospitals import messages

from .ris import Ris
from .staff import Staff

LEFT, RIGHT = "Fracture du plateau tibial gauche.", "Fracture du plateau tibial droit."


def scanned_left_knee(ris: Ris, staff: Staff, name: str = "GENET") -> str:
    exam = str(ris.order("TDM genou gauche", "Chute de ski", name=name + "^Paul", stay="S1"))
    staff.regulate(exam, "MEMBRE-TDM v1", "p2")
    ris.complete_scan(exam)
    return exam


def change_to_right_knee(ris: Ris, exam: str) -> None:
    ris.change(exam, procedure="TDM genou droit")


def move_to_other_patient(ris: Ris, exam: str, name: str) -> None:
    before = ris.orders[exam]
    after = dataclasses.replace(before, patient="P900", name=name + "^Anne", age=31, sex="F")
    ris.orders[exam] = after
    ris.send(messages.message("ADT^A44", messages.patient(after.patient, after.pid()),
                              f"MRG|{before.patient}^^^CHGAP^PI||{before.stay}"))

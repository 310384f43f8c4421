"""Urgent exams that a person has left unfinished."""
from drill import At, Drill, Types
from scene import Scene, accept, exam, hospital_listens, protocol, ready
from stage import OFFICE, Stage

LIST = At(OFFICE, "vigie exams due")
DUTY_PHONE = ("duty-head-phone",)


def shorten_waits(stage: Stage) -> None:
    stage.edit("directory.toml", ("target_p0 = .*", 'target_p0 = "1 min"'),
               (r"(?m)^(task|no_images|hold_reminder|critical_ack) = .*", r'\1 = "10 s"'))


def scan_does_not_start(stage: Stage) -> dict[str, str]:
    """A p0 has its protocol, and the hospital does not scan."""
    found = exam(stage, "S1", "-e", "ch-gap")
    protocol(stage, found, "p0")
    return {"N": found, "ATTENTE": "debut", "MINUTES": "30"}


def hold_is_forgotten(stage: Stage) -> dict[str, str]:
    """A regulator holds a p0 after its protocol, and does not phone the hospital."""
    found = exam(stage, "H1", "-e", "ch-gap")
    protocol(stage, found, "p0")
    stage.desk("201", "regulate").type(f"attente {found} créatinine")
    return {"N": found, "A_QUI": "manipulateur"}


def critical_result_is_unseen(stage: Stage) -> dict[str, str]:
    """A p2 has a critical result, which the hospital's system files and nobody reads."""
    found, reader = ready(stage, "C1", "p2")["LYS-001Q"], stage.desk("101", "read")
    accept(reader, found)
    reader.type("critique Hématome extradural")
    reader.hears("signed", exam=found)
    return {"N": found, "A_QUI": "urgentiste", "TEXTE": "hématome"}


def reader_is_called_away(stage: Stage) -> dict[str, str]:
    """A reader accepts a p0, stays logged in, and writes nothing."""
    found = ready(stage, "L1", "p0")["LYS-001Q"]
    accept(stage.desk("101", "read"), found)
    return {"N": found}


OVERDUE = Scene("overdue", ("lyon",), ((
    Drill("VigieScanWaits", scan_does_not_start, (
        LIST, Types("201", "vigie regulate", "differer N ATTENTE MINUTES MOTIF")),
        grows=20, calls=DUTY_PHONE),
    Drill("VigieCallWaits", hold_is_forgotten, (LIST, Types("201", "vigie regulate", "transmis N A_QUI")),
          grows=15, calls=DUTY_PHONE),
    Drill("VigieTaskWaits", hold_is_forgotten, (LIST, Types("201", "vigie regulate", "abandonner N MOTIF")),
          grows=20, calls=DUTY_PHONE),
    Drill("VigieCriticalWaits", critical_result_is_unseen, (
        LIST, Types("401", "vigie duty", "dire N A_QUI TEXTE")), grows=15, calls=DUTY_PHONE)), (
    Drill("VigieReadingWaits", reader_is_called_away, (LIST, Types("401", "vigie duty", "retirer N MOTIF")),
          grows=75, calls=DUTY_PHONE),)),
    shorten_waits, hospital_listens)

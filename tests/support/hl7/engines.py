"""An AI engine: its entry in the directory, its feed and its results."""
from hospitals import messages

ENGINE = """
[[engine]]
name = "triage"
raises_per_hour = 9
finding = [{ code = "haemorrhage", ceiling = "p1" }]
"""
ENGINE_FEED = """
[[feed]]
name = "triage"
establishments = ["ch-gap"]
listen = "127.0.0.1:{port}"
engine = "{engine}"
[[feed.finding]]
code = "bleed"
finding = "haemorrhage"
positive = ["YES"]
negative = ["NO"]
"""


def engine_message(control_id, hospital, *segments):
    header = {3: "TRIAGE", 4: "", 6: hospital, 10: control_id, 12: "2.5", 18: ""}
    return messages.message("ORU^R01", *segments, msh=header).encode()


def result(accession, value, patient=None, birth="19710305"):
    """MSH-10 is the accession number, so it repeats."""
    return engine_message(accession, "CHGAP", f"PID||P{patient or accession}|||ROUX^Anais||{birth}|F",
                          f"OBR|1|{accession}", f"OBX|1|ST|bleed^^L||{value}||||||F")

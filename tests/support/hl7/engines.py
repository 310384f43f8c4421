"""TODO"""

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


def result(accession, value, patient=None, birth="19710305"):
    """MSH-10 is the accession number, so it repeats."""
    return "\r".join((rf"MSH|^~\&|TRIAGE||VIGIE|CHGAP|||ORU^R01|{accession}|P|2.5",
                      f"PID||P{patient or accession}|||ROUX^Anais||{birth}|F", f"OBR|1|{accession}",
                      f"OBX|1|ST|bleed^^L||{value}||||||F", "")).encode()

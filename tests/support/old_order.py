"""TODO"""


def order(number, control="M-", place="XYZ_RADIOLOGY", kind="NW", end="\r"):
    control += number
    return end.join([
        rf"MSH|^~\&|RIS|{place}|VIGIE|GARDE|20260101||ORM^O01|{control}|P|2.5.1||||||UNICODE UTF-8",
        "PID|1||123^^^X^PI||DUPONT^Zoé^^^^^L", "PV1|1|E", f"ORC|{kind}|{number}",
        f"OBR|1|{number}||TDM^TDM crâne^L" + "|" * 20 + "CT", ""])


def framed(*messages):
    return b"".join(b"\x0b" + m.encode() + b"\x1c\x0d" for m in messages)

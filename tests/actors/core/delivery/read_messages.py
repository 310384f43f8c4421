#!/usr/bin/python3
"""read_messages.py DIR: reads each DIR/NAME.hl7 with Debian's python3-hl7, as a hospital's programmer
would. DIR/NAME.want says what is in it: SEGMENT.FIELD=value, and text=, with \\n between lines, of the last
OBX segments that carry it. DIR/NAME.text, where it exists, is the exact text of those segments and of the CDA
document. Says what differs, and ends with 1 then."""
import base64
import glob
import os
import sys
from xml.etree import ElementTree

import hl7

ENCODINGS = {"": "utf-8", "UNICODE UTF-8": "utf-8", "8859/1": "latin-1", "8859/15": "iso8859-15",
             "ASCII": "ascii"}


def values_of(message, *types):
    return [str(segment[5]) for segment in message if str(segment[0]) == "OBX" and str(segment[2]) in types]


def text_of(message):
    lines = ["" if value == '""' else message.unescape(value) for value in values_of(message, "FT", "TX")]
    return "\n".join(lines).replace("\r", "\n")


def documents_of(message):
    for value in values_of(message, "ED"):
        body = ElementTree.fromstring(base64.b64decode(value.split("^")[4])).find(".//{*}nonXMLBody/{*}text")
        yield base64.b64decode(body.text or "").decode()


def differences_from_text(path, message):
    if not os.path.exists(path):
        return []
    with open(path, encoding="utf-8", newline="") as file:
        text = file.read()
    return [f"{path}: {got!r}, not {text!r}" for got in (text_of(message), *documents_of(message))
            if got != text]


def main():
    failures, count = 0, 0
    for path in sorted(glob.glob(sys.argv[1] + "/*.hl7")):
        with open(path, "rb") as file:
            data = file.read()
        header = hl7.parse(data.decode("latin-1")).segment("MSH")
        named = str(header[18]) if len(header) > 18 else ""
        message = hl7.parse(data.decode(ENCODINGS[named]))
        with open(path[:-3] + "want", encoding="utf-8") as file:
            wanted = dict(line.rstrip("\n").split("=", 1) for line in file)
        for place, value in wanted.items():
            segment, _, field = place.partition(".")
            got = str(message.segment(segment)[int(field)]) if field else text_of(message)
            if got != value.replace("\\n", "\n"):
                failures += 1
                print(f"{path}: {place} is {got!r}, not {value!r}")
        for difference in differences_from_text(path[:-3] + "text", message):
            failures += 1
            print(difference)
        count += 1
    print(f"{count} messages read")
    return 1 if failures or not count else 0


if __name__ == "__main__":
    sys.exit(main())

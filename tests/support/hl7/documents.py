"""Reads the CDA and the PDF that a hospital receives.

With VIGIE_CDA_SCHEMA=FOLDER, which holds the ANS's CDA_extended.xsd, each CDA is also validated.
With VIGIE_DOCUMENTS=FOLDER, the documents are kept there.
"""
import base64
import os
import subprocess
import warnings
from pathlib import Path
from xml.etree import ElementTree

from support.hl7.reports import TIMEOUT, observations

NAMESPACES = {"": "urn:hl7-org:v3"}


def run(*command, data):
    return subprocess.run(command, input=data, capture_output=True, check=True, timeout=TIMEOUT).stdout


def pages_of(pdf):
    """The text of each page, on one line."""
    pages = run("pdftotext", "-raw", "-", "-", data=pdf).decode().split("\f")[:-1]
    return [" ".join(page.split()) for page in pages]


def keep(name, data):
    if os.environ.get("VIGIE_DOCUMENTS"):
        Path(os.environ["VIGIE_DOCUMENTS"], name).write_bytes(data)


def document_of(message, name):
    """@param name For keep(). @return The message's CDA, and its body."""
    (document,) = observations(message, "ED")
    xml = base64.b64decode(str(document[5]).rpartition("^")[2])
    keep(name, xml)
    if folder := os.environ.get("VIGIE_CDA_SCHEMA"):
        run("xmllint", "--noout", "--nonet", "--schema", f"{folder}/CDA_extended.xsd", "-", data=xml)
    else:  # pytest would report the whole case as skipped if a subtest were
        warnings.warn("VIGIE_CDA_SCHEMA is not set: the CDA is not validated against its schema")
    cda = ElementTree.fromstring(xml)
    return cda, base64.b64decode(cda.find("component/nonXMLBody/text", NAMESPACES).text)

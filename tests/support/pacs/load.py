"""Fills an Orthanc with other patients' studies, and reads from its log how often it was searched."""
import datetime
import io
import re
import zipfile
from pathlib import Path

from federation import phantom
from federation.orthanc import Orthanc

STUDIES_PER_UPLOAD = 250
PLACEHOLDER = "987654321"
SEARCH_LINES = {"qido": r"\(http\) GET /dicom-web/", "cfind": "C-Find request at level"}


def fill(orthanc: Orthanc, count: int, issuers: list[str], age_days: int = 1) -> None:
    """Radiographs, each of another patient. Patching one file is much faster than pydicom."""
    def template(issuer: str) -> bytes:
        study = phantom.Study("X" + PLACEHOLDER, "Y" + PLACEHOLDER, "TIERS^Marc", "19710809", issuer, "M",
                              "2.25." + PLACEHOLDER, datetime.datetime.now() - datetime.timedelta(age_days))
        data = phantom.instance(study, 1, 1, phantom.uid.ComputedRadiographyImageStorage, "CR")
        data.SeriesInstanceUID, data.SOPInstanceUID = study.uid + ".1", study.uid + ".1.1"
        file = io.BytesIO()
        data.save_as(file, write_like_original=False)
        return file.getvalue()
    templates = [template(issuer) for issuer in issuers]
    for first in range(0, count, STUDIES_PER_UPLOAD):
        upload = io.BytesIO()
        with zipfile.ZipFile(upload, "w") as archive:
            for number in range(first, min(count, first + STUDIES_PER_UPLOAD)):
                archive.writestr(f"{number}.dcm", templates[number % len(templates)].replace(
                    PLACEHOLDER.encode(), b"1%08d" % number))
        orthanc.ask("instances", upload.getvalue())
    assert orthanc.ask("statistics")["CountStudies"] == count


def search_times(orthanc: Orthanc, protocol: str) -> list[float]:
    """In seconds. Orthanc must run with --verbose-http and --verbose-dicom."""
    log = Path(orthanc.log).read_text("utf-8", "replace")
    stamps = re.findall(rf"(?m)^I(\d+) (\d+):(\d+):([\d.]+) .*{SEARCH_LINES[protocol]}", log)
    return sorted((day != stamps[0][0]) * 86400 + int(hours) * 3600 + int(minutes) * 60 + float(seconds)
                  for day, hours, minutes, seconds in stamps)

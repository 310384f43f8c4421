"""Fictitious DICOM studies, and a federation with an Orthanc to send them to."""
import tempfile
from dataclasses import replace

from federation import phantom
from federation.orthanc import Orthanc
from support.case import EndToEnd
from support.hl7.engines import ENGINE, ENGINE_FEED
from support.pacs.rig import BIRTH_DATE, NAME, NUMBERS, Service


def new_study(**more):
    number = next(NUMBERS)
    return replace(phantom.Study(f"ACC{number:04}", f"IPP{number:04}", NAME, BIRTH_DATE, "GAP"), **more)


def write_headers(folder, study, count, series=2, first=1, **tags):
    """CT instances without pixels. @param tags By DICOM keyword; None leaves one out. @return `folder`"""
    tags = {"ImageType": ["ORIGINAL", "PRIMARY", "AXIAL"], "SeriesDescription": "Crâne", **tags}
    for number in range(first, first + count):
        data = phantom.instance(study, series, number, phantom.uid.CTImageStorage, "CT")
        data.update({keyword: value for keyword, value in tags.items() if value is not None})
        for keyword in (keyword for keyword, value in tags.items() if value is None):
            data.pop(keyword, None)
        phantom.save(data, folder)
    return folder


class WithOrthanc(EndToEnd):
    SITES, STALLED = ("lyon",), None

    @classmethod
    def setUpClass(cls):
        cls.service = service = Service(*cls.SITES)
        cls.addClassCleanup(service.end)
        for site in cls.SITES:
            service.edit(f"{site}/site.toml", ("cda = false", "cda = true"))
        service.edit("directory.toml", (r"\Z", ENGINE))
        service.set_rules(images_stalled=cls.STALLED)
        feed = ENGINE_FEED.format(port=service.pacs_port + 4, engine="triage")
        service.write("lyon", service.text("lyon") + feed.replace('"ch-gap"', '"ch-gap", "ch-pau"'))
        cls.orthanc = Orthanc(service, service.pacs_port)
        cls.orthanc.start("--verbose-http")
        service.listen()
        service.begin(cls.orthanc.viewer)

    def folder(self):
        return tempfile.mkdtemp(dir=self.service.folder)

    def send(self, study, series=2, slices=2, **tags):
        self.orthanc.store(write_headers(self.folder(), study, slices, series, **tags))

    def order(self, study, **more):
        return self.service.order(study.accession, study.patient_number, **more)

"""Generates DICOM files of a head CT: ellipsoids in Hounsfield units, with or without a bleed."""
import datetime
import os
from dataclasses import dataclass, field
from typing import Any

import numpy  # python3-numpy
from pydicom import uid  # python3-pydicom
from pydicom.dataset import Dataset, FileMetaDataset

FIELD_MM, HEIGHT_MM = 220.0, 72.0
LOWEST_MM = -4  # viewers open at the first slice, so that one shows the bleed
AIR, SCALP, BONE, FLUID, GREY, WHITE, OEDEMA, BLOOD = -1000, 35, 1100, 6, 38, 28, 18, 68


@dataclass(frozen=True)
class Study:
    accession: str
    patient_number: str
    name: str  # FAMILY^Given
    birth_date: str
    issuer: str
    sex: str = "F"
    uid: str = field(default_factory=lambda: str(uid.generate_uid(None)))
    at: datetime.datetime = field(default_factory=datetime.datetime.now)


def head(z_mm: float, size: int, has_bleed: bool) -> Any:
    """One axial slice. The patient's left is on the right of the picture, where x is positive."""
    y, x = (numpy.mgrid[:size, :size] - size / 2 + 0.5) * FIELD_MM / size
    angle = numpy.arctan2(y, x)
    units = numpy.full((size, size), float(AIR))

    def radius(centre: tuple[float, float, float], axes: tuple[float, float, float]) -> Any:
        return numpy.sqrt(sum(((at - c) / a) ** 2 for at, c, a in zip((x, y, z_mm), centre, axes)))
    for value, axes in ((SCALP, (77, 96, 84)), (BONE, (73, 92, 80)), (FLUID, (67, 86, 74))):
        units[radius((0, 0, 0), axes) < 1] = value
    brain = radius((0, 0, 0), (65.5, 84.5, 72.5))
    folds = numpy.sin(19 * angle + z_mm / 9 + 2 * numpy.sin(5 * angle))
    units[brain < 1] = GREY
    units[brain < 0.78 + 0.07 * folds] = WHITE
    units[(brain > 0.9) & (brain < 1) & (folds < -0.96)] = FLUID
    units[(brain < 1) & (abs(x) < 0.8) & (abs(y) > 36)] = FLUID
    for side in (-1, 1):
        units[radius((side * (6 + y * y / 90), 0, 4), (5, 31, 20)) < 1] = FLUID
    if has_bleed:
        blood = radius((33, -8, 0), (13, 19, 24)) + 0.08 * numpy.sin(x / 3) * numpy.cos(y / 4)
        units[blood < 1.3] = OEDEMA
        units[blood < 1] = BLOOD
    return units + numpy.random.default_rng(round(abs(z_mm) * 10)).normal(0, 1.6, units.shape)


def instance(study: Study, series: int, number: int, sop_class: str, modality: str) -> Any:
    """What every file of the study has. UIDs follow from the study's, so a series can be sent again."""
    def derived(*parts: int) -> str:
        return str(uid.generate_uid(entropy_srcs=[study.uid, study.patient_number, str(parts)]))
    data: Any = Dataset()
    data.file_meta = FileMetaDataset()
    data.file_meta.TransferSyntaxUID = uid.ExplicitVRLittleEndian
    data.is_little_endian, data.is_implicit_VR = True, False
    data.update({
        "SpecificCharacterSet": "ISO_IR 192", "SOPClassUID": sop_class, "Modality": modality,
        "SOPInstanceUID": derived(series, number), "SeriesInstanceUID": derived(series),
        "FrameOfReferenceUID": derived(), "SeriesNumber": series, "InstanceNumber": number,
        "StudyInstanceUID": study.uid, "StudyID": "1", "AccessionNumber": study.accession,
        "StudyDate": f"{study.at:%Y%m%d}", "StudyTime": f"{study.at:%H%M%S}",
        "StudyDescription": "TDM crâne sans injection", "Manufacturer": "Vigie phantom",
        "PatientName": study.name, "PatientID": study.patient_number, "IssuerOfPatientID": study.issuer,
        "PatientBirthDate": study.birth_date, "PatientSex": study.sex, "ReferringPhysicianName": ""})
    return data


def save(data: Any, folder: str) -> None:
    os.makedirs(folder, exist_ok=True)
    data.save_as(os.path.join(folder, f"{data.SeriesNumber:03}-{data.InstanceNumber:04}.dcm"),
                 write_like_original=False)


def write_series(folder: str, study: Study, series: int = 2, slices: int = 24, size: int = 256, *,
                 kind: str = "AXIAL", has_bleed: bool = True) -> str:
    """@param kind AXIAL or LOCALIZER. @return `folder`"""
    step = HEIGHT_MM / slices
    for number in range(1, slices + 1):
        z_mm = LOWEST_MM + (number - 1) * step
        data = instance(study, series, number, uid.CTImageStorage, "CT")
        data.update({
            "ImageType": ["ORIGINAL", "PRIMARY", kind], "SeriesDescription": f"Crâne {step:.0f} mm",
            "PatientPosition": "HFS", "ImageOrientationPatient": [1, 0, 0, 0, 1, 0],
            "ImagePositionPatient": [-FIELD_MM / 2, -FIELD_MM / 2, f"{z_mm:.2f}"],
            "SliceThickness": f"{step:.2f}", "PixelSpacing": [f"{FIELD_MM / size:.4f}"] * 2,
            "Rows": size, "Columns": size, "SamplesPerPixel": 1, "PhotometricInterpretation": "MONOCHROME2",
            "BitsAllocated": 16, "BitsStored": 16, "HighBit": 15, "PixelRepresentation": 0,
            "RescaleIntercept": -1024, "RescaleSlope": 1, "WindowCenter": 40, "WindowWidth": 80})
        data.add_new("PixelData", "OW", (head(z_mm, size, has_bleed) + 1024).astype("<u2").tobytes())
        save(data, folder)
    return folder

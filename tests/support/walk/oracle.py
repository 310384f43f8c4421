"""The random walk's judge: where each typed marker may appear, and where it must end up.

A marker is private to its author until the author sends it. After that it may be seen by those who may see
its exam. It belongs to one exam for ever; an opinion or a second reading counts as its parent exam.
"""
import json
import re
from dataclasses import dataclass

MARKER = re.compile(r"MK\d{4}Q", re.IGNORECASE)
FORM = "form"  # the subject of a request form: an exam that does not exist yet


@dataclass
class Marker:
    author: str
    exam: str  # FORM or empty: not known until it is first stored
    field: str
    step: int
    station: str
    is_sent: bool = False
    is_report: bool = False  # it was typed into a report, and must not be lost


def markers_in(value):
    return sorted({found.upper() for found in MARKER.findall(json.dumps(value))})


class Oracle:
    """@param on_fault Called with the description of each fault; once at most for a marker."""

    def __init__(self, people, on_fault):
        self.people, self.on_fault = people, on_fault
        self.faulty = set()
        self.markers = {}
        self.exam_of = {}  # by exam number or patient name: the exam, or its parent
        self.hospital_of = {}  # by exam
        self.ordered = set()  # exams that no form of the walk made

    def new_marker(self, *facts):
        name = f"MK{len(self.markers):04d}Q"
        self.markers[name] = Marker(*facts)
        return name

    def know(self, row):
        exam = self.exam_of.get(row["parent"], row["parent"]) or row["exam"]
        self.exam_of[row["exam"]] = exam
        self.hospital_of[exam] = row["establishment"]

    def fault(self, name, what):
        marker = self.markers[name]
        if name not in self.faulty:
            self.faulty.add(name)
            self.on_fault(f"{name}, typed at step {marker.step} by {self.name(marker.author)} into "
                          f"{marker.field!r} of {marker.exam or 'no exam'}, {what}")

    def name(self, person):
        return self.people[person]["name"] if person else "nobody (logged out)"

    def known(self, value):
        """A typing slip can make something that looks like a marker."""
        return [name for name in markers_in(value) if name in self.markers]

    def may_see(self, person, marker):
        if not person:
            return False
        if person == marker.author:
            return True
        who = self.people[person]
        if not marker.is_sent or who["roles"] == ["support"] and (marker.is_report or marker.exam == FORM):
            return False
        own = who.get("establishment")
        return not own or self.hospital_of.get(marker.exam, own) == own

    def check_person(self, name, person, where):
        if not self.may_see(person, self.markers[name]):
            self.fault(name, f"reaches {self.name(person)} in {where}")

    def check_exam(self, name, exam, where, binds=False):
        marker, exam = self.markers[name], self.exam_of.get(exam, exam)
        if not exam or exam == FORM:
            return
        if marker.exam in ("", FORM) and not (marker.exam == FORM and exam in self.ordered):
            if binds:
                marker.exam = exam
        elif marker.exam != exam:
            self.fault(name, f"is under {exam} in {where}")

    def posted(self, person, url, body):
        for name in self.known(body):
            self.check_person(name, person, f"POST {url}")
            self.markers[name].is_sent = True
            exam = json.loads(body).get("exam", "")
            if exam in self.exam_of:
                self.check_exam(name, exam, f"POST {url}", binds=True)

    def check_subjects(self, survey):
        for name, exam, html in survey["shown"]:
            if name in self.markers:
                self.check_exam(name, exam, f"the page: {html}")

    def check_viewer(self, person, survey):
        for name, _, html in survey["shown"]:
            if name in self.markers:
                self.check_person(name, person, f"the page: {html}")
        for name in self.known(survey["stored"]):
            if person != self.markers[name].author:
                self.fault(name, f"is readable in the browser's storage by {self.name(person)}")

    def check_record(self, record):
        for name in self.known(record):
            self.markers[name].is_sent = True  # a reload may have taken the record of its POST
            self.check_exam(name, record["exam"], "its record", binds=True)

    def check_draft(self, person, draft):
        where = f"the draft {draft['exam']} {draft.get('kind', 'report')}"
        for name in self.known(draft["content"]):
            self.check_person(name, person, where)
            if draft["exam"] in self.exam_of:
                self.check_exam(name, draft["exam"], where)

    def lost(self, records, drafts):
        """The markers of reports that are neither in a report nor in a draft of their author."""
        reported = set(markers_in([record["reports"] for record in records]))
        drafted = {person: set(markers_in(own)) for person, own in drafts.items()}
        return [name for name, marker in self.markers.items()
                if marker.is_report and name not in reported and name not in drafted[marker.author]]

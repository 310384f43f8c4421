"""A reading client for Vigie: takes a radiologist's offers and signs their reports. Start with `Reader`.

Connection faults go to the logger "vigie".
"""
from .assignment import Assignment
from .details import Details, Draft, ReadBack
from .errors import AwaitsReview, Changed, Closed, Error, OffDuty, Refused, TakenAway, Unreachable
from .reader import Reader
from .values import Mode, Note, Patient, Receipt, Request, State

__all__ = ["Assignment", "AwaitsReview", "Changed", "Closed", "Details", "Draft", "Error", "Mode", "Note",
           "OffDuty", "Patient", "ReadBack", "Reader", "Receipt", "Refused", "Request", "State", "TakenAway",
           "Unreachable"]

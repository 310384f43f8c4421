"""A reading client for Vigie: takes a radiologist's offers and signs their reports. Start with `Reader`.

Connection faults go to the logger "vigie".
"""
from .assignment import Assignment
from .errors import AwaitsReview, Changed, Closed, Error, OffDuty, Refused, TakenAway, Unreachable
from .reader import Reader
from .values import Mode, Note, Patient, Receipt, Request, State

__all__ = ["Assignment", "AwaitsReview", "Changed", "Closed", "Error", "Mode", "Note", "OffDuty", "Patient",
           "Reader", "Receipt", "Refused", "Request", "State", "TakenAway", "Unreachable"]

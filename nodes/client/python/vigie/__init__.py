"""A reading client for Vigie: takes a radiologist's offers and signs their reports. Start with `Reader`,
and add `Terminal` for a program that reads from standard input.

Connection faults, and texts that have not reached the hospital, go to the logger "vigie".
"""
from .assignment import Assignment
from .details import Details, Draft, OutdatedText, ReadBack
from .errors import (AwaitsReview, Changed, Closed, Error, OffDuty, Refused, SideUnconfirmed, TakenAway,
                     Unreachable)
from .reader import Reader
from .terminal import Terminal, TypedText
from .values import Mode, Note, Patient, Receipt, Request, State

__all__ = ["Assignment", "AwaitsReview", "Changed", "Closed", "Details", "Draft", "Error", "Mode", "Note",
           "OffDuty", "OutdatedText", "Patient", "ReadBack", "Reader", "Receipt", "Refused", "Request",
           "SideUnconfirmed", "State", "TakenAway", "Terminal", "TypedText", "Unreachable"]

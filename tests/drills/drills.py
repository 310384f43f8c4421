"""All drills, by the federation in which they are played. Federations are played side by side."""
from centres import FIVE, LOST, WATCHED
from local_rooms import ALONE, RETURN
from machines import AUDIT, CANARY, DATA, DISKS
from overdue import OVERDUE
from people import LISTENERS, METRICS, HOSPITALS, OFFERS, REQUESTS, URGENT, WAITS

SCENES = (LOST, FIVE, WATCHED, DISKS, CANARY, DATA, LISTENERS, URGENT, REQUESTS, WAITS, METRICS, OFFERS,
          HOSPITALS, AUDIT, ALONE, RETURN, OVERDUE)
#: Alerts that nobody can set off on one machine, and why.
NOT_HERE = {
    **dict.fromkeys(("VigiePacsNotWatched", "VigiePacsSilent", "VigiePacsGatewayFails",
                     "VigiePacsUnknownHospital"), "no PACS here: e2e/pacs_qido checks their metrics"),
    **dict.fromkeys(("VigieBoardDown", "VigieBoardCertificateExpired", "VigiePagingFails",
                     "VigieRemovedCentreRuns"), "ops/check paging raises it"),
    "VigieSecondFactorLocked": "no board here: e2e/login checks its metric",
    "VigieReportPdfFails": "no PDF feed here: e2e/hl7_documents checks its metric",
    "VigieAuditLinesLost": "it needs a failing sync, or 16 MiB of waiting lines",
    "VigieErasurePending": "it needs a disk that fails only during an erasure",
    "VigieReaderInterrupted": "only a bug can interrupt a reader, and none is known",
    "VigieSnapshotUnreadable": "only a bug can write such a snapshot, and none is known",
    "VigieExamsIdle": "it needs a week: e2e/idle_exams checks its metric and its remedy",
    "VigieTableFilling": "it needs thousands of rows: the tests of actors/core/views fill a table",
    **dict.fromkeys(("VigieRightEnds", "VigieRosterEnds"), "e2e/expiries checks their metric"),
    "VigieCalendarsEnd": "calendars reach a year ahead",
    "VigieTimeWrong": "it needs several wrong clocks: e2e/clock checks its metric",
    "VigieRetentionSuspended": "it needs several wrong clocks: e2e/clock checks its metric",
    "VigieCanarySlow": "the rule looks back three days"}

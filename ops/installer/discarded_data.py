"""Sets a stopped node's data aside, and tells what may exist only there. It deletes nothing."""
import json
import os
import time
from pathlib import Path

from .system import AS_VIGIE, Table, attempt

RUNBOOK = "ops/docs/runbook-rejoin.md#save-the-reports"


def set_aside(data: Path, marker: Path) -> None:
    """Leaves an empty directory, which the node may have no right to create."""
    suffix, folder = time.strftime(".lost-%Y%m%dT%H%M%SZ", time.gmtime()), data.resolve()
    if any(folder.glob("*")):
        before = folder.stat()
        folder.rename(f"{folder}{suffix}")
        folder.mkdir(0o700)
        os.chown(folder, before.st_uid, before.st_gid)
    if marker.exists():
        marker.rename(f"{marker}{suffix}")


def summary(row: Table) -> str:
    """Without the text, because the workstation's output may be logged."""
    if row["kind"] == "local_exam":
        return f"local exam {row['exam']} ({row['urgency']}, {row['establishment']})"
    kind = row.get("revision") or row["kind"]
    return f"exam {row['exam']} ({kind}{', CRITICAL' if row.get('critical') else ''})"


def unforwarded(data: Path) -> str:
    """Empty only if it is certain that there is nothing."""
    kept = attempt(*AS_VIGIE, "vigie", "--json", "journal", "kept", data)
    found = [summary(row) for row in map(json.loads, kept.stdout.split("\n")[:-1]) if "exam" in row]
    found += ["HL7 messages"] if any(Path(f"{data}.local").glob("stored-messages/*")) else []
    risks = [f"may have the only copy of {', '.join(found)}"] if found else []
    risks += ["is empty or damaged, so unforwarded reports may be lost"] if kept.returncode else []
    return f"{data} {', and '.join(risks)}: now follow {RUNBOOK}" if risks else ""


def reminders(data: Path) -> list[str]:
    """Every run repeats them, so an interrupted rejoin hides no report."""
    folder = data.resolve()
    return [unforwarded(old) or f"erasure does not reach {old}: follow {RUNBOOK}, then delete it"
            for old in sorted(folder.parent.glob(f"{folder.name}.lost*"))]

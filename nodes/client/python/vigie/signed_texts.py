"""A reader's texts that no centre has accepted, in a folder of the workstation.

    REPORT.signed   the command as JSON, from before it is sent until the room answers
    EXAM.unsent     the plain text, after a refusal and until another text is accepted
    REPORT.notice   the event about a refusal, as JSON, until the caller has fetched it
"""
import json
import os
import tempfile
from pathlib import Path
from urllib.parse import quote

from .errors import Refused
from .link import log
from .values import Json


class SignedTexts:
    def __init__(self, parent: str | os.PathLike[str] | None, me: Json):
        """The folder is named after the person, so that it outlasts their token."""
        parent = parent or Path(os.environ.get("XDG_STATE_HOME") or Path.home() / ".local/state", "vigie")
        self._folder = Path(parent, quote(f"reader-{me['federation']}-{me['person']}", safe=""))
        try:
            self._folder.mkdir(0o700, parents=True, exist_ok=True)
            self._write(self._folder / "format", "1\n")
        except OSError as error:
            raise Refused(f"no folder for signed texts ({error}): set state_folder", "io_error") from None

    def unanswered(self) -> list[tuple[str, Json]]:
        commands = []
        for path in sorted(self._folder.glob("*.signed"), key=os.path.getmtime):
            try:
                command = json.loads(path.read_bytes())
                commands.append((command["name"], command["fields"]))
            except (OSError, ValueError, KeyError, TypeError):
                raise Refused(f"{path}: this signed text cannot be read; check its exam's report, then move "
                              "the file away", "corrupt") from None
        return commands

    def unsent(self, exam: str) -> str:
        path = self._path(exam, ".unsent")
        return path.read_bytes().decode(errors="replace") if path.exists() else ""

    def remove_unsent(self, exam: str) -> None:
        self._set(self._path(exam, ".unsent"), None)

    def notices(self) -> list[Json]:
        events = []
        for path in self._folder.glob("*.notice"):
            try:
                events.append(json.loads(path.read_bytes()))
            except (OSError, ValueError):
                log.warning("notice_unreadable file=%s", path)
        return events

    def set_notice(self, report: str, event: Json | None) -> None:
        self._set(self._path(report, ".notice"), json.dumps(event) if event else None)

    def on_signed(self, name: str, fields: Json) -> None:
        self._set(self._path(fields["report"], ".signed"), json.dumps({"name": name, "fields": fields}))

    def on_answered(self, fields: Json, is_accepted: bool) -> None:
        self._set(self._path(fields.get("exam"), ".unsent"), None if is_accepted else fields.get("text"))
        self._set(self._path(fields.get("report"), ".signed"), None)

    def _path(self, name: object, suffix: str) -> Path:
        return self._folder / (quote(str(name), safe="") + suffix)

    def _set(self, path: Path, text: str | None) -> None:
        """A failure is only logged: a full disk must not keep a report from its hospital."""
        try:
            if text is None:
                path.unlink(missing_ok=True)
            else:
                self._write(path, text)
        except OSError as error:
            log.warning("signed_text_not_saved why=%s", error)

    def _write(self, path: Path, text: str) -> None:
        with tempfile.NamedTemporaryFile(dir=self._folder, delete=False) as file:
            file.write(text.encode(errors="replace"))
            file.flush()
            os.fsync(file.fileno())
        os.replace(file.name, path)
        if os.name == "posix":
            folder = os.open(self._folder, os.O_RDONLY)
            try:
                os.fsync(folder)
            finally:
                os.close(folder)

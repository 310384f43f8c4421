"""One month of a fictitious roster, in workbooks with the layouts and cell formats that offices use."""
import datetime
import itertools
from collections.abc import Iterator
from typing import Any

import openpyxl

READERS = ["Anne Aulne", "Jean-Paul Buis", "Éva Charme", "Yann Le Genêt", "Zoé Noyer", "Luc d'Osier",
           "Maud Pin"]
#: The month has a holiday and a change of the clocks, and begins in the middle of a week.
DAYS = [datetime.date(2027, 10, 1) + datetime.timedelta(n) for n in range(32)]
LINES = [(centre, hours) for centre in ("Lyon", "Bordeaux") for hours in ("8h-18h", "18h-8h")]
DATE_FORMATS = ("dd/mm/yyyy", "ddd dd/mm", "dddd d mmmm", "d-mmm", "ddd d", "d")
Rows = list[list[Any]]


def people() -> Rows:
    return [["Nom", "RPPS", "Centre", "Habilitations"],
            *([name, f"9990000000{n}", "lyon", "TDM"] for n, name in enumerate(READERS))]


def readers(day: datetime.date) -> list[str | None]:
    """One for each line; the daytime is staffed at weekends."""
    return [READERS[(day.toordinal() * 4 + n) % 7] if n % 2 or day.weekday() > 4 else None for n in range(4)]


def short_names(day: datetime.date) -> list[str | None]:
    form = ("Dr {1}", "{0[0]}. {1}", "{1} {0}")[day.day % 3]
    return [name and form.format(*name.split(" ", 1)) for name in readers(day)]


def as_list() -> Rows:
    return [["Date", "Centre", "Horaires", "Nom"],
            *([day, *line, name] for day in DAYS for line, name in zip(LINES, readers(day)) if name)]


def days_down(days: list[datetime.date]) -> Rows:
    return [["Date", *(centre for centre, _ in LINES)], [None, *(hours for _, hours in LINES)],
            *([day, *short_names(day)] for day in days)]


def days_across(days: list[datetime.date]) -> Rows:
    return [list(row) for row in zip(*days_down(days))]


def layouts() -> Iterator[tuple[str, Rows]]:
    yield "list", as_list()
    yield "down", days_down(DAYS) + [["Total", *(f"=COUNTA({c}5:{c}36)" for c in "BCDE")]]
    yield "across", days_across(DAYS)
    yield "halves", [[*left, None, *right] for left, right in zip(days_down(DAYS[:16]), days_down(DAYS[16:]))]
    for name, grid in (("weeks-down", days_down), ("weeks-across", days_across)):
        rows: Rows = []
        for week, days in itertools.groupby(DAYS, lambda day: day.isocalendar().week):
            rows += [[f"Semaine {week}"], *grid(list(days)), []]
        yield name, rows


def merge_equal(sheet: Any, cells: Any) -> None:
    for value, group in itertools.groupby(cells, lambda cell: cell.value):
        if len(run := list(group)) > 1 and value:
            sheet.merge_cells(f"{run[0].coordinate}:{run[-1].coordinate}")


def workbooks() -> Iterator[tuple[str, Any]]:
    for (name, rows), (number, form) in itertools.product(layouts(), enumerate(DATE_FORMATS)):
        book = openpyxl.Workbook()
        sheet = book.worksheets[0]
        for row in [["Tableau de garde, octobre 2027"], [], *rows, [], ["Mis à jour le 15/09/2027"]]:
            sheet.append(row)
        for cell in itertools.chain(*sheet.rows):
            if cell.is_date:
                cell.number_format = form
        for cells in [*sheet.rows, sheet["A"]]:
            merge_equal(sheet, cells)
        yield f"{name}-{number}", book

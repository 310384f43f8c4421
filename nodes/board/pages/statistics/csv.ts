// Tables as CSV files that Excel and LibreOffice open by a double click. Pure.

/** A string is always text, except a date such as 2026-03-01. Null is an empty cell. */
export type Cell = string | number | null;

const DATE = /^\d{4}-\d\d-\d\d$/;

/**
 * An apostrophe keeps a spreadsheet from reading the text as a formula or a number. One also follows
 * each separator within the text, since a spreadsheet of another language splits the line there.
 */
function inert(text: string): string {
  const line = text
    .replace(/[\p{Cc}\u2028\u2029]+/gu, ' ')
    .replace(/([,;][\s"]*)(?=[=+\-@＝＋－＠])/g, "$1'");
  return /^([\p{L}<]|$)/u.test(line) || DATE.test(line) ? line : "'" + line;
}

/**
 * French spreadsheets expect semicolons and decimal commas. The byte order mark makes Excel read UTF-8.
 * A decimal comma is quoted, because LibreOffice splits at commas too.
 */
export function csvOf(rows: Cell[][], isFrench: boolean): string {
  const written = (cell: Cell) => {
    if (typeof cell === 'string') return `"${inert(cell).replace(/"/g, '""')}"`;
    if (cell === null) return '';
    return isFrench && !Number.isInteger(cell) ? `"${String(cell).replace('.', ',')}"` : String(cell);
  };
  return '\ufeff' + rows.map((row) => row.map(written).join(isFrench ? ';' : ',') + '\r\n').join('');
}

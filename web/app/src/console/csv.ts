/** Tables as files for spreadsheets (RFC 4180). */

export function csv(rows: readonly (readonly string[])[]): string {
  return rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('');
}

/** A spreadsheet would run a cell that begins like a formula, and people choose the names. */
export function withoutFormula(text: string): string {
  return text.replace(/^[=+\-@\t\r]/, "'$&");
}

function cell(text: string): string {
  return `"${withoutFormula(text).replaceAll('"', '""')}"`;
}

/** Lets the browser save a table. The mark at its beginning tells spreadsheets that it is UTF-8. */
export function download(name: string, rows: readonly (readonly string[])[]): void {
  const text = `\uFEFF${csv(rows)}`;
  const href = URL.createObjectURL(new Blob([text], { type: 'text/csv' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
}

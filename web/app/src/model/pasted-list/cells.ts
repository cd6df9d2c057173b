/** Splits text into rows and cells, with the quotes of RFC 4180. */

/** A cell in quotes. It is short enough that a quote without its end cannot swallow a list. */
const QUOTED = / {0,8}"((?:[^"]|""){0,1000})" {0,8}/y;

/** Returns the cells of each row. A quote that does not enclose a whole cell is an ordinary character. */
export function splitRows(text: string, separator: string): string[][] {
  const endsCell = (at: number) => at >= text.length || text[at] === separator || text[at] === '\n';
  const rows: string[][] = [];
  let cells: string[] = [];
  for (let at = 0; at <= text.length; at += 1) {
    const start = at;
    QUOTED.lastIndex = start;
    const quoted = QUOTED.exec(text)?.[1];
    if (quoted !== undefined && endsCell(QUOTED.lastIndex)) {
      at = QUOTED.lastIndex;
      cells.push(quoted.replaceAll('""', '"').trim());
    } else {
      while (!endsCell(at)) at += 1;
      cells.push(text.slice(start, at).trim());
    }
    if (text[at] !== separator) {
      rows.push(cells);
      cells = [];
    }
  }
  return rows;
}

export function splitLine(line: string, separator: string): string[] {
  return splitRows(line, separator).flat();
}

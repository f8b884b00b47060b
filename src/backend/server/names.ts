/**
 * Class lists as teachers paste them: one name per line, a row of names, or a table with tabs,
 * semicolons or commas. Text that could be read in two ways is refused.
 */

const NAME_MAX = 80;
const SEPARATORS = ['\t', ';', ','];
const QUOTED = /"(?<=(?:^|[\n\t;,]) *")((?:[^"]|"")*)"(?= *(?:$|[\n\t;,]))/g;
/** A bullet, a code fence or a table's border, which would become part of a name. */
const MARKDOWN = /^ *([-*+•] |```|~~~|\|)/;
/**
 * Control characters that temporarily replace commas and line breaks inside quoted cells, so that the text
 * isn't split there.
 */
const COMMA = '\x01';
const BREAK = '\x02';

/**
 * Patterns for the column headers of an imported student list. Headers are matched in lowercase, without
 * accents, spaces or punctuation.
 */
const FIRST = /^(student)?(first(name)?|givenname|forename)$|^(vorname|prenom|nombre)$/;
const LAST = /^(student)?(last(name)?|familyname|surname)$|^(nachname|familienname|apellidos?)$/;
const FULL = /^(full|display|students?|pupils?)?names?$|^(students?|pupils?|schuler(in)?|nom)$/;
const LOGIN = /^(email(address)?|username|login)$/;

interface Row {
  readonly line: number;
  readonly text: string;
}

/** Parses a class list. If it is ambiguous or invalid, throws an Error with a message for the teacher. */
export function readNames(text: string): string[] {
  const rows = rowsOf(text);
  const at = rows.findIndex((row) => nameColumns(cellsOf(row)).length > 0);
  const names = at >= 0 ? tableNames(rows, at) : plainNames(rows);
  if (names.length === 0) throw new Error('Enter the names, one per line.');
  const seen = new Set<string>();
  for (const name of names) {
    const start = name.slice(0, 20).split(BREAK)[0];
    if (name.includes(BREAK))
      throw new Error(`The quotes around "${start}" span several lines. Enter one name per line.`);
    if (name.length > NAME_MAX)
      throw new Error(
        `"${start}..." has more than ${NAME_MAX} characters. Enter one name per line.`,
      );
    if (seen.has(name))
      throw new Error(`"${name}" is listed twice. Add something that tells the two apart.`);
    seen.add(name);
  }
  return names;
}

/** Splits the text into rows, unquoting quoted cells and skipping empty rows. */
function rowsOf(text: string): Row[] {
  if (text.includes('\0'))
    throw new Error(
      'This is UTF-16 text read as UTF-8. Copy the names from an editor or a spreadsheet.',
    );
  const plain = text
    .normalize()
    .replace(/\r\n?|[\u2028\u2029]/g, '\n')
    .replace(/[^\S\t\n]|[^\P{Cc}\t\n]/gu, ' ');
  const unquoted = plain.replace(QUOTED, (_, cell: string) =>
    cell.trim().replace(/[\t;]/g, ' ').replaceAll(',', COMMA).replaceAll('\n', BREAK),
  );
  let line = 1;
  return unquoted.split('\n').flatMap((each) => {
    const row = { line, text: each };
    line += each.split(BREAK).length;
    if (each.includes('\uFFFD'))
      throw new Error(
        `Line ${row.line} has a character (\uFFFD) from another encoding. Type it again.`,
      );
    if (MARKDOWN.test(each))
      throw new Error(`Line ${row.line} has Markdown formatting. Paste only the names.`);
    // Excel may write "sep=;" as the first line.
    return /^(sep=.|[\s;,"]*)$/.test(each.trim()) ? [] : [row];
  });
}

const separatorOf = ({ text }: Row) => SEPARATORS.find((each) => text.includes(each));
const isFilled = (cell: string) => cell !== '';
const tidy = (cell: string) =>
  cell
    .replaceAll(COMMA, ',')
    .replace(/[\s";]+/g, ' ')
    .trim();

function cellsOf(row: Row, separator = separatorOf(row)): string[] {
  return (separator ? row.text.split(separator) : [row.text]).map(tidy);
}

/** The indexes of the columns that make up a student's name; empty if these cells aren't a header row. */
function nameColumns(cells: readonly string[]): number[] {
  const titles = cells.map((cell) =>
    cell
      .normalize('NFD')
      .toLowerCase()
      .replace(/[^a-z\d]/g, ''),
  );
  const find = (title: RegExp) => titles.findIndex((each) => title.test(each));
  const first = find(FIRST);
  const last = find(LAST);
  const full = find(FULL);
  // Next to "First name", a column "Name" holds the last name.
  const choices = [[first, last], [first, full], [full], [first], [last], [find(LOGIN)]];
  return choices.find((columns) => !columns.includes(-1)) ?? [];
}

/** Extracts the student names from a table whose header is in row `at`. */
function tableNames(rows: readonly Row[], at: number): string[] {
  const header = rows[at]!;
  const titles = cellsOf(header);
  const isTitle = (row: Row) => cellsOf(row).filter(isFilled).length === 1;
  if (at > 0 && (titles.length === 1 || !rows.slice(0, at).every(isTitle)))
    throw new Error(
      `Line ${header.line} looks like a header row. Remove it, or the lines above it.`,
    );
  const columns = nameColumns(titles);
  const body = rows.slice(at + 1).filter((row) => `${cellsOf(row)}` !== `${titles}`);
  if (titles.length === 1) return plainNames(body);
  return body.map((row) => {
    const cells = cellsOf(row, separatorOf(header));
    if (cells.slice(titles.length).some(isFilled))
      throw new Error(`Line ${row.line} has more columns than the header row.`);
    const name = tidy(columns.map((column) => cells[column] ?? '').join(' '));
    if (name === '')
      throw new Error(`Line ${row.line} has no name under "${titles[columns[0]!]}".`);
    return name;
  });
}

/** Returns the cells of a row that can be names, skipping numbers, classes such as "7b" and email addresses. */
const namesIn = (row: Row) => cellsOf(row).filter((cell) => isFilled(cell) && !/^\d|@/.test(cell));

/**
 * Reads student names from a list without a header. Each row is one student ("Ada;Lovelace", "Lovelace,
 * Ada"). If there is only one row, each of its cells may instead be a different student.
 */
function plainNames(rows: readonly Row[]): string[] {
  const areFullNames = rows.flatMap(namesIn).every((name) => name.includes(' '));
  return rows.flatMap((row) => {
    const separator = separatorOf(row);
    const cells = cellsOf(row).filter(isFilled);
    const count = namesIn(row).length;
    const areMany = count > (areFullNames ? 1 : 2);
    const isLoneList = rows.length === 1 && count === cells.length && separator !== '\t';
    if (isLoneList && areMany) return cells;
    if (areMany || (isLoneList && separator === ';' && count === 2)) {
      throw new Error(
        `Line ${row.line} could be one student or several. Enter one name per line, or add a header row such as "First name;Last name".`,
      );
    }
    return [cells.join(separator === ',' && row.text.includes(', ') ? ', ' : ' ')];
  });
}

/**
 * Gettext PO files. Lingui's reader (pofile) keeps no line numbers and accepts any text, but teachers edit these
 * files by hand, and need to know where a mistake is.
 */

export interface Passage {
  /** The English text. */
  readonly source: string;
  readonly context?: string | undefined;
  readonly notes?: readonly string[] | undefined;
  readonly places?: readonly string[] | undefined;
  /** A flag for translators' tools, such as `icu-message-format`. */
  readonly flag?: string | undefined;
}

export interface Entry {
  source: string;
  context?: string;
  translation: string;
  /** Marked as obsolete (`#~`) or fuzzy. */
  isStale: boolean;
  /** The line of `msgstr`. */
  line: number;
  /** The translator's own comments and flags, as written. */
  comments: string[];
  /** The lines of its fields, as written. Other tools wrap them in their own ways. */
  lines: string[];
}

export class PoError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

const FIELDS = { msgctxt: 'context', msgid: 'source', msgstr: 'translation' } as const;
type Keyword = keyof typeof FIELDS;
const FOLLOWERS: Record<Keyword, readonly string[]> = {
  msgctxt: ['msgid'],
  msgid: ['msgstr'],
  msgstr: ['msgid', 'msgctxt'],
};

function unquote(quoted: string, line: number): string {
  try {
    if (quoted.startsWith('"')) return JSON.parse(quoted.replaceAll('\t', '\\t')) as string;
  } catch {
    // Reported below.
  }
  throw new PoError(line, 'Expected text in double quotes. Write \\" for a quote inside it.');
}

function readEntries(text: string): Entry[] {
  const entries: Entry[] = [];
  let last: Keyword = 'msgstr';
  let comments: string[] = [];
  for (const [i, raw] of text.split(/\r\n?|\n/).entries()) {
    const isObsolete = /^\s*#~ /.test(raw);
    const line = (isObsolete ? raw.replace('#~', '') : raw).trim();
    if (/^#[ ,]/.test(line)) comments.push(line);
    if (line === '' || line.startsWith('#')) continue;
    const keyword = /^[^\s"]*/.exec(line)![0];
    if (keyword ? !FOLLOWERS[last].includes(keyword) : entries.length === 0)
      throw new PoError(i + 1, `Expected ${FOLLOWERS[last][0]}.`);
    if (keyword && last === 'msgstr') {
      const isStale = isObsolete || comments.some((each) => /^#,.*fuzzy/.test(each));
      entries.push({ source: '', translation: '', isStale, line: 0, comments, lines: [] });
      comments = [];
    }
    const entry = entries.at(-1)!;
    if (keyword) {
      last = keyword as Keyword;
      entry.line = i + 1;
    }
    entry.lines.push(line);
    const field = FIELDS[last];
    entry[field] = (entry[field] ?? '') + unquote(line.slice(keyword.length).trim(), i + 1);
  }
  if (last !== 'msgstr')
    throw new PoError(entries.at(-1)!.line, `Expected ${FOLLOWERS[last][0]} after this line.`);
  return entries;
}

/** The entries of a file, without its header. Throws a `PoError`. */
export const readPo = (text: string): Entry[] =>
  readEntries(text).filter(({ source }) => source !== '');

export const passageId = ({ source, context = '' }: Passage): string => `${context}\u0004${source}`;

function written(passage: Passage, entry: Partial<Entry> = {}, prefix = ''): string {
  const field = (keyword: Keyword, text = '') =>
    text.split(/(?<=\n)/).map((line, i) => (i === 0 ? `${keyword} ` : '') + JSON.stringify(line));
  const fields = entry.lines ?? [
    ...(passage.context ? field('msgctxt', passage.context) : []),
    ...field('msgid', passage.source),
    ...field('msgstr', entry.translation),
  ];
  const { comments = [] } = entry;
  const own = comments.flatMap((line) => (line.startsWith('#,') ? line.slice(2).split(',') : []));
  const flags = new Set([...own, passage.flag ?? ''].map((flag) => flag.trim()).filter(Boolean));
  // This is gettext's order.
  return [
    ...comments.filter((line) => !line.startsWith('#,')),
    ...(passage.notes ?? []).map((note) => `#. ${note.replace(/\s+/g, ' ')}`),
    ...(passage.places ?? []).map((place) => `#: ${place}`),
    ...(flags.size > 0 ? [`#, ${[...flags].join(', ')}`] : []),
    ...fields.map((line) => prefix + line),
    '',
  ].join('\n');
}

/** Updates a file to list `passages`. Translations of text that has changed go to the end, as obsolete entries. */
export function mergePo(oldText: string, passages: readonly Passage[], language: string): string {
  const entries = readEntries(oldText);
  const translated = entries.filter(({ translation }) => translation !== '');
  const commented = entries.filter(({ comments }) =>
    comments.some((line) => line.startsWith('# ')),
  );
  const old = new Map([...commented, ...translated].map((entry) => [passageId(entry), entry]));
  const header = {
    translation: `Language: ${language}\nContent-Type: text/plain; charset=UTF-8\n`,
  };
  const now = new Map([{ source: '' }, ...passages].map((each) => [passageId(each), each]));
  return [
    ...[...now].map(([id, each]) => written(each, old.get(id) ?? (each.source ? {} : header))),
    ...[...old].flatMap(([id, entry]) => (now.has(id) ? [] : written(entry, entry, '#~ '))),
  ].join('\n');
}

/** A new file with these translations. */
export function writePo(
  entries: readonly Pick<Entry, 'source' | 'translation'>[],
  language: string,
): string {
  return mergePo(entries.map((entry) => written(entry, entry)).join(''), entries, language);
}

/**
 * The comments with which an author corrects the importer's guesses (docs/reference/lessons.md).
 * Untranslated: its messages are for lab authors.
 */
export interface Directives {
  /** The page and line of the comment. */
  readonly where?: string;
  readonly skip?: true;
  /** The block has commands, although it doesn't look like it. */
  readonly run?: true;
  readonly fails?: true;
  readonly node?: string;
  readonly slot?: number;
  readonly side?: 'inside' | 'outside';
  readonly file?: string;
  /** Each word of the lesson, with the value that replaces it from here on. */
  readonly values?: readonly (readonly [word: string, value: string])[];
}

/** MDX has no HTML comments. */
const COMMENT = /(?:<!--|\{\/\*)\s*drydock\s*:([^]*?)(?:-->|\*\/\}|$)/gi;
const SEPARATOR = /\n|,\s*(?=(?:skip|run|fails|on|in|terminal|file|use)\b)/i;
const ITEM_MAX = 500;
const VALUES_MAX = 100;
/** The number of characters that values can add to a lesson. */
const GROWTH_MAX = 200_000;
const TOO_MANY = `"use" can give ${VALUES_MAX} values, and add ${GROWTH_MAX} characters`;
const KNOWN =
  'skip, run, fails, on node1 to node5, on host, in container, terminal 1 to 9, file PATH or use WORD=VALUE';

const FORMS: readonly (readonly [RegExp, (...found: string[]) => Directives])[] = [
  [/^skip$/i, () => ({ skip: true })],
  [/^run$/i, () => ({ run: true })],
  [/^fails$/i, () => ({ fails: true })],
  [/^on (node[1-5])$/i, (node) => ({ node: node.toLowerCase() })],
  [/^on (?:the )?host$/i, () => ({ side: 'outside' })],
  [/^in (?:the )?container$/i, () => ({ side: 'inside' })],
  [/^(?:in )?terminal ([1-9])$/i, (number) => ({ slot: Number(number) - 1 })],
  [/^file ([\p{L}\d_./~@+-]+)$/iu, (file) => ({ file })],
  [/^use ([^=]*[^=\s]) ?= ?(\P{C}+)$/iu, (word, value) => ({ values: [[word, value]] })],
];

/** A line of prose without such a comment. */
export const withoutDirectives = (line: string): string =>
  line.replace(new RegExp(`\`[^\`]*\`|${COMMENT.source}`, 'gi'), (found) =>
    found.startsWith('`') ? found : '',
  );

export const withMore = (first: Directives | undefined, more: Directives): Directives => ({
  ...first,
  ...more,
  values: [...(first?.values ?? []), ...(more.values ?? [])],
});

/** Undefined if the text has no such comment. `where` starts the error for one that isn't understood. */
export function directivesIn(text: string, where: string): Directives | undefined {
  let all: Directives | undefined;
  for (const [, body] of text.replace(/`[^`]*`/g, '').matchAll(COMMENT))
    for (const written of body!.trim().split(SEPARATOR)) {
      const item = written.replace(/\s+/g, ' ').replace(/^ |,? ?$/g, '');
      if (item.length > ITEM_MAX)
        throw new Error(`${where}: a comment's instruction can have ${ITEM_MAX} characters`);
      const form = FORMS.find(([pattern]) => pattern.test(item));
      if (!form) throw new Error(`${where}: unknown comment "drydock: ${item}": use ${KNOWN}`);
      if ((all?.values?.length ?? 0) >= VALUES_MAX) throw new Error(`${where}: ${TOO_MANY}`);
      all = withMore(all, form[1](...form[0].exec(item)!.slice(1)));
    }
  if (all?.file !== undefined && Object.keys(all).some((key) => !/^(file|node|values)$/.test(key)))
    throw new Error(`${where}: "file" can only be combined with "on nodeN" and "use"`);
  return all && { ...all, where };
}

/** The values that the author's comments have given so far. */
export class Values {
  private readonly values = new Map<string, string>();
  private growth = 0;
  private where: string | undefined;

  /** A block's text with the values filled in, including those of its own comment. No value is replaced again. */
  fill(text: string, said: Directives | undefined): string {
    const { values } = this;
    if (said?.values?.length) this.where = said.where;
    const { where } = this;
    for (const [word, value] of said?.values ?? []) values.set(word, value);
    if (values.size === 0) return text;
    if (values.size > VALUES_MAX) throw new Error(`${where}: ${TOO_MANY}`);
    const words = [...values.keys()].sort((a, b) => b.length - a.length).map(wholeWord);
    return text.replace(new RegExp(words.join('|'), 'g'), (word) => {
      const value = values.get(word)!;
      this.growth += value.length;
      if (this.growth > GROWTH_MAX) throw new Error(`${where}: ${TOO_MANY}`);
      return value;
    });
  }
}

const wholeWord = (word: string) =>
  word.replace(/[^\w\s]/g, '\\$&').replace(/^(?=\w)|(?<=\w)$/g, '\\b');

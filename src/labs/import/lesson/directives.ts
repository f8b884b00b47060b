/**
 * The comments with which an author corrects the importer's guesses (docs/lesson-comments.md).
 * Untranslated: its messages are for lab authors.
 */
export interface Directives {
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
const COMMENT = /(?:<!--|\{\/\*)\s*drydock\s*:([^]{0,1000}?)(?:-->|\*\/\})/gi;
const SEPARATOR = /\n|,\s*(?=(?:skip|run|fails|on|in|terminal|file|use)\b)/i;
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
      const form = FORMS.find(([pattern]) => pattern.test(item));
      if (!form) throw new Error(`${where}: unknown comment "drydock: ${item}": use ${KNOWN}`);
      all = withMore(all, form[1](...form[0].exec(item)!.slice(1)));
    }
  if (all?.file !== undefined && Object.keys(all).some((key) => !/^(file|node|values)$/.test(key)))
    throw new Error(`${where}: "file" can only be combined with "on nodeN" and "use"`);
  return all;
}

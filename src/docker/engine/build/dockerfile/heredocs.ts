/** Heredocs of Dockerfiles (buildkit `frontend/dockerfile/parser`, since docker/dockerfile 1.4). */
import { BuildFailure } from './failure.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { has, type Language } from './dialect.ts';
import { splitWords } from './split-words.ts';

export interface Heredoc {
  readonly name: string;
  /** True if the delimiter is unquoted, so variables in the body are expanded (COPY and ADD). */
  readonly expand: boolean;
  /** The heredoc marker as written after the instruction: `<<-"EOF"`. */
  readonly word: string;
  readonly content: string;
}

const MARKER = /^\d*<<(-?)\s*([^<]+)$/;

export const withoutReturn = (line: string) => line.replace(/\r+$/, '');

/** Whether a command consists of nothing but a heredoc's marker. */
export const isMarker = (text: string) =>
  MARKER.test(text) && markersIn(text, true).join() === text.replace(/\s+/, ' ');

/** A marker is a whole word, so `cat<<EOF` and `"a <<b"` have none. */
function markersIn(text: string, allowsSpace: boolean): string[] {
  const words = splitWords(text, '\\');
  return words
    .map((word, i) =>
      allowsSpace && /^\d*<<$/.test(word) ? `${word} ${words[i + 1] ?? ''}`.trim() : word,
    )
    .filter((word) => MARKER.test(word) && !/^\d*<<-$/.test(word));
}

/**
 * Reads the heredoc bodies that follow a line, in the order of their markers. `end` is where the next
 * instruction begins.
 */
export function readHeredocs(
  line: { readonly original: string; readonly json: boolean; readonly language: Language },
  raw: readonly string[],
  from: number,
): { readonly heredocs: readonly Heredoc[]; readonly end: number } {
  const heredocs: Heredoc[] = [];
  let at = from;
  if (line.json) return { heredocs, end: at };
  for (const word of markersIn(line.original, has(line.language, 'space before a heredoc name'))) {
    const [, dash, written = ''] = MARKER.exec(word)!;
    const name = written.replace(/\\(.)|["']/g, '$1');
    let content = '';
    for (;;) {
      const next = dash ? raw[at]?.replace(/^\t+/, '') : raw[at];
      if (next === undefined) throw new BuildFailure(`unterminated heredoc ${goQuote(name)}`);
      at++;
      if (withoutReturn(next) === name) break;
      content += `${next}\n`;
    }
    heredocs.push({ name, expand: !/["']/.test(written), word, content });
  }
  return { heredocs, end: at };
}

/** A line followed by its heredocs, as a shell or a later build reads it. */
export const withHeredocs = (text: string, heredocs: readonly Heredoc[] = []) =>
  text + heredocs.map(({ content, name }) => `\n${content}${name}`).join('');

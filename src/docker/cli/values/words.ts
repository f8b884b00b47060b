/** String splitting that matches Go's libraries. */
import { splitCsv } from '../../../lib/go-compat/index.ts';
import { ValueError } from '../value-error.ts';

/**
 * Splits a command string into words by shell quoting rules (google/shlex, as docker/cli uses). A string
 * result is an error message.
 */
export function splitCommand(text: string): readonly string[] | string {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  for (let i = 0; i < text.length; i++) {
    const ch = text[i]!;
    if (quote !== '') {
      if (ch === quote) quote = '';
      else if (ch === '\\' && quote === '"') {
        if (++i >= text.length) return 'EOF found when expecting closing quote';
        word += text[i]!;
      } else word += ch;
    } else if (ch === '"' || ch === "'") {
      quote = ch;
      word ??= '';
    } else if (ch === '\\') {
      if (++i >= text.length) return 'EOF found after escape character';
      word = (word ?? '') + text[i]!;
    } else if (' \t\r\n'.includes(ch)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else {
      word = (word ?? '') + ch;
    }
  }
  if (quote !== '') return 'EOF found when expecting closing quote';
  if (word !== undefined) words.push(word);
  return words;
}

/** Splits a value into CSV fields. Throws on invalid input. */
export function csvFields(text: string): readonly string[] {
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new ValueError(fields);
  return fields;
}

/** Texts taken apart the way Go's libraries do it. */
import { splitCsv } from '../../../lib/go-compat';
import { ValueError } from '../value-error';

/**
 * Splits a command text into words by the quoting rules of a shell (google/shlex, as docker/cli
 * uses). A text is what is wrong with it.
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

/** The fields of a value; what is wrong with it is thrown. */
export function csvFields(text: string): readonly string[] {
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new ValueError(fields);
  return fields;
}

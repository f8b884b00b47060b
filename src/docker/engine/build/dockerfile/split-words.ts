/** Word splitting for Dockerfile instructions. */
import { isSpace } from '../../../../lib/go-compat/index.ts';

/** Splits text into words, keeping their quotes and escapes, like BuildKit's `parseWords`. */
export function splitWords(rest: string, escape: string): string[] {
  const words: string[] = [];
  let word: string | undefined;
  let quote = '';
  const chars = [...rest];
  for (let i = 0; i < chars.length; i++) {
    const ch = chars[i]!;
    if (quote === '' && isSpace(ch)) {
      if (word !== undefined && word !== '') words.push(word);
      word = undefined;
      continue;
    }
    word ??= '';
    if (ch === escape && quote !== "'") {
      // A trailing escape character is dropped.
      if (i + 1 < chars.length) word += ch + chars[++i]!;
      continue;
    }
    if (quote === '' && (ch === '"' || ch === "'")) quote = ch;
    else if (ch === quote) quote = '';
    word += ch;
  }
  if (word !== undefined && word !== '') words.push(word);
  return words;
}

/** Splitting of a command string into words (go-shellwords, without variables and backticks). */
import { ValueError } from '../../value-error.ts';

const BAD = 'invalid command line string';

interface Quotes {
  '"': boolean;
  "'": boolean;
  '`': boolean;
  '(': boolean;
}

/** Splits a command into words. Everything from the first shell operator, such as `;`, is dropped. */
export function shellWords(line: string): string[] {
  const words: string[] = [];
  const open: Quotes = { '"': false, "'": false, '`': false, '(': false };
  const isOpen = () => Object.values(open).includes(true);
  let word = '';
  let hasWord = false;
  let isEscaped = false;
  const add = (ch: string) => {
    word += ch;
    hasWord = true;
  };
  for (const ch of line) {
    if (isEscaped) {
      add(ch);
      isEscaped = false;
    } else if (ch === '\\') {
      if (open["'"]) word += ch;
      else isEscaped = true;
    } else if (' \t\r\n'.includes(ch)) {
      if (isOpen()) word += ch;
      else if (hasWord) {
        words.push(word);
        word = '';
        hasWord = false;
      }
    } else if (ch === '"' && !open["'"] && !open['(']) {
      if (open['"']) hasWord = true;
      open['"'] = !open['"'];
    } else if (ch === "'" && !open['"'] && !open['(']) {
      if (open["'"]) hasWord = true;
      open["'"] = !open["'"];
    } else if (ch === '(' && !open["'"] && !open['"'] && !open['`']) {
      if (open['('] || !word.endsWith('$')) throw new ValueError(BAD);
      open['('] = true;
      word += ch;
    } else if (';&|<>'.includes(ch) && !isOpen()) {
      // In a redirection such as `2>`, the number is a file descriptor, so don't keep it as an argument.
      if (ch === '>' && /^\d/.test(word)) hasWord = false;
      break;
    } else {
      if (ch === '`' && !open["'"] && !open['"'] && !open['(']) open['`'] = !open['`'];
      if (ch === ')' && !open["'"] && !open['"'] && !open['`']) open['('] = !open['('];
      add(ch);
    }
  }
  if (hasWord) words.push(word);
  if (isEscaped || isOpen()) throw new ValueError(BAD);
  return words;
}

/** PHP's text as words: what stands outside of `<?php` is text of its own. */
import { PhpError } from './errors.ts';

export interface Token {
  readonly kind: 'text' | 'name' | 'var' | 'number' | 'string' | 'template' | 'op' | 'cast' | 'end';
  readonly text: string;
  readonly line: number;
  /** Of a template: where it begins with what it says, for messages and nested code. */
  readonly isHeredoc?: boolean;
}

const SPACE = /(?:\s+|#(?!\[)[^\n]*?(?=\?>|\n|$)|\/\/[^\n]*?(?=\?>|\n|$)|\/\*[^]*?\*\/)+/y;
const NAME = /\\?[A-Za-z_\x80-\xff][\w\x80-\xff]*(?:\\[A-Za-z_\x80-\xff][\w\x80-\xff]*)*/y;
const VARIABLE = /\$[A-Za-z_\x80-\xff][\w\x80-\xff]*/y;
const NUMBER =
  /0[xX][\da-fA-F_]+|0[bB][01_]+|0[oO][0-7_]+|(?:\d[\d_]*)?\.\d[\d_]*(?:[eE][+-]?\d+)?|\d[\d_]*(?:\.(?!\.))?(?:[eE][+-]?\d+)?/y;
const CAST = /\(\s*(int|integer|float|double|string|bool|boolean|array|object|binary)\s*\)/iy;
const OPERATOR =
  /<=>|\*\*=|\.\.\.|<<=|>>=|===|!==|\?\?=|\?->|\+\+|--|->|=>|::|==|!=|<>|<=|>=|&&|\|\||\?\?|\+=|-=|\*=|\/=|\.=|%=|&=|\|=|\^=|<<|>>|\*\*|[-+*/%=<>!.,;:?()[\]{}&|^~@$#\\]/y;
const HEREDOC = /<<<[ \t]*(["']?)([A-Za-z_]\w*)\1\r?\n/y;

// oxlint-disable-next-line max-lines-per-function -- one scanner, and where it is
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let line = 1;
  const add = (kind: Token['kind'], word: string, length = word.length, more = {}) => {
    tokens.push({ kind, text: word, line, ...more });
    for (let i = at; i < at + length; i++) if (text.charCodeAt(i) === 10) line++;
    at += length;
  };
  const skip = (length: number) => {
    for (let i = at; i < at + length; i++) if (text.charCodeAt(i) === 10) line++;
    at += length;
  };
  const match = (pattern: RegExp): RegExpExecArray | null => {
    pattern.lastIndex = at;
    return pattern.exec(text);
  };
  const outside = () => {
    const open = /<\?(?:php(?=\s|$)|=)/g;
    open.lastIndex = at;
    const found = open.exec(text);
    const end = found ? found.index : text.length;
    if (end > at) add('text', text.slice(at, end));
    if (!found) return;
    const isEcho = found[0] === '<?=';
    skip(found[0].length);
    if (isEcho) tokens.push({ kind: 'name', text: 'echo', line });
  };
  if (text.startsWith('#!')) skip(text.indexOf('\n') + 1 || text.length);
  outside();
  while (at < text.length) {
    const space = match(SPACE);
    if (space) skip(space[0].length);
    if (at >= text.length) break;
    if (text.startsWith('?>', at)) {
      tokens.push({ kind: 'op', text: ';', line });
      skip(2);
      // One line's end right behind it is left out.
      if (text[at] === '\n') skip(1);
      else if (text.startsWith('\r\n', at)) skip(2);
      outside();
      continue;
    }
    const heredoc = match(HEREDOC);
    if (heredoc) {
      heredocText(heredoc);
      continue;
    }
    const letter = text[at]!;
    let found: RegExpExecArray | null;
    if (letter === '#' && text[at + 1] === '[') attribute();
    else if ((found = match(VARIABLE))) add('var', found[0].slice(1), found[0].length);
    else if ((found = match(NUMBER)) && /[\d.]/.test(letter) && found[0] !== '' && found[0] !== '.')
      add('number', found[0]);
    else if ((found = match(NAME))) add('name', found[0]);
    else if (letter === "'" || letter === '"' || letter === '`') quoted(letter);
    else if ((found = match(CAST))) add('cast', found[1]!.toLowerCase(), found[0].length);
    else if ((found = match(OPERATOR))) add('op', found[0]);
    else
      throw new PhpError(
        'Parse error',
        `syntax error, unexpected character 0x${letter.charCodeAt(0).toString(16).toUpperCase()}`,
        line,
      );
  }
  tokens.push({ kind: 'end', text: '', line });
  return tokens;

  function attribute(): void {
    let depth = 0;
    for (let i = at; i < text.length; i++) {
      if (text[i] === '[') depth++;
      else if (text[i] === ']' && --depth === 0) {
        skip(i + 1 - at);
        return;
      }
    }
    skip(text.length - at);
  }

  function quoted(mark: string): void {
    let end = at + 1;
    while (end < text.length && text[end] !== mark) end += text[end] === '\\' ? 2 : 1;
    const inner = text.slice(at + 1, end);
    if (mark === "'") add('string', inner.replace(/\\([\\'])/g, '$1'), end + 1 - at);
    else add('template', inner, end + 1 - at);
  }

  function heredocText([whole, mark = '', label = '']: RegExpExecArray): void {
    const from = at + whole.length;
    const close = new RegExp(`^([ \\t]*)${label}\\b`, 'gm');
    close.lastIndex = from;
    const end = close.exec(text);
    const stop = end ? end.index : text.length;
    const indent = end?.[1] ?? '';
    let inner = text.slice(from, Math.max(from, stop - 1)).replace(/\r$/, '');
    if (indent !== '') inner = inner.replace(new RegExp(`^${indent}`, 'gm'), '');
    add(mark === "'" ? 'string' : 'template', inner, stop + (end?.[0].length ?? 0) - at, {
      isHeredoc: true,
    });
  }
}

const SIMPLE: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  v: '\v',
  e: '\x1b',
  f: '\f',
  '\\': '\\',
  $: '$',
};

/** What `\n` and its like stand for. */
export const unescaped = (
  text: string,
  isHeredoc: boolean,
  encode: (code: number) => string,
): string =>
  text.replace(
    /\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|u\{([\da-fA-F]+)\}|([^]))/g,
    (whole, octal?: string, hex?: string, unicode?: string, letter = '') => {
      if (octal) return String.fromCharCode(parseInt(octal, 8) & 255);
      if (hex) return String.fromCharCode(parseInt(hex, 16));
      if (unicode) return encode(parseInt(unicode, 16));
      if (letter === '"') return isHeredoc ? whole : '"';
      return SIMPLE[letter] ?? whole;
    },
  );

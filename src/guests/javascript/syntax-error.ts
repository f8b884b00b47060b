/** What acorn complains of, in V8's words (`src/common/message-template.h`). */
import { tokenizer, type Options, type Program, type Token } from 'acorn';
import { BoundedParser } from './bounded-parser.ts';
import { placeOf, type Source } from './code.ts';
import { COMPILED_MARK, featureError, featuresIn, NEWEST } from './newer-syntax.ts';

export class JsSyntaxError extends Error {
  /** Where it is, how long, and in which text. */
  readonly arrow: string;
  /** The text stops too early: at the prompt, more lines may follow. */
  readonly isUnfinished: boolean;

  constructor(message: string, arrow: string, isUnfinished: boolean) {
    super(message);
    this.arrow = arrow;
    this.isUnfinished = isUnfinished;
  }
}

const WORDS: readonly (readonly [RegExp, string | ((name: string) => string)])[] = [
  [
    /^Identifier '(.+)' has already been declared/,
    (name) => `Identifier '${name}' has already been declared`,
  ],
  [/^'return' outside of function/, 'Illegal return statement'],
  [
    /^Unsyntactic (break|continue)/,
    (name) =>
      name === 'break'
        ? 'Illegal break statement'
        : 'Illegal continue statement: no surrounding iteration statement',
  ],
  [/^Optional chaining cannot/, 'Invalid left-hand side in assignment'],
  [/^Duplicate constructor/, 'A class may only have one constructor'],
  [/^Binding (?:eval|arguments)/, 'Unexpected eval or arguments in strict mode'],
  [/^The keyword '.+' is reserved/, 'Unexpected reserved word'],
  [/^Argument name clash/, 'Duplicate parameter name not allowed in this context'],
  [/^Label '(.+)' is already/, (name) => `Label '${name}' has already been declared`],
  [/^Numeric separator must be exactly one/, 'Only one underscore is allowed as numeric separator'],
  [/^Code point out of bounds/, 'Undefined Unicode code-point'],
  [
    /^Identifier directly after|^Expected number in radix|^Invalid number$/,
    'Invalid or unexpected token',
  ],
  [/^Unterminated template/, 'Unexpected end of input'],
  [
    /^Unterminated string|^Unexpected character|^Bad character escape/,
    'Invalid or unexpected token',
  ],
  [/^Unterminated regular expression/, 'Invalid regular expression: missing /'],
  [/^(?:Invalid|Duplicate) regular expression flag/, 'Invalid regular expression flags'],
  [/^(Invalid regular expression: .*)/, (text) => text],
  [/^'import' and 'export' may appear only/, 'Cannot use import statement outside a module'],
  [
    /^(?:Cannot use keyword 'await'|'await' )/,
    'await is only valid in async functions and the top level bodies of modules',
  ],
  [/^Missing catch or finally/, 'Missing catch or finally after try'],
  [/^Deleting local variable/, 'Delete of an unqualified identifier in strict mode.'],
  [/^'super' keyword/, "'super' keyword unexpected here"],
  [/^Octal literal|^Invalid number in strict/, 'Octal literals are not allowed in strict mode.'],
  [
    /^Private field '(#.+)' must be/,
    (name) => `Private field '${name}' must be declared in an enclosing class`,
  ],
  [/^'with' in strict/, 'Strict mode code may not include a with statement'],
];

/** The token that stands where the text stops making sense. */
function tokenAt(text: string, at: number): { label: string; end: number } {
  try {
    const token = tokenizer(text.slice(at), { ecmaVersion: 2023 }).getToken();
    const raw = text.slice(at + token.start, at + token.end);
    const end = at + token.end;
    switch (token.type.label) {
      case 'eof':
        return { label: 'Unexpected end of input', end };
      case 'num':
        return { label: 'Unexpected number', end };
      case 'string':
        return { label: 'Unexpected string', end };
      case 'name':
        return { label: `Unexpected identifier '${raw}'`, end };
      case '`':
        return { label: 'Unexpected template string', end };
      default:
        return { label: `Unexpected token '${raw}'`, end };
    }
  } catch {
    return { label: 'Invalid or unexpected token', end: at + 1 };
  }
}

/** What cannot be assigned to is called after what would assign. */
function targetText(text: string, at: number, end: number): string {
  const before = text.slice(0, at).trimEnd();
  const after = text.slice(end).trimStart();
  if (/(?:\+\+|--)$/.test(before)) return 'Invalid left-hand side expression in prefix operation';
  if (/^(?:\+\+|--)/.test(after)) return 'Invalid left-hand side expression in postfix operation';
  if (/\bfor\s*(?:await\s*)?\($/.test(before) && /^(?:of|in)\b/.test(after))
    return 'Invalid left-hand side in for-loop';
  const isWhole = /^(?:[^=\s,\]}]*\s*)(?:[-+*/%&|^?]|<<|>>>?|\*\*|&&|\|\||\?\?)?=/.test(after);
  return isWhole || text.slice(at, end).endsWith(')')
    ? 'Invalid left-hand side in assignment'
    : 'Invalid destructuring assignment target';
}

/** An escape in a string that means nothing, by its letter. */
function escapeText(text: string, at: number): string | undefined {
  const letter = /\\([xu])[^\\]*$/.exec(text.slice(Math.max(0, at - 12), at + 1))?.[1];
  if (letter === undefined) return undefined;
  return letter === 'x' ? 'Invalid hexadecimal escape sequence' : 'Invalid Unicode escape sequence';
}

/** What V8 puts its mark under: mostly the token, sometimes the one before it. */
function markOf(text: string, at: number, end: number, message: string): readonly [number, number] {
  if (message === 'Unexpected end of input') return [text.length, text.length];
  if (message.startsWith('Invalid regular expression')) {
    const start = text.lastIndexOf('/', at - 1);
    const isContent = message.startsWith('Invalid regular expression: /');
    const length = isContent ? message.slice(28).lastIndexOf('/: ') + 1 : 1;
    return [start, start + length];
  }
  if (message.startsWith('Function statements')) return [at - 8, at];
  if (message.startsWith('Private field') && text[at - 1] === '.') return [at - 1, at];
  if (message.startsWith('Only one underscore')) return [at, at + 1];
  if (/already been declared/.test(message)) return [at, at + 1];
  const before = text.slice(0, at).trimEnd();
  if (message.startsWith('await is only')) {
    const start = text.startsWith('await', at) ? at : before.lastIndexOf('await');
    return [start, start + 5];
  }
  const digits = /(?<![\w$])\d[\w.]*$/.exec(before)?.[0].length ?? 0;
  if (message.startsWith('Invalid or unexpected') && digits > 0) return [at - digits, at];
  if (message.startsWith('Invalid or unexpected') && /['"]/.test(text[at]!))
    return [at, text.indexOf('\n', at) < 0 ? text.length : text.indexOf('\n', at)];
  if (!/^missing \)|^Missing init/.test(message)) return [at, end];
  const last = /(?:'[^'\n]*'|"[^"\n]*"|[\w$]+|\S)$/.exec(before)?.[0].length ?? 1;
  return [before.length - last, before.length];
}

/** An argument list or a declaration that stops in the wrong place has words of its own. */
function special(text: string, at: number, label: string): string {
  // Brackets in strings are none.
  const before = text
    .slice(0, at)
    .replace(/\s+$/, '')
    .replace(/'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/g, (all) => '_'.repeat(all.length));
  if (
    /^await\b/.test(text.slice(Math.max(0, before.lastIndexOf('await')))) &&
    /\bawait$/.test(before)
  )
    return 'await is only valid in async functions and the top level bodies of modules';
  if (/\bconst\s+[\w$]+$/.test(before) && /^[;\s]|^$/.test(text.slice(at)))
    return 'Missing initializer in const declaration';
  let depth = 0;
  for (let i = before.length - 1; i >= 0 && i > at - 2000; i--) {
    const char = before[i]!;
    if (')]}'.includes(char)) depth++;
    else if ('([{'.includes(char) && depth-- === 0) {
      const isCall = char === '(' && /[\w$)\]]\s*$/.test(before.slice(0, i));
      const isKeyword = /\b(?:if|for|while|switch|catch|function|function\s+[\w$]+)\s*$/.test(
        before.slice(0, i),
      );
      if (isCall && !isKeyword && !/[,(]$/.test(before)) return 'missing ) after argument list';
      break;
    }
  }
  return label;
}

export function syntaxError(error: SyntaxError, source: Source): JsSyntaxError {
  const { text } = source;
  const at = (error as SyntaxError & { pos?: number }).pos ?? 0;
  const plain = error.message.replace(/ \(\d+:\d+\)$/, '');
  const token = tokenAt(text, at);
  // Only strict code refuses a number such as 010.
  const isOctal = plain === 'Invalid number' && /^0\d/.test(text.slice(at));
  const found = WORDS.find(([pattern]) => pattern.test(isOctal ? `${plain} in strict` : plain));
  let message = token.label;
  if (plain.startsWith('Assigning to rvalue')) message = targetText(text, at, token.end);
  else if (plain.startsWith('Bad character escape') && escapeText(text, at))
    message = escapeText(text, at)!;
  else if (
    /^Unsyntactic (?:break|continue)/.test(plain) &&
    /^\w+[ \t]+([\w$]+)/.test(text.slice(at))
  )
    message = `Undefined label '${/^\w+[ \t]+([\w$]+)/.exec(text.slice(at))![1]!}'`;
  else if (
    plain.startsWith('Unexpected token') &&
    /\bfunction\s*$/.test(text.slice(0, at)) &&
    text[at] === '('
  )
    message = 'Function statements require a function name';
  else if (found) {
    const [pattern, words] = found;
    message = typeof words === 'string' ? words : words(pattern.exec(plain)?.[1] ?? '');
  } else if (plain.startsWith('Unexpected token')) message = special(text, at, token.label);
  else if (!plain.startsWith('Unexpected')) message = plain;
  const [start, end] = markOf(text, at, token.end, message);
  const unfinished =
    at >= text.trimEnd().length || /^Unterminated (?:template|comment)/.test(plain);
  return new JsSyntaxError(message, arrowOf(source, start, end), unfinished);
}

function arrowOf(source: Source, start: number, end: number): string {
  const { text, file } = source;
  const { line, column } = placeOf(source, start);
  const rowEnd = (source.lines[line] ?? text.length + 1) - 1;
  const row = text.slice(source.lines[line - 1], rowEnd);
  const width = Math.max(0, Math.min(end, rowEnd) - start);
  const indent = row.slice(0, column - 1).replace(/[^\t]/g, ' ');
  return `${file}:${line}\n${row}\n${indent}${'^'.repeat(width)}\n`;
}

/** Packages come in one version for all images, and a real compiler would have rewritten TypeScript. */
const servesAllVersions = ({ file, text }: Source) =>
  /\/node_modules\/|\.[cm]?tsx?$/.test(file) || text.endsWith(COMPILED_MARK);

/** Reads a text; complains in V8's words, also of syntax that the version `node` lacks. */
export function parseText(source: Source, options: Options, node = NEWEST): Program {
  const { text } = source;
  const tokens: Token[] | undefined = node < NEWEST && !servesAllVersions(source) ? [] : undefined;
  try {
    const program = BoundedParser.parse(text, tokens ? { ...options, onToken: tokens } : options);
    const lacked =
      tokens && featuresIn(text, program, tokens, node).find(({ since }) => since > node);
    if (!lacked) return program;
    const arrow = arrowOf(source, lacked.at, lacked.at + lacked.length);
    throw new JsSyntaxError(featureError(text, lacked, node), arrow, false);
  } catch (error) {
    if (error instanceof SyntaxError) throw syntaxError(error, source);
    throw error;
  }
}

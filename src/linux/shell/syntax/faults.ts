/**
 * Syntax errors in each shell's wording. Models bash 5.2 `parse.y: report_syntax_error`, dash and BusyBox ash
 * `parser.c: synexpect`.
 */
import type { Dialect } from './ast.ts';

/**
 * Describes shell input that is incomplete, such as an unclosed quote, and that more lines may complete.
 */
export interface Unfinished {
  /** Where the text ends: inside quotes or an expansion (`quote`), or inside a command (`structure`). */
  readonly kind: 'quote' | 'structure';
  /**
   * Set if the next line starts inside a here-document or single quotes, which disable `!` history expansion.
   */
  readonly within?: 'here-document' | "'";
}

export const IN_HERE_DOCUMENT: Unfinished = { kind: 'structure', within: 'here-document' };

/** Thrown by the parser. `lines` are complete messages without the `$0: line N: ` prefix. */
export class SyntaxFault extends Error {
  readonly lineNumber: number;
  readonly lines: readonly string[];
  /** Set if the error was caused by EOF. */
  readonly unfinished: Unfinished | undefined;
  /**
   * True for errors inside `[[ ]]`, after which bash exits the script with the previous command's status
   * instead of 2.
   */
  readonly soft: boolean;
  override readonly name = 'SyntaxFault';
  constructor(lineNumber: number, lines: readonly string[], unfinished?: Unfinished, soft = false) {
    super(lines.join('; '));
    this.lineNumber = lineNumber;
    this.lines = lines;
    this.unfinished = unfinished;
    this.soft = soft;
  }
}

/** The token kinds that error messages distinguish. */
export interface Found {
  readonly type: 'word' | 'reserved' | 'op' | 'redirect' | 'newline' | 'eof';
  readonly text: string;
}

function describeAsh(found: Found): string {
  switch (found.type) {
    case 'word':
      return 'word';
    case 'redirect':
      return 'redirection';
    case 'newline':
      return 'newline';
    case 'eof':
      return 'end of file';
    default:
      return `"${found.text}"`;
  }
}

/** The error for the unexpected token `found`. `expected` is the token that should have been there, if known. */
export function unexpectedToken(
  dialect: Dialect,
  found: Found,
  expected: string | undefined,
  line: number,
  currentLine: string,
): SyntaxFault {
  const atEnd = found.type === 'eof' ? ({ kind: 'structure' } as const) : undefined;
  if (dialect === 'bash') {
    if (atEnd) return new SyntaxFault(line, ['syntax error: unexpected end of file'], atEnd);
    const text = found.type === 'newline' ? 'newline' : found.text;
    return new SyntaxFault(line, [
      `syntax error near unexpected token \`${text}'`,
      `\`${currentLine}'`,
    ]);
  }
  const expecting =
    expected === undefined
      ? ''
      : ` (expecting ${expected === 'word' ? expected : `"${expected}"`})`;
  const name = describeAsh(found);
  const text =
    dialect === 'ash'
      ? `syntax error: unexpected ${name}${expecting}`
      : `Syntax error: ${name} unexpected${expecting}`;
  return new SyntaxFault(line, [text], atEnd);
}

/** The error for quotes or brackets still open at EOF. */
export function unclosed(
  dialect: Dialect,
  open: "'" | '"' | '`' | '${' | '$((' | '$(' | '(',
  startLine: number,
  endLine: number,
): SyntaxFault {
  const unfinished: Unfinished = { kind: 'quote', ...(open === "'" && { within: open }) };
  if (dialect === 'bash') {
    const close = open === '${' ? '}' : open.endsWith('(') ? ')' : open;
    const text = `unexpected EOF while looking for matching \`${close}'`;
    // bash reports an unclosed `$(` at the last line of the input, and anything else at the line where it opened.
    return new SyntaxFault(open === '$(' ? endLine : startLine, [text], unfinished);
  }
  const capital = dialect === 'dash' ? 'Syntax' : 'syntax';
  switch (open) {
    case '${':
      return new SyntaxFault(
        endLine,
        [`${capital} error: ${dialect === 'dash' ? "Missing '}'" : "missing '}'"}`],
        unfinished,
      );
    case '$((':
      return new SyntaxFault(
        endLine,
        [`${capital} error: ${dialect === 'dash' ? "Missing '))'" : "missing '))'"}`],
        unfinished,
      );
    case '`':
      return new SyntaxFault(
        endLine,
        [`${capital} error: EOF in backquote substitution`],
        unfinished,
      );
    case '$(':
    case '(':
      return new SyntaxFault(
        endLine,
        [
          dialect === 'ash'
            ? 'syntax error: unexpected end of file (expecting ")")'
            : 'Syntax error: end of file unexpected (expecting ")")',
        ],
        unfinished,
      );
    default:
      return new SyntaxFault(
        endLine,
        [
          `${dialect === 'dash' ? 'Syntax error: Unterminated' : 'syntax error: unterminated'} quoted string`,
        ],
        unfinished,
      );
  }
}

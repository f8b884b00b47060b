/**
 * V8's error messages for invalid regular expressions. Every engine words its own differently, so acorn finds the
 * reason: its validator uses V8's words for nearly all of them.
 */
import { tokenizer } from 'acorn';

/** The parts of acorn's parser that validate a pattern. They are not in its types. */
interface Validator {
  getToken(): unknown;
  readonly regexpState: {
    readonly pos: number;
    reset(start: number, pattern: string, flags: string): void;
    advance(forceUnicode?: boolean): void;
  };
  validateRegExpPattern(state: unknown): void;
}

/** Acorn's reasons that V8 words differently. */
const REASONS: ReadonlyMap<string, string> = new Map([
  ['Invalid unicode escape', 'Invalid Unicode escape'],
  ['Invalid property value', 'Invalid property name'],
]);

function reasonOf(source: string, flags: string): string {
  const parser = tokenizer('/a/', { ecmaVersion: 2024 }) as unknown as Validator;
  // Reading a literal creates the state.
  parser.getToken();
  const state = parser.regexpState;
  state.reset(0, source, flags);
  // In a literal every class and group name is closed, so acorn would read an open one forever.
  const advance = state.advance.bind(state);
  state.advance = (forceUnicode) => {
    if (state.pos >= source.length)
      throw new SyntaxError(
        /^[^[]*\(\?<[^>]*$/.test(source)
          ? 'Invalid capture group name'
          : 'Unterminated character class',
      );
    advance(forceUnicode);
  };
  try {
    parser.validateRegExpPattern(state);
    return 'Regular expression too large';
  } catch (error) {
    const reason = (error as SyntaxError).message.replace(/^[^]*\/: | \(1:0\)$/g, '');
    const endsInEscape = /(?<!\\)(?:\\\\)*\\$/.test(source);
    if (endsInEscape && /^(?:Unterminated|Invalid escape)/.test(reason))
      return '\\ at end of pattern';
    return REASONS.get(reason) ?? reason;
  }
}

/** The message of the SyntaxError for a pattern that was refused. */
export function regExpError(source: string, flags: string): string {
  if (/[^dgimsuvy]|(.).*\1|u.*v|v.*u/.test(flags))
    return `Invalid flags supplied to RegExp constructor '${flags}'`;
  return `Invalid regular expression: /${source}/${flags}: ${reasonOf(source, flags)}`;
}

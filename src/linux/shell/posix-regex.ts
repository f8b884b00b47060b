/**
 * Translates POSIX regular expressions to JavaScript. Models the parsers in glibc's `regcomp.c` and gnulib's
 * `dfa.c`, and musl's for BusyBox. They disagree on operators that have no operand.
 */
import { LinearRegExp, wordTable } from '../../lib/base/index.ts';
import { CLASSES } from './exec/pattern.ts';
import { RegexFault } from './posix-regex-fault.ts';

interface Rules {
  /** `bare` lists the operators written without a backslash; `escaped` lists those that need one. */
  readonly bare: string;
  readonly escaped: string;
  /** Handling of an operator with nothing to repeat: literal, ignored, or an error. */
  readonly alone: 'itself' | 'nothing' | 'wrong';
  /** The bracket characters that are treated as literals when they have no matching partner. */
  readonly plain: string;
  /** Whether `\n`, `\r` and `\t` are control characters, as in C. */
  readonly controls?: boolean;
  /** If true, an empty alternative, as in `a|`, is an error. */
  readonly needsMore?: boolean;
  /** If true, a character class without its outer brackets, such as `[:space:]`, is an error. */
  readonly hints?: boolean;
  /**
   * If true, escapes such as `\w` and `\<` match literal characters, and a backslash is an escape character
   * inside brackets as well.
   */
  readonly noWords?: boolean;
  /** If true, an interval without a lower bound, such as `{,3}`, is an error. */
  readonly needsLeast?: boolean;
}

const BASIC = { bare: '', escaped: '()|+?{', alone: 'itself', plain: '' } as const;
const EXTENDED = { bare: '()|+?{', escaped: '', alone: 'wrong', plain: ')' } as const;
const MUSL = { controls: true, needsLeast: true };

/** Regex dialects, keyed by the program that uses them. */
const DIALECTS = {
  grep: { ...BASIC, hints: true },
  'grep -E': { ...EXTENDED, alone: 'nothing', plain: '){', hints: true },
  sed: { ...BASIC, controls: true, hints: true },
  'sed -E': { ...EXTENDED, plain: '', controls: true, hints: true },
  bash: EXTENDED,
  find: { ...BASIC, bare: '+?', escaped: '()|' },
  // Debian's mawk does not support intervals.
  mawk: { ...EXTENDED, bare: '()|+?', controls: true, needsMore: true, noWords: true },
  busybox: { ...BASIC, ...MUSL },
  'busybox -E': { ...EXTENDED, ...MUSL },
} satisfies Record<string, Rules>;

export type Dialect = keyof typeof DIALECTS;

const REPEATS_MAX = 32_767;
/** Maximum nesting of groups. */
const DEPTH_MAX = 200;

/** Compiles a regex with leftmost-longest matching. */
export function compileRegex(source: string, dialect: Dialect, flags = ''): LinearRegExp {
  return linearRegex(translateRegex(source, dialect), flags);
}

/**
 * Compiles a regex that is already in JavaScript syntax: the result of `translateRegex`, possibly with additions
 * such as anchors.
 */
export function linearRegex(translated: string, flags: string): LinearRegExp {
  try {
    return new LinearRegExp(translated, `u${flags}`, true);
  } catch (error) {
    throw error instanceof SyntaxError ? new RegexFault('ESIZE') : error;
  }
}

/**
 * Translates a POSIX regex to JavaScript syntax. `warn` is called for each operator with nothing to repeat, in
 * dialects where that is not an error.
 */
export function translateRegex(
  source: string,
  dialect: Dialect,
  warn?: (operator: string) => void,
): string {
  return new Translator(source, DIALECTS[dialect], warn).whole();
}

class Translator {
  private readonly source: string;
  private readonly rules: Rules;
  private readonly warn: ((operator: string) => void) | undefined;
  private at = 0;
  private out = '';
  /** Start of the atom that an operator would repeat; undefined if there is none. */
  private atom: number | undefined;
  private repeated = false;
  /** Number of repetition operators applied on top of another one, as in `a**`. */
  private wrapped = 0;
  private readonly open: number[] = [];
  private closed = 0;

  constructor(source: string, rules: Rules, warn: ((operator: string) => void) | undefined) {
    this.source = source;
    this.rules = rules;
    this.warn = warn;
  }

  whole(): string {
    while (this.at < this.source.length) this.next();
    if (this.open.length > 0) throw new RegexFault('EPAREN');
    // mawk allows empty alternatives inside groups.
    if (this.rules.needsMore && /^$|^\||^\(\)$|\|$/.test(this.out) && this.source !== '')
      throw new RegexFault('BADRPT');
    return this.out;
  }

  private next(): void {
    const { rules } = this;
    const ch = String.fromCodePoint(this.source.codePointAt(this.at)!);
    this.at += ch.length;
    if (ch === '[') return this.add(this.bracket());
    if (ch === '.') return this.add('[^]');
    if (ch === '^' || ch === '$') return this.anchor(ch);
    if (ch !== '\\')
      return ch === '*' || rules.bare.includes(ch) ? this.operator(ch) : this.add(literal(ch));
    const next = this.source[this.at++];
    if (next === undefined) throw new RegexFault('EESCAPE');
    if (rules.escaped.includes(next)) this.operator(next);
    else if (EDGES[next] !== undefined && !rules.noWords) this.edge(EDGES[next]);
    else this.add(this.escape(next));
  }

  private add(atom: string): void {
    this.atom = this.out.length;
    this.repeated = false;
    this.out += atom;
  }

  private anchor(ch: string): void {
    // In basic regexes, `^` and `$` are anchors only at the start or end of the pattern, a group or an
    // alternative.
    const isBasic = this.rules.escaped.includes('(');
    const rest = this.source.slice(this.at);
    const isAnchor = ch === '^' ? this.isAtStart : /^(?:$|\\[)|])/.test(rest);
    if (isBasic && !isAnchor) return this.add(`\\${ch}`);
    this.edge(ch);
  }

  /** Emits a zero-width assertion such as `^`. A repetition operator that follows has nothing to repeat. */
  private edge(source: string): void {
    this.out += source;
    this.atom = undefined;
  }

  private get isAtStart(): boolean {
    return this.out === '' || /(?:^|[^\\])(?:\\\\)*[(|]$/.test(this.out);
  }

  private operator(ch: string): void {
    if (ch === '(') {
      if (this.open.length >= DEPTH_MAX) throw new RegexFault('ESIZE');
      this.open.push(this.out.length);
      this.out += '(';
      this.atom = undefined;
    } else if (ch === '|') {
      this.out += '|';
      this.atom = undefined;
    } else if (ch === ')') this.close();
    else if (ch === '{') this.interval();
    else this.repeat(ch);
  }

  private close(): void {
    const start = this.open.pop();
    if (start === undefined) {
      if (!this.rules.plain.includes(')')) throw new RegexFault('ERPAREN');
      return this.add('\\)');
    }
    this.out += ')';
    this.closed++;
    this.atom = start;
    this.repeated = false;
  }

  private interval(): void {
    if (this.atom === undefined && this.rules.alone === 'nothing') return this.repeat('{...}');
    if (this.atom === undefined) throw new RegexFault('BADRPT');
    const rest = this.source.slice(this.at);
    const found = (this.rules.bare === '' ? /^(\d*)(,?)(\d*)\\}/ : /^(\d*)(,?)(\d*)}/).exec(rest);
    if (!found || found[1] + (this.rules.needsLeast ? '' : found[2]!) === '') {
      if (this.rules.plain.includes('{')) return this.add('\\{');
      throw new RegexFault(rest.includes('}') ? 'BADBR' : 'EBRACE');
    }
    const [all, least = '', comma, most = ''] = found;
    if (most !== '' && Number(most) < Number(least)) throw new RegexFault('BADBR');
    if (Number(most || least) > REPEATS_MAX) throw new RegexFault('ESIZE');
    this.at += all.length;
    this.repeat(`{${least || 0}${comma}${most}}`);
  }

  private repeat(operator: string): void {
    if (this.atom === undefined) {
      if (this.rules.alone === 'itself') return this.add(literal(operator));
      if (this.rules.alone === 'wrong' && (!this.rules.needsMore || this.isAtStart))
        throw new RegexFault('BADRPT');
      if (this.isAtStart) this.warn?.(operator);
      return;
    }
    // Group an already repeated atom: POSIX reads `a+?` as `(a+)?`, but JavaScript reads it as a lazy quantifier.
    if (this.repeated && ++this.wrapped > DEPTH_MAX) throw new RegexFault('ESIZE');
    if (this.repeated) this.out = `${this.out.slice(0, this.atom)}(?:${this.out.slice(this.atom)})`;
    this.out += operator;
    this.repeated = true;
  }

  private escape(ch: string): string {
    const { rules } = this;
    if (/[1-9]/.test(ch)) {
      if (Number(ch) > this.closed) throw new RegexFault('ESUBREG');
      return `(?:\\${ch})`;
    }
    if (rules.controls && (ch === 'n' || ch === 't' || ch === 'r')) return `\\${ch}`;
    if (/[wWsS]/.test(ch) && !rules.noWords) return `\\${ch}`;
    return literal(ch);
  }

  private bracket(): string {
    const { source } = this;
    if (this.rules.hints && /^:[^\]]*:\]/.test(source.slice(this.at)))
      throw new RegexFault('CLASS');
    let out = '[';
    if (source[this.at] === '^') {
      out += '^';
      this.at++;
    }
    const first = this.at;
    for (;;) {
      if (this.at >= source.length) throw new RegexFault('EBRACK');
      if (source[this.at] === ']' && this.at > first) break;
      const low = this.element();
      if (source[this.at] !== '-' || !source[this.at + 1] || source[this.at + 1] === ']') {
        out += low.length > 2 ? low : literal(low);
        continue;
      }
      this.at++;
      const high = this.element();
      if (low.length > 2 || high.length > 2 || low.codePointAt(0)! > high.codePointAt(0)!)
        throw new RegexFault('ERANGE');
      out += `${literal(low)}-${literal(high)}`;
    }
    this.at++;
    return `${out}]`;
  }

  /**
   * Reads one element of a bracket expression. Returns the character or, for a character class, a longer
   * string of ranges.
   */
  private element(): string {
    const { source } = this;
    const kind = source[this.at + 1];
    if (source[this.at] === '[' && kind !== undefined && ':.='.includes(kind)) {
      const end = source.indexOf(`${kind}]`, this.at + 2);
      if (end < 0) throw new RegexFault('EBRACK');
      const name = source.slice(this.at + 2, end);
      this.at = end + 2;
      if (kind !== ':' && [...name].length !== 1) throw new RegexFault('ECOLLATE');
      if (kind !== ':') return name;
      const ranges = name === 'word' ? undefined : CLASSES[name];
      if (ranges === undefined) throw new RegexFault('ECTYPE');
      return ranges;
    }
    const ch = String.fromCodePoint(source.codePointAt(this.at)!);
    this.at += ch.length;
    // sed and awk convert `\n` and `\t` to control characters before they parse the regex.
    const next = source[this.at];
    if (ch !== '\\' || !this.rules.controls || next === undefined) return ch;
    const control = { n: '\n', t: '\t' }[next];
    if (control === undefined && !this.rules.noWords) return ch;
    this.at++;
    return control ?? next;
  }
}

const EDGES: Readonly<Record<string, string>> = wordTable({
  '<': '\\b(?=\\w)',
  '>': '\\b(?<=\\w)',
  b: '\\b',
  B: '\\B',
  '`': '(?<![^])',
  "'": '(?![^])',
});

function literal(ch: string): string {
  return /[\\^$.*+?()[\]{}|/]/.test(ch) ? `\\${ch}` : ch === '-' ? '\\x2d' : ch;
}

/**
 * Returns the index just past the bracket expression (`[...]`) that starts at `at`; undefined if it is unclosed.
 */
export function behindBracket(source: string, at: number, escapes = false): number | undefined {
  const found = escapes
    ? /\[\^?\]?(?:\[([:.=])[^]*?\1\]|\\[^]|[^\]\\])*\]/y
    : /\[\^?\]?(?:\[([:.=])[^]*?\1\]|[^\]])*\]/y;
  found.lastIndex = at;
  return found.test(source) ? found.lastIndex : undefined;
}

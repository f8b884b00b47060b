/** expr, factor. Models coreutils `expr.c`, `factor.c` and BusyBox's. */
import { Nesting } from '../../../lib/base/index.ts';
import type { Sys } from '../../kernel/index.ts';
import { compileRegex, MemoryExhausted, RegexFault } from '../../shell/index.ts';
import { eachLine } from './lines.ts';
import type { Context, Tool } from '../tool.ts';

type Value = string | bigint;

class ExprFault extends Error {}

const isInteger = (v: Value) => typeof v === 'bigint' || /^-?\d+$/.test(v);
const isNull = (v: Value) => (typeof v === 'bigint' ? v === 0n : v === '' || /^-?0+$/.test(v));
/** Operators by precedence, lowest first. */
const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['<', '<=', '=', '==', '!=', '>=', '>'],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

/** Maximum nesting of parentheses and functions. */
const DEPTH_MAX = 200;

class Evaluator {
  private readonly words: readonly string[];
  private readonly busybox: boolean;
  private readonly nesting = new Nesting(DEPTH_MAX, () => new MemoryExhausted(0));
  private at = 0;

  constructor(words: readonly string[], busybox: boolean) {
    this.words = words;
    this.busybox = busybox;
  }

  /** Matches at the start of the text. Returns the part captured by `\(` and `\)`, or the match length. */
  private matchStart(text: string, pattern: string): Value {
    let found: RegExpExecArray | null;
    try {
      found = compileRegex(pattern, this.busybox ? 'busybox' : 'grep', 'y').exec(text);
    } catch (error) {
      if (!(error instanceof RegexFault)) throw error;
      const where = this.busybox ? `bad regex '${pattern}': ` : '';
      throw new ExprFault(where + error.textOn(this.busybox));
    }
    if (/\\\(/.test(pattern)) return found?.[1] ?? '';
    return BigInt(found ? found[0].length : 0);
  }

  whole(): Value {
    const value = this.level(0);
    const rest = this.words[this.at];
    if (rest !== undefined) throw new ExprFault(this.syntax(`unexpected argument '${rest}'`));
    return value;
  }

  private syntax(text: string): string {
    return this.busybox ? 'syntax error' : `syntax error: ${text}`;
  }

  private level(depth: number): Value {
    return depth > 0 ? this.operators(depth) : this.nesting.within(() => this.operators(0));
  }

  private operators(depth: number): Value {
    if (depth === LEVELS.length) return this.term();
    let left = this.level(depth + 1);
    for (;;) {
      const op = this.words[this.at];
      if (op === undefined || !LEVELS[depth]!.includes(op)) return left;
      this.at++;
      const right = this.level(depth + 1);
      left = this.apply(op, left, right);
    }
  }

  private apply(op: string, left: Value, right: Value): Value {
    switch (op) {
      case '|':
        return isNull(left) ? (isNull(right) ? 0n : right) : left;
      case '&':
        return isNull(left) || isNull(right) ? 0n : left;
      case ':':
        return this.matchStart(String(left), String(right));
      case '+':
      case '-':
      case '*':
      case '/':
      case '%':
        return this.compute(op, left, right);
    }
    const numeric = isInteger(left) && isInteger(right);
    const a = numeric ? BigInt(left) : String(left);
    const b = numeric ? BigInt(right) : String(right);
    const order = a < b ? -1 : a > b ? 1 : 0;
    const holds =
      op === '<'
        ? order < 0
        : op === '<='
          ? order <= 0
          : op === '>'
            ? order > 0
            : op === '>='
              ? order >= 0
              : (order === 0) === (op !== '!=');
    return holds ? 1n : 0n;
  }

  private compute(op: string, left: Value, right: Value): bigint {
    if (!isInteger(left) || !isInteger(right))
      throw new ExprFault(this.busybox ? 'non-numeric argument' : 'non-integer argument');
    const a = BigInt(left);
    const b = BigInt(right);
    if ((op === '/' || op === '%') && b === 0n) throw new ExprFault('division by zero');
    if (op === '+') return a + b;
    if (op === '-') return a - b;
    if (op === '*') return a * b;
    return op === '/' ? a / b : a % b;
  }

  private next(): string {
    const word = this.words[this.at++];
    if (word === undefined)
      throw new ExprFault(this.syntax(`missing argument after '${this.words.at(-1) ?? ''}'`));
    return word;
  }

  private term(): Value {
    return this.nesting.within(() => this.readTerm());
  }

  private readTerm(): Value {
    const word = this.next();
    const more = this.at < this.words.length;
    if (word === '(') {
      const value = this.level(0);
      if (this.words[this.at] !== ')')
        throw new ExprFault(this.syntax(`expecting ')' after '${this.words[this.at - 1] ?? ''}'`));
      this.at++;
      return value;
    }
    if (!more) return word;
    switch (word) {
      case 'length':
        return BigInt(String(this.term()).length);
      case 'match':
        return this.matchStart(String(this.term()), String(this.term()));
      case 'index': {
        const text = String(this.term());
        const letters = String(this.term());
        return BigInt([...text].findIndex((c) => letters.includes(c)) + 1);
      }
      case 'substr': {
        const text = String(this.term());
        const [from, length] = [this.term(), this.term()].map(Number) as [number, number];
        return from > 0 && length > 0 ? text.slice(from - 1, from - 1 + length) : '';
      }
      case '+':
      case 'quote':
        return word === '+' ? this.next() : word;
      default:
        return word;
    }
  }
}

function* runExpr(tool: Context): Sys<number> {
  const args = tool.args[0] === '--' ? tool.args.slice(1) : tool.args;
  if (args.length === 0) {
    if (tool.busybox) return yield* tool.fail('too few arguments', 2);
    yield* tool.usage('missing operand', 2);
  }
  try {
    const value = new Evaluator(
      args.map((arg) => tool.units(arg)),
      tool.busybox,
    ).whole();
    yield* tool.print(`${value}\n`);
    return isNull(value) ? 1 : 0;
  } catch (error) {
    if (!(error instanceof ExprFault)) throw error;
    return yield* tool.fail(error.message, 2);
  }
}

function factors(value: bigint): bigint[] {
  const out: bigint[] = [];
  let left = value;
  for (let d = 2n; d * d <= left && d < 10_000_000n; d += d === 2n ? 1n : 2n)
    while (left % d === 0n) {
      out.push(d);
      left /= d;
    }
  if (left > 1n) out.push(left);
  return out;
}

function* runFactor(tool: Context): Sys<number> {
  const factor = function* (word: string): Sys<void> {
    if (!/^\s*\+?\d+$/.test(word)) {
      if (tool.busybox) yield* tool.usage();
      return yield* tool.warn(`'${word}' is not a valid positive integer`);
    }
    const value = BigInt(word.trim().replace('+', ''));
    yield* tool.print(`${[`${value}:`, ...factors(value)].join(' ')}\n`);
  };
  for (const word of tool.args) yield* factor(word);
  if (tool.args.length === 0)
    yield* eachLine(tool, [], {}, function* (line) {
      for (const word of line.match(/\S+/g) ?? []) yield* factor(word);
    });
  return tool.status;
}

export const EXPR_TOOLS: readonly Tool[] = [
  {
    name: 'expr',
    authors: 'Mike Parker, James Youngman, and Paul Eggert',
    usage: 'expr EXPRESSION',
    gnuUsage: 'Usage: expr EXPRESSION',
    readsOwnWords: true,
    run: runExpr,
    usageStatus: 2,
  },
  {
    name: 'factor',
    usage: 'factor [NUMBER]...',
    gnuUsage: 'Usage: factor [NUMBER]...',
    readsOwnWords: true,
    run: runFactor,
  },
];

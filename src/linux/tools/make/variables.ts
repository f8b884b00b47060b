/** Makefile variables and their expansion. Models GNU make 4.3 `variable.c`, `function.c`. */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { deeper, sys, SysError, type Sys } from '../../kernel/index.ts';
import { compilePattern } from '../../shell/index.ts';
import { joinPath } from '../files/paths.ts';
import { findProgram } from '../system/running.ts';
import type { Context } from '../tool.ts';

export interface Variable {
  readonly value: string;
  /** True if the value was expanded when the variable was set (`:=`), rather than on each use. */
  readonly isSimple: boolean;
  readonly origin: 'default' | 'environment' | 'file' | 'command line';
}

/** A fatal make error, printed after `FILE:LINE: *** `. */
export class MakeFault extends Error {}

const split = (text: string) => text.split(/\s+/).filter((word) => word !== '');

/** Matches a pattern in which a single `%` matches any text. */
export function patternMatch(pattern: string, word: string): string | undefined {
  const at = pattern.indexOf('%');
  if (at < 0) return pattern === word ? '' : undefined;
  const head = pattern.slice(0, at);
  const tail = pattern.slice(at + 1);
  const fits =
    word.length >= head.length + tail.length && word.startsWith(head) && word.endsWith(tail);
  return fits ? word.slice(head.length, word.length - tail.length) : undefined;
}

const replaceBy = (words: string, from: string, to: string) =>
  split(words)
    .map((word) => {
      const stem = patternMatch(from, word);
      return stem === undefined ? word : from.includes('%') ? to.replace('%', () => stem) : to;
    })
    .join(' ');

const eachWord = (text: string, change: (word: string) => string) =>
  split(text).map(change).join(' ');
const matchesAny = (patterns: string, word: string) =>
  split(patterns).some((pattern) => patternMatch(pattern, word) !== undefined);

/** The make functions whose arguments are all expanded before the function is called. */
const PLAIN: Readonly<Record<string, (args: readonly string[]) => string>> = wordTable({
  subst: ([from = '', to = '', text = '']) => (from === '' ? text + to : text.replaceAll(from, to)),
  patsubst: ([from = '', to = '', text = '']) => replaceBy(text, from.trim(), to.trim()),
  strip: ([text = '']) => split(text).join(' '),
  findstring: ([part = '', text = '']) => (text.includes(part) ? part : ''),
  filter: ([patterns = '', text = '']) =>
    split(text)
      .filter((word) => matchesAny(patterns, word))
      .join(' '),
  'filter-out': ([patterns = '', text = '']) =>
    split(text)
      .filter((word) => !matchesAny(patterns, word))
      .join(' '),
  sort: ([text = '']) => [...new Set(split(text))].sort().join(' '),
  word: ([at = '', text = '']) => split(text)[Number(at) - 1] ?? '',
  wordlist: ([from = '', to = '', text = '']) =>
    split(text)
      .slice(Number(from) - 1, Number(to))
      .join(' '),
  words: ([text = '']) => String(split(text).length),
  firstword: ([text = '']) => split(text)[0] ?? '',
  lastword: ([text = '']) => split(text).at(-1) ?? '',
  dir: ([text = '']) => eachWord(text, (word) => /^.*\//.exec(word)?.[0] ?? './'),
  notdir: ([text = '']) => eachWord(text, (word) => word.replace(/^.*\//, '')),
  suffix: ([text = '']) =>
    split(text)
      .flatMap((word) => /\.[^./]*$/.exec(word)?.[0] ?? [])
      .join(' '),
  basename: ([text = '']) => eachWord(text, (word) => word.replace(/\.[^./]*$/, '')),
  addsuffix: ([end = '', text = '']) => eachWord(text, (word) => word + end),
  addprefix: ([start = '', text = '']) => eachWord(text, (word) => start + word),
  join: ([a = '', b = '']) => {
    const left = split(a);
    const right = split(b);
    return Array.from(
      { length: Math.max(left.length, right.length) },
      (_, i) => (left[i] ?? '') + (right[i] ?? ''),
    ).join(' ');
  },
});
/** Functions that expand their arguments lazily, one at a time. */
const SPECIAL = new Set([
  'if',
  'or',
  'and',
  'foreach',
  'call',
  'shell',
  'wildcard',
  'info',
  'warning',
  'error',
  'eval',
  'value',
  'origin',
  'abspath',
  'realpath',
]);

/** Limit on nested variable references, since a self-referencing variable would recurse forever. */
const DEPTH_MAX = 200;

export class Variables {
  readonly tool: Context;
  private readonly where: () => string;
  readonly all = new Map<string, Variable>();
  readonly exported = new Set<string>();
  /** Variables of the current rule: `$@`, and its target-specific variables. */
  local: ReadonlyMap<string, string> = new Map();
  private depth = 0;

  constructor(tool: Context, where: () => string) {
    this.tool = tool;
    this.where = where;
  }

  set(name: string, value: string, isSimple: boolean, origin: Variable['origin'] = 'file'): void {
    // Command-line variables override the makefile.
    if (origin === 'file' && this.all.get(name)?.origin === 'command line') return;
    this.all.set(name, { value, isSimple, origin });
  }

  *valueOf(name: string): Sys<string> {
    const local = this.local.get(name);
    if (local !== undefined) return local;
    const variable = this.all.get(name);
    if (!variable) return '';
    return variable.isSimple ? variable.value : yield* this.expand(variable.value, name);
  }

  /**
   * Expands the variable references in `text`. `name` is the variable that the text belongs to, for the
   * recursion error.
   */
  *expand(text: string, name = ''): Sys<string> {
    if (!text.includes('$')) return text;
    if (this.depth >= DEPTH_MAX)
      throw new MakeFault(`Recursive variable '${name}' references itself (eventually)`);
    this.depth++;
    try {
      return yield* deeper(this.expandParts(text));
    } finally {
      this.depth--;
    }
  }

  private *expandParts(text: string): Sys<string> {
    let out = '';
    for (let at = 0; at < text.length;) {
      const next = text.indexOf('$', at);
      if (next < 0) return out + text.slice(at);
      out += text.slice(at, next);
      const sign = text[next + 1];
      if (sign === '(' || sign === '{') {
        const end = closing(text, next + 1);
        if (end === undefined) throw new MakeFault('unterminated variable reference');
        out += yield* this.reference(text.slice(next + 2, end));
        at = end + 1;
      } else {
        out += sign === '$' ? '$' : sign === undefined ? '' : yield* this.valueOf(sign);
        at = next + 2;
      }
    }
    return out;
  }

  /** Expands the contents of a parenthesized reference. */
  private *reference(inner: string): Sys<string> {
    const [, name = '', rest = ''] = /^([a-z-]+)[ \t]+([^]*)$/.exec(inner) ?? [];
    const plain = Object.hasOwn(PLAIN, name) ? PLAIN[name] : undefined;
    if (plain) {
      const args: string[] = [];
      for (const arg of argumentsOf(rest)) args.push(yield* this.expand(arg));
      return plain(args);
    }
    if (SPECIAL.has(name)) return yield* this.special(name, argumentsOf(rest), rest);
    const whole = yield* this.expand(inner);
    // Check for a substitution reference, such as `$(SOURCES:.c=.o)`.
    const [, variable, from = '', to = ''] = /^([^:=\s]+):([^=]*)=(.*)$/.exec(whole) ?? [];
    if (variable === undefined) return yield* this.valueOf(whole);
    const value = yield* this.valueOf(variable);
    return from.includes('%') ? replaceBy(value, from, to) : replaceBy(value, `%${from}`, `%${to}`);
  }

  private *special(name: string, args: readonly string[], rest: string): Sys<string> {
    const [first = '', second = '', third = ''] = args;
    switch (name) {
      case 'if':
        return (yield* this.expand(first.trim())) === ''
          ? yield* this.expand(args.slice(2).join(','))
          : yield* this.expand(second);
      case 'or':
      case 'and': {
        let value = '';
        for (const arg of args) {
          value = yield* this.expand(arg.trim());
          if ((value === '') === (name === 'and')) return value;
        }
        return value;
      }
      case 'foreach': {
        const variable = (yield* this.expand(first)).trim();
        const outer = this.local;
        const parts: string[] = [];
        for (const word of split(yield* this.expand(second))) {
          this.local = new Map([...outer, [variable, word]]);
          parts.push(yield* this.expand(third));
        }
        this.local = outer;
        return parts.join(' ');
      }
      case 'call': {
        const given: string[] = [];
        for (const arg of args) given.push(yield* this.expand(arg));
        const outer = this.local;
        this.local = new Map([
          ...outer,
          ...given.map((arg, i): [string, string] => [String(i), arg]),
        ]);
        const body = this.all.get(given[0]!.trim())?.value ?? '';
        const result = yield* this.expand(body, given[0]);
        this.local = outer;
        return result;
      }
      case 'wildcard':
        return yield* this.wildcard(yield* this.expand(rest));
      case 'shell':
        return yield* this.shell(yield* this.expand(rest));
      case 'value':
        return this.all.get(rest)?.value ?? '';
      case 'origin':
        return this.all.get(rest)?.origin ?? 'undefined';
      case 'eval':
        return yield* this.tool.notSimulated('$(eval ...)');
      default:
        return yield* this.speak(name, yield* this.expand(rest));
    }
  }

  private *speak(name: string, text: string): Sys<string> {
    if (name === 'error') throw new MakeFault(text);
    if (name === 'info') yield* this.tool.print(`${text}\n`);
    else if (name === 'warning') yield* this.tool.say(`${this.where()}: ${text}\n`);
    else {
      const cwd = yield* sys.getcwd();
      return eachWord(text, (word) =>
        word.startsWith('/') ? word : joinPath(cwd, word.replace(/^\.\/?/, '')),
      );
    }
    yield* this.tool.flush();
    return '';
  }

  /** Expands glob patterns to the names of existing files, as `$(wildcard ...)` does. */
  *wildcard(text: string): Sys<string> {
    const found: string[] = [];
    for (const pattern of split(text)) {
      const cut = pattern.lastIndexOf('/') + 1;
      const folder = pattern.slice(0, cut);
      const name = pattern.slice(cut);
      if (!/[*?[]/.test(pattern)) {
        if (yield* sys.exists(pattern)) found.push(pattern);
        continue;
      }
      const entries = yield* sys.attempt(sys.readdir(folder || '.'));
      if (entries instanceof SysError) continue;
      const fits = compilePattern(name, false);
      const names = entries.map((entry) => entry.name).filter((each) => fits.test(each));
      const isHidden = (each: string) => each.startsWith('.') && !name.startsWith('.');
      found.push(
        ...names
          .filter((each) => !isHidden(each))
          .sort()
          .map((each) => folder + each),
      );
    }
    return found.join(' ');
  }

  private *shell(command: string): Sys<string> {
    const [readEnd, writeEnd] = yield* sys.pipe();
    const { env } = this.tool;
    const path = (yield* findProgram(env, 'sh')) ?? '/bin/sh';
    const fds: [number, number][] = [
      [0, 0],
      [1, writeEnd],
      [2, 2],
    ];
    const pid = yield* sys.spawn({ path, argv: ['sh', '-c', command], env, fds });
    yield* sys.close(writeEnd);
    const text = decodeUtf8(yield* sys.readAll(readEnd));
    yield* sys.close(readEnd);
    yield* sys.waitpid(pid);
    return text.replace(/\n+$/, '').replaceAll('\n', ' ');
  }
}

/** Index of the bracket that closes the one at `at`. */
function closing(text: string, at: number): number | undefined {
  const open = text[at]!;
  const close = open === '(' ? ')' : '}';
  let depth = 0;
  for (let i = at; i < text.length; i++) {
    if (text[i] === open) depth++;
    else if (text[i] === close && --depth === 0) return i;
  }
  return undefined;
}

/** Splits at top-level commas. */
function argumentsOf(text: string): string[] {
  const args: string[] = [];
  let depth = 0;
  let from = 0;
  for (let i = 0; i < text.length; i++) {
    if (text[i] === '(' || text[i] === '{') depth++;
    else if (text[i] === ')' || text[i] === '}') depth--;
    else if (text[i] === ',' && depth === 0) {
      args.push(text.slice(from, i));
      from = i + 1;
    }
  }
  return [...args, text.slice(from)];
}

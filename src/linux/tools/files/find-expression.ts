/** Parses a find expression into a predicate. Models findutils `parser.c` and BusyBox `find.c`. */
import { wordTable, shownSize } from '../../../lib/base/index.ts';
import {
  applyMode,
  deeper,
  errnoText,
  sys,
  SysError,
  type FileStat,
  type Sys,
} from '../../kernel/index.ts';
import {
  RegexFault,
  compilePattern,
  linearRegex,
  checkedLength,
  translateRegex,
} from '../../shell/index.ts';
import { statOrNone } from './paths.ts';
import { longLine } from './find-list.ts';
import { runCommand } from '../system/run-command.ts';
import { ToolExit, type Context } from '../tool.ts';
import { readTable } from './owners.ts';

export interface Item {
  readonly path: string;
  readonly name: string;
  readonly stat: FileStat;
  readonly depth: number;
  readonly start: string;
}

export type Test = (item: Item) => Sys<boolean>;

export interface Plan {
  minDepth: number;
  maxDepth: number;
  depthFirst: boolean;
  follow: boolean;
  pruned: boolean;
  quit: boolean;
  hasAction: boolean;
  /** Paths gathered for `-exec ... +`. */
  readonly batches: { argv: readonly string[]; paths: string[] }[];
}

/** Creates a test that needs no system call. */
function plainTest(test: (item: Item) => boolean): Test {
  // eslint-disable-next-line require-yield -- a Test must be a generator, even without system calls
  return function* (item) {
    return test(item);
  };
}

/** Parses a numeric argument into a test: `+N` means more than N, `-N` less than N, and `N` exactly N. */
function numeric(text: string): ((value: number) => boolean) | undefined {
  const match = /^([-+]?)(\d+)$/.exec(text);
  if (!match) return undefined;
  const n = Number(match[2]);
  if (match[1] === '+') return (v) => v > n;
  return match[1] === '-' ? (v) => v < n : (v) => v === n;
}

const LETTERS: Readonly<Record<string, string>> = wordTable({
  f: 'file',
  d: 'dir',
  l: 'symlink',
  p: 'fifo',
  s: 'socket',
  c: 'char',
  b: 'block',
});

export class ExpressionReader {
  private readonly tool: Context;
  private readonly args: readonly string[];
  private readonly plan: Plan;
  private readonly nowUs: number;
  private at = 0;
  constructor(tool: Context, args: readonly string[], plan: Plan, nowUs: number) {
    this.tool = tool;
    this.args = args;
    this.plan = plan;
    this.nowUs = nowUs;
  }

  *parse(): Sys<Test> {
    if (this.args.length === 0) return yes;
    const test = yield* this.or();
    if (this.at < this.args.length) yield* this.misplaced(this.args[this.at]!);
    return test;
  }

  /**
   * Exits with "paths must precede expression". The usual cause is an unquoted pattern, as in `-name *.txt`,
   * that the shell expanded to several words.
   */
  private *misplaced(word: string): Sys<never> {
    const { tool, args } = this;
    const pattern = args.slice(0, this.at).findLast((a) => /^-i?(name|path|wholename)$/.test(a));
    yield* tool.warn(`paths must precede expression: \`${word}'`);
    if (pattern !== undefined && !tool.busybox && (yield* statOrNone(word))) {
      yield* tool.warn(`possible unquoted pattern after predicate \`${pattern}'?`);
    }
    throw new ToolExit(1);
  }

  private *or(): Sys<Test> {
    const tests = [yield* this.and()];
    while (['-o', '-or'].includes(this.args[this.at] ?? '')) {
      this.at++;
      tests.push(yield* this.and());
    }
    if (tests.length === 1) return tests[0]!;
    return function* (item) {
      for (const test of tests) if (yield* test(item)) return true;
      return false;
    };
  }

  private *and(): Sys<Test> {
    const tests = [yield* this.not()];
    for (;;) {
      const word = this.args[this.at];
      if (word === undefined || word === ')' || word === '-o' || word === '-or' || word === ',')
        break;
      if (word === '-a' || word === '-and') this.at++;
      tests.push(yield* this.not());
    }
    if (tests.length === 1) return tests[0]!;
    return function* (item) {
      for (const test of tests) if (!(yield* test(item))) return false;
      return true;
    };
  }

  private *not(): Sys<Test> {
    const word = this.args[this.at];
    if (word !== '!' && word !== '-not') return yield* this.term();
    this.at++;
    const inner = yield* deeper(this.not());
    return function* (item) {
      return !(yield* deeper(inner(item)));
    };
  }

  private *value(option: string): Sys<string> {
    const text = this.args[this.at++];
    if (text === undefined) {
      return yield* this.tool.fail(
        this.tool.busybox ? `${option} requires an argument` : `missing argument to \`${option}'`,
      );
    }
    return text;
  }

  private *expression(source: string, flags: string): Sys<RegExp> {
    try {
      return linearRegex(`^(?:${translateRegex(source, 'find')})$`, flags);
    } catch (error) {
      if (!(error instanceof RegexFault)) throw error;
      const { tool } = this;
      const what = tool.busybox ? 'bad regex' : 'failed to compile regular expression';
      return yield* tool.fail(`${what} '${source}': ${error.textOn(tool.busybox)}`);
    }
  }

  private *term(): Sys<Test> {
    const word = this.args[this.at++];
    if (word === '(') {
      const inner = yield* deeper(this.or());
      if (this.args[this.at++] !== ')')
        yield* this.tool.fail(
          "invalid expression; I was expecting to find a ')' somewhere but did not see one.",
        );
      return function* (item) {
        return yield* deeper(inner(item));
      };
    }
    return yield* this.primary(word ?? '');
  }

  private *primary(word: string): Sys<Test> {
    const { tool } = this;
    switch (word) {
      case '-name':
      case '-iname': {
        const pattern = compilePattern(yield* this.value(word), false, word === '-iname');
        return plainTest((i) => pattern.test(i.name));
      }
      case '-path':
      case '-wholename':
      case '-ipath': {
        const pattern = compilePattern(yield* this.value(word), false, word === '-ipath');
        return plainTest((i) => pattern.test(i.path));
      }
      case '-regex':
      case '-iregex': {
        const source = yield* this.value(word);
        const flags = word === '-iregex' ? 'i' : '';
        const expression = yield* this.expression(source, flags);
        return plainTest((i) => expression.test(i.path));
      }
      case '-type': {
        const letters = (yield* this.value(word)).split(',');
        const wrong = letters.find((l) => LETTERS[l] === undefined);
        if (wrong !== undefined)
          yield* tool.fail(
            tool.busybox
              ? `invalid argument '${wrong}' to '-type'`
              : `Unknown argument to -type: ${wrong}`,
          );
        const types = letters.map((l) => LETTERS[l]);
        return plainTest((i) => types.includes(i.stat.type));
      }
      case '-size': {
        const text = yield* this.value(word);
        const match = /^([-+]?\d+)([cwbkMG]?)$/.exec(text);
        if (!match) return yield* tool.fail(`Invalid argument \`${text}' to -size`);
        const unit = { c: 1, w: 2, b: 512, k: 1024, M: 1 << 20, G: 1 << 30 }[match[2]! || 'b']!;
        const fits = numeric(match[1]!)!;
        // BusyBox compares exact sizes instead of rounding up to the unit.
        const round = tool.busybox ? (size: number) => size : Math.ceil;
        return plainTest((i) => fits(round(shownSize(i.stat) / unit)));
      }
      default:
        return (yield* this.statTest(word)) ?? (yield* this.walkOption(word));
    }
  }

  private *statTest(word: string): Sys<Test | undefined> {
    const { nowUs, tool } = this;
    switch (word) {
      case '-mtime':
      case '-mmin':
      case '-atime':
      case '-amin': {
        const fits = numeric(yield* this.value(word)) ?? (() => false);
        const unit = word.endsWith('min') ? 60e6 : 86_400e6;
        return plainTest((i) =>
          fits(Math.floor((nowUs - (word[1] === 'a' ? i.stat.atimeUs : i.stat.mtimeUs)) / unit)),
        );
      }
      case '-newer': {
        const path = yield* this.value(word);
        const other = yield* statOrNone(path);
        if (!other)
          return yield* tool.fail(
            tool.busybox
              ? `${path}: No such file or directory`
              : `'${path}': No such file or directory`,
          );
        return plainTest((i) => i.stat.mtimeUs > other.mtimeUs);
      }
      case '-perm': {
        const text = yield* this.value(word);
        const mode = applyMode(text.replace(/^[-/]/, ''), {
          mode: 0,
          isDirectory: false,
          umask: 0,
        });
        if (mode === undefined) return yield* tool.fail(`invalid mode '${text}'`);
        return plainTest((i) =>
          text[0] === '-'
            ? (i.stat.mode & mode) === mode
            : text[0] === '/'
              ? (i.stat.mode & mode) !== 0 || mode === 0
              : (i.stat.mode & 0o7777) === mode,
        );
      }
      case '-empty':
        return function* (item) {
          if (item.stat.type === 'dir')
            return (yield* sys.readdir(item.path)).every((e) => e.name === '.' || e.name === '..');
          return item.stat.type === 'file' && item.stat.size === 0;
        };
      case '-links': {
        const fits = numeric(yield* this.value(word)) ?? (() => false);
        return plainTest((i) => fits(i.stat.nlink));
      }
      case '-user':
      case '-group':
      case '-uid':
      case '-gid':
        return yield* this.ownerTest(word);
      default:
        return undefined;
    }
  }

  private *ownerTest(word: string): Sys<ReturnType<typeof plainTest>> {
    const text = yield* this.value(word);
    const kind = word.startsWith('-u') ? 'user' : 'group';
    const rows = word.endsWith('id')
      ? []
      : yield* readTable(kind === 'user' ? '/etc/passwd' : '/etc/group');
    const id = Number(rows.find(([name]) => name === text)?.[2] ?? text);
    if (Number.isNaN(id))
      return yield* this.tool.fail(
        this.tool.busybox
          ? `unknown ${kind} ${text}`
          : `'${text}' is not the name of ${kind === 'user' ? 'a known user' : 'an existing group'}`,
      );
    return plainTest((i) => (kind === 'user' ? i.stat.uid : i.stat.gid) === id);
  }

  /** Parses traversal options and actions. */
  private *walkOption(word: string): Sys<Test> {
    const { plan } = this;
    switch (word) {
      case '-maxdepth':
        plan.maxDepth = Number(yield* this.value(word));
        return yes;
      case '-mindepth':
        plan.minDepth = Number(yield* this.value(word));
        return yes;
      case '-depth':
        plan.depthFirst = true;
        return yes;
      case '-xdev':
      case '-mount':
      case '-noleaf':
      case '-true':
        return yes;
      case '-false':
        return plainTest(() => false);
      case '-follow':
        plan.follow = true;
        return yes;
      case '-prune':
        return plainTest(() => (plan.pruned = true));
      default:
        return yield* this.action(word);
    }
  }

  private *action(word: string): Sys<Test> {
    const { plan, tool } = this;
    plan.hasAction = true;
    switch (word) {
      case '-print':
        return function* (item) {
          yield* tool.print(`${item.path}\n`);
          return true;
        };
      case '-print0':
        return function* (item) {
          yield* tool.print(`${item.path}\0`);
          return true;
        };
      case '-printf': {
        if (tool.busybox) yield* tool.usage('unrecognized: -printf');
        const format = yield* this.value(word);
        return function* (item) {
          yield* tool.print(printed(format, item));
          return true;
        };
      }
      case '-ls':
        if (tool.busybox) yield* tool.usage('unrecognized: -ls');
        return function* (item) {
          yield* tool.print(yield* longLine(item.path, item.stat));
          return true;
        };
      case '-delete':
        plan.depthFirst = true;
        return function* (item) {
          const { path, stat } = item;
          const failed = yield* sys.attempt(
            stat.type === 'dir' ? sys.rmdir(path) : sys.unlink(path),
          );
          if (!(failed instanceof SysError)) return true;
          yield* tool.warn(`cannot delete '${path}': ${errnoText(failed.errno)}`);
          return false;
        };
      case '-quit':
        // eslint-disable-next-line require-yield -- -quit only sets a flag and makes no system call
        return function* () {
          plan.quit = true;
          return true;
        };
      case '-exec':
      case '-ok':
      case '-execdir':
        return yield* this.exec();
      default:
        if (tool.busybox) yield* tool.usage(`unrecognized: ${word}`);
        if (word.startsWith('-')) return yield* tool.fail(`unknown predicate \`${word}'`);
        return yield* this.misplaced(word);
    }
  }

  private *exec(): Sys<Test> {
    const { tool, plan } = this;
    const argv: string[] = [];
    for (;;) {
      const word = this.args[this.at++];
      if (word === undefined) return yield* tool.fail("missing argument to `-exec'");
      if (word === ';') break;
      if (word === '+' && argv.at(-1) === '{}') {
        const batch = { argv: argv.slice(0, -1), paths: [] as string[] };
        plan.batches.push(batch);
        // eslint-disable-next-line require-yield -- only collects paths; the command runs after the traversal
        return function* (item) {
          batch.paths.push(item.path);
          return true;
        };
      }
      argv.push(word);
    }
    return function* (item) {
      const words = argv.map((a) => a.replaceAll('{}', item.path));
      return (yield* runCommand(tool, words)) === 0;
    };
  }
}

// eslint-disable-next-line require-yield -- a Test must be a generator, even without system calls
const yes: Test = function* () {
  return true;
};

function printed(format: string, item: Item): string {
  const known: Record<string, string> = {
    p: item.path,
    f: item.name,
    h: item.path.includes('/') ? item.path.replace(/\/[^/]*$/, '') : '.',
    s: String(shownSize(item.stat)),
    m: (item.stat.mode & 0o7777).toString(8),
    d: String(item.depth),
    y: Object.entries(LETTERS).find(([, t]) => t === item.stat.type)?.[0] ?? '?',
    P: item.path.slice(item.start.length).replace(/^\//, ''),
    i: String(item.stat.ino),
    n: String(item.stat.nlink),
    U: String(item.stat.uid),
    u: 'root',
    g: 'root',
    '%': '%',
  };
  return format
    .replace(/%(-?\d*)([a-zA-Z%])/g, (whole, width: string, c: string) => {
      const value = known[c] ?? whole;
      return width.startsWith('-')
        ? value.padEnd(checkedLength(Number(width.slice(1))))
        : value.padStart(checkedLength(Number(width)));
    })
    .replace(
      /\\([ntr0\\])/g,
      (_, c: string) => ({ n: '\n', t: '\t', r: '\r', '0': '\0', '\\': '\\' })[c]!,
    );
}

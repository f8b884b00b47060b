/** jq: options and error messages. Models jq 1.6 as in Debian 12. */
import { wordTable } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../kernel/index.ts';
import { ToolExit, type Context, type Tool } from '../../tool.ts';
import { JqError, JsonReader, type Json } from './json.ts';
import { baseScope, knows } from './names.ts';
import { Runner } from './runner.ts';
import type { Scope } from './scope.ts';
import { JqSyntaxError, parseJq, type Filter } from './syntax.ts';

interface Settings {
  readonly flags: Set<string>;
  readonly variables: Map<string, Json>;
  readonly operands: string[];
  indent: number;
}

const SHORT = new Set('cnrjaseSRCMhj');
const LONG: Readonly<Record<string, string>> = wordTable({
  'compact-output': 'c',
  'null-input': 'n',
  'raw-output': 'r',
  'join-output': 'j',
  'ascii-output': 'a',
  slurp: 's',
  'exit-status': 'e',
  'sort-keys': 'S',
  'raw-input': 'R',
  'color-output': 'C',
  'monochrome-output': 'M',
  tab: 'tab',
  unbuffered: 'unbuffered',
});

/** Parses a JSON value given on the command line. If it is invalid, prints `problem` and exits. */
function* given(text: string, problem: string): Sys<Json> {
  try {
    return new JsonReader(text).next() ?? null;
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    yield* sys.write(
      2,
      `jq: ${problem}\nUse jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq\n`,
    );
    throw new ToolExit(2);
  }
}

function* slurped(name: string, path: string): Sys<Json> {
  const text = yield* sys.readText(path);
  try {
    return all(text);
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
    yield* sys.write(2, `jq: Bad JSON in --slurpfile ${name} ${path}: ${error.message}\n`);
    throw new ToolExit(2);
  }
}

function* indentOf(text: string | undefined): Sys<number> {
  const number = Math.trunc(Number(text)) || 0;
  if (text !== undefined && number >= -1 && number <= 7) return Math.max(0, number);
  const what = text === undefined ? 'one parameter' : 'a number between -1 and 7';
  yield* sys.write(
    2,
    `jq: --indent takes ${what}\nUse jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq\n`,
  );
  throw new ToolExit(2);
}

function* settingsOf(tool: Context): Sys<Settings> {
  const s: Settings = { flags: new Set(), variables: new Map(), operands: [], indent: 2 };
  const named = new Map<string, Json>();
  const positional: Json[] = [];
  const args = [...tool.args];
  let rest: 'operands' | 'args' | 'jsonargs' = 'operands';
  for (let arg = args.shift(); arg !== undefined; arg = args.shift()) {
    if (!/^-./.test(arg)) {
      if (rest === 'operands' || s.operands.length === 0) s.operands.push(arg);
      else if (rest === 'args') positional.push(arg);
      else positional.push(yield* given(arg, 'invalid JSON text passed to --jsonargs'));
      continue;
    }
    const name = arg.slice(2);
    if (arg === '--version' || arg === '-V') {
      yield* tool.print('jq-1.6\n');
      throw new ToolExit(0);
    }
    if (arg === '--arg' || arg === '--argjson' || arg === '--slurpfile' || arg === '--rawfile') {
      const key = args.shift();
      const text = args.shift();
      if (key === undefined || text === undefined) {
        yield* sys.write(
          2,
          `jq: error: ${arg} takes two parameters (e.g. ${arg} varname ${arg === '--arg' ? 'value' : 'text'})\nUse jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq\n`,
        );
        throw new ToolExit(2);
      }
      let value: Json = text;
      if (arg === '--argjson') value = yield* given(text, `invalid JSON text passed to --argjson`);
      else if (arg === '--slurpfile') value = yield* slurped(key, text);
      else if (arg !== '--arg') value = yield* sys.readText(text);
      named.set(key, value);
    } else if (arg === '--args' || arg === '--jsonargs')
      rest = arg === '--args' ? 'args' : 'jsonargs';
    else if (arg === '--indent') s.indent = yield* indentOf(args.shift());
    else if (arg === '-f' || arg === '--from-file')
      s.operands.unshift(yield* sys.readText(args.shift() ?? ''));
    else if (arg.startsWith('--') && LONG[name] !== undefined) s.flags.add(LONG[name]);
    else if (!arg.startsWith('--') && Array.from(arg.slice(1)).every((c) => SHORT.has(c)))
      for (const c of arg.slice(1)) s.flags.add(c);
    else {
      yield* sys.write(
        2,
        `jq: Unknown option ${arg}\nUse jq --help for help with command-line options,\nor see the jq manpage, or online docs  at https://stedolan.github.io/jq\n`,
      );
      throw new ToolExit(2);
    }
  }
  for (const [key, value] of named) s.variables.set(key, value);
  s.variables.set('ENV', new Map(Object.entries(tool.env)));
  s.variables.set('__prog_args', positional);
  s.variables.set(
    'ARGS',
    new Map<string, Json>([
      ['positional', positional],
      ['named', named],
    ]),
  );
  return s;
}

function all(text: string): Json[] {
  const reader = new JsonReader(text);
  const out: Json[] = [];
  for (let v = reader.next(); v !== undefined; v = reader.next()) out.push(v);
  return out;
}

/** Finds the first name that a jq program uses without defining it. */
function unknown(f: unknown, scope: Scope, bound: ReadonlySet<string>): string | undefined {
  if (typeof f !== 'object' || f === null) return undefined;
  if (Array.isArray(f)) {
    for (const item of f) {
      const found = unknown(item, scope, bound);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  const node = f as Filter;
  if (node.kind === 'define') {
    const { made, rest } = node;
    const own = new Set([...bound, `${made.name}/${made.parameters.length}`]);
    const inner = new Set([...own, ...made.parameters.map((p) => `${p.replace(/^\$/, '')}/0`)]);
    return unknown(made.body, scope, inner) ?? unknown(rest, scope, own);
  }
  if (node.kind === 'call') {
    const key = `${node.name}/${node.args.length}`;
    if (!bound.has(key) && !knows(scope, key)) return key;
  }
  return unknown(Object.values(node), scope, bound);
}

function* compile(text: string, scope: Scope): Sys<Filter> {
  try {
    const filter = parseJq(text);
    const missing = unknown(filter, scope, new Set());
    if (missing === undefined) return filter;
    yield* sys.write(
      2,
      `jq: error: ${missing} is not defined at <top-level>, line 1:\n${text}\njq: 1 compile error\n`,
    );
  } catch (error) {
    if (!(error instanceof JqSyntaxError)) throw error;
    yield* sys.write(
      2,
      `jq: error: ${error.message} (Unix shell quoting issues?) at <top-level>, line ${text.split('\n').length}:\n${text}${error.message.endsWith('$end') ? '   ' : ''}\njq: 1 compile error\n`,
    );
  }
  throw new ToolExit(3);
}

function* runJq(tool: Context): Sys<number> {
  const settings = yield* settingsOf(tool);
  const { operands } = settings;
  // Without a filter, jq passes its input through, unless stdin is a terminal.
  const program = operands.shift() ?? ((yield* sys.isatty(0)) ? undefined : '.');
  if (program === undefined) {
    yield* sys.write(
      2,
      'jq - commandline JSON processor [version 1.6]\n\nUsage:\tjq [options] <jq filter> [file...]\n\tjq [options] --args <jq filter> [strings...]\n\tjq [options] --jsonargs <jq filter> [JSON_TEXTS...]\n',
    );
    return 2;
  }
  const scope = baseScope(settings.variables, { steps: 0, gathered: 0 });
  const filter = yield* compile(program, scope);
  const paths = operands.length > 0 ? operands : ['-'];
  return yield* new Runner(tool, settings, filter, scope, paths, yield* sys.isatty(1)).run();
}

export const jq: Tool = {
  name: 'jq',
  readsOwnWords: true,
  fixedName: true,
  run: runJq,
  only: 'gnu',
};

/** The command line of node (`src/node_options.cc`). */
import { wordTable } from '../../lib/base/index.ts';
import { versionNumber } from './newer-syntax.ts';

export interface Options {
  readonly kind: 'file' | 'text' | 'none';
  /** Path or source. */
  readonly text: string;
  /** `process.argv` after the program itself. */
  readonly argv: readonly string[];
  /** Flags of node's own. */
  readonly flags: readonly string[];
  /** `-p`: the value of the text is shown. */
  readonly prints: boolean;
  /** Check the file's syntax, rerun it on each change, or run tests or a script, instead of running it once. */
  readonly task?: 'check' | 'watch' | 'test' | 'run' | undefined;
  /** From `--watch-path`, which replaces the files that the program loads. */
  readonly watchedPaths?: readonly string[];
  /** Modules of `-r`, loaded first. */
  readonly required: readonly string[];
  /** Files of `--env-file`. */
  readonly envFiles: readonly string[];
  /** Those among them that came from `--env-file-if-exists`. */
  readonly optionalEnvFiles: readonly string[];
  /** Files of TypeScript are read too: by ts-node or tsx, or by Node itself since 22.18. */
  readonly typescript: boolean;
  /** Where `--inspect` lets a debugger attach. */
  readonly inspector?: string | undefined;
  /** From `--max-old-space-size`. */
  readonly heapLimitBytes?: number | undefined;
  /** From `--max-http-header-size`. */
  readonly maxHeaderSize?: number | undefined;
  /** Flags that are accepted with a notice. */
  readonly ignored: readonly string[];
}
const TYPESCRIPT = /^(?:ts-node|tsx)(?:\/|$)/;

function readsTypes(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 23 || (major === 23 && minor >= 6) || (major === 22 && minor >= 18);
}
export interface Answer {
  readonly answer: string;
  readonly code: number;
  /** An option that isn't simulated, or that doesn't exist. */
  readonly unknown?: string;
}
/** Flags that change nothing here, and those among them that take a word. */
const IGNORED =
  /^--(?:no-warnings|no-deprecation|enable-source-maps|trace-warnings|trace-uncaught|trace-deprecation|unhandled-rejections=\w+|dns-result-order=\w+|experimental-[\w-]+|use-strict|harmony[\w-]*|throw-deprecation|watch-preserve-output)$/;

/** Flags that set a limit. V8 also takes them with underscores. */
const LIMIT =
  /^--(max-old-space-size(?:-percentage)?|max-heap-size|max-semi-space-size|max-http-header-size|stack-size|stack-trace-limit|v8-pool-size|secure-heap(?:-min)?|network-family-autoselection-attempt-timeout)(?:=(.*))?$/s;
const isLimit = (flag: string) => LIMIT.test(flag.replaceAll('_', '-'));
const NOT_IN_ENVIRONMENT =
  /^(?:-[cehipv]|-pe|--(?:|check|eval|help|interactive|print|version|test|run|env-file(?:-if-exists)?|stack[-_]size))(?==|$)/;

const VALUED =
  /^(--require|-r|--import|--loader|--experimental-loader|--env-file(?:-if-exists)?|--run|--test-reporter|--watch-path)(?:=(.*))?$/s;

const badOption = (flag: string): Answer => ({ answer: `node: bad option: ${flag}\n`, code: 9 });

/** The first versions that have an option, as `versionNumber`s. Some were also added to an older line. */
const ADDED: Readonly<Record<string, readonly number[]>> = wordTable({
  '--env-file': [2006],
  '--env-file-if-exists': [2019, 2209],
  '--run': [2200],
  '--test': [1617, 1800],
  '--watch': [1619, 1811],
});

function isTooNew(option: string, version: string): boolean {
  const own = versionNumber(version);
  const firsts = ADDED[option] ?? [0];
  const sameLine = firsts.find((first) => Math.floor(first / 100) === Math.floor(own / 100));
  return own < (sameLine ?? firsts.at(-1)!);
}

const TASKS: Readonly<Record<string, Options['task']>> = wordTable({
  '--check': 'check',
  '-c': 'check',
  '--watch': 'watch',
  '--test': 'test',
});

/** NODE_OPTIONS is split at spaces outside double quotes. */
const wordsOf = (text: string): string[] =>
  (text.match(/(?:"(?:\\.|[^"\\])*"|[^\s"])+/g) ?? []).map((word) => word.replaceAll('"', ''));

/** The command line overrides NODE_OPTIONS. */
export function readOptions(
  argv: readonly string[],
  version: string,
  nodeOptions = '',
): Options | Answer {
  const words = wordsOf(nodeOptions);
  const inherited: string[] = [];
  const ignored: string[] = [];
  for (let word = words.shift(); word?.startsWith('-'); word = words.shift()) {
    const [refused] = NOT_IN_ENVIRONMENT.exec(word) ?? [];
    if (refused) return { answer: `node: ${refused} is not allowed in NODE_OPTIONS\n`, code: 9 };
    const hasValue = !word.includes('=') && words[0]?.startsWith('-') === false;
    const flag = hasValue ? [word, words.shift()!] : [word];
    const alone = readWords([...flag, '--'], version);
    // Node has many more flags than this file knows, and images set them for programs that run without them.
    if ('answer' in alone ? !isLimit(word) : word.startsWith('--watch'))
      ignored.push(word.split('=')[0]!);
    else inherited.push(...('argv' in alone && alone.argv.length > 0 ? [word] : flag));
  }
  const options = readWords([...inherited, ...argv.slice(1)], version);
  if ('answer' in options) return options;
  const flags = options.flags.slice(inherited.length);
  return { ...options, flags, ignored: [...new Set([...ignored, ...options.ignored])] };
}

function readWords(rest: string[], version: string): Options | Answer {
  const limits = new Map<string, number>();
  const flags: string[] = [];
  const required: string[] = [];
  const envFiles: string[] = [];
  const optionalEnvFiles: string[] = [];
  const watchedPaths: string[] = [];
  let script: string | undefined;
  let task: Options['task'];
  let typescript = readsTypes(version);
  let inspector: string | undefined;
  let text: string | undefined;
  let prints = false;
  while (rest[0]?.startsWith('-') === true && rest[0] !== '-') {
    const flag = rest.shift()!;
    if (flag === '--') break;
    if (flag === '-v' || flag === '--version') return { answer: `v${version}\n`, code: 0 };
    if (flag === '-h' || flag === '--help')
      return { answer: 'node: not simulated: --help\n', code: 125 };
    const option = flag.split('=')[0]!;
    if (isTooNew(option, version)) return badOption(flag);
    flags.push(flag);
    const [, name, given] = /^(--eval|--print|-e|-p|-pe|-ep)(?:=(.*))?$/s.exec(flag) ?? [];
    if (name !== undefined) {
      prints ||= name.includes('p');
      text = given ?? rest.shift();
      if (text === undefined) return { answer: `node: ${flag} requires an argument\n`, code: 9 };
      flags.push(text);
      continue;
    }
    const [, word, value] = VALUED.exec(flag) ?? [];
    if (isLimit(flag)) {
      const refusal = readLimit(flags, rest, limits);
      if (refusal) return refusal;
    } else if (word !== undefined) {
      const read = value ?? rest.shift();
      if (read === undefined) return { answer: `node: ${flag} requires an argument\n`, code: 9 };
      if (value === undefined) flags.push(read);
      if (word === '--env-file-if-exists') optionalEnvFiles.push(read);
      if (word.startsWith('--env-file')) envFiles.push(read);
      else if (word === '--run') script = read;
      else if (word === '--watch-path') watchedPaths.push(read);
      else if (TYPESCRIPT.test(read)) typescript = true;
      else if (/^--(?:import|loader|exp)/.test(word)) return { ...badOption(flag), unknown: word };
      else if (word !== '--test-reporter') required.push(read);
    } else if (TASKS[flag]) task = TASKS[flag];
    else if (flag === '-i' || flag === '--interactive') continue;
    else if (flag === '--experimental-strip-types') typescript = true;
    else if (/^--inspect(?:-brk)?(?:=|$)/.test(flag)) inspector = flag.split('=')[1] ?? '';
    else if (!IGNORED.test(flag)) return { ...badOption(flag), unknown: option };
  }
  const common = {
    watchedPaths,
    argv: rest,
    flags,
    prints,
    task: watchedPaths.length > 0 ? 'watch' : task,
    required,
    envFiles,
    optionalEnvFiles,
    typescript,
    inspector,
    ...limitsOf(limits),
  };
  if (script !== undefined) return { ...common, task: 'run', kind: 'file', text: script };
  return text === undefined ? withFile(common) : { ...common, kind: 'text', text };
}

/** The first word after the options names the program's file. */
function withFile(common: Omit<Options, 'kind' | 'text'>): Options | Answer {
  const [file] = common.argv;
  if (common.task === 'watch' && file === undefined)
    return { answer: 'node: --watch requires specifying a file\n', code: 9 };
  if ((file === undefined && common.task !== 'test') || file === '-')
    return { ...common, kind: 'none', text: '' };
  return { ...common, kind: 'file', text: file ?? '' };
}

/** Reads the value of the last flag. Only Node's own flag may have it in the next word. */
function readLimit(
  flags: string[],
  rest: string[],
  limits: Map<string, number>,
): Answer | undefined {
  const flag = flags.at(-1)!;
  const [, name, given] = LIMIT.exec(flag.replaceAll('_', '-'))!;
  const value = given ?? (name === 'max-http-header-size' ? rest.shift() : undefined) ?? '';
  const answer = `Error: illegal value for flag ${flag} of type size_t\nTry --help for options\n`;
  if (!/^\d+$/.test(value)) return { answer, code: 9 };
  if (given === undefined) flags.push(value);
  limits.set(name!, Number(value));
  return undefined;
}

function limitsOf(limits: ReadonlyMap<string, number>) {
  const working = ['max-old-space-size', 'max-heap-size', 'max-http-header-size'];
  const [oldSpaceMb, heapMb, maxHeaderSize] = working.map((name) => limits.get(name));
  return {
    // V8 takes 0 for its default.
    heapLimitBytes: (oldSpaceMb || heapMb || 0) * (1 << 20) || undefined,
    maxHeaderSize,
    ignored: [...limits.keys()]
      .filter((name) => !working.includes(name))
      .map((name) => `--${name}`),
  };
}

/** Of a prompt that another program shows. */
export const NO_OPTIONS: Options = Object.freeze({
  kind: 'none',
  text: '',
  argv: [],
  flags: [],
  prints: false,
  required: [],
  envFiles: [],
  optionalEnvFiles: [],
  ignored: [],
  typescript: false,
} as const);

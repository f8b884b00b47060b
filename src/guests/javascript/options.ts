/** The command line of node (`src/node_options.cc`). */
import { wordTable } from '../../lib/base';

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
  /** Check the file's syntax, rerun it on each change, or run tests, instead of running it once. */
  readonly task?: 'check' | 'watch' | 'test' | undefined;
  /** Modules of `-r`, loaded first. */
  readonly required: readonly string[];
  /** Files of `--env-file`. */
  readonly envFiles: readonly string[];
  /** Files of TypeScript are read too: by ts-node or tsx, or by Node itself since 22.18. */
  readonly typescript: boolean;
  /** Where `--inspect` lets a debugger attach. */
  readonly inspector?: string | undefined;
}
const TYPESCRIPT = /^(?:ts-node|tsx)(?:\/|$)/;

function readsTypes(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 23 || (major === 23 && minor >= 6) || (major === 22 && minor >= 18);
}
export interface Answer {
  readonly answer: string;
  readonly code: number;
}
/** Flags that change nothing here, and those among them that take a word. */
const IGNORED =
  /^--(?:no-warnings|no-deprecation|enable-source-maps|trace-warnings|trace-uncaught|trace-deprecation|unhandled-rejections=\w+|max-old-space-size=\d+|stack-size=\d+|dns-result-order=\w+|experimental-[\w-]+|use-strict|harmony[\w-]*|throw-deprecation)$/;

const TASKS: Readonly<Record<string, Options['task']>> = wordTable({
  '--check': 'check',
  '-c': 'check',
  '--watch': 'watch',
  '--test': 'test',
});

export function readOptions(argv: readonly string[], version: string): Options | Answer {
  const rest = argv.slice(1);
  const flags: string[] = [];
  const required: string[] = [];
  const envFiles: string[] = [];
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
    flags.push(flag);
    const [, name, given] = /^(--eval|--print|-e|-p|-pe|-ep)(?:=(.*))?$/s.exec(flag) ?? [];
    if (name !== undefined) {
      prints ||= name.includes('p');
      text = given ?? rest.shift();
      if (text === undefined) return { answer: `node: ${flag} requires an argument\n`, code: 9 };
      flags.push(text);
      continue;
    }
    const [, word, value] =
      /^(--require|-r|--import|--loader|--experimental-loader|--env-file|--test-reporter)(?:=(.*))?$/s.exec(
        flag,
      ) ?? [];
    if (word !== undefined) {
      const read = value ?? rest.shift();
      if (read === undefined) return { answer: `node: ${flag} requires an argument\n`, code: 9 };
      if (value === undefined) flags.push(read);
      if (word === '--env-file') envFiles.push(read);
      else if (TYPESCRIPT.test(read)) typescript = true;
      else if (/^--(?:import|loader|exp)/.test(word))
        return { answer: `node: not simulated: ${word}\n`, code: 125 };
      else if (word !== '--test-reporter') required.push(read);
    } else if (TASKS[flag]) task = TASKS[flag];
    else if (flag === '-i' || flag === '--interactive') continue;
    else if (flag === '--experimental-strip-types') typescript = true;
    else if (/^--inspect(?:-brk)?(?:=|$)/.test(flag)) inspector = flag.split('=')[1] ?? '';
    else if (/^--(?:inspect|watch-|test-|prof|input-type)/.test(flag))
      return { answer: `node: not simulated: ${flag}\n`, code: 125 };
    else if (!IGNORED.test(flag)) return { answer: `node: bad option: ${flag}\n`, code: 9 };
  }
  const common = { argv: rest, flags, prints, task, required, envFiles, typescript, inspector };
  if (text !== undefined) return { ...common, kind: 'text', text };
  const [file] = rest;
  if (task === 'watch' && file === undefined)
    return { answer: 'node: --watch requires specifying a file\n', code: 9 };
  if ((file === undefined && task !== 'test') || file === '-')
    return { ...common, kind: 'none', text: '' };
  return { ...common, kind: 'file', text: file ?? '' };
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
  typescript: false,
} as const);

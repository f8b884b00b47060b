/** nodemon 3.0 and supervisor: the command line, nodemon.json, and `nodemonConfig` in package.json. */
import { sys, type ProcessStart, type Signal, type Sys } from '../../linux/kernel/index.ts';
import { reportIgnored } from '../interpreter/ignored.ts';
import { rerun } from './rerun.ts';
import { out, readIfThere } from './stand-in.ts';

type Settings = Record<string, unknown>;

const SHORT: Readonly<Record<string, string>> = {
  '-w': 'watch',
  '-e': 'ext',
  '-i': 'ignore',
  '-x': 'exec',
  '-d': 'delay',
  '-s': 'signal',
  '-P': 'polling-interval',
  '-q': 'quiet',
  '-L': 'legacy-watch',
  '-V': 'verbose',
  '-I': 'no-stdin',
};
const VALUED = /^(?:watch|ext|ignore|exec|delay|signal|config|polling-interval)$/;
const SWITCH =
  /^(?:quiet|legacy-watch|verbose|no-stdin|no-colou?rs?|exitcrash|no-update-notifier)$/;
/** These have their effect, or would change nothing here. */
const SIMULATED =
  /^(?:watch|ext|ignore|exec|execMap|env|script|signal|config|quiet|restartable|legacy-?watch|polling-?interval|no-.*)$/i;
/** Node's options whose value is the next word. */
const NODE_VALUED = /^(?:-r|--require|--import|--loader|--env-file)$/;

/** nodemon takes its own options from anywhere before `--`, and passes the other words on. */
function readArguments(args: readonly string[]): { given: Settings; words: string[] } {
  const given: Settings = {};
  const words: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined && arg !== '--'; arg = rest.shift()) {
    const [, long, value] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    const name = long ?? (Object.hasOwn(SHORT, arg) ? SHORT[arg]! : '');
    if (SWITCH.test(name)) given[name] = true;
    else if (VALUED.test(name)) given[name] = [...listOf(given[name]), value ?? rest.shift() ?? ''];
    else words.push(arg);
  }
  return { given, words: [...words, ...rest] };
}

const listOf = (value: unknown): string[] =>
  [value].flat().filter((each) => typeof each === 'string');
const settingsOf = (value: unknown): Settings =>
  value && typeof value === 'object' ? { ...value } : {};

function* readJson(path: string): Sys<Settings | undefined> {
  try {
    return settingsOf(JSON.parse(((yield* readIfThere(path)) ?? '').trim()));
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

const quoted = (word: string) =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;

export function* nodemon(name: string, start: ProcessStart): Sys<number> {
  const { given, words } = readArguments(start.argv.slice(1));
  const about = (yield* readJson('package.json')) ?? {};
  const written = yield* readJson(listOf(given['config']).at(-1) ?? 'nodemon.json');
  const settings = { ...(written ?? settingsOf(about['nodemonConfig'])), ...given };
  const text = (key: string) => listOf(settings[key]).at(-1);
  for (const key of Object.keys(settings))
    if (!SIMULATED.test(key)) yield* reportIgnored(name, `the option ${key}`);

  let script = words.find(
    (word, i) => !word.startsWith('-') && !NODE_VALUED.test(words[i - 1] ?? ''),
  );
  if (script === undefined && (text('exec') === undefined || text('script') !== undefined))
    words.push((script = text('script') ?? listOf(about['main'])[0] ?? 'index.js'));
  const ending = /\.(\w+)$/.exec(script ?? '')?.[1] ?? 'js';
  const programs: Settings = {
    ts: 'ts-node',
    tsx: 'ts-node',
    py: 'python',
    rb: 'ruby',
    ...settingsOf(settings['execMap']),
  };
  const command = [
    text('exec') ?? listOf(programs[ending])[0] ?? 'node',
    ...words.map(quoted),
  ].join(' ');
  const endings =
    (text('ext') ?? (/^[cm]?js$/.test(ending) ? 'js,mjs,cjs,json' : `${ending},json`)).match(
      /\w+|^\*$/g,
    ) ?? [];
  const folders = listOf(settings['watch']);
  const isQuiet = settings['quiet'] === true;
  if (!isQuiet) {
    yield* out(`[${name}] 3.0.1\n[${name}] to restart at any time, enter \`rs\``);
    yield* out(
      `[${name}] watching path(s): ${folders.join(' ') || '*.*'}\n[${name}] watching extensions: ${endings.join(',')}`,
    );
  }
  const variables = Object.entries(settingsOf(settings['env'])).map(
    ([key, value]) => [key, String(value)] as const,
  );
  const plan = {
    name,
    argv: /^[\w@%+:,./-]+(?: [\w@%+=:,./-]+)*$/.test(command)
      ? command.split(' ')
      : ['sh', '-c', command],
    folders: folders.length === 0 ? ['.'] : folders,
    endings,
    ignored: listOf(settings['ignore']),
    shown: command,
    isQuiet,
    signal: (text('signal')?.replace(/^SIG/, '') ??
      (name === 'nodemon' ? 'USR2' : 'TERM')) as Signal,
    env: {
      ...Object.fromEntries(variables),
      PATH: `${yield* sys.getcwd()}/node_modules/.bin:${start.env['PATH'] ?? ''}`,
    },
  };
  return yield* rerun(plan, start);
}

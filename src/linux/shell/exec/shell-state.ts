/**
 * What a shell hands on: subshells begin with it, and so does a copy of the machine. Each part is listed here
 * once; what only the running command needs is in shell.ts.
 */
import type { Signal } from '../../kernel';
import type { Node } from '../syntax';
import type { Call } from './call-stack';
import type { Remembered } from './remembered';

/** Options by long name. The letters of `$-` are in builtins/set. */
export type OptionName =
  | 'allexport'
  | 'braceexpand'
  | 'emacs'
  | 'errexit'
  | 'errtrace'
  | 'functrace'
  | 'hashall'
  | 'histexpand'
  | 'history'
  | 'ignoreeof'
  | 'interactive-comments'
  | 'keyword'
  | 'monitor'
  | 'noclobber'
  | 'noexec'
  | 'noglob'
  | 'nolog'
  | 'notify'
  | 'nounset'
  | 'onecmd'
  | 'physical'
  | 'pipefail'
  | 'posix'
  | 'privileged'
  | 'verbose'
  | 'vi'
  | 'xtrace';

export interface Job {
  readonly id: number;
  readonly pgid: number;
  readonly pids: readonly number[];
  readonly text: string;
  /** What each process ended with; undefined while it runs. */
  readonly results: readonly (number | undefined)[];
  readonly state: 'running' | 'stopped' | 'done';
  /** Signal that ended or stopped the last process, for the notice. */
  readonly signal?: Signal;
  /** ^C ended a process of it, not only the last: loops end with it. */
  readonly interrupted?: true;
  /** Started with `&` (or continued by `bg`). */
  readonly background: boolean;
  /** The state has been shown. */
  readonly notified: boolean;
  readonly controlled: boolean;
  /** Started by `coproc`: the array that holds our ends of its pipes. */
  readonly coprocess?: { readonly name: string; readonly fds: readonly number[] };
}

export class ShellState {
  /** `$0` */
  name = '';
  functions = new Map<string, Node>();
  positional: readonly string[] = [];
  options = new Set<OptionName>();
  shopt = new Set<string>();
  traps = new Map<string, string>();
  aliases = new Map<string, string>();
  /** Where commands were found, as long as PATH is what it was then. */
  remembered = new Map<string, Remembered>();
  rememberedFor: string | undefined = undefined;
  cwd = '/';
  status = 0;
  lastBackground: number | undefined = undefined;
  shellPid = 0;
  commandString = false;
  interactive = false;
  /** Begun by a login: `logout` ends it. */
  login = false;
  pipeStatus: readonly number[] = [0];
  /** Descriptors that commands see. */
  userFds = new Set<number>([0, 1, 2]);
  dirStack: readonly string[] = [];
  history: string[] = [];
  /** What the line editor has cut out, for ^Y. */
  killed = '';
  jobs: Job[] = [];
  /** In a subshell: its parent's, which `jobs` lists and `kill` knows. */
  parentJobs: readonly Job[] = [];
  /** Ends of background processes that nobody has waited for. */
  finished = new Map<number, number>();
  line = 0;
  /** Line up to which the script has been read: ash names it in complaints of its expansions. */
  readLine = 1;
  /** `eval` or the file of `.` that runs: the ash family names it in complaints. */
  commandName: string | undefined = undefined;
  /** File of `.` that runs, which bash names instead of `$0`. */
  sourceName: string | undefined = undefined;
  /** What `trap` lists in a subshell until it sets one: its parent's. */
  parentTraps: ReadonlyMap<string, string> | undefined = undefined;
  /** The outermost first. */
  calls: readonly Call[] = [];
  /** The file of each function. */
  definedIn = new Map<string, string>();
  /** Loops begun so far, which names each (see rounds.ts). */
  loopSerial = 0;
  /** Processor time of a loop's commands that its next report to the kernel has to tell. */
  owedUs = 0;
  sourceDepth = 0;
  /** Substitutions, `eval` and `.` around the running command. */
  traceLevel = 0;
  secondsBase = 0;
  randomState = 1;
  /** Signals taken from the kernel whose trap has not run. */
  pendingSignals: Signal[] = [];
  getoptsAt = 0;
  getoptsIndex = 1;
  /** Builtins that `enable -n` took away. */
  disabled = new Set<string>();
  /** Under which name BusyBox was called: its applets within the shell speak as that. */
  applet = 'ash';
  /** It runs a script file, or `-c` with a name. */
  named = false;
}

const KEPT = Object.keys(new ShellState()) as readonly (keyof ShellState)[];
/** Long lists that are replaced, never changed: these need no copies. */
const SHARED: ReadonlySet<keyof ShellState> = new Set([
  'positional',
  'pipeStatus',
  'dirStack',
  'calls',
  'parentJobs',
]);

function copyOf(value: unknown): unknown {
  if (value instanceof Map) return new Map(value);
  if (value instanceof Set) return new Set(value);
  return Array.isArray(value) ? [...(value as unknown[])] : value;
}

/** Makes all of `to` what it is in `from`; afterwards each goes its own way. */
export function copyState<T extends ShellState>(from: ShellState, to: T): T {
  const target = to as Record<keyof ShellState, unknown>;
  for (const key of KEPT) target[key] = SHARED.has(key) ? from[key] : copyOf(from[key]);
  return to;
}

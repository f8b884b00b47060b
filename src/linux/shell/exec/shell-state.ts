/**
 * The shell state that a subshell inherits. A snapshot for rewinding also restores the shell from it. State
 * needed only by the running command is in shell.ts.
 */
import type { Signal } from '../../kernel/index.ts';
import type { Node } from '../syntax/index.ts';
import type { Call } from './call-stack.ts';
import type { Remembered } from './remembered.ts';

/** The long names of the shell's options (`set -o`). Their single-letter flags are in builtins/options.ts. */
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
  /** The exit status of each of the job's processes; undefined for one that is still running. */
  readonly results: readonly (number | undefined)[];
  readonly state: 'running' | 'stopped' | 'done';
  /** The signal that killed or stopped the job's last process. It is shown in the job's status message. */
  readonly signal?: Signal;
  /** Set if ^C killed any of the job's processes, not just the last. Enclosing loops then end too. */
  readonly interrupted?: true;
  /** True if the job was started with `&` or continued by `bg`. */
  readonly background: boolean;
  /** True once the job's current state has been reported to the user. */
  readonly notified: boolean;
  readonly controlled: boolean;
  /** For a job started by `coproc`: the array that holds the shell's ends of its pipes. */
  readonly coprocess?: { readonly name: string; readonly fds: readonly number[] };
}

export class ShellState {
  /** The name of the shell or script (`$0`). */
  name = '';
  functions = new Map<string, Node>();
  positional: readonly string[] = [];
  options = new Set<OptionName>();
  shopt = new Set<string>();
  traps = new Map<string, string>();
  aliases = new Map<string, string>();
  /** Cached command paths, valid as long as PATH is unchanged. */
  remembered = new Map<string, Remembered>();
  rememberedFor: string | undefined = undefined;
  cwd = '/';
  status = 0;
  lastBackground: number | undefined = undefined;
  shellPid = 0;
  commandString = false;
  interactive = false;
  /** True for a login shell, which `logout` ends. */
  login = false;
  pipeStatus: readonly number[] = [0];
  /** The file descriptors that are visible to commands, as opposed to the shell's internal ones. */
  userFds = new Set<number>([0, 1, 2]);
  dirStack: readonly string[] = [];
  history: string[] = [];
  /** The line editor's kill buffer, for ^Y. */
  killed = '';
  jobs: Job[] = [];
  /** In a subshell: the parent's jobs, which `jobs` lists and `kill` accepts. */
  parentJobs: readonly Job[] = [];
  /** Exit statuses of background processes that have not been waited for. */
  finished = new Map<number, number>();
  line = 0;
  /** The number of the last script line that was read. ash shows this number in expansion errors. */
  readLine = 1;
  /** The name of the running `eval` or sourced file, which dash and ash show in error messages. */
  commandName: string | undefined = undefined;
  /** The name of the file being sourced, which bash shows in error messages instead of `$0`. */
  sourceName: string | undefined = undefined;
  /** The parent's traps, which `trap` lists in a subshell until it sets its own. */
  parentTraps: ReadonlyMap<string, string> | undefined = undefined;
  /** The call stack, outermost first. */
  calls: readonly Call[] = [];
  /** The file that defines each function. */
  definedIn = new Map<string, string>();
  /** Number of loops started so far, used to give each a unique key (see rounds.ts). */
  loopSerial = 0;
  /** CPU time of a loop's commands that has not yet been reported to the kernel. */
  owedUs = 0;
  sourceDepth = 0;
  /** Nesting depth of substitutions, `eval` and `.` around the running command. */
  traceLevel = 0;
  secondsBase = 0;
  randomState = 1;
  /** Signals received from the kernel whose traps have not run yet. */
  pendingSignals: Signal[] = [];
  getoptsAt = 0;
  getoptsIndex = 1;
  /** Builtins disabled with `enable -n`. */
  disabled = new Set<string>();
  /** The name BusyBox was invoked as. Applets built into the shell use it in their messages. */
  applet = 'ash';
  /** True when running a script file, or `-c` with a name argument for `$0`. */
  named = false;
}

const KEPT = Object.keys(new ShellState()) as readonly (keyof ShellState)[];
/**
 * Shell state fields that a copy can share with the original: long lists that are replaced but never mutated.
 */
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

/** Copies all state from `from` to `to`. The two are independent afterward. */
export function copyState<T extends ShellState>(from: ShellState, to: T): T {
  const target = to as Record<keyof ShellState, unknown>;
  for (const key of KEPT) target[key] = SHARED.has(key) ? from[key] : copyOf(from[key]);
  return to;
}

/**
 * The state of one running shell: variables, functions, options, jobs, and the way it complains.
 * Models bash's `variables.c`, `execute_cmd.c` globals and ash's `struct globals_*`. It lives inside a
 * process's generator; `snapshot` makes the plain data with which a subshell or a clone starts.
 */
import { deepFreeze } from '../../../lib/base';
import { errnoText, sys, type Sys, SysError } from '../../kernel';
import type { Dialect, ListNode, Node } from '../syntax';
import { LineAbort, ShellExit } from './control';
import { copyState, ShellState, type OptionName } from './shell-state';
export type { Job, OptionName } from './shell-state';
import { Variables, type Scope, type VariableTable } from './variables';

/** All that another shell needs to go on from here. */
export interface Snapshot {
  readonly state: ShellState;
  readonly variables: VariableTable;
  readonly scopes: readonly Scope[];
}

/** What the executor offers to builtins, which stand beside it. */
export interface Interpreter {
  run(sh: Shell, node: Node): Sys<number>;
  runText(sh: Shell, text: string, line?: number): Sys<number>;
  expandWord(sh: Shell, word: import('../syntax').Word): Sys<string>;
  /** Runs a command by its words, skipping functions if asked (`command`, `builtin`, `exec`). */
  runWords(
    sh: Shell,
    words: readonly string[],
    how: { functions: boolean; builtins: boolean },
  ): Sys<number>;
}

export class Shell extends ShellState {
  readonly vars: Variables;
  /** Commands within commands that are under way. */
  depth = 0;
  /** Builtin that speaks, for the error texts of the ash family. */
  builtin: string | undefined;
  loopDepth = 0;
  /** Status of a loop that `break 0` left. */
  brokenStatus = 0;
  /** Above zero in places where `set -e` does not bite. */
  noErrExit = 0;
  /** A subshell of another shell, with its traps reset. */
  subshell = false;
  /** The terminal's descriptor of an interactive shell with job control. */
  terminal: number | undefined;
  ownPgid = 0;
  runningTrap = 0;
  /** Set when the shell is made: the table of builtins stands above this file. */
  lookupBuiltin: (name: string) => import('../builtins/builtin').Builtin | undefined = () =>
    undefined;
  builtinNames: () => readonly string[] = () => [];
  /** `exec` without a command: its redirections last. */
  keepRedirects = false;
  /** Ends of process substitutions, closed after the command. */
  substitutedFds: number[] = [];
  /** Status that a command substitution left for an assignment without command. */
  substitutionStatus: number | undefined;
  /** Warned once about leaving with stopped jobs. */
  warnedJobs = false;
  /** The next prompt is the second one, though a new command begins. */
  promptsAgain = false;
  /** bash ends at the line that follows an end of input within quotes. */
  leavesNext = false;
  /** Jobs that `kill` has just been sent to: real ones end after the next prompt. */
  killedJobs = new Set<number>();
  /** The running program may be replaced by the last command (in a subshell process). */
  tailProcess = false;
  ownPid = 0;

  constructor(
    readonly dialect: Dialect,
    name: string,
    readonly interp: Interpreter,
  ) {
    super();
    this.name = name;
    this.vars = new Variables(dialect);
  }

  get isBash(): boolean {
    return this.dialect === 'bash';
  }

  snapshot(): Snapshot {
    for (const fn of this.functions.values()) deepFreeze(fn);
    return {
      state: copyState(this, new ShellState()),
      variables: this.vars.table(),
      scopes: this.vars.scopes.map((s) => new Map(s)),
    };
  }

  restore(from: Snapshot): void {
    copyState(from.state, this);
    this.vars.load(from.variables, from.scopes);
  }

  /** What stands in front of an error, as each dialect writes it. */
  prefix(...named: readonly (string | undefined)[]): string {
    const { dialect, line } = this;
    const builtin = (named.length > 0 ? named[0] : this.builtin) ?? this.commandName;
    const inner = builtin === undefined ? '' : `${builtin}: `;
    if (dialect === 'bash') {
      const short = this.name.replace(/^.*\//, '');
      if (this.interactive) return `${short.replace(/^-/, '')}: ${inner}`;
      return `${this.sourceName ?? this.name}: line ${line}: ${inner}`;
    }
    if (dialect === 'dash') return `${this.name}: ${line}: ${inner}`;
    // ash names the line only where it knows a command's or a script's name.
    const showsLine = this.named || builtin !== undefined;
    if (this.interactive || !showsLine) return `${this.name}: ${inner}`;
    return `${this.name}: ${inner}line ${this.commandString ? line - 1 : line}: `;
  }

  /** A complaint on the standard error; by default the running builtin's. */
  *complain(text: string, ...named: readonly (string | undefined)[]): Sys<void> {
    yield* this.stderr(`${this.prefix(...named)}${text}\n`);
  }

  *stderr(text: string): Sys<void> {
    yield* sys.attempt(sys.write(2, text));
  }

  /** Ends the script (or drops the line of an interactive shell) after an error. */
  fatal(status: number): Error {
    return this.interactive && !this.subshell ? new LineAbort(status) : new ShellExit(status);
  }

  has(option: OptionName): boolean {
    return this.options.has(option);
  }

  errorText(error: SysError): string {
    return errnoText(error.errno);
  }
}

export interface SubshellImage {
  readonly kind: 'subshell';
  readonly snapshot: Snapshot;
  readonly node: Node | ListNode;
  /** Background job without job control: ^C does not reach it. */
  readonly asynchronous: boolean;
  /** It is `$(...)`, in which ash too lists its parent's traps and jobs. */
  readonly substitution: boolean;
  /** `jobs` in it shows those of its parent. */
  readonly listsJobs: boolean;
}

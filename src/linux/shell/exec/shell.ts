/**
 * The state of one running shell: variables, functions, options, jobs and error reporting. Models bash's
 * `variables.c`, `execute_cmd.c` globals and ash's `struct globals_*`. It lives inside a process's generator;
 * `snapshot` produces the plain data that a subshell or clone starts from.
 */
import type { FatalReason } from '../../../api/index.ts';
import { deepFreeze } from '../../../lib/base/index.ts';
import { errnoText, sys, type Sys, SysError } from '../../kernel/index.ts';
import type { Dialect, ListNode, Node } from '../syntax/index.ts';
import { LineAbort, ShellExit } from './control.ts';
import { copyState, ShellState, type OptionName } from './shell-state.ts';
export type { Job, OptionName } from './shell-state.ts';
import { Variables, type Scope, type VariableTable } from './variables.ts';

/** A copy of the shell's state: everything that another shell needs to resume execution from the same point. */
export interface Snapshot {
  readonly state: ShellState;
  readonly variables: VariableTable;
  readonly scopes: readonly Scope[];
}

/** The interpreter functions that builtins call. Builtins use this interface to avoid a circular import. */
export interface Interpreter {
  run(sh: Shell, node: Node): Sys<number>;
  runText(sh: Shell, text: string, line?: number): Sys<number>;
  expandWord(sh: Shell, word: import('../syntax/index.ts').Word): Sys<string>;
  /**
   * Runs a command given as a list of words, optionally bypassing shell functions (`command`, `builtin`,
   * `exec`).
   */
  runWords(
    sh: Shell,
    words: readonly string[],
    how: { functions: boolean; builtins: boolean },
  ): Sys<number>;
}

export class Shell extends ShellState {
  readonly dialect: Dialect;
  readonly interp: Interpreter;
  readonly vars: Variables;
  /** Current command nesting depth. */
  depth = 0;
  /** The name of the running builtin, for error messages. */
  builtin: string | undefined;
  loopDepth = 0;
  /** The exit status of a loop that was ended by `break 0` or by ^Z. */
  brokenStatus = 0;
  /** Greater than zero while running code to which `set -e` does not apply. */
  noErrExit = 0;
  /** True if this is a subshell of another shell, with its traps reset. */
  subshell = false;
  /** The terminal descriptor of an interactive shell with job control. */
  terminal: number | undefined;
  ownPgid = 0;
  runningTrap = 0;
  /**
   * Looks up a builtin by name. Injected when the shell is created, because the builtin table imports this
   * file.
   */
  lookupBuiltin: (name: string) => import('../builtins/builtin.ts').Builtin | undefined = () =>
    undefined;
  builtinNames: () => readonly string[] = () => [];
  /** Set by `exec` without a command, whose redirections are permanent. */
  keepRedirects = false;
  /** Pipe ends of process substitutions, closed after the command. */
  substitutedFds: number[] = [];
  /** Exit status of the last command substitution. A bare assignment such as `x=$(cmd)` returns this status. */
  substitutionStatus: number | undefined;
  /** True once the shell has warned about exiting with stopped jobs. */
  warnedJobs = false;
  /** True if the next prompt must be the secondary one (PS2), even though a new command starts. */
  promptsAgain = false;
  /** Set after an EOF inside quotes, which makes bash exit at the next line. */
  leavesNext = false;
  /**
   * Jobs just signaled with `kill`. The next prompt doesn't report their status, because in a real shell they
   * would not have exited yet.
   */
  killedJobs = new Set<number>();
  /** True if the last command may replace this process (exec) instead of forking, as in a subshell. */
  tailProcess = false;
  /** Set while the status is the shell's own choice, and doesn't come from a command that failed. */
  ownStatus: FatalReason | undefined;
  /** The depth of `if`, `&&` and `||` branches. An `exit` in one is the result of its condition. */
  branches = 0;
  ownPid = 0;

  constructor(dialect: Dialect, name: string, interp: Interpreter) {
    super();
    this.dialect = dialect;
    this.interp = interp;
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

  /** The prefix of an error message, in each dialect's format. */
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
    // ash shows the line number only if it knows a command or script name.
    const showsLine = this.named || builtin !== undefined;
    if (this.interactive || !showsLine) return `${this.name}: ${inner}`;
    return `${this.name}: ${inner}line ${this.commandString ? line - 1 : line}: `;
  }

  /** Prints an error message to stderr, attributed to the running builtin by default. */
  *complain(text: string, ...named: readonly (string | undefined)[]): Sys<void> {
    yield* this.stderr(`${this.prefix(...named)}${text}\n`);
  }

  *inBranch(work: Sys<number>): Sys<number> {
    this.branches++;
    try {
      return yield* work;
    } finally {
      this.branches--;
    }
  }

  *stderr(text: string): Sys<void> {
    yield* sys.attempt(sys.write(2, text));
  }

  /**
   * Returns the exception that ends the script after an error, or that aborts the current line in an
   * interactive shell.
   */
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
  /** True for a background job without job control, which ^C does not reach. */
  readonly asynchronous: boolean;
  /** True for a `$(...)` subshell. In ash, `trap` and `jobs` there list the parent shell's traps and jobs. */
  readonly substitution: boolean;
  /** True if `jobs` in the subshell lists the parent's jobs. */
  readonly listsJobs: boolean;
}

/**
 * One invocation of a command: its flags and arguments, plus output helpers. Passed to every command's `run`.
 */
import { goQuote } from '../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import type { Command } from './command.ts';
import type { FlagSet } from './flags.ts';

export class Invocation {
  /** The full command name, such as "docker service create". */
  readonly path: string;
  readonly command: Command;
  readonly flags: FlagSet;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The global flags of `docker`, and the context and host that those flags and the environment select. */
  readonly client: {
    readonly flags: FlagSet;
    readonly context: string;
    readonly host: string;
    /** Set if DOCKER_API_VERSION chooses the version. */
    readonly apiVersion?: string | undefined;
  };
  /** Flags of the enclosing command groups, outermost first. */
  readonly groups: readonly FlagSet[];

  constructor(
    path: string,
    command: Command,
    flags: FlagSet,
    args: readonly string[],
    env: Readonly<Record<string, string>>,
    client: {
      readonly flags: FlagSet;
      readonly context: string;
      readonly host: string;
      /** Set if DOCKER_API_VERSION chooses the version. */
      readonly apiVersion?: string | undefined;
    },
    groups: readonly FlagSet[] = [],
  ) {
    this.path = path;
    this.command = command;
    this.flags = flags;
    this.args = args;
    this.env = env;
    this.client = client;
    this.groups = groups;
  }

  /** The first positional argument. A command that reads it must declare the argument as required. */
  get name(): string {
    return this.args[0] ?? '';
  }
}

/** Prints to stdout. */
export function* out(text: string | Uint8Array): Sys<void> {
  if (text.length > 0) yield* sys.write(1, text);
}

/** Prints to stderr. */
export function* err(text: string | Uint8Array): Sys<void> {
  if (text.length > 0) yield* sys.write(2, text);
}

/** Prints a line to stdout. */
export function* line(text: string): Sys<void> {
  yield* sys.write(1, `${text}\n`);
}

const LEVELS = {
  warning: '\x1b[33mWARN\x1b[0m',
  info: '\x1b[36mINFO\x1b[0m',
} as const;

/** Prints a line of the client's own log (logrus), colored on a terminal. */
function* log(level: keyof typeof LEVELS, text: string): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const time = new Date(unixUs / 1000).toISOString().replace(/\.\d+Z$/, 'Z');
  const plain = `time="${time}" level=${level} msg=${goQuote(text)}`;
  const coloured = `${LEVELS[level]}[0000] ${text.padEnd(44)} `;
  yield* err(`${(yield* sys.isatty(2)) ? coloured : plain}\n`);
}
export const warn = (text: string) => log('warning', text);
export const inform = (text: string) => log('info', text);

/** Unix time in fractional seconds. */
export function* nowSeconds(): Sys<number> {
  const { unixUs } = yield* sys.clock();
  return unixUs / 1e6;
}

/** Asks `[y/N]` on stdout and reads a line of stdin (docker/cli: PromptForConfirmation). */
export function* confirm(message: string): Sys<boolean> {
  yield* out(`${message} [y/N] `);
  const answer = yield* readLine(0);
  return answer.toLowerCase() === 'y';
}

/** Prompts for a line with terminal echo off. */
export function* askHidden(prompt: string): Sys<string> {
  const terminal = yield* sys.isatty(0);
  const before = terminal ? yield* sys.tcgetattr(0) : undefined;
  if (before) yield* sys.tcsetattr(0, { ...before, echo: false });
  yield* out(prompt);
  try {
    return yield* readLine(0);
  } finally {
    if (before) yield* sys.tcsetattr(0, before);
    yield* out('\n');
  }
}

/** Reads one line from a descriptor, byte by byte so that nothing after it is consumed. */
export function* readLine(fd: number): Sys<string> {
  let text = '';
  for (;;) {
    const piece = yield* sys.read(fd, 1);
    if (piece.length === 0) return text;
    const ch = String.fromCharCode(piece[0]!);
    if (ch === '\n') return text.replace(/\r$/, '');
    text += ch;
  }
}

/**
 * Command declarations. Parsing, help, completion and the table of supported flags are all derived from one
 * declaration per command (the subset of cobra and pflag that docker/cli uses).
 */
import type { NoticeName } from '../../api/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import type { CheckName } from './flag-checks.ts';
import type { FlagType } from './flag-values.ts';
import type { FlagSet } from './flags.ts';
import type { Invocation } from './invocation.ts';

export interface Flag {
  readonly name: string;
  /** One-character shorthand. */
  readonly short?: string;
  readonly type: FlagType;
  /** The text shown by `--help`, unwrapped, including its "(default ...)" part. */
  readonly help: string;
  /**
   * The flag's default value, written as it would be typed. If omitted, the default is the type's zero value.
   */
  readonly preset?: string;
  /** Validator that each value must pass (from docker/cli `opts`). */
  readonly check?: CheckName;
  /** The flag works, but `--help` does not show it. */
  readonly hidden?: true;
  /** `--help` shows the flag only on a swarm manager. */
  readonly onManagers?: true;
  /**
   * Marks the flag as deprecated and hides it. Each use prints this message, which says what to use instead.
   */
  readonly deprecated?: string;
  /** The value name shown by `--help`, if it differs from the flag's type. */
  readonly takes?: string;
  /** The notice that using the flag raises, because the client doesn't simulate all of its effect. */
  readonly notice?: NoticeName;
  /** The flag is rejected, because no simulated engine has experimental features enabled. */
  readonly isExperiment?: true;
}

/** The allowed number of positional arguments. `max` is Infinity if there is no upper limit. */
export interface ArgsRule {
  readonly min: number;
  readonly max: number;
  /** Errors about the number of arguments use cobra's wording instead of docker/cli's. */
  readonly isCobra?: true;
}
/**
 * Returns the given rule with cobra's error wording, for plugins that use cobra's built-in argument
 * validators.
 */
export const cobra = (rule: ArgsRule): ArgsRule => ({ ...rule, isCobra: true });
export const noArgs: ArgsRule = { min: 0, max: 0 };
export const anyArgs: ArgsRule = { min: 0, max: Infinity };
export const atLeast = (min: number): ArgsRule => ({ min, max: Infinity });
export const atMost = (max: number): ArgsRule => ({ min: 0, max });
export const exactly = (count: number): ArgsRule => ({ min: count, max: count });
export const between = (min: number, max: number): ArgsRule => ({ min, max });

/** The kind of object an argument names. Completion asks the engine for candidates. */
export type ArgumentKind =
  | 'container'
  | 'image'
  | 'network'
  | 'volume'
  | 'node'
  | 'service'
  | 'service-or-task'
  | 'stack'
  | 'secret'
  | 'config'
  | 'object'
  | 'join-token'
  | 'compose-service'
  | 'file'
  | 'none';

export interface Command {
  readonly kind: 'command';
  readonly name: string;
  /** The text after the command path in the usage line. Further lines are printed verbatim. */
  readonly usage: string;
  readonly summary: string;
  /** Long description for `--help`. */
  readonly long?: string;
  readonly aliases?: readonly string[];
  /**
   * Every way to type the command, such as `docker container ls` and `docker ps`. Set for commands whose
   * `--help` lists these instead of plain aliases.
   */
  readonly ways?: readonly string[];
  /** Example text, which `--help` prints verbatim between the aliases and the options. */
  readonly examples?: string | undefined;
  readonly args: ArgsRule;
  readonly flags: readonly Flag[];
  /** Flag parsing stops at the first positional argument, as in `run` and `exec`. */
  readonly flagsEndAtArgs?: true;
  readonly hidden?: true;
  /**
   * The kind of object that each argument names, for completion. The last kind also applies to any further
   * arguments.
   */
  readonly completes?: readonly ArgumentKind[];
  /** Returns why the command is unavailable here. The message also replaces its help. */
  readonly refusal?: (words: readonly string[]) => string;
  readonly run: (c: Invocation) => Sys<number | void>;
}

export interface Group {
  readonly kind: 'group';
  readonly name: string;
  readonly summary: string;
  readonly long?: string;
  readonly hidden?: true;
  readonly flags?: readonly Flag[];
  /**
   * True for a CLI plugin, a separate program that `docker` starts. A plugin's errors aren't followed by a hint
   * to run `--help`, unless `errorMark` is set.
   */
  readonly isPlugin?: true;
  /** A prefix for a plugin's error messages. If it is set, flag errors are followed by a usage hint. */
  readonly errorMark?: string;
  /** Text printed below the help. */
  readonly footer?: string;
  readonly nameWidth?: number | undefined;
  /** Handles arguments that name none of the group's subcommands. */
  readonly run?: (
    args: readonly string[],
    flags: FlagSet,
    env: Readonly<Record<string, string>>,
  ) => Sys<number | void>;
  readonly commands: readonly (Command | Group)[];
}

/** Creates a top-level alias for a command: `docker ps` for `docker container ls`. */
export function shortcut(name: string, command: Command, change: Partial<Command> = {}): Command {
  const { aliases: _aliases, ...rest } = command;
  return { ...rest, name, ...change };
}

/**
 * The `docker` entry point: finds the command, parses its flags, checks its arguments and runs it
 * (docker/cli: cmd/docker/docker.go and cli/cobra.go over spf13/cobra). Errors are caught here and turned
 * into a message and an exit code.
 */
import { fullCommandName, NOTICES, type DockerUsage } from '../../api/index.ts';
import { pingDaemon } from './client.ts';
import {
  HELP_LAYOUT,
  UNKNOWN_COMMAND,
  WRONG_FLAG,
  type Release,
  BUILDS,
  LISTED_IN_SWARM,
  inWordsOf,
} from '../../api/versions/index.ts';
import { english } from '../../lib/base/index.ts';
import { goQuote } from '../../lib/go-compat/index.ts';
import {
  SysError,
  sys,
  type Program,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { leadToBuildx, withBuilder } from './buildx-alias.ts';
import { complete } from './completion.ts'; // deferred
import type { Command, Group } from './command.ts';
import { loadConfig, type Environment } from './config-file.ts';
import { CliError } from './errors.ts';
import { placeMounts } from './values/mount.ts'; // deferred
import { readPemFile } from './values/pem-file.ts';
import { FlagError, FlagSet, parseFlags, type ParsedLine } from './flags.ts';
import { globalFlags } from './global-flags.ts';
import { deepest, find } from './find.ts';
import { commandUsage, groupUsage, useLine } from './help.ts';
import { Invocation, err, out } from './invocation.ts';
import { chooseEndpoint, type Connection } from './remote/endpoint.ts';
import { isLocal, through, chosenVersion } from './remote/through.ts';
import { asRelease, inRelease } from './release.ts';
import { commandTree, treeFor } from './tree.ts';
import { checkArguments } from './usage.ts';
import { unknownCommand } from './line-report.ts';

const DESKTOP_COMMANDS = ['ai', 'debug', 'desktop', 'extension', 'init', 'mcp', 'model', 'scout'];

/** The plugin that a command path belongs to. */
function pluginOf(path: string): Group | undefined {
  const [, word] = path.split(' ');
  const item = word === undefined ? undefined : find([word])?.[1];
  return item?.kind === 'group' && item.isPlugin ? item : undefined;
}

/** The log levels that `logrus.ParseLevel` accepts. */
const LOG_LEVELS = ['panic', 'fatal', 'error', 'warn', 'warning', 'info', 'debug', 'trace'];

/** Help width: that of the terminal on stdin, or 80. */
function* helpWidth(): Sys<number> {
  const size = yield* sys.attempt(sys.winsize(0));
  if (size instanceof SysError) return 80;
  const { cols } = size;
  return cols > 0 ? cols : 80;
}

const isRoot = (item: Command | Group) => item.name === 'docker';

function helpText(path: string, item: Command | Group, home: string, width: number): string {
  const { start } = inRelease(HELP_LAYOUT);
  if (item.kind === 'command') return start + commandUsage(path, item, width);
  return start + groupUsage(path, item, isRoot(item) ? globalFlags(home) : item.flags, width);
}

/** The text after "Usage:  " in a flag error. */
function lineOf(path: string, item: Command | Group): string {
  if (item.kind === 'command') return useLine(path, item);
  return isRoot(item) ? 'docker [OPTIONS] COMMAND [ARG...]' : path;
}

/**
 * Joins the deprecation notices from several flag sets. A subcommand prints the notices for its parent commands'
 * flags as well as for its own.
 */
const noticesOf = (sets: readonly FlagSet[]) => sets.flatMap(({ notices }) => notices).join('');

/**
 * Returns the command group with its hidden flags made visible, for the help that follows a flag error. The real
 * client hides flags (such as Kubernetes-only ones) only after parsing succeeds, so that help lists them.
 */
function unhidden(group: Group): Group {
  if (!group.flags) return group;
  return {
    ...group,
    flags: group.flags.map(({ hidden: _hidden, ...flag }) => flag),
  };
}

/** Runs a command and returns its exit code, or 0 if it returns none. */
function* finish(run: Sys<number | void>): Sys<number> {
  return (yield* run) ?? 0;
}

class Run {
  private readonly start: ProcessStart;
  private readonly home: string;
  private env: Environment;
  private globals = new FlagSet([]);
  private connection: Connection | undefined;
  private isReported = false;

  constructor(start: ProcessStart) {
    this.start = start;
    this.home = start.env['HOME'] ?? '';
    this.env = start.env;
  }

  *main(): Sys<number> {
    const words = this.start.argv.slice(1);
    if (words[0] === '__complete') return yield* complete(words.slice(1), this.env);
    const line = yield* this.parse('docker', globalFlags(this.home), words, true);
    const { flags, args } = line;
    if (flags.changed('config')) this.env = { ...this.env, DOCKER_CONFIG: flags.text('config') };
    this.globals = flags;
    const level = flags.text('log-level');
    if (flags.changed('log-level') && !LOG_LEVELS.includes(level.toLowerCase()))
      throw new CliError(`Unable to parse logging level: ${level}`);
    this.connection = yield* chooseEndpoint(flags, this.env, yield* loadConfig(this.env));
    const led = leadToBuildx(args, this.env, this.connection.context);
    if (led.warning !== '') yield* err(led.warning);
    this.env = led.env;
    return yield* this.choose(line, led.args);
  }

  /** Reports the first conclusion about the command line. An unknown command may go on to print the help. */
  private *report(
    path: string,
    usage: DockerUsage | undefined,
    flags?: FlagSet,
    args: readonly string[] = [],
  ): Sys<void> {
    if (this.isReported) return;
    this.isReported = true;
    const line = {
      words: this.start.argv.slice(1),
      command: fullCommandName(path),
      flags: [...(flags?.texts ?? [])],
      args: [...args],
      isRemote: this.connection !== undefined && !isLocal(this.connection),
      usage,
    };
    yield* sys.record({ kind: 'docker', line });
  }

  private *choose(line: ParsedLine, args: readonly string[]): Sys<number> {
    const { flags } = line;
    if (line.help) {
      yield* err(flags.notices.join(''));
      const [path, item] = deepest(args);
      return yield* this.help(path, item, false);
    }
    if (flags.bool('version') && (args.length === 0 || !find(args.slice(0, 1)))) {
      const { client, clientCommit } = inRelease(BUILDS);
      yield* out(`Docker version ${client}, build ${clientCommit}\n`);
      return 0;
    }
    if (args.length === 0) return yield* this.help('docker', commandTree(), true);
    if (args[0] === 'help') return yield* this.helpFor(args.slice(1));
    return yield* this.descend('docker', treeFor(args[0]), args);
  }

  private *parse(
    path: string,
    flags: Command['flags'],
    words: readonly string[],
    flagsEndAtArgs: boolean,
  ): Sys<ParsedLine> {
    try {
      return parseFlags(flags, words, flagsEndAtArgs);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      yield* this.report(path, { kind: 'bad-flag' }, error.flags);
      // The real client reads PEM files while it parses flags, so first read those that were named before the
      // invalid flag.
      for (const [name, file] of error.flags?.pemFiles ?? []) yield* readPemFile(path, name, file);
      const refusal = error.flags?.needsExperiments();
      if (refusal !== undefined) throw new CliError(refusal);
      const plugin = pluginOf(path);
      if (plugin && plugin.errorMark === undefined) throw new CliError(error.message);
      let usage = '';
      const found = find(path.split(' ').slice(1));
      // Remove `completion` from the help, because the real client adds that command only after flag parsing.
      if (found?.[1].kind === 'group')
        usage = helpText(path, unhidden(found[1]), this.home, 80).replace(
          /\n {2}completion .*/,
          '',
        );
      throw new CliError(
        inRelease(WRONG_FLAG)(
          error.message,
          path,
          lineOf(path, found?.[1] ?? commandTree()),
          usage,
        ),
        125,
      );
    }
  }

  private *help(path: string, item: Command | Group, onStderr: boolean): Sys<number> {
    yield* this.report(path, { kind: 'help' });
    const listed =
      item.kind === 'group' ? yield* this.usable(path, item) : yield* this.withUsableFlags(item);
    const shown = withBuilder(path, listed, this.env['BUILDX_BUILDER'] ?? '');
    const text = helpText(path, shown, this.home, yield* helpWidth());
    if (onStderr) yield* err(text);
    else yield* out(text);
    return 0;
  }

  /** Filters out the commands that the node cannot run in its current swarm role. */
  private *usable(path: string, group: Group): Sys<Group> {
    const { managers, members } = inRelease(LISTED_IN_SWARM);
    const words = path === 'docker' ? '' : `${path.slice('docker '.length)} `;
    const depends = (list: readonly string[]) => (item: Command | Group) =>
      list.includes(words + item.name);
    if (!group.commands.some(depends([...managers, ...members]))) return group;
    const state = yield* this.stateInSwarm();
    if (state === 'active/manager') return group;
    const unusable = depends(state === 'inactive' ? [...managers, ...members] : managers);
    return { ...group, commands: group.commands.filter((item) => !unusable(item)) };
  }

  private *withUsableFlags(command: Command): Sys<Command> {
    if (!command.flags.some(({ onManagers }) => onManagers)) return command;
    if ((yield* this.stateInSwarm()) === 'active/manager') return command;
    return { ...command, flags: command.flags.filter(({ onManagers }) => !onManagers) };
  }

  /**
   * Fetches the swarm state reported by the daemon, which determines the commands that help lists. If no
   * daemon responds, assumes an active manager, so that no commands are hidden.
   */
  private *stateInSwarm(): Sys<string> {
    const headers = yield* through(this.connection!, undefined, this.env, pingDaemon());
    return headers['Swarm'] ?? 'active/manager';
  }

  private *helpFor(words: readonly string[]): Sys<number> {
    const [path, item, rest] = deepest(words);
    if (rest.length > 0) throw new CliError(`unknown help topic: ${rest.join(' ')}`);
    return yield* this.help(path, item, false);
  }

  private *descend(
    path: string,
    group: Group,
    words: readonly string[],
    above: readonly FlagSet[] = [],
  ): Sys<number> {
    let groups = above;
    const plugin = pluginOf(path);
    if (!isRoot(group)) {
      const line = yield* this.parse(path, group.flags ?? [], words, true);
      groups = [...above, line.flags];
      if (line.help) return yield* this.groupHelp(path, group, groups);
      if (group.run && !find([...path.split(' ').slice(1), line.args[0] ?? '']))
        return yield* this.marked(path, this.runGroup(path, group, words));
      if (line.args.length === 0) {
        yield* out(noticesOf(groups));
        return yield* this.help(path, group, !plugin);
      }
      if (!find([...path.split(' ').slice(1), line.args[0]!])) {
        yield* this.report(path, unknownCommand(group, line.args[0]!));
        // The next argument is not a subcommand, so the parent command parses all remaining flags itself.
        const whole = yield* this.parse(path, group.flags ?? [], words, false);
        if (whole.help) return yield* this.groupHelp(path, group, [...above, whole.flags]);
        yield* out(noticesOf([...above, whole.flags]));
      }
      words = line.args;
    }
    const found = find([...path.split(' ').slice(1), words[0]!]);
    if (!found) {
      yield* this.report(path, unknownCommand(group, words[0]!));
      if (isRoot(group)) {
        if (DESKTOP_COMMANDS.includes(words[0]!))
          yield* sys.notice(
            `docker ${words[0]}`,
            english`This command comes with Docker Desktop. Nodes have only Docker Engine.`,
          );
        // If the command is unknown, such as `docker compose up -d` without the Compose plugin, docker parses
        // the remaining flags as its own.
        const whole = yield* this.parse('docker', globalFlags(this.home), words, false);
        if (whole.help) return yield* this.help('docker', commandTree(), false);
      }
      if (plugin) {
        yield* this.help(path, group, false);
        if (plugin.errorMark !== undefined)
          throw new CliError(`${plugin.errorMark}unknown command: ${goQuote(words[0]!)}`);
        if (above.length > 0) return 0;
        throw new CliError(`unknown docker command: ${goQuote(`${group.name} ${words[0]!}`)}`);
      }
      const help = helpText(path, unhidden(group), this.home, yield* helpWidth()).replace(
        /\n+$/,
        '',
      );
      throw new CliError(inRelease(UNKNOWN_COMMAND)(path, words[0]!, help));
    }
    const [innerPath, item] = found;
    const rest = words.slice(1);
    if (item.kind === 'group') return yield* this.descend(innerPath, item, rest, groups);
    return yield* this.execute(innerPath, item, rest, groups);
  }

  private *groupHelp(path: string, group: Group, sets: readonly FlagSet[]): Sys<number> {
    yield* out(noticesOf(sets));
    return yield* this.help(path, group, false);
  }

  private *execute(
    path: string,
    command: Command,
    words: readonly string[],
    groups: readonly FlagSet[],
  ): Sys<number> {
    const line = yield* this.parse(path, command.flags, words, command.flagsEndAtArgs ?? false);
    const needs = line.help ? undefined : line.flags.needsExperiments();
    if (needs !== undefined) throw new CliError(needs);
    if (command.refusal) {
      const refusal = command.refusal(line.args);
      if (!line.help && !words.includes('--help')) throw new CliError(refusal);
      yield* out(`${refusal}\n`);
      return 0;
    }
    yield* out(noticesOf([...groups, line.flags]));
    if (line.help) return yield* this.help(path, command, false);
    if (line.flags.flags.some(({ type }) => type === 'mount')) yield* placeMounts(line.flags);
    return yield* this.marked(path, this.perform(path, command, line, groups));
  }

  private *runGroup(path: string, group: Group, words: readonly string[]): Sys<number> {
    const line = yield* this.parse(path, group.flags ?? [], words, false);
    yield* this.report(path, undefined, line.flags, line.args);
    const run = group.run!(line.args, line.flags, this.env);
    return yield* through(this.connection!, undefined, this.env, finish(run));
  }

  /**
   * Runs a command. If it belongs to a CLI plugin that has an error prefix, adds the prefix to any error
   * message.
   */
  private *marked(path: string, work: Sys<number>): Sys<number> {
    try {
      return yield* work;
    } catch (error) {
      const mark = pluginOf(path)?.errorMark;
      if (!(error instanceof CliError) || mark === undefined || error.message === '') throw error;
      throw new CliError(mark + error.message, error.exitCode);
    }
  }

  private *perform(
    path: string,
    command: Command,
    line: ParsedLine,
    groups: readonly FlagSet[],
  ): Sys<number> {
    const isCountWrong = line.args.length < command.args.min || line.args.length > command.args.max;
    const usage = isCountWrong ? ({ kind: 'argument-count' } as const) : undefined;
    yield* this.report(path, usage, line.flags, line.args);
    checkArguments(path, command, line.args);
    for (const set of [this.globals, ...groups, line.flags])
      for (const { name, notice } of set.flags)
        if (notice && set.changed(name)) yield* sys.notice(`--${name}`, NOTICES[notice]);
    const { context, host } = this.connection!;
    const version = yield* chosenVersion(this.connection!, this.env);
    const client = { flags: this.globals, context, host, apiVersion: version };
    const c = new Invocation(path, command, line.flags, line.args, this.env, client, groups);
    return yield* through(this.connection!, version, this.env, finish(command.run(c)));
  }
}

/** The `docker` executable for a given release. */
export const dockerOf = (release: Release): Program =>
  function* (start) {
    const status = yield* asRelease(release, runDocker(release, start));
    yield* sys.record({ kind: 'docker-end', status });
    return status;
  };

function* runDocker(release: Release, start: ProcessStart): Sys<number> {
  try {
    const code = yield* sys.attempt(new Run(start).main(), 'EPIPE');
    return code instanceof SysError ? 141 : code;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    if (error.evidence) yield* sys.evidence(error.evidence);
    // A daemon's refusal arrives only as a message.
    if (error.message.includes('not simulated')) yield* sys.recordNotSimulated(error.message);
    if (error.message !== '') yield* err(`${inWordsOf(release, error.message)}\n`);
    return error.exitCode;
  }
}

/** Version differences in the client's error messages. */
import { wordTable } from '../../lib/base/index.ts';
import { goQuote } from '../../lib/go-compat/index.ts';
import type { ByRelease } from './release.ts';

/** The details of a CLI command that its usage errors include. */
interface Called {
  /** The full command name, such as "docker service create". */
  readonly path: string;
  /** The command's synopsis, which is printed after "Usage:  ". */
  readonly usage: string;
  readonly summary: string;
}

const runForMore = (path: string) => `Run '${path} --help' for more information`;

/** Formats a usage error: the problem, then where to find the correct usage. */
const oldUsageError = (problem: string, { path, usage, summary }: Called) =>
  `${problem}\nSee '${path} --help'.\n\nUsage:  ${usage}\n\n${summary}`;

const many = (count: number) => `${count} ${count === 1 ? 'argument' : 'arguments'}`;
const between = (min: number, max: number) => `requires at least ${min} and at most ${many(max)}`;

function countError({ path, usage }: Called, min: number, max: number, typo = ''): string {
  let rule = between(min, max);
  let more = runForMore(path);
  if (max === 0) rule = 'accepts no arguments';
  else if (max === Infinity) {
    rule = `requires at least ${many(min)}`;
    more = more.replace('Run', 'See');
  } else if (min === max) rule = `requires ${many(min)}`;
  else if (min === 0) {
    rule = `requires at most ${many(max)}`;
    more = typo + more;
  }
  return `docker: '${path}' ${rule}\n\nUsage:  ${usage}\n\n${more}`;
}

/** The error for too many or too few arguments. `max` is Infinity if there is no limit. */
export const WRONG_NUMBER_OF_ARGUMENTS: ByRelease<
  (called: Called, min: number, max: number) => string
> = {
  '20.10': (called, min, max) => {
    let rule = between(min, max);
    if (max === 0) rule = 'accepts no arguments';
    else if (max === Infinity) rule = `requires at least ${many(min)}`;
    else if (min === max) rule = `requires exactly ${many(min)}`;
    else if (min === 0) rule = `requires at most ${many(max)}`;
    return oldUsageError(`"${called.path}" ${rule}.`, called);
  },
  // Reproduces a typo in the real Docker client.
  '28': (called, min, max) => countError(called, min, max, 'S'),
  '29': countError,
};

/** The error for a scale argument without a replica count, as in `docker service scale web`. */
export const NO_SCALE: ByRelease<(called: Called, argument: string) => string> = {
  '20.10': (called, argument) => oldUsageError(`Invalid scale specifier '${argument}'.`, called),
  '28': (called, argument) => oldUsageError(`invalid scale specifier '${argument}'.`, called),
};

/** The argument placeholders that Docker 28 adds to these commands' "Usage:" line in error messages. */
const GROUP_USES: Readonly<Record<string, string>> = wordTable({
  'docker manifest': ' COMMAND',
  'docker stack': ' [OPTIONS]',
  'docker volume': ' COMMAND',
});

/**
 * The error for an unknown flag or an invalid flag value. In 20.10, a command group also prints its full
 * help.
 */
export const WRONG_FLAG: ByRelease<
  (problem: string, path: string, usage: string, groupHelp: string) => string
> = {
  '20.10': (problem, path, _usage, groupHelp) =>
    `${problem}\nSee '${path} --help'.${groupHelp === '' ? '' : `\n${groupHelp}`}`,
  '28': (problem, path, usage) =>
    `${problem}\n\nUsage:  ${usage}${GROUP_USES[path] ?? ''}\n\n${runForMore(path)}`,
};

/**
 * The error for `docker nosuch` and `docker image nosuch`. For the latter, Docker 20.10 prints only the help
 * for `docker image`.
 */
export const UNKNOWN_COMMAND: ByRelease<
  (group: string, word: string, groupHelp: string) => string
> = {
  '20.10': (group, word, groupHelp) =>
    group === 'docker'
      ? `docker: '${word}' is not a docker command.\nSee 'docker --help'`
      : groupHelp,
  '28': (group, word) => {
    const usage = group === 'docker' ? '' : `Usage:  ${group}${GROUP_USES[group] ?? ''}\n\n`;
    return `docker: unknown command: ${group} ${word}\n\n${usage}${runForMore(group)}`;
  },
};

/**
 * The error when `docker run` or `create` fails. `started` means that the container was created and only its
 * start failed.
 */
export const NOT_RUN: ByRelease<(verb: string, why: string, started: boolean) => string> = {
  '20.10': (verb, why, started) => {
    const text = `docker: ${why.replace(/\.$/, '')}.`;
    return started ? text : `${text}\nSee 'docker ${verb} --help'.`;
  },
  '28': (verb, why) => `docker: ${why}\n\n${runForMore(`docker ${verb}`)}`,
};

/** Whether the client trims whitespace from names and rejects names that end up empty. */
export const NAMES_ARE_TRIMMED: ByRelease<boolean> = { '20.10': false, '28': true };

/**
 * The Go type that each `inspect` command decodes its response into, for "cannot unmarshal" errors. Swarm
 * objects aren't listed.
 */
export const DECODED_TYPES: ByRelease<Readonly<Record<string, string>>> = {
  '20.10': wordTable({
    container: 'types.ContainerJSON',
    image: 'types.ImageInspect',
    network: 'types.NetworkResource',
    plugin: 'types.Plugin',
    volume: 'types.Volume',
  }),
  '28': wordTable({
    container: 'container.InspectResponse',
    image: 'image.InspectResponse',
    network: 'network.Inspect',
    plugin: 'types.Plugin',
    volume: 'volume.Volume',
  }),
};

/** Which side produces the error message for a missing object: the client or the daemon. */
export const MISSING_OBJECT_WORDING: ByRelease<'client' | 'daemon'> = {
  '20.10': 'client',
  '28': 'daemon',
};

/** The format of the error that `docker service inspect` and similar commands print when they fail. */
export const NOT_INSPECTED: ByRelease<(message: string, code: number) => string> = {
  '20.10': (message, code) => `Status: ${message}, Code: ${code}`,
  '28': (message) => message,
};

/** The final line that `docker network rm` prints if any removal failed, after the individual errors. */
export const NETWORKS_NOT_REMOVED: ByRelease<string> = { '20.10': '', '28': 'exit status 1' };

const unreadable = (file: string, why: string) =>
  `Error reading content from ${goQuote(file)}: ${why}`;
const fromStdin = (file: string) => (file === '-' ? 'STDIN' : file);

/** The error when `docker secret create` or `config create` can't read its file. `why` is Go's error. */
export const UNREADABLE_CONTENT: ByRelease<
  Readonly<Record<'secret' | 'config', (file: string, why: string) => string>>
> = {
  '20.10': { secret: unreadable, config: (_file, why) => why },
  '28': {
    secret: (file, why) => `error reading from ${fromStdin(file)}: ${why}`,
    config: (file, why) => unreadable(file, `error reading from ${fromStdin(file)}: ${why}`),
  },
};

/** The client's error for an empty secret or config. In 20.10 the daemon rejects it instead. */
export const EMPTY_CONTENT: ByRelease<string | undefined> = {
  '20.10': undefined,
  '28': 'data is empty',
};

/**
 * The client's error for `docker secret create NAME` without a file argument. The 20.10 client has no such
 * check; the daemon rejects the empty secret instead.
 */
export const SECRET_NEEDS_FILE: ByRelease<string> = {
  '20.10': '',
  '28': 'secret file is required',
};

/** The error for an invalid env file or label file. */
export const BAD_ENV_FILE: ByRelease<(file: string, why: string) => string> = {
  '20.10': (file, why) => {
    if (why.startsWith('bufio')) return why;
    return why.startsWith('invalid utf8')
      ? `env file ${file} contains ${why}`
      : `poorly formatted environment: ${why}`;
  },
  '28': (file, why) => `invalid env file (${file}): ${why}`,
};

/** Shortens Go's error about a port number, as Docker 29 does. */
export const portProblem = (port: string, why: string): string =>
  port === '' ? 'value is empty' : why.replace(/^.*: /s, '');

/** The error for `docker port c1 x`. `why` is Go's error. */
export const BAD_PORT: ByRelease<(port: string, why: string) => string> = {
  '20.10': (_port, why) => why,
  '28': (port, why) => `Error: invalid port (${port}): ${why}`,
  '29': (port, why) => `invalid port '${port}': ${portProblem(port, why)}`,
};

/** How the error for an unpublished port shows that port: with its protocol, or as the user typed it. */
export const UNPUBLISHED_PORT: ByRelease<(whole: string, typed: string) => string> = {
  '20.10': (whole) => whole,
  '28': (_whole, typed) => typed,
};

/** The error for `docker stack deploy x` without a Compose file. */
export const NO_COMPOSE_FILE: ByRelease<string> = {
  '20.10': 'Please specify a Compose file (with --compose-file)',
  '28': 'Specify a Compose file (with --compose-file)',
  '29': 'specify a Compose file (with --compose-file)',
};

/** The exit code of `docker exec` for a command that isn't in the container. */
export const EXEC_NOT_FOUND_CODE: ByRelease<number> = { '20.10': 126, '28': 127 };

/** The go-yaml version that parses stack files. */
export const STACK_YAML: ByRelease<2 | 3> = { '20.10': 2, '28': 3 };

/** The error for a Compose file that is a list or a string. */
export const COMPOSE_IS_NO_MAPPING: ByRelease<string> = {
  '20.10': 'Top-level object must be a mapping',
  '28': 'top-level object must be a mapping',
};

/**
 * The error for a stack service without an image. In 20.10 the engine rejects it, after everything else has
 * been created.
 */
export const SERVICE_NEEDS_IMAGE: ByRelease<((service: string) => string) | undefined> = {
  '20.10': undefined,
  '28': (service) => `invalid image reference for service ${service}: no image specified`,
};

/** The errors of `docker context rm`: one for removing the current context, and one for other failures. */
export const CONTEXT_IN_USE: ByRelease<(name: string) => string> = {
  '20.10': () => 'context is in use, set -f flag to force remove',
  '28': (name) => `context "${name}" is in use, set -f flag to force remove`,
};
export const CONTEXT_NOT_REMOVED: ByRelease<(name: string, why: string) => string> = {
  '20.10': (name, why) => `${name}: ${why}`,
  '28': (_name, why) => why,
};

/** Whether `docker context rm --force` succeeds for a context that doesn't exist. */
export const FORCE_REMOVES_NO_CONTEXT: ByRelease<boolean> = { '20.10': false, '28': true };

/** The error for `docker run --rm --restart always`. */
export const RESTART_AND_REMOVE: ByRelease<string> = {
  '20.10': 'Conflicting options: --restart and --rm',
  '28': 'conflicting options: cannot specify both --restart and --rm',
};

/** The error for a context that doesn't exist. Newer releases include its folder. */
export const CONTEXT_MISSING: ByRelease<(name: string, folder: string) => string> = {
  '20.10': (name) => `context ${name} does not exist`,
  '28': (name, folder) =>
    `context ${name}: context not found: open ${folder}/meta.json: no such file or directory`,
};

/** Whether connection errors tell a missing socket, a forbidden one and an unknown host apart. */
export const EXPLAINS_CONNECTION: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `docker rm --force` prints the error for a container that doesn't exist. */
export const FORCE_REPORTS_MISSING: ByRelease<boolean> = { '20.10': true, '29': false };

/** Whether errors of `docker run` about an env file or a label file start with the flag. */
export const NAMES_FILE_FLAG: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `docker rename` prints the engine's error on a line of its own, before the client's. */
export const RENAME_FAILS_TWICE: ByRelease<boolean> = { '20.10': true, '29': false };

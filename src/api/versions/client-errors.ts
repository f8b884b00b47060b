/** How the client words its errors. */
import { wordTable } from '../../lib/base';
import { goQuote } from '../../lib/go-compat';
import type { ByRelease } from './release';

/** A command as its errors name it. */
interface Called {
  /** "docker service create" */
  readonly path: string;
  /** What follows "Usage:  ". */
  readonly usage: string;
  readonly summary: string;
}

const runForMore = (path: string) => `Run '${path} --help' for more information`;

/** An error about how a command was called: what is wrong, and where to read how it is right. */
const oldUsageError = (problem: string, { path, usage, summary }: Called) =>
  `${problem}\nSee '${path} --help'.\n\nUsage:  ${usage}\n\n${summary}`;

const many = (count: number) => `${count} ${count === 1 ? 'argument' : 'arguments'}`;
const between = (min: number, max: number) => `requires at least ${min} and at most ${many(max)}`;

/** More or fewer arguments than a command takes; `max` is Infinity where there is no limit. */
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
  '28': ({ path, usage }, min, max) => {
    let rule = between(min, max);
    let more = runForMore(path);
    if (max === 0) rule = 'accepts no arguments';
    else if (max === Infinity) {
      rule = `requires at least ${many(min)}`;
      more = more.replace('Run', 'See');
    } else if (min === max) rule = `requires ${many(min)}`;
    else if (min === 0) {
      rule = `requires at most ${many(max)}`;
      // A slip of the real client.
      more = `S${more}`;
    }
    return `docker: '${path}' ${rule}\n\nUsage:  ${usage}\n\n${more}`;
  },
};

/** `docker service scale web`. */
export const NO_SCALE: ByRelease<(called: Called, argument: string) => string> = {
  '20.10': (called, argument) => oldUsageError(`Invalid scale specifier '${argument}'.`, called),
  '28': (called, argument) => oldUsageError(`invalid scale specifier '${argument}'.`, called),
};

/** What some groups of 28 say that they take, wherever no help is shown. */
const GROUP_USES: Readonly<Record<string, string>> = wordTable({
  'docker manifest': ' COMMAND',
  'docker stack': ' [OPTIONS]',
  'docker volume': ' COMMAND',
});

/** An unknown flag, or a value that a flag refuses. A group shows its whole help, where it still does. */
export const WRONG_FLAG: ByRelease<
  (problem: string, path: string, usage: string, groupHelp: string) => string
> = {
  '20.10': (problem, path, _usage, groupHelp) =>
    `${problem}\nSee '${path} --help'.${groupHelp === '' ? '' : `\n${groupHelp}`}`,
  '28': (problem, path, usage) =>
    `${problem}\n\nUsage:  ${usage}${GROUP_USES[path] ?? ''}\n\n${runForMore(path)}`,
};

/** `docker nosuch`, `docker image nosuch`: the latter showed nothing but the help of the group. */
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

/** Why `docker run` or `create` did not; `started` where the container was there and only its start failed. */
export const NOT_RUN: ByRelease<(verb: string, why: string, started: boolean) => string> = {
  '20.10': (verb, why, started) => {
    const text = `docker: ${why.replace(/\.$/, '')}.`;
    return started ? text : `${text}\nSee 'docker ${verb} --help'.`;
  },
  '28': (verb, why) => `docker: ${why}\n\n${runForMore(`docker ${verb}`)}`,
};

/** Whether the client takes blanks off names, and refuses those of which nothing is left. */
export const NAMES_ARE_TRIMMED: ByRelease<boolean> = { '20.10': false, '28': true };

/** Go types of what `inspect` reads, but for those of the swarm. */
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

/** Who says that an object is missing: the client in its own words, or the daemon. */
export const TELLS_OF_MISSING: ByRelease<'client' | 'daemon'> = {
  '20.10': 'client',
  '28': 'daemon',
};

/** The error of `docker service inspect` and its like. */
export const NOT_INSPECTED: ByRelease<(message: string, code: number) => string> = {
  '20.10': (message, code) => `Status: ${message}, Code: ${code}`,
  '28': (message) => message,
};

/** What `docker network rm` says after it has told each failure. */
export const NETWORKS_NOT_REMOVED: ByRelease<string> = { '20.10': '', '28': 'exit status 1' };

const unreadable = (file: string, why: string) =>
  `Error reading content from ${goQuote(file)}: ${why}`;
const fromStdin = (file: string) => (file === '-' ? 'STDIN' : file);

/** The file of `docker secret create` or `config create` cannot be read; `why` as Go says it. */
export const UNREADABLE_CONTENT: ByRelease<
  Readonly<Record<'secret' | 'config', (file: string, why: string) => string>>
> = {
  '20.10': { secret: unreadable, config: (_file, why) => why },
  '28': {
    secret: (file, why) => `error reading from ${fromStdin(file)}: ${why}`,
    config: (file, why) => unreadable(file, `error reading from ${fromStdin(file)}: ${why}`),
  },
};

/** What is said of a secret or config without a byte; the daemon refused it. */
export const EMPTY_CONTENT: ByRelease<string | undefined> = {
  '20.10': undefined,
  '28': 'data is empty',
};

/** `docker secret create x`: the daemon refused an empty secret. */
export const SECRET_NEEDS_FILE: ByRelease<string> = {
  '20.10': '',
  '28': 'secret file is required',
};

/** What is wrong with a file of variables or labels. */
export const BAD_ENV_FILE: ByRelease<(file: string, why: string) => string> = {
  '20.10': (file, why) => {
    if (why.startsWith('bufio')) return why;
    return why.startsWith('invalid utf8')
      ? `env file ${file} contains ${why}`
      : `poorly formatted environment: ${why}`;
  },
  '28': (file, why) => `invalid env file (${file}): ${why}`,
};

/** `docker port c1 x`; `why` as Go says it. */
export const BAD_PORT: ByRelease<(port: string, why: string) => string> = {
  '20.10': (_port, why) => why,
  '28': (port, why) => `Error: invalid port (${port}): ${why}`,
};

/** How a port is named that is not published: whole, or as somebody typed it. */
export const UNPUBLISHED_PORT: ByRelease<(whole: string, typed: string) => string> = {
  '20.10': (whole) => whole,
  '28': (_whole, typed) => typed,
};

/** `docker stack deploy x` */
export const NO_COMPOSE_FILE: ByRelease<string> = {
  '20.10': 'Please specify a Compose file (with --compose-file)',
  '28': 'Specify a Compose file (with --compose-file)',
};

/** `docker exec` of a command that the container does not have. */
export const EXEC_NOT_FOUND_CODE: ByRelease<number> = { '20.10': 126, '28': 127 };

/** The version of go-yaml that reads the files of stacks. */
export const STACK_YAML: ByRelease<2 | 3> = { '20.10': 2, '28': 3 };

/** A compose file that is a list or a text. */
export const COMPOSE_IS_NO_MAPPING: ByRelease<string> = {
  '20.10': 'Top-level object must be a mapping',
  '28': 'top-level object must be a mapping',
};

/** A service of a stack without an image; the engine refused it once the rest had been made. */
export const SERVICE_NEEDS_IMAGE: ByRelease<((service: string) => string) | undefined> = {
  '20.10': undefined,
  '28': (service) => `invalid image reference for service ${service}: no image specified`,
};

/** `docker context rm` of the one in use, and any other failure of it. */
export const CONTEXT_IN_USE: ByRelease<(name: string) => string> = {
  '20.10': () => 'context is in use, set -f flag to force remove',
  '28': (name) => `context "${name}" is in use, set -f flag to force remove`,
};
export const CONTEXT_NOT_REMOVED: ByRelease<(name: string, why: string) => string> = {
  '20.10': (name, why) => `${name}: ${why}`,
  '28': (_name, why) => why,
};

/** Whether `docker context rm --force` is content with a context that is not there. */
export const FORCE_REMOVES_NO_CONTEXT: ByRelease<boolean> = { '20.10': false, '28': true };

/** `docker run --rm --restart always` */
export const RESTART_AND_REMOVE: ByRelease<string> = {
  '20.10': 'Conflicting options: --restart and --rm',
  '28': 'conflicting options: cannot specify both --restart and --rm',
};

/** A context that nobody made; its folder is named since. */
export const CONTEXT_MISSING: ByRelease<(name: string, folder: string) => string> = {
  '20.10': (name) => `context ${name} does not exist`,
  '28': (name, folder) =>
    `context ${name}: context not found: open ${folder}/meta.json: no such file or directory`,
};

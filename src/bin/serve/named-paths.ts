/**
 * The paths on this computer that a command line gives to `docker`. The command runs on a node, whose client and
 * engine can read only that node's disk.
 */
import { posix } from 'node:path';
import { callsIn, type Call } from '../../labs/commands/command-calls.ts';
import { isYaml } from '../../labs/folders/named.ts';
import { commandsOfScript, scriptsIn } from '../../linux/shell/syntax/script-commands.ts';
import { localPathOf, normalized } from './mount-paths.ts';

export interface NamedPath {
  /** The path on a node. */
  readonly source: string;
  readonly local: string;
  /** Otherwise it is only read, as a build context is. */
  readonly isMount: boolean;
}

/** Commands keep their own files in these folders of a node. */
const OF_THE_NODE = /^\/(home|media|mnt|opt|root|srv|tmp|var|var\/tmp)$/;
const MOUNT_SOURCE = /(?<=(?:^|,)(?:src|source|device)=)[^,]+/;
const FILE_FLAGS = new Set(['file', 'compose-file', 'env-file', 'label-file', 'input']);

const mountsOf = ({ flags }: Call): string[] =>
  flags.flatMap(([name, value]) => {
    if (name === 'volume') return /^[^:]+(?=:)/.exec(value) ?? [];
    return /^(mount|mount-add|opt)$/.test(name) ? (MOUNT_SOURCE.exec(value) ?? []) : [];
  });

/** Compose takes its files before the subcommand, where every absolute path is one. */
const composeFilesOf = ({ head }: Call): string[] =>
  commandsOfScript(head)[0]!.words.flatMap((word = '') => /(?<=^|=)\/.*/.exec(word) ?? []);

function filesOf(call: Call): string[] {
  const { name, flags, args } = call;
  const files = flags.flatMap(([flag, value]) => (FILE_FLAGS.has(flag) ? value : []));
  if (name.startsWith('compose ')) files.push(...composeFilesOf(call));
  // A Compose or stack file names other files in its folder.
  if (/^(compose|stack) /.test(name))
    return files.flatMap((file) => (isYaml(file) ? [posix.dirname(file), file] : file));
  if (/ (build|cp|import)$/.test(name)) return [...args.slice(0, 1), ...files];
  return /^(secret|config) create$/.test(name) ? args.slice(1) : files;
}

/** Only absolute paths that are written out count. They may not exist. */
export function namedPaths(command: string): NamedPath[] {
  const named = (paths: string[], isMount: boolean) =>
    paths.map(normalized).flatMap((source) => {
      const local = OF_THE_NODE.test(source) ? undefined : localPathOf(source);
      return local === undefined ? [] : { source, local, isMount };
    });
  const calls = scriptsIn(command).flatMap(callsIn);
  return [...named(calls.flatMap(filesOf), false), ...named(calls.flatMap(mountsOf), true)];
}

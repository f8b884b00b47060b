/**
 * The files in /docker-entrypoint-initdb.d. One bash runs them all, as in the real entrypoints, so a sourced
 * script can set variables for the next one, or end the entrypoint.
 *
 * Known difference: the final server doesn't inherit those variables.
 */
import { wordTable } from '../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { findUser } from './gosu.ts';
import { exitCodeOf, inBash } from './last-exec.ts';
import { errorOf } from './privileges.ts';

export const SCRIPTS = '/docker-entrypoint-initdb.d';
const UNPACK: Readonly<Record<string, string>> = wordTable({
  gz: 'gunzip -c',
  xz: 'xzcat',
  zst: 'zstd -dc',
  bz2: 'bunzip2 -c',
});

export interface Loader {
  /** The files that the client reads. */
  readonly files: RegExp;
  readonly client: string;
  /** What goes between the client and a file: a flag or a redirection. */
  readonly input: string;
  /** The line of the real entrypoint that sources a script. */
  readonly line: number;
  /** The array through which sourced scripts call the client, as in `"${psql[@]}"`. */
  readonly alias: string;
  /** The shell command that logs `text`. */
  readonly log: (text: string, isIgnored: boolean) => string;
}

/** bash writes to this descriptor after the last file, which tells success from a script's `exit 0`. */
const FINISHED_FD = 19;

function* commandFor(path: string, loader: Loader): Sys<string> {
  const unpack = UNPACK[path.replace(/.*\./, '')];
  let verb = 'running';
  let command = `docker_process_sql ${loader.input} "$f"`;
  if (path.endsWith('.sh'))
    [verb, command] = (yield* errorOf(sys.access(path, { execute: true })))
      ? ['sourcing', '. "$f"']
      : [verb, '"$f"'];
  else if (!loader.files.test(path)) [verb, command] = ['ignoring', ':'];
  else if (unpack !== undefined) command = `${unpack} "$f" | docker_process_sql`;
  const log = loader.log(`$0: ${verb} $f`, verb === 'ignoring');
  return `f='${path.replaceAll("'", "'\\''")}'; ${log}; ${command}; echo; `;
}

/** Returns an exit code if a script ends the entrypoint. */
export function* runInitScripts({ env }: ProcessStart, loader: Loader): Sys<number | undefined> {
  const names = (yield* sys.readdir(SCRIPTS)).flatMap(({ name }) => (name[0] === '.' ? [] : name));
  if (names.length === 0) return undefined;
  let text = `set -eo pipefail; docker_process_sql() { ${loader.client} "$@"; }; `;
  text += `${loader.alias}=(docker_process_sql)${'\n'.repeat(loader.line - 1)}`;
  for (const name of names.sort()) text += yield* commandFor(`${SCRIPTS}/${name}`, loader);
  // gosu has changed HOME along with the user.
  const user = yield* findUser(String((yield* sys.getuid()).uid));
  const home = env['HOME'] === '/root' && typeof user !== 'string' && { HOME: user.home };
  const [reader, writer] = yield* sys.pipe();
  const pid = yield* sys.spawn({
    path: '/bin/bash',
    argv: ['bash', '-c', `${text}echo >&${FINISHED_FD}`, inBash(loader.line).script],
    env: { ...env, ...home },
    fds: [0, 1, 2, FINISHED_FD].map((fd) => [fd, fd === FINISHED_FD ? writer : fd] as const),
  });
  const code = yield* exitCodeOf(pid);
  const isFinished = (yield* sys.poll([{ fd: reader, read: true }], 0)).length > 0;
  for (const fd of [reader, writer]) yield* sys.close(fd);
  if (!isFinished) yield* sys.evidence({ kind: 'init-failed' });
  return isFinished ? undefined : code;
}

/** The files in /docker-entrypoint-initdb.d. bash runs each one, as in the real entrypoints, so errors are real. */
import { wordTable } from '../../lib/base';
import { sys, type ProcessStart, type Sys } from '../../linux/kernel';
import { inBash, run } from './last-exec';
import { errorOf } from './privileges';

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
  readonly say: (text: string) => Sys<unknown>;
}

export function* runInitScripts(start: ProcessStart, loader: Loader): Sys<number> {
  const { script } = inBash(loader.line);
  const names = (yield* sys.readdir(SCRIPTS)).map(({ name }) => `${SCRIPTS}/${name}`);
  for (const path of names.filter((name) => !name.includes('/.')).sort()) {
    const unpack = UNPACK[path.replace(/.*\./, '')];
    let [verb, command] = ['running', `docker_process_sql ${loader.input} "$f"`];
    if (path.endsWith('.sh'))
      [verb, command] = (yield* errorOf(sys.access(path, { execute: true })))
        ? ['sourcing', '. "$f"']
        : [verb, '"$f"'];
    else if (!loader.files.test(path)) verb = 'ignoring';
    else if (unpack !== undefined) command = `${unpack} "$f" | docker_process_sql`;
    yield* loader.say(`${script}: ${verb} ${path}`);
    const setup = `set -eo pipefail; f=$1; docker_process_sql() { ${loader.client} "$@"; }`;
    const text = `${setup}${'\n'.repeat(loader.line - 1)}${command}`;
    const code = verb === 'ignoring' ? 0 : yield* run(start, ['bash', '-c', text, script, path]);
    if (code !== 0) return code;
    yield* sys.write(1, '\n');
  }
  return 0;
}

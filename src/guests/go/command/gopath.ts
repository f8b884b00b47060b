/**
 * `go get` outside of a module, as it was until 1.15: it clones into GOPATH and installs (`cmd/go/internal/get`).
 */
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { err, optionsOf } from '../../builders/stand-in.ts';
import { which } from '../../servers/which.ts';
import { build } from './build.ts';
import { VALUED } from './flags.ts';
import { sourcesOf } from './release.ts';

export function* getIntoGopath(args: readonly string[], start: ProcessStart): Sys<number> {
  const { words, flags } = optionsOf(args, VALUED);
  for (const word of words.filter((own) => /^\w+\.\w/.test(own))) {
    const root = word.split('/').slice(0, 3).join('/');
    const folder = `${sourcesOf(start.env)}/${root}`;
    if (yield* sys.exists(folder)) continue;
    if (flags.includes('-v')) yield* err(`${root} (download)`);
    const code = yield* clone(`https://${root}`, folder, start);
    if (code !== 0) return code;
  }
  return flags.includes('-d') ? 0 : yield* build('install', args, start);
}

function* clone(url: string, folder: string, { env }: ProcessStart): Sys<number> {
  const path = yield* which('git', env['PATH'] ?? '');
  if (path === undefined) {
    yield* err('go: missing Git command. See https://golang.org/s/gogetcmd');
    return 1;
  }
  yield* sys.makeDirectories(folder.slice(0, folder.lastIndexOf('/')));
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const pid = yield* sys.spawn({ path, argv: ['git', 'clone', '-q', url, folder], env, fds });
  return (yield* sys.waitpid(pid)).exitCode ?? 1;
}

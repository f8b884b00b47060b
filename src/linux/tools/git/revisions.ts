/** Revision parsing. Models git 2.39 `object-name.c`. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { statOrNone } from '../files/paths.ts';
import { readCommit } from './objects.ts';
import { fatal, readLine, readRef, type Repository } from './repository.ts';

/** Resolves a revision to a commit: a branch, a tag, `HEAD~2` or an ID prefix. */
export function* resolveRevision(repo: Repository, text: string): Sys<string | undefined> {
  const [, base = '', steps = ''] = /^(.+?)((?:[~^]\d*)*)$/.exec(text) ?? [];
  let id = yield* resolveName(repo, base === '@' ? 'HEAD' : base);
  for (const step of steps.match(/[~^]\d*/g) ?? []) {
    if (id === undefined) return undefined;
    const count = step.length === 1 ? 1 : Number(step.slice(1));
    if (step.startsWith('^')) {
      if (count > 0) id = (yield* readCommit(repo, id)).parents[count - 1];
      continue;
    }
    for (let i = 0; i < count && id !== undefined; i++)
      id = (yield* readCommit(repo, id)).parents[0];
  }
  return id;
}

function* resolveName(repo: Repository, name: string): Sys<string | undefined> {
  const [, back] = /^(?:HEAD|)@\{(\d+)\}$/.exec(name) ?? [];
  if (back !== undefined) return (yield* moves(repo)).at(-1 - Number(back))?.after;
  for (const folder of ['', 'refs/', 'refs/tags/', 'refs/heads/', 'refs/remotes/']) {
    if (folder === '' && !/^(?:[A-Z_]+|refs\/.*)$/.test(name)) continue;
    const stat = yield* statOrNone(`${repo.gitDir}/${folder}${name}`);
    if (stat?.type === 'file') return yield* readRef(repo, folder + name);
  }
  if (!/^[0-9a-f]{4,40}$/.test(name)) return undefined;
  const folder = `${repo.gitDir}/objects/${name.slice(0, 2)}`;
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) return undefined;
  const fits = entries.filter((entry) => entry.name.startsWith(name.slice(2)));
  return fits.length === 1 ? name.slice(0, 2) + fits[0]!.name : undefined;
}

export interface Move {
  readonly after: string;
  readonly why: string;
}

export function* moves(repo: Repository): Sys<Move[]> {
  const text = yield* readLine(`${repo.gitDir}/logs/HEAD`);
  const lines = text ? text.split('\n') : [];
  return lines.map((line) => ({ after: line.slice(41, 81), why: line.slice(82) }));
}

export function* commitNamed(repo: Repository, text: string): Sys<string> {
  const id = yield* resolveRevision(repo, text);
  if (id !== undefined) return id;
  return yield* fatal(
    repo.tool,
    `ambiguous argument '${text}': unknown revision or path not in the working tree.\n` +
      "Use '--' to separate paths from revisions, like this:\n" +
      "'git <command> [<revision>...] -- [<file>...]'",
  );
}

/**
 * Repositories on the internet. The host supplies the real files if it can, and otherwise a reduced copy is used
 * (lessons.ts). Neither has history: each branch is one commit.
 */
import {
  HISTORY_NOTICE,
  SNAPSHOT_COMMIT,
  sourceTreeOf,
  repositoryName,
} from '../../../api/index.ts';
import type { SourceAnswer, SourceJob, SourceTree } from '../../../api/index.ts';
import { encodeUtf8, english } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { ToolExit, type Context } from '../tool.ts';
import { lessonNames, lessonRepository, prefersCopy, type LessonFiles } from './lessons.ts';
import { writeCommit, writeObject, writeTree, type Entry } from './objects.ts';
import { fatal, type Repository } from './repository.ts';

export interface Download {
  /** The default branch. */
  readonly branch: string;
  readonly branches: ReadonlyMap<string, SourceTree['files']>;
  readonly isReduced: boolean;
}

const hostOf = (url: string) => /^(?:\w+:\/\/)?(?:[^@/]*@)?([\w.-]+)/.exec(url)?.[1] ?? '';

function* resolves(host: string): Sys<boolean> {
  return !((yield* sys.attemptExcept(sys.resolve(host), 'EINTR')) instanceof SysError);
}

export function* download(tool: Context, url: string, ref: string | undefined): Sys<Download> {
  const copy = lessonRepository(url);
  const name = repositoryName(url) ?? '';
  yield* tool.flush();
  let tree: SourceTree | string = 'this is not a repository URL';
  // A snapshot may stand for a host that the simulated DNS lacks, but only a process with internet access gets it.
  if (name !== '' && (yield* resolves('github.com'))) {
    const job: SourceJob = { source: 'repository', name, ref, isSnapshotOnly: prefersCopy(copy) };
    tree = sourceTreeOf(yield* sys.compute<SourceAnswer>(job));
  }
  if (typeof tree !== 'string') {
    const { branch, files, omitted } = tree;
    const lacks = omitted.join(', ');
    const text =
      lacks === ''
        ? english`The files of ${name} were downloaded without history or other branches.`
        : english`The files of ${name} were downloaded without history or other branches. Also left out: ${lacks}.`;
    yield* sys.notice(HISTORY_NOTICE, text);
    return { branch, branches: new Map([[branch, files]]), isReduced: false };
  }
  const host = hostOf(url);
  if (!(yield* resolves(host)))
    return yield* fatal(tool, `unable to access '${url}/': Could not resolve host: ${host}`);
  if (copy) {
    yield* sys.notice(
      'git clone',
      english`${name} is a reduced copy, not the real repository (${tree}).`,
    );
    return reduced(copy);
  }
  yield* tool.sayNotSimulated(
    `not simulated: git: ${url}: cloning this repository, because ${tree}\n`,
  );
  yield* tool.say(
    'hint: A teacher can add a snapshot with --repo. Drydock has reduced copies of ' +
      `${lessonNames().join(', ')}\n`,
  );
  throw new ToolExit(125);
}

function reduced({ branch, files, branches, isPlain }: LessonFiles): Download {
  const filesOf = (texts: LessonFiles['files']) =>
    Object.entries(texts).map(([path, text]) => ({
      path,
      mode: text.startsWith('#!') && !isPlain ? '100755' : '100644',
      data: encodeUtf8(text),
    }));
  const all = Object.entries({ ...branches, [branch]: files });
  return {
    branch,
    branches: new Map(all.map(([name, texts]) => [name, filesOf(texts)])),
    isReduced: true,
  };
}

/** Stores a branch's files as Git objects, and returns the ID of their commit. */
export function* writeBranch(repo: Repository, from: Download, branch: string): Sys<string> {
  const files = new Map<string, Entry>();
  // Compressing would slow down a large clone.
  const level = from.isReduced ? 1 : 0;
  for (const { path, mode, data } of from.branches.get(branch)!)
    files.set(path, { mode, id: yield* writeObject(repo, 'blob', data, level) });
  return yield* writeCommit(repo, {
    tree: yield* writeTree(repo, files),
    parents: [],
    author: SNAPSHOT_COMMIT.author,
    committer: SNAPSHOT_COMMIT.author,
    message: from.isReduced ? 'Rebuild in small what lessons use\n' : SNAPSHOT_COMMIT.message,
  });
}

export function* reportDownload(tool: Context, { branches, isReduced }: Download): Sys<void> {
  if (isReduced)
    yield* tool.say('remote: Drydock: this is a reduced copy of the project, made for lessons\n');
  if (!(yield* sys.isatty(2))) return;
  const files = [...branches.values()].flat();
  const total = files.reduce((sum, { path }) => sum + path.split('/').length, 2);
  yield* tool.say(
    `remote: Enumerating objects: ${total}, done.\nremote: Total ${total} (delta 0), reused 0 (delta 0)\n` +
      `Receiving objects: 100% (${total}/${total}), done.\n`,
  );
}

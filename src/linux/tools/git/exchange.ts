/**
 * Remotes: git fetch, pull and push. A repository on this node is read directly from disk. For others, see
 * internet.ts. Models git 2.39 `fetch-pack.c`, `transport.c`.
 */
import { PackingError, readGitBundle, type GitBundle } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';
import { ancestors } from './history.ts';
import { download, writeBranch, type Download } from './internet.ts';
import { joinCommit } from './joining.ts';
import { writeObject } from './objects.ts';
import {
  configPath,
  currentBranch,
  fatal,
  findRepository,
  openRepository,
  readRef,
  refsBelow,
  setting,
  writeConfig,
  writeRef,
  type Repository,
} from './repository.ts';

export interface Remote {
  readonly url: string;
  /** A repository on this node. */
  readonly repository?: Repository;
  /** A bundle file created by `git bundle`. */
  readonly bundle?: GitBundle;
  /** A repository on the internet. */
  readonly files?: Download;
  readonly branch?: string;
}

const isOnInternet = (url: string) => /^(?!file:)[\w+]+:\/\/|^[\w.-]+@[\w.-]+:/.test(url);

/** `ref` selects the branch to download from the internet. */
export function* openRemote(tool: Context, url: string, ref?: string): Sys<Remote> {
  if (!isOnInternet(url)) {
    const path = url.replace(/^file:\/\//, '');
    const bundle = yield* openBundle(tool, path);
    if (bundle) return { url, bundle, ...branchOf(bundle) };
    const cwd = yield* sys.getcwd();
    const there = yield* sys.attempt(sys.chdir(path));
    const whole = yield* sys.getcwd();
    yield* sys.chdir(cwd);
    const repository = there instanceof SysError ? undefined : yield* findRepository(tool, whole);
    if (repository) return { url, repository };
    return yield* fatal(tool, `repository '${url}' does not exist`);
  }
  const files = yield* download(tool, url, ref);
  if (ref !== undefined && !files.branches.has(ref))
    return yield* fatal(tool, `Remote branch ${ref} not found in upstream origin`);
  return { url, files, branch: files.branch };
}

function* openBundle(tool: Context, path: string): Sys<GitBundle | undefined> {
  const stat = yield* sys.attempt(sys.stat(path));
  if (stat instanceof SysError || stat.type !== 'file') return undefined;
  try {
    return readGitBundle(yield* sys.readFile(path));
  } catch (error) {
    if (!(error instanceof PackingError)) throw error;
    return yield* fatal(tool, `'${path}': ${error.message}`);
  }
}

/** Guesses which branch was checked out when a bundle was created. A bundle records only HEAD's commit. */
function branchOf({ refs }: GitBundle): { readonly branch?: string } {
  const head = refs.get('HEAD');
  const names = [...refs].filter(([name, id]) => name.startsWith('refs/heads/') && id === head);
  return names.length === 0 ? {} : { branch: names[0]![0].slice('refs/heads/'.length) };
}

/** Copies the objects that the local repository lacks. `copyBranches` generates those of a download. */
export function* copyObjects(repo: Repository, remote: Remote): Sys<void> {
  if (remote.repository) {
    const from = remote.repository;
    const folders = yield* sys.readdir(`${from.gitDir}/objects`);
    for (const { name: folder } of folders) {
      if (folder.length !== 2) continue;
      yield* sys.attempt(sys.mkdir(`${repo.gitDir}/objects/${folder}`, 0o755), 'EEXIST');
      for (const { name } of yield* sys.readdir(`${from.gitDir}/objects/${folder}`)) {
        const path = `/objects/${folder}/${name}`;
        if (yield* sys.exists(repo.gitDir + path)) continue;
        const bytes = yield* sys.readFile(from.gitDir + path);
        yield* sys.writeFile(repo.gitDir + path, bytes, 0o444);
      }
    }
  }
  for (const { type, body } of remote.bundle?.objects.values() ?? [])
    yield* writeObject(repo, type, body);
}

/** Copies the remote's branch tips to local refs under the prefix `folder`, and returns the refs that changed. */
export function* copyBranches(repo: Repository, remote: Remote, folder: string): Sys<string[][]> {
  const moved: string[][] = [];
  const { repository: from, bundle, files } = remote;
  const below = function* (place: string): Sys<readonly string[]> {
    if (from) return yield* refsBelow(from, place);
    const names = [...(bundle?.refs.keys() ?? [])].filter((name) => name.startsWith(`${place}/`));
    return names.map((name) => name.slice(place.length + 1));
  };
  const idAt = function* (name: string): Sys<string | undefined> {
    return from ? yield* readRef(from, name) : bundle?.refs.get(name);
  };
  const branches = files ? [...files.branches.keys()] : yield* below('refs/heads');
  for (const branch of branches) {
    const id = yield* files ? writeBranch(repo, files, branch) : idAt(`refs/heads/${branch}`);
    const path = `${folder}/${branch}`;
    const before = yield* readRef(repo, path);
    if (before === id) continue;
    yield* writeRef(repo, path, id!);
    moved.push([branch, before ?? '', id!]);
  }
  for (const tag of yield* below('refs/tags'))
    yield* writeRef(repo, `refs/tags/${tag}`, (yield* idAt(`refs/tags/${tag}`))!);
  return moved;
}

function* urlOf(repo: Repository, name: string): Sys<string> {
  const url = yield* setting(repo.tool, `remote.${name}.url`, repo);
  if (url !== undefined) return url;
  yield* repo.tool.say(`fatal: '${name}' does not appear to be a git repository\n`);
  return yield* fatal(
    repo.tool,
    'Could not read from remote repository.\n\nPlease make sure you have the correct access rights\nand the repository exists.',
  );
}

function* fetchFrom(repo: Repository, name: string): Sys<Remote> {
  const spec = yield* setting(repo.tool, `remote.${name}.fetch`, repo);
  const only = /^\+refs\/heads\/([^*:]+):/.exec(spec ?? '')?.[1];
  const remote = yield* openRemote(repo.tool, yield* urlOf(repo, name), only);
  yield* copyObjects(repo, remote);
  const moved = yield* copyBranches(repo, remote, `refs/remotes/${name}`);
  if (moved.length > 0) yield* repo.tool.say(`From ${remote.url.replace(/\.git$/, '')}\n`);
  const width = Math.max(10, ...moved.map(([branch = '']) => branch.length));
  for (const [branch = '', before = '', id = ''] of moved) {
    const what =
      before === '' ? '* [new branch]     ' : `  ${before.slice(0, 7)}..${id.slice(0, 7)} `;
    yield* repo.tool.say(` ${what} ${branch.padEnd(width)} -> ${name}/${branch}\n`);
  }
  return remote;
}

export function* runFetch(tool: Context, args: readonly string[]): Sys<number> {
  const repo = yield* openRepository(tool);
  const [name = 'origin'] = args.filter((arg) => !arg.startsWith('-'));
  yield* fetchFrom(repo, name);
  return 0;
}

export function* runPull(tool: Context, args: readonly string[]): Sys<number> {
  const repo = yield* openRepository(tool);
  const [given, wanted] = args.filter((arg) => !arg.startsWith('-'));
  const current = yield* currentBranch(repo);
  const name = given ?? (yield* setting(tool, `branch.${current ?? ''}.remote`, repo));
  if (name === undefined) {
    yield* tool.say(
      'There is no tracking information for the current branch.\n' +
        'Please specify which branch you want to merge with.\nSee git-pull(1) for details.\n\n' +
        '    git pull <remote> <branch>\n\n',
    );
    return 1;
  }
  const { url } = yield* fetchFrom(repo, name);
  const branch = wanted ?? current ?? 'master';
  const other = yield* readRef(repo, `refs/remotes/${name}/${branch}`);
  if (other === undefined) return yield* fatal(tool, `couldn't find remote ref ${branch}`);
  const message = `Merge branch '${branch}' of ${url}`;
  return yield* joinCommit(repo, { other, name: `${name}/${branch}`, message, flags: new Set() });
}

const CHECKED_OUT = `error: refusing to update checked out branch: refs/heads/%
error: By default, updating the current branch in a non-bare repository
is denied, because it will make the index and work tree inconsistent
with what you pushed, and will require 'git reset --hard' to match
the work tree to HEAD.`;

export function* runPush(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, operands } = yield* tool.options(
    { short: 'ufd', long: { 'set-upstream': 'u', force: 'f', tags: 'tags', all: 'all' } },
    args,
  );
  const repo = yield* openRepository(tool);
  const current = yield* currentBranch(repo);
  const upstream = yield* setting(tool, `branch.${current ?? ''}.remote`, repo);
  const [name = upstream ?? 'origin', spec] = operands;
  if (spec === undefined && upstream === undefined && !flags.has('tags')) {
    const known = yield* setting(tool, `remote.${name}.url`, repo);
    if (known === undefined)
      return yield* fatal(
        tool,
        'No configured push destination.\nEither specify the URL from the command-line or configure a remote repository using\n\n' +
          '    git remote add <name> <url>\n\nand then push using the remote name\n\n    git push <name>\n',
      );
    return yield* fatal(
      tool,
      `The current branch ${current ?? 'HEAD'} has no upstream branch.\nTo push the current branch and set the remote as upstream, use\n\n` +
        `    git push --set-upstream ${name} ${current ?? 'HEAD'}\n\nTo have this happen automatically for branches without a tracking\n` +
        "upstream, see 'push.autoSetupRemote' in 'git help config'.\n",
    );
  }
  const url = yield* urlOf(repo, name);
  const remote: Remote = isOnInternet(url) ? { url } : yield* openRemote(tool, url);
  if (!remote.repository) return yield* tool.notSimulated(`push to ${remote.url}`);
  const [from = '', to = from] = (spec ?? current ?? 'HEAD').split(':');
  return yield* pushTo(repo, { remote, name, from, to, flags });
}

interface Push {
  readonly remote: Remote;
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly flags: ReadonlySet<string>;
}

function* pushTo(repo: Repository, { remote, name, from, to, flags }: Push): Sys<number> {
  const { tool } = repo;
  const there = remote.repository!;
  const id =
    (yield* readRef(repo, `refs/heads/${from}`)) ?? (yield* readRef(repo, `refs/tags/${from}`));
  if (id === undefined) {
    yield* tool.say(`error: src refspec ${from} does not match any\n`);
    yield* tool.say(`error: failed to push some refs to '${remote.url}'\n`);
    return 1;
  }
  const isTag = (yield* readRef(repo, `refs/heads/${from}`)) === undefined;
  const path = `refs/${isTag ? 'tags' : 'heads'}/${to}`;
  const before = yield* readRef(there, path);
  if (before === id) {
    if (flags.has('u')) yield* track(repo, name, from, to);
    yield* tool.say('Everything up-to-date\n');
    return 0;
  }
  const refuse = function* (why: string): Sys<number> {
    yield* tool.say(
      `To ${remote.url}\n ! ${why}\nerror: failed to push some refs to '${remote.url}'\n`,
    );
    return 1;
  };
  if (there.top !== '' && (yield* currentBranch(there)) === to) {
    const lines = CHECKED_OUT.replace('%', to).split('\n');
    yield* tool.say(lines.map((line) => `remote: ${line}\n`).join(''));
    return yield* refuse(`[remote rejected] ${from} -> ${to} (branch is currently checked out)`);
  }
  const known = before !== undefined && (yield* ancestors(repo, id)).has(before);
  if (before !== undefined && !known && !flags.has('f'))
    return yield* refuse(`[rejected]        ${from} -> ${to} (non-fast-forward)`);
  yield* copyObjects(there, { url: '', repository: repo });
  yield* writeRef(there, path, id);
  const what =
    before === undefined
      ? `* [new ${isTag ? 'tag' : 'branch'}]     `
      : `  ${before.slice(0, 7)}..${id.slice(0, 7)} `;
  yield* tool.say(`To ${remote.url}\n ${what} ${from} -> ${to}\n`);
  if (isTag) return 0;
  yield* writeRef(repo, `refs/remotes/${name}/${to}`, id);
  if (flags.has('u')) yield* track(repo, name, from, to);
  return 0;
}

function* track(repo: Repository, name: string, branch: string, to: string): Sys<void> {
  yield* writeConfig(configPath(repo), `branch.${branch}.remote`, name);
  yield* writeConfig(configPath(repo), `branch.${branch}.merge`, `refs/heads/${to}`);
  yield* repo.tool.print(`branch '${branch}' set up to track '${name}/${to}'.\n`);
  yield* repo.tool.flush();
}

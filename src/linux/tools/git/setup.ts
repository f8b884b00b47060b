/** git init, clone, config and remote. Models the matching files in git 2.39 `builtin/*.c`. */
import { sys, type Sys } from '../../kernel/index.ts';
import { statOrNone } from '../files/paths.ts';
import type { Context } from '../tool.ts';
import { copyBranches, copyObjects, openRemote, type Remote } from './exchange.ts';
import {
  configPath,
  currentBranch,
  error,
  fatal,
  findRepository,
  globalConfigPath,
  openRepository,
  readConfig,
  readRef,
  setting,
  writeConfig,
  writeRef,
  type Repository,
} from './repository.ts';
import { filesOf } from './committing.ts';
import { writeIndex } from './index-file.ts';
import { reportDownload } from './internet.ts';
import { replaceFiles } from './work-tree.ts';

const HINT = `hint: Using 'master' as the name for the initial branch. This default branch name
hint: is subject to change. To configure the initial branch name to use in all
hint: of your new repositories, which will suppress this warning, call:
hint: 
hint: 	git config --global init.defaultBranch <name>
hint: 
hint: Names commonly chosen instead of 'master' are 'main', 'trunk' and
hint: 'development'. The just-created branch can be renamed via this command:
hint: 
hint: 	git branch -m <name>
`;

function* makeFolders(gitDir: string): Sys<void> {
  const folders = ['', '/objects', '/objects/info', '/objects/pack', '/refs', '/refs/heads'];
  for (const folder of [...folders, '/refs/tags', '/info', '/hooks', '/branches'])
    yield* sys.attempt(sys.mkdir(gitDir + folder, 0o755), 'EEXIST');
}

/** Creates the directories and files of an empty repository. */
function* layOut(tool: Context, top: string, branch: string, isBare: boolean): Sys<Repository> {
  const gitDir = isBare ? top : `${top === '/' ? '' : top}/.git`;
  yield* makeFolders(gitDir);
  const repo = { tool, top: isBare ? '' : top, gitDir };
  yield* writeRef(repo, 'HEAD', `ref: refs/heads/${branch}`);
  const name = "Unnamed repository; edit this file 'description' to name the repository.\n";
  yield* sys.writeFile(`${gitDir}/description`, name);
  yield* sys.writeFile(
    `${gitDir}/config`,
    `[core]\n\trepositoryformatversion = 0\n\tfilemode = true\n\tbare = ${isBare}\n` +
      (isBare ? '' : '\tlogallrefupdates = true\n'),
  );
  yield* sys.writeFile(`${gitDir}/info/exclude`, '');
  return repo;
}

export function* runInit(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands } = yield* tool.options(
    { short: 'qb:', long: { quiet: 'q', bare: 'bare', 'initial-branch': '=b' } },
    args,
  );
  const [path] = operands;
  if (path !== undefined) {
    yield* sys.attempt(sys.mkdir(path, 0o755), 'EEXIST');
    yield* sys.chdir(path);
  }
  const top = yield* sys.getcwd();
  const gitDir = `${top}/${flags.has('bare') ? '' : '.git/'}`;
  if (yield* sys.exists(`${gitDir}HEAD`)) {
    // A copy of only the files lacks a repository's empty folders.
    yield* makeFolders(gitDir.slice(0, -1));
    if (values.has('b'))
      yield* tool.say(`warning: re-init: ignored --initial-branch=${values.get('b')}\n`);
    if (!flags.has('q')) yield* tool.print(`Reinitialized existing Git repository in ${gitDir}\n`);
    return 0;
  }
  const chosen = values.get('b') ?? (yield* setting(tool, 'init.defaultbranch'));
  if (chosen === undefined && !flags.has('q')) yield* tool.say(HINT);
  yield* layOut(tool, top, chosen ?? 'master', flags.has('bare'));
  if (!flags.has('q')) yield* tool.print(`Initialized empty Git repository in ${gitDir}\n`);
  return 0;
}

const CLONE_OPTIONS = {
  short: 'qb:o:c:',
  long: {
    config: '=c',
    quiet: 'q',
    branch: '=b',
    depth: '=depth',
    bare: 'bare',
    'single-branch': 'single',
    recursive: 'recursive',
    'recurse-submodules': 'recursive',
    progress: 'progress',
  },
};

export function* runClone(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, values, operands, all } = yield* tool.options(CLONE_OPTIONS, args);
  const [from] = operands;
  if (from === undefined)
    return yield* fatal(
      tool,
      'You must specify a repository to clone.\n\nusage: git clone [<options>] [--] <repo> [<dir>]',
      129,
    );
  const ending = flags.has('bare') ? '.git' : '';
  const bareName = from.replace(/\/+$|\/?\.git\/*$|\.bundle$/g, '').replace(/^.*[/:]/, '');
  const folder = operands[1] ?? bareName + ending;
  const there = yield* statOrNone(folder);
  const isFilled = there && (there.type !== 'dir' || (yield* sys.readdir(folder)).length > 0);
  if (isFilled)
    return yield* fatal(
      tool,
      `destination path '${folder}' already exists and is not an empty directory.`,
    );
  // If the source is a local path, open it now, so that an error appears before "Cloning into".
  const isHere = !/^[\w+]+:\/\/|^[\w.-]+@?[\w.-]*:/.test(from);
  const local = isHere ? yield* openRemote(tool, from) : undefined;
  if (!flags.has('q'))
    yield* tool.say(`Cloning into ${flags.has('bare') ? 'bare repository ' : ''}'${folder}'...\n`);
  const remote = local ?? (yield* openRemote(tool, from, values.get('b')));
  yield* sys.attempt(sys.mkdir(folder, 0o755), 'EEXIST');
  const start = yield* sys.getcwd();
  yield* sys.chdir(folder);
  const top = yield* sys.getcwd();
  const head = remote.repository ? yield* currentBranch(remote.repository) : remote.branch;
  const branch = values.get('b') ?? head ?? 'master';
  const repo = yield* layOut(tool, top, branch, flags.has('bare'));
  for (const [, pair = ''] of all.filter(([option]) => option === 'c')) {
    const [name = '', value = 'true'] = pair.split(/=(.*)/s);
    yield* writeConfig(configPath(repo), name, value);
  }
  const url = isHere && !from.startsWith('/') ? `${start}/${from}` : from;
  yield* writeConfig(configPath(repo), 'remote.origin.url', url);
  const fetched = remote.files?.isReduced === false && values.has('b') ? branch : '*';
  yield* writeConfig(
    configPath(repo),
    'remote.origin.fetch',
    `+refs/heads/${fetched}:refs/remotes/origin/${fetched}`,
  );
  yield* copyObjects(repo, remote);
  if (remote.files && !flags.has('q')) yield* reportDownload(tool, remote.files);
  if (flags.has('bare')) {
    yield* copyBranches(repo, remote, 'refs/heads');
    if (isHere && !flags.has('q')) yield* tool.say('done.\n');
    return 0;
  }
  const copied = yield* copyBranches(repo, remote, 'refs/remotes/origin');
  const isEmpty = copied.length === 0;
  if (isEmpty) yield* tool.say('warning: You appear to have cloned an empty repository.\n');
  else yield* checkOut(repo, remote, { branch, isAsked: values.has('b') });
  if (isHere && !flags.has('q')) yield* tool.say('done.\n');
  return 0;
}

interface Wanted {
  readonly branch: string;
  readonly isAsked: boolean;
}

/**
 * Checks out a new clone's branch. If no branch was requested and the remote's HEAD is detached, checks out that
 * commit instead.
 */
function* checkOut(repo: Repository, remote: Remote, { branch, isAsked }: Wanted): Sys<void> {
  const there = remote.repository;
  const isDetached = there && !isAsked && (yield* currentBranch(there)) === undefined;
  const own = yield* readRef(repo, `refs/remotes/origin/${branch}`);
  const id = isDetached
    ? yield* readRef(there, 'HEAD')
    : (own ?? (yield* readRef(repo, `refs/tags/${branch}`)));
  if (id === undefined) {
    if (!isAsked) return;
    yield* repo.tool.say(`warning: Could not find remote branch ${branch} to clone.\n`);
    yield* fatal(repo.tool, `Remote branch ${branch} not found in upstream origin`);
  }
  if (isDetached || own === undefined) yield* writeRef(repo, 'HEAD', id!);
  else {
    yield* writeRef(repo, 'refs/remotes/origin/HEAD', `ref: refs/remotes/origin/${branch}`);
    yield* writeRef(repo, `refs/heads/${branch}`, id!);
    yield* writeConfig(configPath(repo), `branch.${branch}.remote`, 'origin');
    yield* writeConfig(configPath(repo), `branch.${branch}.merge`, `refs/heads/${branch}`);
  }
  const files = yield* filesOf(repo, id!);
  yield* writeIndex(repo, yield* replaceFiles(repo, new Map(), new Map(), files));
}

export function* runConfig(tool: Context, args: readonly string[]): Sys<number> {
  const { flags, operands } = yield* tool.options(
    {
      short: 'l',
      long: {
        global: 'global',
        system: 'system',
        local: 'local',
        list: 'l',
        unset: 'unset',
        add: 'add',
        get: 'get',
        'replace-all': 'replace',
      },
    },
    args,
  );
  const cwd = yield* sys.getcwd();
  const repo = yield* findRepository(tool, cwd === '/' ? '' : cwd);
  const global = globalConfigPath(tool);
  const [name, value] = operands;
  if (flags.has('l')) {
    const own = repo && !flags.has('global') ? yield* readConfig(configPath(repo)) : [];
    for (const [key, each] of [...(yield* readConfig(global)), ...own])
      yield* tool.print(`${key}=${each}\n`);
    return 0;
  }
  if (name === undefined) return yield* error(tool, 'wrong number of arguments, should be 1', 129);
  if (!name.includes('.')) return yield* error(tool, `key does not contain a section: ${name}`, 2);
  if (value === undefined && !flags.has('unset')) {
    const found = yield* setting(tool, name, flags.has('global') ? undefined : repo);
    if (found === undefined) return 1;
    yield* tool.print(`${found}\n`);
    return 0;
  }
  if (!repo && !flags.has('global')) return yield* fatal(tool, 'not in a git directory');
  const path = flags.has('global') ? global : configPath(repo!);
  const had = yield* writeConfig(path, name, value);
  return flags.has('unset') && !had ? 5 : 0;
}

export function* runRemote(tool: Context, args: readonly string[]): Sys<number> {
  const repo = yield* openRepository(tool);
  const path = configPath(repo);
  const remotes = (yield* readConfig(path)).flatMap(([key, url]): [string, string][] => {
    const name = /^remote\.(.*)\.url$/.exec(key)?.[1];
    return name === undefined ? [] : [[name, url]];
  });
  const words = args.filter((arg) => !arg.startsWith('-'));
  const [command, name = '', url = ''] = words;
  if (command === undefined) {
    for (const [each, at] of remotes)
      yield* tool.print(
        args.includes('-v') ? `${each}\t${at} (fetch)\n${each}\t${at} (push)\n` : `${each}\n`,
      );
    return 0;
  }
  const known = remotes.find(([each]) => each === name);
  if (command === 'add') {
    if (known) return yield* error(tool, `remote ${name} already exists.`, 3);
    yield* writeConfig(path, `remote.${name}.url`, url);
    yield* writeConfig(path, `remote.${name}.fetch`, `+refs/heads/*:refs/remotes/${name}/*`);
    return 0;
  }
  if (!known) return yield* error(tool, `No such remote '${name}'`, 2);
  if (command === 'get-url') yield* tool.print(`${known[1]}\n`);
  else if (command === 'set-url') yield* writeConfig(path, `remote.${name}.url`, url);
  else if (command === 'remove' || command === 'rm')
    for (const key of ['url', 'fetch']) yield* writeConfig(path, `remote.${name}.${key}`);
  else return yield* tool.notSimulated(`remote ${command}`);
  return 0;
}

/**
 * git, using real git's on-disk repository format. Models git 2.39. Differences: no pager, packfiles, hooks
 * or submodules; renames are detected only when the content is unchanged.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';
import { runBranch, runCheckout, runTag } from './branching.ts';
import { runAdd, runCommit, runMv, runReset, runRestore, runRm } from './committing.ts';
import { runFetch, runPull, runPush } from './exchange.ts';
import { runMerge, runPick } from './joining.ts';
import {
  runDescribe,
  runDiff,
  runLog,
  runLsFiles,
  runReflog,
  runRevParse,
  runShow,
} from './looking.ts';
import { fatal, openRepository } from './repository.ts';
import { runClone, runConfig, runInit, runRemote } from './setup.ts';
import { runStash } from './stash.ts';
import { printShort, printStatus } from './status.ts';

type Command = (tool: Context, args: readonly string[]) => Sys<number>;

function* runStatus(tool: Context, args: readonly string[]): Sys<number> {
  const { flags } = yield* tool.options(
    { short: 'sbu', long: { short: 's', porcelain: '?s', branch: 'b' } },
    args,
  );
  const repo = yield* openRepository(tool);
  if (flags.has('s')) yield* printShort(repo, flags.has('b'));
  else yield* printStatus(repo);
  return 0;
}

const COMMANDS: Readonly<Record<string, Command>> = wordTable({
  init: runInit,
  clone: runClone,
  config: runConfig,
  remote: runRemote,
  add: runAdd,
  stage: runAdd,
  rm: runRm,
  mv: runMv,
  commit: runCommit,
  status: runStatus,
  reset: runReset,
  restore: runRestore,
  stash: runStash,
  branch: runBranch,
  checkout: runCheckout,
  switch: runCheckout,
  tag: runTag,
  merge: runMerge,
  'cherry-pick': runPick,
  revert: runPick,
  log: runLog,
  show: runShow,
  diff: runDiff,
  reflog: runReflog,
  'rev-parse': runRevParse,
  'ls-files': runLsFiles,
  describe: runDescribe,
  fetch: runFetch,
  pull: runPull,
  push: runPush,
});
/** Real git commands that are not simulated. */
const ABSENT =
  /^(am|apply|archive|bisect|blame|bundle|clean|format-patch|gc|grep|gui|notes|rebase|shortlog|submodule|worktree|ls-remote|ls-tree|cat-file|hash-object|fsck|lfs|rev-list|show-ref|symbolic-ref|update-index|write-tree)$/;

const USAGE = `usage: git [-v | --version] [-h | --help] [-C <path>] [-c <name>=<value>]
           [--exec-path[=<path>]] [--html-path] [--man-path] [--info-path]
           [-p | --paginate | -P | --no-pager] [--no-replace-objects] [--bare]
           [--git-dir=<path>] [--work-tree=<path>] [--namespace=<name>]
           [--super-prefix=<path>] [--config-env=<name>=<envvar>]
           <command> [<args>]
`;
const HELP = `${USAGE}
These are the commands that Drydock simulates:

   ${Object.keys(COMMANDS)
     .join(' ')
     .replace(/(.{1,70})(?: |$)/g, '$1\n   ')
     .trimEnd()}
`;

function* runGit(tool: Context): Sys<number> {
  const args = [...tool.args];
  while (args[0]?.startsWith('-')) {
    const option = args.shift()!;
    if (option === '--version' || option === '-v') {
      yield* tool.print('git version 2.39.5\n');
      return 0;
    }
    if (option === '-C') {
      const path = args.shift() ?? '';
      if ((yield* sys.attempt(sys.chdir(path))) instanceof SysError)
        return yield* fatal(tool, `cannot change to '${path}': No such file or directory`);
    } else if (option === '-c') args.shift();
    else if (option === '--help' || option === '-h') args.unshift('help');
    else if (!/^(-p|-P|--no-pager|--paginate)$/.test(option)) {
      yield* tool.say(`unknown option: ${option}\n${USAGE}`);
      return 129;
    }
  }
  const [name = '', ...rest] = args;
  if (name === '' || name === 'help' || rest.includes('--help')) {
    yield* tool.print(HELP);
    return name === '' ? 1 : 0;
  }
  if (name === 'version') {
    yield* tool.print('git version 2.39.5\n');
    return 0;
  }
  const command = COMMANDS[name];
  if (command) return yield* command(tool, rest);
  if (ABSENT.test(name)) return yield* tool.notSimulated(name);
  yield* tool.say(`git: '${name}' is not a git command. See 'git --help'.\n`);
  return 1;
}

export const git: Tool = { name: 'git', run: runGit };

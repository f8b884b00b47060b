/**
 * yarn 1 and pnpm: projects, packages and scripts by the parts of npm.
 *
 * Knowingly different: yarn's newer versions (berry) say other words; a lock that is missing is not written.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { NpmError } from './npm-errors.ts';
import { cacheOf, manageCache } from './npm/cache.ts';
import { omitsDev, orderOf } from './npm/flags.ts';
import { readLock, readTree, writeTree } from './npm/locks.ts';
import { remoteOf } from './npm/remote.ts';
import { apply, install, reportOtherVersions, standInsOf, treeOf } from './npm-install.ts';
import { findProject, writeManifest } from './npm-project.ts';
import { npx } from './npx.ts';
import { script } from './npm.ts';
import { pathErrorText } from './system/failures.ts';

const out = (text: string) => sys.write(1, `${text}\n`);
const VERSION = '1.22.19';

const OWN =
  /^(?:install|add|remove|global|cache|config|init|run|exec|build|start|test|why|upgrade|dlx|set|import|policies|workspace|workspaces|licenses|pack|publish|create)$/;

export function* yarn(start: ProcessStart): Sys<number> {
  const tool = start.argv[0]!.replace(/.*\//, '');
  const version = start.env['YARN_VERSION'] ?? VERSION;
  const words = start.argv.slice(1);
  if (/^(?:-v|--version)$/.test(words[0] ?? '')) {
    yield* out(version);
    return 0;
  }
  const at = words.findIndex((word) => !word.startsWith('-'));
  const command = words[at] ?? 'install';
  const args = words.filter((_, i) => i !== at);
  const { monotonicUs } = yield* sys.clock();
  try {
    const code = yield* sys.attemptExcept(run(tool, command, args, start, version), 'EINTR');
    if (code instanceof SysError)
      throw code.failed ? new NpmError([`Error: ${pathErrorText(code)}`]) : code;
    if (code === 0 && /^(?:install|i|init|add|remove|global)$/.test(command)) {
      const now = yield* sys.clock();
      yield* out(`Done in ${((now.monotonicUs - monotonicUs) / 1e6).toFixed(2)}s.`);
    }
    return code;
  } catch (error) {
    if (!(error instanceof NpmError)) throw error;
    if (error.reason) yield* sys.evidence(error.reason);
    const text = error.lines
      .filter((line) => !/^(?:code|syscall|errno|path) /.test(line))
      .join('\n');
    if (error.exitCode === 125) yield* sys.sayNotSimulated(`${tool}: ${text}\n`);
    else yield* sys.write(2, error.exitCode === 1 ? `error ${text}\n` : `${tool}: ${text}\n`);
    return error.exitCode;
  }
}

function* run(
  tool: string,
  command: string,
  args: readonly string[],
  start: ProcessStart,
  version: string,
): Sys<number> {
  const words = args.filter((arg) => !arg.startsWith('-'));
  switch (command) {
    case 'install':
    case 'i':
    case 'ci':
    case 'fetch':
      return yield* installAll(tool, args, start, version);
    case 'add':
    case 'remove':
      yield* out(`${tool} ${command} v${version}`);
      return yield* install(
        command === 'add' ? 'install' : 'uninstall',
        [...args, '--silent'],
        start,
      );
    case 'global': {
      const [what = '', ...names] = words;
      yield* out(`${tool} global v${version}`);
      return yield* install(what === 'remove' ? 'uninstall' : 'install', ['-g', ...names], start);
    }
    case 'init':
      return yield* init(tool, args, version);
    case 'cache':
      return yield* manageCache(start, orderOf(args));
    case 'config':
    case 'set':
    case 'store':
    case 'prune':
      return 0;
    case 'dlx':
    case 'exec':
      return yield* npx(start, args);
    case 'run':
      return yield* runScript(words[0] ?? '', args.slice(1), start, tool, version);
    default:
      if (/^(?:build|start|test)$/.test(command) || !OWN.test(command))
        return yield* runScript(command, args, start, tool, version);
      throw new NpmError([`not simulated: ${tool} ${command}`], 125);
  }
}

function* init(tool: string, args: readonly string[], version: string): Sys<number> {
  if (tool !== 'yarn' || !args.some((arg) => /^(?:-y|--yes)$/.test(arg)))
    throw new NpmError([`not simulated: ${tool} init, except for yarn init -y`], 125);
  const folder = yield* sys.getcwd();
  const found = yield* findProject(false);
  const name = folder.slice(folder.lastIndexOf('/') + 1);
  const standard = { name, version: '1.0.0', main: 'index.js', license: 'MIT' };
  yield* writeManifest({
    folder,
    manifest: { ...standard, ...(found.folder === folder && found.manifest) },
  });
  yield* out(`yarn init v${version}\nsuccess Saved package.json`);
  return 0;
}

function* needManifest(tool: string, folder: string): Sys<void> {
  if (yield* sys.exists(`${folder}/package.json`)) return;
  throw new NpmError(
    [
      tool === 'pnpm'
        ? `ERR_PNPM_NO_PKG_MANIFEST  No package.json found in ${folder}`
        : `Couldn't find a package.json file in "${folder}"`,
    ],
    1,
    { kind: 'file-failed', path: `${folder.replace(/\/$/, '')}/package.json`, errno: 'ENOENT' },
  );
}

/** A script of the project, or a program of its packages. */
function* runScript(
  name: string,
  args: readonly string[],
  start: ProcessStart,
  tool: string,
  version: string,
): Sys<number> {
  const { folder, manifest } = yield* findProject(false);
  yield* out(`${tool} run v${version}`);
  yield* needManifest(tool, folder);
  if (manifest.scripts?.[name] !== undefined) return yield* script(name, args, start, true);
  if (yield* sys.exists(`${folder}/node_modules/.bin/${name}`))
    return yield* npx(start, [name, ...args]);
  throw new NpmError([`Command "${name}" not found.`]);
}

function* installAll(
  tool: string,
  args: readonly string[],
  start: ProcessStart,
  version: string,
): Sys<number> {
  const { flags, folder: given } = orderOf(args);
  if (given !== undefined) yield* sys.chdir(given);
  const project = yield* findProject(false);
  const { folder } = project;
  if (tool === 'pnpm' && !(yield* sys.exists(`${folder}/pnpm-lock.yaml`)))
    yield* needManifest(tool, folder);
  const lock = yield* readLock(folder);
  yield* out(`${tool} install v${version}`);
  if (lock === undefined) yield* out('info No lockfile found.');
  yield* out('[1/4] Resolving packages...\n[2/4] Fetching packages...');
  const remote = yield* remoteOf(flags, start.env, folder);
  const tree = yield* treeOf(project, omitsDev(flags, start.env), lock, remote);
  const hasLock = lock !== undefined || (yield* sys.exists(`${folder}/pnpm-lock.yaml`));
  const cache = yield* cacheOf(start, flags, folder, hasLock);
  yield* apply(folder, yield* readTree(folder), tree, cache);
  yield* out('[3/4] Linking dependencies...\n[4/4] Building fresh packages...');
  yield* writeTree(project, tree);
  for (const said of standInsOf(tree)) yield* sys.write(2, `warning ${said}\n`);
  yield* reportOtherVersions(tree);
  if (lock === undefined) yield* out('success Saved lockfile.');
  return 0;
}

/** `npm install`, `ci` and `uninstall`; yarn and pnpm install with the same parts. */
import { compareText } from '../../lib/go-compat/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { reportReplaced } from '../names/other-versions.ts';
import { PLACEHOLDER_BYTES } from '../sizes/javascript.ts';
import { noticeUnknownSizes } from '../sizes/table.ts';
import { cacheOf, checkCache, keepDownload, type Cache } from './npm/cache.ts';
import { PackageWriter, fetchFiles } from './npm/files.ts';
import { isLocal, localPackage } from './npm/local.ts';
import { chooseKnown } from './npm/lock-file.ts';
import { hasOwnLock, readLock, readTree, writeOwnLock, writeTree } from './npm/locks.ts';
import { isVersion, satisfies } from './npm/ranges.ts';
import {
  choose,
  isOtherVersion,
  isThere,
  newestOf,
  packageAt,
  type Package,
} from './npm/registry.ts';
import { remoteOf, type Remote } from './npm/remote.ts';
import { TreeMaker, realName, type Find, type Lock, type Tree } from './npm/tree.ts';
import { omitsDev, orderOf } from './npm/flags.ts';
import { IN_ROOT, NO_LOCK, NpmError, noVersion, notFound, outOfStep } from './npm-errors.ts';
import { findProject, writeManifest, type Manifest, type Project } from './npm-project.ts';
import { isSimulatedProgram } from './packages/programs.ts';

/** Asking the registry for one package, and fetching it. */
const FETCH_US = 18_000;
const NOT_SIMULATED = 125;
const GLOBAL = '/usr/local/lib';

const out = (text: string) => sys.write(1, text);

/** "express@^4", "@scope/name", "express" */
export function readWish(text: string): readonly [string, string] {
  const at = text.indexOf('@', 1);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** Finds packages for the project in a folder. */
const finderOf = (folder: string, remote?: Remote): Find =>
  function* (name, range, locked, isOptional) {
    if (isLocal(range)) return yield* localPackage(range, folder, folder);
    if (/^(?:git|https?:|github:|[\w-]+\/[\w.-]+(?:#|$))/.test(range))
      throw new NpmError([`not simulated: installing ${name} from ${range}`], NOT_SIMULATED);
    // What is only for some systems is not for this one.
    if (isOptional && !isThere(name)) return undefined;
    const found = locked === undefined ? chooseKnown(name, range) : packageAt(name, locked);
    const isHere = found?.from !== undefined && !isOtherVersion(found);
    if (remote && !isHere && !isSimulatedProgram(name))
      return (
        (yield* remote.find(name, range, locked, found?.from !== undefined)) ??
        noneOf(found, name, range)
      );
    return found ?? noneOf(found, name, range);
  };

function noneOf(found: Package | undefined, name: string, range: string): Package {
  if (found) return found;
  throw noVersion(name, range);
}

function* isOffline(): Sys<boolean> {
  const { interfaces } = yield* sys.netinfo();
  return !interfaces.some((each) => each.kind !== 'loopback' && each.addresses.length > 0);
}

/** A mounted directory is emptied, but stays. */
const uninstall = (path: string) => sys.attempt(sys.removeAll(path), 'EBUSY');

const placeOf = ({ from }: Package) =>
  from?.kind === 'archive' ? from.integrity : from?.kind === 'link' ? from.spec : '';
const isSame = (a: Package | undefined, b: Package) =>
  a?.version === b.version && a.name === b.name && placeOf(a) === placeOf(b);

/** How many packages came, went, and came in another version. */
interface Changes {
  readonly added: number;
  readonly removed: number;
  readonly changed: number;
}

/** Makes node_modules what the tree says. `programs`: where their programs go, beside the packages if not said. */
export function* apply(
  folder: string,
  before: Tree,
  after: Tree,
  cache: Cache,
  programs?: string,
): Sys<Changes> {
  const coming = [...after].filter(([path, found]) => !isSame(before.get(path), found));
  const fetched = coming.filter(([, { from }]) => from === undefined || from.kind === 'pack');
  if (fetched.length > 0 && (yield* isOffline()))
    throw new NpmError([
      'code EAI_AGAIN',
      'syscall getaddrinfo',
      'errno EAI_AGAIN',
      `request to /${fetched[0]![1].name} failed, reason: getaddrinfo EAI_AGAIN`,
    ]);
  if (fetched.length > 0) yield* checkCache(cache);
  const writer = new PackageWriter(yield* fetchFiles(coming.map(([, found]) => found)));
  const manifest = String(yield* sys.attempt(sys.readText(`${folder}/package.json`)));
  const scripts = /"scripts"(.*?)"\s*\}/s.exec(manifest)?.[1]?.split(/[^\w./-]+/) ?? [];
  let removed = 0;
  for (const [path, found] of before) {
    const next = after.get(path);
    if (next && isSame(found, next)) continue;
    if (yield* sys.exists(`${folder}/${path}`, false)) yield* uninstall(`${folder}/${path}`);
    if (!next) removed++;
  }
  for (const [path, found] of coming) {
    yield* sys.sleep(FETCH_US);
    const bytes = yield* writer.write(`${folder}/${path}`, found);
    if (found.from?.kind !== 'link') yield* keepDownload(cache, found, bytes);
    const [, holder = '', name = ''] = /^(.*node_modules)\/((?:@[^/]+\/)?[^/]+)$/.exec(path) ?? [];
    const [place, up] =
      programs === undefined
        ? [`${folder}/${holder}/.bin`, `../${name}`]
        : [programs, `${folder}/${path}`];
    yield* writer.writePrograms(place, up, found, (word) => !!programs || scripts.includes(word));
  }
  const unsized = coming.filter(([, { from, name }]) => !from && !PLACEHOLDER_BYTES.has(name));
  yield* noticeUnknownSizes([...new Set(unsized.map(([, { name }]) => name))]);
  const added = coming.filter(([path]) => !before.has(path)).length;
  return { added, removed, changed: coming.length - added };
}

const packages = (count: number) => `${count} package${count === 1 ? '' : 's'}`;

/** What of an installation is not as the project wants it. */
export function standInsOf(tree: Tree): readonly string[] {
  const all = [...tree.values()];
  const named = all.filter(({ from, name }) => from === undefined && !isSimulatedProgram(name));
  const others = all.filter(isOtherVersion);
  const told = (found: readonly string[]) => {
    const more = found.length > 6 ? ` and ${found.length - 6} more` : '';
    return `${[...new Set(found)].slice(0, 6).join(', ')}${more}`;
  };
  return [
    ...(named.length === 0
      ? []
      : [
          `not simulated: ${told(named.map(({ name }) => name))}: installed as a placeholder`,
          'A package that needs no native code can come as a file: `npm pack NAME` makes one, `npm install ./FILE.tgz` takes it.',
        ]),
    ...(others.length === 0
      ? []
      : [
          `not simulated: ${told(others.map((each) => `${each.name}@${each.version}`))}: the nearest version is installed`,
        ]),
  ];
}

export function* warn(lines: readonly string[]): Sys<void> {
  if (lines.length > 0) yield* sys.write(2, lines.map((line) => `npm WARN ${line}\n`).join(''));
}

function* warnOfStandIns(tree: Tree, typed: readonly string[] = []): Sys<void> {
  const lines = standInsOf(tree);
  if (lines[0] !== undefined) yield* sys.recordNotSimulated(`npm: ${lines[0]}`);
  yield* warn(lines);
  yield* reportOtherVersions(tree);
  // A version on the command line is saved as a range, which a bundled version may satisfy.
  yield* reportReplaced(
    typed.map(readWish).flatMap(([name, wanted]) => {
      const found = tree.get(`node_modules/${name}`);
      return found && isVersion(wanted) ? [[name, wanted, found.version] as const] : [];
    }),
  );
}

export const reportOtherVersions = (tree: Tree): Sys<void> =>
  reportReplaced(
    [...tree.values()].flatMap(({ name, version, from }) =>
      from?.kind === 'pack' ? [[name, version, from.title.replace(/.*@/, '')] as const] : [],
    ),
  );

/** What packages themselves have to say, as they come. */
function noticesOf(before: Tree, after: Tree, nodeVersion: string): readonly string[] {
  const coming = [...after].flatMap(([path, found]) => (before.has(path) ? [] : [found]));
  const engines = coming.flatMap(({ name, version, node }) =>
    node === undefined || satisfies(nodeVersion, node)
      ? []
      : [
          'EBADENGINE Unsupported engine {',
          `EBADENGINE   package: '${name}@${version}',`,
          `EBADENGINE   required: { node: '${node}' },`,
          `EBADENGINE   current: { node: 'v${nodeVersion}' }`,
          'EBADENGINE }',
        ],
  );
  const old = coming.flatMap(({ name, version, deprecated }) =>
    deprecated === undefined ? [] : [`deprecated ${name}@${version}: ${deprecated}`],
  );
  return [...engines, ...old];
}

export function* took(startUs: number): Sys<string> {
  const { monotonicUs } = yield* sys.clock();
  const ms = Math.round((monotonicUs - startUs) / 1000);
  return ms < 1000 ? `${ms}ms` : `${Math.round(ms / 1000)}s`;
}

function* summary(
  tree: Tree,
  changes: Changes,
  startUs: number,
  flags: readonly string[],
): Sys<void> {
  const done = (['added', 'removed', 'changed'] as const)
    .filter((kind) => changes[kind] > 0)
    .map((kind) => `${kind} ${packages(changes[kind])}`);
  const audits = !flags.includes('--no-audit');
  const audited = audits
    ? `, ${done.length > 0 ? 'and ' : ''}audited ${packages(tree.size + 1)}`
    : '';
  const asking = [...tree.values()].filter(({ funding }) => funding).length;
  const funding =
    asking === 0 || flags.includes('--no-fund')
      ? ''
      : `\n${packages(asking)} ${asking === 1 ? 'is' : 'are'} looking for funding\n  run \`npm fund\` for details\n`;
  yield* out(
    `\n${done.join(', ') || 'up to date'}${audited} in ${yield* took(startUs)}\n${funding}${audits ? '\nfound 0 vulnerabilities\n' : ''}`,
  );
}

/** All that the project's package.json asks for, in the versions of its lock. */
export function* treeOf(
  { folder, manifest }: Project,
  omitDev: boolean,
  lock: Lock | undefined,
  remote?: Remote,
): Sys<Tree> {
  const { dependencies, optionalDependencies, devDependencies } = manifest;
  const wishes = { ...(omitDev ? {} : devDependencies), ...dependencies, ...optionalDependencies };
  const maker = new TreeMaker(finderOf(folder, remote), lock);
  return yield* maker.make(wishes, Object.keys(optionalDependencies ?? {}));
}

export function* install(
  command: string,
  args: readonly string[],
  start: ProcessStart,
): Sys<number> {
  const { monotonicUs } = yield* sys.clock();
  const { env } = start;
  const { names, flags, folder: prefix } = orderOf(args);
  if (prefix !== undefined) yield* sys.chdir(prefix);
  if (flags.some((flag) => /^(?:-g|--global|--location=global)$/.test(flag)))
    return yield* installGlobally(
      command,
      names,
      monotonicUs,
      yield* cacheOf(start, flags, yield* sys.getcwd()),
      yield* remoteOf(flags, env, yield* sys.getcwd()),
    );
  const isClean = command === 'ci';
  // Node 15 brought npm 7, which fails in `/` even without a package.json.
  const isNpm7 = Number.parseInt(env['NODE_VERSION'] ?? '20', 10) >= 15;
  const needsManifest =
    (names.length === 0 || isClean) && !(isNpm7 && (yield* sys.getcwd()) === '/');
  const project = yield* findProject(needsManifest);
  const { folder } = project;
  const lock = yield* readLock(folder);
  if (isClean && !(yield* hasOwnLock(folder))) throw NO_LOCK;
  if (isNpm7 && folder === '/' && !project.manifest.name) throw IN_ROOT;
  if (isClean && lock) checkStep(project.manifest, lock);
  const remote = yield* remoteOf(flags, env, folder);
  const typed = isClean ? [] : names;
  for (const name of typed) yield* change(project, name, command === 'uninstall', flags, remote);
  if (flags.includes('--production'))
    yield* sys.write(2, 'npm WARN config production Use `--omit=dev` instead.\n');
  const fixed = lock && without(lock, typed);
  const tree = yield* treeOf(project, omitsDev(flags, env), fixed, remote);
  const before: Tree = isClean ? new Map() : yield* readTree(folder);
  yield* warn(noticesOf(before, tree, env['NODE_VERSION'] ?? '20.0.0'));
  if (isClean && (yield* sys.exists(`${folder}/node_modules`)))
    yield* uninstall(`${folder}/node_modules`);
  const cache = yield* cacheOf(start, flags, folder, lock !== undefined && typed.length === 0);
  const counts = yield* apply(folder, before, tree, cache);
  if (typed.length > 0 && !flags.includes('--no-save')) yield* writeManifest(project);
  const isKept = isClean || flags.some((flag) => /^--no-(?:package-lock|save)$/.test(flag));
  yield* writeTree(project, tree);
  yield* warnOfStandIns(tree, typed);
  if (!isKept && (typed.length > 0 || !isWhole(project, tree, lock)))
    yield* warn(yield* writeOwnLock(project, tree, fixed));
  if (!flags.some((flag) => /^(?:-s|--(loglevel=)?silent)$/.test(flag)))
    yield* summary(tree, counts, monotonicUs, flags);
  return 0;
}

/** What was typed is chosen anew. */
function without(lock: Lock, typed: readonly string[]): Lock {
  const names = typed.map((text) => `node_modules/${readWish(text)[0]}`);
  return { ...lock, paths: new Map([...lock.paths].filter(([path]) => !names.includes(path))) };
}

/** A lock that has all that the project asks for is left as it is, whatever stands in for what that needs. */
function isWhole({ manifest }: Project, tree: Tree, lock: Lock | undefined): boolean {
  if (lock === undefined || lock.wishes.size > 0) return false;
  const { dependencies, devDependencies, optionalDependencies } = manifest;
  const own = Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies });
  const paths = [...tree.values()].some(isOtherVersion)
    ? own.map((name) => `node_modules/${name}`).filter((path) => tree.has(path))
    : [...tree.keys()];
  return paths.every((path) => lock.paths.get(path) === tree.get(path)!.version);
}

function checkStep(manifest: Manifest, { paths }: Lock): void {
  const wishes = { ...manifest.dependencies, ...manifest.devDependencies };
  const wrong = Object.entries(wishes).flatMap(([name, range]) => {
    const locked = paths.get(`node_modules/${name}`);
    const [real, wanted] = realName(name, range);
    if (locked === undefined)
      return [`Missing: ${name}@${choose(real, wanted)?.version ?? wanted} from lock file`];
    if (!/^[\^~<>=\dvxX*]/.test(wanted) || satisfies(locked, wanted)) return [];
    return [`Invalid: lock file's ${name}@${locked} does not satisfy ${name}@${wanted}`];
  });
  if (wrong.length > 0) throw outOfStep(wrong);
}

/** Writes down in package.json what was typed. */
function* change(
  { folder, manifest }: Project,
  text: string,
  isRemoval: boolean,
  flags: readonly string[],
  remote?: Remote,
): Sys<void> {
  const [typed, range] = readWish(text);
  const isFile = isLocal(range === '' ? typed : range);
  const found = isRemoval ? undefined : yield* findTyped(text, folder, remote);
  const name = isFile ? (found?.name ?? typed) : typed;
  const fields = ['dependencies', 'devDependencies', 'optionalDependencies'] as const;
  const before = fields.find((field) => manifest[field]?.[name] !== undefined);
  for (const field of fields) {
    if (manifest[field]) delete manifest[field][name];
    if (manifest[field] && Object.keys(manifest[field]).length === 0) delete manifest[field];
  }
  if (!found) return;
  const asked = flags.some((flag) => /^(?:-D|--save-dev)$/.test(flag))
    ? 'devDependencies'
    : flags.some((flag) => /^(?:-O|--save-optional)$/.test(flag))
      ? 'optionalDependencies'
      : flags.some((flag) => /^(?:-P|--save-prod)$/.test(flag))
        ? 'dependencies'
        : (before ?? 'dependencies');
  const isExact = flags.some((flag) => /^(?:-E|--save-exact)$/.test(flag));
  const alias = found.name === name ? '' : `npm:${found.name}@`;
  const noted = isFile ? specOf(found) : `${alias}${isExact ? '' : '^'}${found.version}`;
  const entries = Object.entries({ ...manifest[asked], [name]: noted });
  manifest[asked] = Object.fromEntries(entries.sort(([a], [b]) => compareText(a, b)));
}

const specOf = ({ from }: Package) =>
  from?.kind === 'link' ? `file:${from.spec}` : from?.kind === 'archive' ? from.spec : '';

/** What somebody types has to be known; what a project's files name is taken to exist. */
export function* findTyped(text: string, project: string, remote?: Remote): Sys<Package> {
  const [name, range] = readWish(text);
  const spec = range === '' ? name : range;
  if (isLocal(spec)) return yield* localPackage(spec, yield* sys.getcwd(), project);
  const [real, wanted] = realName(name, range);
  if (!/^(?:git|https?:)/.test(spec) && newestOf(real) === undefined) {
    const found = remote && (yield* remote.find(real, wanted));
    if (found) return found;
    if (!(yield* sys.offerPackage(real))) throw notFound(real, wanted || '*');
  }
  return (yield* finderOf(project, remote)(real, wanted, undefined, false))!;
}

/** For everybody, with their programs beside npm's own. */
function* installGlobally(
  command: string,
  names: readonly string[],
  startUs: number,
  cache: Cache,
  remote?: Remote,
): Sys<number> {
  const changed: Tree = new Map();
  let count = names.length;
  for (const text of names) {
    const [typed] = readWish(text);
    if (command === 'uninstall') {
      const path = `${GLOBAL}/node_modules/${typed}`;
      if (yield* sys.exists(path)) yield* uninstall(path);
      continue;
    }
    const found = yield* findTyped(text, yield* sys.getcwd(), remote);
    if (/^(?:npm|yarn|pnpm)$/.test(found.name)) {
      if (yield* isOffline()) throw new NpmError(['code EAI_AGAIN', 'syscall getaddrinfo']);
      yield* sys.sleep(FETCH_US);
      yield* sys.writeFile(`/usr/local/bin/${found.name}`, `#!drydock ${found.name}\n`, 0o755);
      continue;
    }
    const path = `${GLOBAL}/node_modules/${found.name}`;
    const failed = yield* sys.attempt(putGlobally(path, found, cache, remote), 'EACCES');
    if (failed instanceof SysError)
      throw new NpmError(['code EACCES', 'syscall mkdir', `path ${path}`, 'errno -13']);
    for (const [at, each] of failed) changed.set(`${typed}/${at}`, each);
    count += failed.size - 1;
  }
  yield* warnOfStandIns(changed);
  const verb = command === 'uninstall' ? 'removed' : 'added';
  yield* out(`\n${verb} ${packages(count)} in ${yield* took(startUs)}\n`);
  return 0;
}

/** A package with all that it needs below it; answers both. */
function* putGlobally(path: string, found: Package, cache: Cache, remote?: Remote): Sys<Tree> {
  if (yield* sys.exists(path, false)) yield* uninstall(path);
  yield* apply(
    GLOBAL,
    new Map(),
    new Map([[`node_modules/${found.name}`, found]]),
    cache,
    '/usr/local/bin',
  );
  const maker = new TreeMaker(finderOf(path, remote));
  const tree = yield* maker.make(
    { ...found.needs, ...found.optional },
    Object.keys(found.optional ?? {}),
  );
  if (tree.size > 0) yield* apply(path, new Map(), tree, cache);
  return new Map([['', found], ...tree]);
}

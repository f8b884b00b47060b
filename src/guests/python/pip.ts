/**
 * The program `pip` 22.0.4: install, uninstall, list, freeze, show over the simulated index. Its words
 * are pip's; an installation writes Drydock's own files, and pip-space.ts adds the real package's size.
 */
import { compareText } from '../../lib/go-compat/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { reportReplaced } from '../names/other-versions.ts';
import { writeStub } from '../sizes/table.ts';
import { configure, indexesOf } from './index-settings.ts';
import { isUnavailable } from './packages/availability.ts';
import { PACKAGES, canonical, type Package } from './packages/catalog.ts';
import { isByName, isIn, newestOf, packageAt, versionFor } from './packages/index-of.ts';
import { parseWish, readOrder, type Wish } from './requirements.ts';
import { NotInstallable, wheelName } from './wheels.ts';
import { SimpleIndex, noDistribution } from './simple-index.ts';
import { osErrorText } from './os-error.ts';
import {
  cacheFolder,
  keepDownload,
  manageCache,
  takeDependencySpace,
  writeOwnBytecode,
  withRealSize,
} from './pip-space.ts';
import { placeFor, type Place } from './pip-place.ts';
import { siteOf } from './sites.ts';
import { checkBuildable, checkUnmanaged } from './install-checks.ts';

const NEWEST = '22.1.2';
const BAR = '━'.repeat(40);
/** Bytes of a download in a microsecond, and what a question to the index takes. */
const BYTES_PER_US = 3;
const ASK_US = 180_000;
/** Large wheels download faster, so that a build doesn't take minutes. */
const DOWNLOAD_US_MAX = 3_000_000;
const ROOT_WARNING =
  "WARNING: Running pip as the 'root' user can result in broken permissions and conflicting behaviour " +
  'with the system package manager. It is recommended to use a virtual environment instead: ' +
  'https://pip.pypa.io/warnings/venv\n';

interface Installed {
  readonly name: string;
  readonly version: string;
  readonly info: string;
}

const out = (text: string) => sys.write(1, text);
const err = (text: string) => sys.write(2, text);

function* warnOfGaps(packages: readonly Package[], unchecked: readonly string[]): Sys<void> {
  const named = packages.filter(isByName).map(({ name }) => name);
  if (named.length > 0)
    yield* sys.sayNotSimulated(
      `WARNING: not simulated: ${named.join(', ')}: installed as a placeholder\n`,
    );
  if (unchecked.length > 0)
    yield* sys.sayNotSimulated(
      `WARNING: not simulated: checking the hashes of ${unchecked.join(', ')}\n`,
    );
}

export function* pip(start: ProcessStart, given = start.argv.slice(1)): Sys<number> {
  const site = yield* siteOf(start, start.env['PYTHON_VERSION'] ?? '3.10.5');
  const { short } = site;
  const place: Place = {
    short,
    folder: site.folder,
    programs: `${site.prefix}/bin`,
    isVirtual: site.prefix !== '/usr/local',
    cache: yield* cacheFolder(start),
    env: start.env,
  };
  // The simulated index is trusted anyway.
  const args = given
    .filter((arg, i, all) => !arg.startsWith('--trusted-host') && all[i - 1] !== '--trusted-host')
    .filter((arg) => !/^(--no-cache-dir|--disable-pip-version-check|-v)$/.test(arg));
  const silent = start.argv.includes('--disable-pip-version-check');
  // General options may come before the command.
  const early = args.findIndex(
    (arg) => !/^(-q+|--quiet|--no-input|--no-color|--isolated)$/.test(arg),
  );
  const [command, ...rest] = [
    ...args.slice(Math.max(0, early)),
    ...args.slice(0, Math.max(0, early)),
  ];
  switch (command) {
    case '--version':
    case '-V': {
      const version = yield* ownVersion(place);
      yield* out(`pip ${version} from ${place.folder}/pip (python ${short})\n`);
      return 0;
    }
    case 'install':
      yield* writeOwnBytecode(start, short);
      return yield* warned(place, silent, yield* reported(install(place, rest)));
    case 'wheel':
    case 'download':
      return yield* reported(keepWheels(rest, short));
    case 'config':
      yield* configure(rest, start.env);
      return 0;
    case 'cache':
      return yield* reported(manageCache(place.cache, rest[0]));
    case 'check':
      return 0;
    case 'uninstall':
      return yield* uninstall(place, rest);
    case 'list':
      return yield* warned(place, silent, yield* list(place));
    case 'freeze':
      for (const each of yield* installed(place))
        if (!/^(pip|setuptools|wheel)$/.test(each.name))
          yield* out(`${each.name}==${each.version}\n`);
      return 0;
    case 'show':
      return yield* show(place, rest);
    case undefined:
      yield* out('\nUsage:   \n  pip <command> [options]\n');
      return 0;
    default:
      if (/^(search|index|hash|debug|help|inspect|completion)$/.test(command)) {
        yield* sys.sayNotSimulated(`pip: not simulated: pip ${command}\n`);
        return 125;
      }
      yield* err(`ERROR: unknown command "${command}"\n`);
      return 1;
  }
}

/** A virtual environment has the pip of the interpreter that made it. */
function* ownVersion(place: Place): Sys<string> {
  const own = yield* find(place, 'pip');
  const folder = `/usr/local/lib/python${place.short}/site-packages`;
  return (own ?? (yield* find({ ...place, folder }, 'pip')))?.version ?? '22.0.4';
}

/** What pip says at the end when a newer pip exists. */
function* warned(place: Place, silent: boolean, code: number): Sys<number> {
  const version = yield* ownVersion(place);
  const quiet = silent || (place.env['PIP_DISABLE_PIP_VERSION_CHECK'] ?? '') !== '';
  if (version === '22.0.4' && code < 2 && !quiet)
    yield* err(
      `WARNING: You are using pip version ${version}; however, version ${NEWEST} is available.\n` +
        "You should consider upgrading via the '/usr/local/bin/python -m pip install --upgrade pip' command.\n",
    );
  return code;
}

function* installed(place: Place): Sys<readonly Installed[]> {
  const result = yield* sys.attemptExcept(sys.readdir(place.folder), 'EINTR');
  const entries = result instanceof SysError ? [] : result;
  const found = entries.flatMap(({ name: entry }) => {
    const parts = /^(.+)-([^-]+)\.dist-info$/.exec(entry);
    return parts ? [{ name: realName(parts[1]!), version: parts[2]!, info: entry }] : [];
  });
  const key = (each: Installed) => each.name.toLowerCase();
  return found.sort((a, b) => compareText(key(a), key(b)));
}

const realName = (name: string) => PACKAGES.get(canonical(name))?.name ?? name.replaceAll('_', '-');

function* find(place: Place, name: string): Sys<Installed | undefined> {
  return (yield* installed(place)).find((each) => canonical(each.name) === canonical(name));
}

function* reported(command: Sys<number>): Sys<number> {
  try {
    const result = yield* sys.attemptExcept(command, 'EINTR');
    if (!(result instanceof SysError)) return result;
    const advice = result.errno === 'EACCES' ? 'Check the permissions.\n' : '';
    yield* err(
      `ERROR: Could not install packages due to an OSError: ${osErrorText(result)}\n${advice}\n`,
    );
    return 1;
  } catch (error) {
    if (!(error instanceof NotInstallable)) throw error;
    if (error.exitCode === 125) yield* sys.recordNotSimulated(error.message);
    yield* err(`${error.message}\n`);
    return error.exitCode;
  }
}

function* install(place: Place, args: readonly string[]): Sys<number> {
  if (!place.isVirtual) yield* checkUnmanaged(args, place.env);
  const order = yield* readOrder(args, place.short);
  if (typeof order === 'number') return order;
  const { wishes, upgrade, quiet } = order;
  if (wishes.length === 0) {
    if (args.some((arg) => /^(-r|--requirement|-e|\.)/.test(arg))) return 0;
    yield* err(
      'ERROR: You must give at least one requirement to install (see "pip help install")\n',
    );
    return 1;
  }
  const indexes = yield* indexesOf(order.indexOptions, place.env);
  const index = new SimpleIndex(indexes, place.short, order.requiresHashes);
  const chosen = yield* placeFor(place, order);
  if (index.urls.length > 0 && !quiet) yield* out(`Looking in indexes: ${index.urls.join(', ')}\n`);
  const hasWheels =
    'PIP_FIND_LINKS' in place.env || args.some((arg) => /^(-f|--find-links)|\.whl$/.test(arg));
  // pip doesn't cache local wheels.
  const cache = hasWheels ? undefined : place.cache;
  return yield* satisfy({ ...chosen, cache }, wishes, { upgrade, quiet, index, hasWheels });
}

/** Packages that a distribution brings; without a word. */
export function* pythonModules(start: ProcessStart): Sys<number> {
  const names = start.argv.slice(1);
  const { short, folder } = yield* siteOf({ ...start, argv: ['python3'] }, '3.10.5');
  const place = { isVirtual: false, short, folder, programs: '/usr/local/bin', env: start.env };
  const queue = names.map((name) => parseWish(name, ' (from apt)')!);
  const done = new Set<string>();
  for (let wish = queue.shift(); wish; wish = queue.shift()) {
    if (done.has(canonical(wish.name))) continue;
    done.add(canonical(wish.name));
    const found = packageAt(wish.name, versionFor(wish.name, wish.range));
    yield* put(place, found, nothing);
    queue.push(...wishesOf(found, short));
  }
  return 0;
}

/** `pip wheel`, `pip download`: files that can be installed later. */
function* keepWheels(args: readonly string[], short: string): Sys<number> {
  const order = yield* readOrder(
    args.map((arg) => (arg === '-d' || arg === '--dest' ? '-w' : arg)),
    short,
  );
  if (typeof order === 'number') return order;
  const folder = order.wheels ?? '.';
  yield* sys.makeDirectories(
    folder.startsWith('/') ? folder : `${yield* sys.getcwd()}/${folder}`,
    0o755,
  );
  for (const wish of order.wishes) {
    yield* checkBuildable(canonical(wish.name));
    const found = packageAt(wish.name, versionFor(wish.name, wish.range));
    const wheel = yield* wheelName(found, short);
    yield* out(`Collecting ${wish.text}\n  Saved ${folder}/${wheel}\n`);
    yield* writeStub(`${folder}/${wheel}`, found.bytes);
  }
  return 0;
}

function* isOffline(): Sys<boolean> {
  const { interfaces } = yield* sys.netinfo();
  return !interfaces.some((each) => each.kind !== 'loopback' && each.addresses.length > 0);
}

interface Manner {
  /** Prebuilt wheels were supplied, so nothing needs compiling. */
  readonly hasWheels: boolean;
  readonly upgrade: boolean;
  readonly quiet: boolean;
  readonly index: SimpleIndex;
}

function* satisfy(
  place: Place,
  wishes: Wish[],
  { upgrade, quiet, index, hasWheels }: Manner,
): Sys<number> {
  const say = (text: string): Sys<unknown> => (quiet ? nothing() : out(text));
  const chosen: Package[] = [];
  const unchecked: string[] = [];
  const queue = [...wishes];
  for (let wish = queue.shift(); wish; wish = queue.shift()) {
    const key = canonical(wish.name);
    if (chosen.some((each) => canonical(each.name) === key)) continue;
    if (wish.archive) {
      yield* say(processing(wish, wish.archive));
      if (wish.text.endsWith('.whl') && (yield* isAsGiven(place, wish.archive, say))) continue;
      chosen.push(wish.archive);
      queue.unshift(...wishesOf(wish.archive), ...extrasOf(wish));
      continue;
    }
    const there = yield* find(place, wish.name);
    // What was asked for by name decides, also where another package needs it.
    const asked = wishes.find((each) => canonical(each.name) === key) ?? wish;
    const { range } = asked;
    const present = there && isIn(there.version, range) && !upgrade ? there : undefined;
    const self = key === 'pip' && upgrade ? PIP : undefined;
    const isNewest = upgrade && there?.version === (self?.version ?? versionFor(wish.name, range));
    if (there && (present || isNewest)) {
      yield* say(
        `Requirement already satisfied: ${wish.text}${inside(place, wish)} (${there.version})\n`,
      );
      queue.unshift(...wishesOf(PACKAGES.get(key)), ...extrasOf(wish));
      continue;
    }
    if (there && self)
      yield* say(`Requirement already satisfied: pip in ${place.folder} (${there.version})\n`);
    const offline = yield* isOffline();
    const isKnown = newestOf(wish.name) !== undefined || wish.from !== '';
    const remote = offline || self || PACKAGES.has(key) ? undefined : yield* index.find(asked);
    if (offline || !(isKnown || remote || (yield* sys.offerPackage(wish.name))))
      return yield* notFound(wish, offline);
    if (!remote && wishes.includes(asked) && isUnavailable(wish.name, range, place.short))
      return yield* notFound(asked, false);
    const found = self ?? remote ?? packageAt(wish.name, versionFor(wish.name, range));
    if (index.requiresHashes && !remote) unchecked.push(found.name);
    yield* say(`Collecting ${wish.text}\n`);
    if (!hasWheels) yield* checkBuildable(key);
    yield* download({ ...found, wheel: yield* wheelName(found, place.short) }, say);
    yield* keepDownload(place.cache, key, found.bytes);
    chosen.push(remote ?? withRealSize(found));
    queue.unshift(...wishesOf(found, place.short), ...extrasOf(wish));
  }
  if (chosen.length === 0) return 0;
  const order = inOrder(chosen);
  const shown = (each: Package) => shownName(each, wishes);
  yield* say(`Installing collected packages: ${order.map(shown).join(', ')}\n`);
  for (const each of order) yield* put(place, each, say);
  yield* takeDependencySpace(place, order, yield* installed(place));
  const all = order.map((each) => `${shown(each)}-${each.version}`).sort();
  yield* say(`Successfully installed ${all.join(' ')}\n`);
  yield* warnOfGaps(order, unchecked);
  yield* reportReplaced(
    order.map((each) => [each.name, each.version, each.actualVersion ?? each.version]),
  );
  if (!place.isVirtual && (yield* sys.getuid()).uid === 0) yield* err(ROOT_WARNING);
  return 0;
}

function* nothing(): Sys<void> {}

function* isAsGiven(
  place: Place,
  { name, version }: Package,
  say: (text: string) => Sys<unknown>,
): Sys<boolean> {
  if ((yield* find(place, name))?.version !== version) return false;
  yield* say(
    `${name} is already installed with the same version as the provided wheel. Use --force-reinstall to force an installation of the wheel.\n`,
  );
  return true;
}

function processing({ text }: Wish, { name, wheel }: Package): string {
  const path = /^[./]/.test(text) ? text : `./${text}`;
  if (path.endsWith('.whl')) return `Processing ${path}\n`;
  const step = '  Preparing metadata (setup.py)';
  return (
    `Processing ${path}\n${step}: started\n${step}: finished with status 'done'\n` +
    `Building wheels for collected packages: ${name}\n  Created wheel for ${name}: filename=${wheel}\n` +
    `Successfully built ${name}\n`
  );
}

/** Of a requirement of another package pip tells where it came from. */
const inside = (place: Place, wish: Wish) => ` in ${place.folder}${wish.from}`;
const wishesOf = (from: Package | undefined, short = '3.11'): Wish[] =>
  [...(from?.requires ?? []), ...(isIn(short, '<3.11') ? (from?.older ?? []) : [])].flatMap(
    (text) => parseWish(text, ` (from ${from!.name.toLowerCase()})`) ?? [],
  );
/** `uvicorn` for `fastapi[standard]`. */
const extrasOf = ({ name, text, archive }: Wish): Wish[] =>
  (/\[([^\]]*)\]/.exec(text)?.[1] ?? '')
    .split(',')
    .flatMap((extra) => (archive ?? PACKAGES.get(canonical(name)))?.extras?.[extra] ?? [])
    .flatMap((more) => parseWish(more, ` (from ${text})`) ?? []);
/** What was asked for is called as it was typed. */
const shownName = (each: Package, wishes: readonly Wish[]) =>
  wishes.find((wish) => canonical(wish.name) === canonical(each.name))?.name ?? each.name;

const PIP: Package = {
  name: 'pip',
  version: NEWEST,
  wheel: `pip-${NEWEST}-py3-none-any.whl`,
  bytes: 2_100_000,
  requires: [],
  summary: 'The PyPA recommended tool for installing Python packages.',
  files: { 'pip/__init__.py': `__version__ = "${NEWEST}"\n` },
};

function inOrder(chosen: readonly Package[]): Package[] {
  const order: Package[] = [];
  const visit = (each: Package) => {
    if (order.includes(each)) return;
    // Leaves first, last asked first: as pip's own order comes out for flask.
    for (const wish of [...wishesOf(each)].reverse()) {
      const other = chosen.find((one) => canonical(one.name) === canonical(wish.name));
      if (other) visit(other);
    }
    order.push(each);
  };
  chosen.forEach(visit);
  return order;
}

function* notFound(wish: Wish, offline: boolean): Sys<number> {
  if (offline) {
    const path = `/simple/${canonical(wish.name)}/`;
    for (let total = 4; total >= 0; total--) {
      yield* sys.sleep(500_000 * 2 ** (4 - total));
      yield* err(
        `WARNING: Retrying (Retry(total=${total}, connect=None, read=None, redirect=None, status=None)) after ` +
          "connection broken by 'NewConnectionError('<pip._vendor.urllib3.connection.HTTPSConnection object at " +
          "0x7f3c5d1b2e60>: Failed to establish a new connection: [Errno -3] Try again')': " +
          `${path}\n`,
      );
    }
  } else yield* sys.sleep(ASK_US);
  yield* err(`${noDistribution(wish)}\n`);
  return 1;
}

function sizeText(bytes: number): string {
  if (bytes >= 1_000_000) return `${(bytes / 1e6).toFixed(1)} MB`;
  return bytes >= 10_000 ? `${Math.floor(bytes / 1000)} kB` : `${(bytes / 1000).toFixed(1)} kB`;
}

function* download(each: Package, say: (text: string) => Sys<unknown>): Sys<void> {
  yield* sys.sleep(ASK_US);
  yield* say(`  Downloading ${each.wheel} (${sizeText(each.bytes)})\n`);
  const us = Math.min(DOWNLOAD_US_MAX, Math.ceil(each.bytes / BYTES_PER_US));
  yield* sys.sleep(us);
  if (each.bytes < 40_000) return;
  const big = each.bytes >= 1_000_000;
  const amount = (each.bytes / (big ? 1e6 : 1e3)).toFixed(1);
  const rate = (each.bytes / us).toFixed(1);
  yield* say(`     ${BAR} ${amount}/${amount} ${big ? 'MB' : 'KB'} ${rate} MB/s eta 0:00:00\n`);
}

function* put(place: Place, each: Package, say: (text: string) => Sys<unknown>): Sys<void> {
  const before = yield* find(place, each.name);
  if (before) {
    yield* say(
      `  Attempting uninstall: ${each.name}\n    Found existing installation: ${each.name} ${before.version}\n`,
    );
    yield* say(`    Uninstalling ${each.name}-${before.version}:\n`);
    yield* removeFiles(place, before);
    yield* say(`      Successfully uninstalled ${each.name}-${before.version}\n`);
  }
  const info = each.info ?? `${each.name.replace(/-/g, '_')}-${each.version}.dist-info`;
  const requires = each.requires.flatMap((text) => {
    const wish = parseWish(text, '');
    return wish ? [`Requires-Dist: ${wish.name} (${wish.range})\n`] : [];
  });
  const files: Record<string, string | Uint8Array> = {
    [`${info}/METADATA`]:
      `Metadata-Version: 2.1\nName: ${each.name}\nVersion: ${each.version}\nSummary: ${each.summary}\n` +
      `License: BSD-3-Clause\n${requires.join('')}`,
    ...each.files,
    [`${info}/INSTALLER`]: 'pip\n',
  };
  const scripts = Object.entries(each.scripts ?? {});
  files[`${info}/RECORD`] = [...Object.keys(files), `${info}/RECORD`]
    .map((name) => `${name},,\n`)
    .join('');
  for (const [name, text] of Object.entries(files)) {
    const path = `${place.folder}/${name}`;
    yield* sys.makeParents(path, 0o755);
    yield* sys.writeFile(path, text, name.startsWith('../../../bin/') ? 0o755 : 0o644);
  }
  const interpreter = yield* interpreterFor(place);
  for (const [name, target] of scripts) {
    yield* sys.makeParents(`${place.programs}/${name}`, 0o755);
    const [module, fn] = target.split(':');
    const text =
      `#!${interpreter}\n` +
      '# -*- coding: utf-8 -*-\nimport re\nimport sys\n' +
      `from ${module!} import ${fn!}\nif __name__ == '__main__':\n` +
      "    sys.argv[0] = re.sub(r'(-script\\.pyw|\\.exe)?$', '', sys.argv[0])\n" +
      `    sys.exit(${fn!}())\n`;
    yield* sys.writeFile(
      `${place.programs}/${name}`,
      target === '' ? `#!drydock ${name}\n` : text,
      0o755,
    );
    yield* sys.chmod(`${place.programs}/${name}`, 0o755);
  }
}

/** What runs the programs that packages bring. */
function* interpreterFor(place: Place): Sys<string> {
  for (const folder of [place.programs, '/usr/local/bin'])
    for (const name of ['python', 'python3'])
      if (yield* sys.exists(`${folder}/${name}`)) return `${folder}/${name}`;
  return '/usr/bin/python3';
}

function* removeFiles(place: Place, each: Installed): Sys<void> {
  const record = `${place.folder}/${each.info}/RECORD`;
  const text = yield* sys.attemptExcept(sys.readText(record), 'EINTR');
  const names =
    text instanceof SysError
      ? [`${each.info}/METADATA`, `${each.info}/INSTALLER`]
      : text
          .split('\n')
          .filter((line) => line !== '')
          .map((line) => line.split(',')[0]!);
  const holders = new Set<string>();
  for (const name of names) {
    yield* sys.attemptExcept(sys.unlink(`${place.folder}/${name}`), 'EINTR');
    const parts = name.split('/').slice(0, -1);
    if (parts.length > 0) holders.add(parts.join('/'));
  }
  for (const holder of [...holders].sort().reverse()) {
    yield* sys.attemptExcept(sys.rmdir(`${place.folder}/${holder}`), 'EINTR');
  }
}

function* uninstall(place: Place, args: readonly string[]): Sys<number> {
  const yes = args.includes('-y') || args.includes('--yes');
  for (const name of args.filter((arg) => !arg.startsWith('-'))) {
    const found = yield* find(place, name);
    if (!found) {
      yield* err(`WARNING: Skipping ${name} as it is not installed.\n`);
      continue;
    }
    const title = `${found.name}-${found.version}`;
    yield* out(
      `Found existing installation: ${found.name} ${found.version}\nUninstalling ${title}:\n`,
    );
    if (!yes) {
      yield* sys.sayNotSimulated(
        'pip: not simulated: the confirmation prompt of pip uninstall; use -y\n',
      );
      return 125;
    }
    yield* removeFiles(place, found);
    yield* out(`  Successfully uninstalled ${title}\n`);
  }
  return 0;
}

function* list(place: Place): Sys<number> {
  const all = yield* installed(place);
  const wide = Math.max(7, ...all.map(({ name }) => name.length));
  const right = Math.max(7, ...all.map(({ version }) => version.length));
  let text = `${'Package'.padEnd(wide)} Version\n${'-'.repeat(wide)} ${'-'.repeat(right)}\n`;
  for (const { name, version } of all) text += `${name.padEnd(wide)} ${version}\n`;
  yield* out(text);
  return 0;
}

function* show(place: Place, names: readonly string[]): Sys<number> {
  let any = false;
  for (const name of names) {
    const found = yield* find(place, name);
    if (!found) {
      yield* err(`WARNING: Package(s) not found: ${name}\n`);
      continue;
    }
    any = true;
    const known = PACKAGES.get(canonical(name));
    const needs = (known?.requires ?? []).map((text) => parseWish(text, '')!.name);
    yield* out(
      `Name: ${found.name}\nVersion: ${found.version}\nSummary: ${known?.summary ?? ''}\n` +
        `Home-page: \nAuthor: \nAuthor-email: \nLicense: BSD-3-Clause\nLocation: ${place.folder}\n` +
        `Requires: ${needs.join(', ')}\nRequired-by: \n`,
    );
  }
  return any ? 0 : 1;
}

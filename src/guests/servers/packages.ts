/**
 * The package managers of the images: apk, apt-get, yum and dnf. A package brings the programs that the
 * package-names.ts has for it, where the mirrors can be reached; of one it does not know they say that it
 * is not simulated.
 *
 * Known differences: versions aren't shown, libraries only take space, and yum's packages have no sizes.
 */
import { rejection } from '../../api/index.ts';
import { baseOf, humanSize } from '../../lib/go-compat/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';
import { reportPinned } from '../names/other-versions.ts';
import { onDemand } from '../on-demand.ts';
import { ALPINE } from '../sizes/distributions.ts';
import { noticeUnknownSizes } from '../sizes/table.ts';
import {
  APT_LISTS,
  cleanApt,
  keepApkDownloads,
  keepAptDownloads,
  keepAptLists,
  readApt,
  type Apt,
} from './package-caches.ts';
import { apkAdded, apkRemoved, aptAdded, aptRemoved, askApk, askApt } from './package-lists.ts';
import { apkLockError, aptLockError } from './package-locks.ts';
import { bareName, knownPackages, modulesIn, ownProgramsOf, programsOf } from './package-names.ts';
import { isInstalled, placePackage, removePackage } from './package-placing.ts';
import { freeSpace, packagesToAdd, takeSpace } from './package-space.ts';
import {
  noSuchPackages,
  reportArchivedRepos,
  reportArchivedSources,
  reportRemovedPackages,
} from './retired-packages.ts';
import { configureTimeZone } from './tzdata.ts';

const pythonModules = onDemand('python', 'python-modules');

/** Packages of a distribution that are modules of Python. */
function* installModules(start: ProcessStart, names: readonly string[]): Sys<void> {
  if (names.length > 0) yield* pythonModules({ ...start, argv: ['apt', ...names] });
}

function* isReachable(mirror: string): Sys<boolean> {
  const { interfaces } = yield* sys.netinfo();
  const own = interfaces.flatMap(({ addresses }) => addresses);
  if (own.every((address) => address.startsWith('127.'))) return false;
  const found = yield* sys.attemptExcept(sys.resolve(mirror), 'EINTR');
  return !(found instanceof SysError) && found.addresses.length > 0;
}

/** Options that take the next word. */
const VALUED =
  /^(-[otX]|--(virtual|repository|target-release|option|enablerepo|disablerepo|setopt|cache-dir))$/;
const wordsOf = (args: readonly string[]) =>
  args.filter((arg, i) => !arg.startsWith('-') && !VALUED.test(args[i - 1] ?? ''));
const say = (text: string) => sys.write(1, `${text}\n`);

function* fail(text: string, code: number): Sys<number> {
  yield* sys.write(2, text);
  return code;
}

const asksForHelp = ({ argv }: ProcessStart) => argv.some((arg) => /^(-h|--help)$/.test(arg));

/** Prints the usage line, and the commands that are simulated. */
function* help({ argv }: ProcessStart, commands: string): Sys<number> {
  yield* say(`Usage: ${baseOf(argv[0]!)} [options] command\n\nCommands: ${commands}`);
  return 0;
}

/**
 * Fails a command that names unknown packages. Installs the known ones, because a build may ignore the failure.
 */
function* refuse(manager: string, names: readonly string[]): Sys<number | undefined> {
  const unknown = names.filter((name) => programsOf(name) === undefined);
  if (unknown.length === 0) return undefined;
  const kind = manager === 'apk' ? 'apk' : manager === 'apt-get' ? 'apt' : 'yum';
  for (const name of names) if (!unknown.includes(name)) yield* placePackage(name, kind);
  yield* noticeUnknownSizes(names);
  yield* sys.sayNotSimulated(`${manager}: not simulated: packages: ${unknown.join(' ')}\n`);
  return 125;
}

export function* apk(start: ProcessStart): Sys<number> {
  if (asksForHelp(start)) return yield* help(start, 'add del update upgrade info list search');
  const args = start.argv.slice(1);
  const isQuiet = args.some((arg) => /^(-\w*q\w*|--quiet)$/.test(arg));
  const tell = (text: string) => sys.write(1, isQuiet ? '' : `${text}\n`);
  const group =
    args.find((_, i) => /^(--virtual|-t)$/.test(args[i - 1] ?? '')) ??
    args.find((arg) => arg.startsWith('--virtual='))?.slice('--virtual='.length);
  const [command = '', ...names] = wordsOf(args);
  if (args.includes('--print-arch')) {
    yield* say('x86_64');
    return 0;
  }
  // `apk cache clean` deletes only outdated files, and there are none.
  if (command === 'cache') return 0;
  const locked = yield* apkLockError(command);
  if (locked !== undefined) return yield* fail(locked, 99);
  if (command === 'del') {
    const { gone, kept } = yield* freeSpace(ALPINE, names, true);
    for (const [i, name] of names.entries())
      if (!kept.has(name) && (yield* removePackage(name, 'apk')))
        yield* tell(`(${i + 1}/${names.length}) Purging ${name}`);
    for (const name of gone) yield* removePackage(name, 'apk');
    yield* tell('OK');
    return yield* apkRemoved([...gone, ...names.filter((name) => !kept.has(name))]);
  }
  if (command === 'info' || command === 'search' || command === 'list')
    return yield* askApk(
      command,
      args.filter((arg) => arg !== command),
    );
  if (!['add', 'update', 'upgrade'].includes(command)) {
    yield* sys.sayNotSimulated(`apk: not simulated: ${command || args.join(' ')}\n`);
    return 125;
  }
  const release = (yield* sys.readText('/etc/alpine-release')).split('.').slice(0, 2).join('.');
  const isUp = yield* isReachable('dl-cdn.alpinelinux.org');
  for (const part of ['main', 'community']) {
    const url = `https://dl-cdn.alpinelinux.org/alpine/v${release}/${part}`;
    yield* tell(`fetch ${url}/x86_64/APKINDEX.tar.gz`);
    if (!isUp) yield* sys.write(2, `WARNING: fetching ${url}: temporary error (try again later)\n`);
  }
  if (!isUp) {
    if (command === 'add') yield* sys.write(2, noSuchPackages(names));
    return Math.max(1, names.length);
  }
  // A package from another release's repository may still exist.
  const isOwnRelease = !args.some((arg) => /^(-X|--repository)/.test(arg));
  if (isOwnRelease && (yield* reportRemovedPackages(names.map(bareName)))) return 1;
  const code = yield* refuse('apk', names);
  if (code !== undefined) return code;
  yield* reportPinned(names);
  const added = yield* packagesToAdd(ALPINE, names.map(bareName));
  yield* takeSpace(ALPINE, names.map(bareName), added, group);
  if (!args.includes('--no-cache')) yield* keepApkDownloads(added);
  for (const [i, name] of names.entries()) {
    yield* tell(`(${i + 1}/${names.length}) Installing ${name}`);
    yield* placePackage(name, 'apk', group);
  }
  yield* installModules(start, modulesIn(names));
  yield* apkAdded(group === undefined ? names : [group]);
  if (names.length > 0) yield* tell('Executing busybox.trigger');
  yield* tell(command === 'update' ? 'OK: 20071 distinct packages available' : 'OK');
  return 0;
}

/** `apt-get`, `apt` and `apt-cache`. */
export function* aptGet(start: ProcessStart): Sys<number> {
  if (asksForHelp(start))
    return yield* help(
      start,
      start.argv[0]!.endsWith('cache')
        ? 'search policy'
        : 'update upgrade install remove purge autoremove clean',
    );
  const args = start.argv.slice(1);
  const [command = '', ...names] = wordsOf(args);
  const isQuiet = args.some((arg) => /^-(y?q+y?)$/.test(arg));
  const locked = yield* aptLockError(command);
  if (locked !== undefined) return yield* fail(locked, 100);
  const apt = yield* readApt(start.argv);
  if (/^(auto-?)?(purge|remove)$/.test(command)) {
    const withUnneeded = args.some((arg) => /^(--)?auto-?(remove|purge)$/.test(arg));
    return yield* aptRemove(apt, names.map(bareName), withUnneeded);
  }
  if (/^(dist-?)?clean$/.test(command)) return yield* cleanApt(command !== 'clean');
  if (/^(autoclean|upgrade|dist-upgrade)$/.test(command)) return 0;
  if (/^(list|search|policy|show)$/.test(command)) return yield* askApt(command, names, start.argv);
  if (command === 'update') return yield* updateLists(apt, isQuiet);
  if (command !== 'install') {
    yield* sys.sayNotSimulated(`apt-get: not simulated: ${command || start.argv.join(' ')}\n`);
    return 125;
  }
  return yield* aptInstall(apt, start, names);
}

const READING =
  'Reading package lists...\nBuilding dependency tree...\nReading state information...';
const counts = (added: number, removed: number) =>
  `0 upgraded, ${added} newly installed, ${removed} to remove and 0 not upgraded.`;
const wrapped = (names: readonly string[]) =>
  names
    .join(' ')
    .replace(/(.{1,77})( |$)/g, '  $1\n')
    .trimEnd();

function totalOf({ table }: Apt, names: readonly string[], kind: 'bytes' | 'download'): string {
  const bytes = names.reduce((sum, name) => sum + (table.get(name)?.[kind] ?? 0), 0);
  // apt changes to the next unit only at 10,000.
  if (bytes >= 1e6 && bytes < 1e7) return `${Math.round(bytes / 1e3)} kB`;
  if (bytes >= 1e8) return `${Math.round(bytes / 1e6)} MB`;
  return humanSize(bytes, 3).replace(/[kM]?B/, ' $&');
}

function* aptRemove(apt: Apt, names: readonly string[], withUnneeded: boolean): Sys<number> {
  yield* say(READING);
  const { gone: freed } = yield* freeSpace(apt, names, withUnneeded);
  const gone: string[] = [];
  for (const name of new Set([...names, ...freed]))
    if ((yield* removePackage(name, 'apt')) || freed.includes(name)) gone.push(name);
  if (gone.length > 0) yield* say(`The following packages will be REMOVED:\n${wrapped(gone)}`);
  yield* say(counts(0, gone.length));
  if (freed.length > 0)
    yield* say(`After this operation, ${totalOf(apt, freed, 'bytes')} disk space will be freed.`);
  for (const name of gone) yield* say(`Removing ${name} ...`);
  return yield* aptRemoved([...names, ...gone]);
}

function* aptInstall(apt: Apt, start: ProcessStart, wanted: readonly string[]): Sys<number> {
  const args = start.argv.slice(1);
  yield* say(READING);
  const names: string[] = [];
  for (const name of wanted)
    if (yield* isInstalled(name, 'apt'))
      yield* say(`${bareName(name)} is already the newest version.`);
    else names.push(name);
  if (names.length === 0) {
    yield* takeSpace(apt, wanted.map(bareName), []);
    yield* say(counts(0, 0));
    return 0;
  }
  yield* sys.makeDirectories(APT_LISTS);
  const lists = yield* sys.readdir(APT_LISTS);
  if (!lists.some(({ name }) => name.endsWith('InRelease'))) {
    yield* sys.evidence(rejection('no-apt-lists', names[0]));
    for (const name of names) yield* sys.write(2, `E: Unable to locate package ${name}\n`);
    return 100;
  }
  if (yield* reportRemovedPackages(names.map(bareName))) return 100;
  const code = yield* refuse('apt-get', names);
  if (code !== undefined) return code;
  yield* reportPinned(names);
  const named = names.map(bareName);
  const added = yield* packagesToAdd(apt, named, apt.withRecommends);
  const extra = added.filter((name) => !named.includes(name)).sort();
  const all = [...named, ...extra].sort();
  if (extra.length > 0)
    yield* say(`The following additional packages will be installed:\n${wrapped(extra)}`);
  yield* say(`The following NEW packages will be installed:\n${wrapped(all)}`);
  yield* say(counts(all.length, 0));
  yield* say(`Need to get ${totalOf(apt, added, 'download')} of archives.`);
  const total = totalOf(apt, added, 'bytes');
  yield* say(`After this operation, ${total} of additional disk space will be used.`);
  const isAgreed = args.some((arg) => /^(-\w*(y|qq)\w*|--yes|--assume-yes)$/.test(arg));
  if (!isAgreed && extra.length > 0) {
    yield* sys.write(1, 'Do you want to continue? [Y/n] ');
    const answer = (yield* sys.isatty(0)) ? yield* sys.read(0) : new Uint8Array(0);
    // Enter alone means yes.
    if (answer.length === 0 || !/^[yY\r\n]/.test(String.fromCharCode(answer[0]!))) {
      if (answer.length === 0) yield* sys.evidence(rejection('apt-unconfirmed'));
      yield* say('Abort.');
      return 1;
    }
  }
  yield* takeSpace(apt, wanted.map(bareName), added);
  yield* keepAptDownloads(apt, added);
  // Versioned dependencies, such as gcc-12, don't own the plain program names.
  const plain = new Set(knownPackages());
  for (const name of extra)
    if (plain.has(name) && ownProgramsOf(name)!.length > 0) yield* placePackage(name, 'apt');
  for (const name of names) {
    yield* say(`Selecting previously unselected package ${name}.\nUnpacking ${name} ...`);
    yield* placePackage(name, 'apt');
  }
  for (const name of names) yield* say(`Setting up ${name} ...`);
  yield* configureTimeZone(start, named);
  yield* aptAdded(all);
  yield* installModules(start, modulesIn(names));
  return 0;
}

function* updateLists(apt: Apt, isQuiet: boolean): Sys<number> {
  const release = yield* sys.readText('/etc/os-release');
  const code = /^VERSION_CODENAME=(\w+)/m.exec(release)?.[1] ?? 'stable';
  const isUbuntu = /^ID=ubuntu/m.test(release);
  const host = isUbuntu ? 'archive.ubuntu.com' : 'deb.debian.org';
  const url = `http://${host}/${isUbuntu ? 'ubuntu' : 'debian'}`;
  if (!(yield* isReachable(host))) {
    const why = `Temporary failure resolving '${host}'`;
    yield* sys.write(2, `W: Failed to fetch ${url}/dists/${code}/InRelease  ${why}\n`);
    yield* sys.write(
      2,
      'W: Some index files failed to download. They have been ignored, or old ones used instead.\n',
    );
    return 0;
  }
  if (yield* reportArchivedSources(isQuiet)) return 100;
  if (!isQuiet)
    yield* say(
      `Get:1 ${url} ${code} InRelease\nGet:2 ${url} ${code}/main amd64 Packages\nReading package lists...`,
    );
  yield* keepAptLists(apt, `${host}_dists_${code}`);
  return 0;
}

/** `yum`, `dnf` and `microdnf`. */
export function* yum(start: ProcessStart): Sys<number> {
  if (asksForHelp(start)) return yield* help(start, 'install remove update makecache clean');
  const [verb = '', ...words] = wordsOf(start.argv.slice(1));
  const isCompilers = /^group ?install development.tools$/i.test(`${verb} ${words.join(' ')}`);
  const [command, names] = isCompilers ? ['install', ['gcc', 'git']] : [verb, words];
  if (/^(install|update|upgrade|makecache)$/.test(command) && (yield* reportArchivedRepos()))
    return 1;
  if (/^(clean|update|upgrade|makecache|autoremove)$/.test(command)) return 0;
  if (/^(remove|erase)$/.test(command)) {
    for (const name of names) yield* removePackage(name, 'yum');
    yield* say('Complete!');
    return 0;
  }
  const tool = start.argv[0]!.replace(/.*\//, '');
  if (command !== 'install') {
    yield* sys.sayNotSimulated(`${tool}: not simulated: ${command || start.argv.join(' ')}\n`);
    return 125;
  }
  if (!(yield* isReachable('mirrors.fedoraproject.org'))) {
    yield* sys.write(
      2,
      'Error: Failed to download metadata for repo: Cannot prepare internal mirrorlist\n',
    );
    return 1;
  }
  const code = yield* refuse(tool, names);
  if (code !== undefined) return code;
  for (const name of names) yield* placePackage(name, 'yum');
  yield* noticeUnknownSizes(names);
  yield* installModules(start, modulesIn(names));
  yield* say(`\nInstalled:\n${names.map((name) => `  ${name}.x86_64\n`).join('')}\nComplete!`);
  return 0;
}

/**
 * Puts packages onto the disk and takes them off again. As with dpkg, each has a list of its programs; settings
 * stay when it goes.
 */
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { placeApache } from './apache/package-files.ts';
import { filesOfPackage, pathOfProgram, type Files, type Manager } from './package-files.ts';
import { bareName, needsOf, ownProgramsOf } from './package-names.ts';
import { isRemovedProgram } from './retired-packages.ts';

const LISTS = { apt: '/var/lib/dpkg/info', apk: '/lib/apk/db/lists', yum: '/var/lib/rpm/lists' };
const listOf = (name: string, manager: Manager) => `${LISTS[manager]}/${bareName(name)}.list`;

export const isInstalled = (name: string, manager: Manager): Sys<boolean> =>
  sys.exists(listOf(name, manager));

/** The programs that installed packages have brought. */
export function* listedPaths(manager: Manager): Sys<string[]> {
  const lists = yield* sys.attempt(sys.readdir(LISTS[manager]));
  const paths: string[] = [];
  for (const { name } of lists instanceof SysError ? [] : lists)
    paths.push(...(yield* sys.readText(`${LISTS[manager]}/${name}`)).split('\n'));
  return paths;
}

/** What is there stays: somebody may have changed it. */
function* writeFiles(files: Files): Sys<void> {
  const made = new Set<string>();
  for (const [path, text] of Object.entries(files)) {
    const folder = path.slice(0, path.lastIndexOf('/'));
    if (!made.has(folder)) yield* sys.makeDirectories(folder);
    made.add(folder);
    if (path.endsWith('/') || (yield* sys.exists(path, false))) continue;
    if (text.startsWith('-> ')) yield* sys.symlink(text.slice(3), path);
    else yield* sys.writeFile(path, text, text.startsWith('#!') ? 0o755 : 0o644);
  }
}

/** Adds the account that a web server's workers run as. Debian's servers use the existing www-data. */
function* addSystemUser(name: string): Sys<void> {
  const users = yield* sys.readText('/etc/passwd');
  const groups = yield* sys.readText('/etc/group');
  if (users.includes(`\n${name}:`)) return;
  let id = 100;
  while ((users + groups).includes(`:${id}:`)) id++;
  yield* sys.writeFile('/etc/passwd', `${users}${name}:x:${id}:${id}:${name}:/:/sbin/nologin\n`);
  yield* sys.writeFile('/etc/group', `${groups}${name}:x:${id}:\n`);
}

/** The distributions that follow PEP 668, matched against /etc/os-release, and their Python versions. */
const MANAGED_PYTHONS = [
  [/bookworm|lunar|mantic|Linux v3\.19/, '3.11'],
  [/noble|oracular|Linux v3\.2\d/, '3.12'],
  [/trixie|forky|plucky|questing|resolute/, '3.13'],
] as const;

function* markPythonManaged(manager: Manager): Sys<void> {
  const release = yield* sys.attempt(sys.readText('/etc/os-release'));
  const found = MANAGED_PYTHONS.find(
    ([names]) => typeof release === 'string' && names.test(release),
  );
  if (!found) return;
  const command = manager === 'apk' ? 'apk add py3-xyz' : 'apt install python3-xyz';
  const advice = `To install Python packages system-wide, try ${command}.\n Otherwise, create a virtual environment with python3 -m venv.`;
  yield* writeFiles({
    [`/usr/lib/python${found[1]}/EXTERNALLY-MANAGED`]: `[externally-managed]\nError=${advice}\n`,
  });
}

/** Apache has one name in Debian and another elsewhere. */
const isForeign = (file: string, manager: Manager) =>
  manager === 'apt' ? file === 'httpd' : /^a(pache)?2/.test(file);

/** Answers the paths of the programs that are the package's, not the base's. */
function* placeOne(name: string, manager: Manager): Sys<string[]> {
  const programs = ownProgramsOf(name) ?? [];
  const listed = yield* listedPaths(manager);
  if (programs[0] === 'apache2') yield* placeApache(manager);
  if (manager !== 'apt' && /^(nginx|apache2)$/.test(programs[0] ?? ''))
    yield* addSystemUser(programs[0]!.replace('2', ''));
  if (programs[0] === 'python3') yield* markPythonManaged(manager);
  yield* writeFiles(filesOfPackage(bareName(name), manager));
  const own: string[] = [];
  for (const word of programs) {
    const [file = '', program = file] = word.split('=');
    if (isForeign(file, manager) || (yield* isRemovedProgram(file))) continue;
    const path = pathOfProgram(file, manager);
    const isThere = yield* sys.exists(path);
    if (!isThere || listed.includes(path)) own.push(path);
    if (isThere) continue;
    yield* sys.makeDirectories(path.slice(0, path.lastIndexOf('/')));
    yield* sys.writeFile(path, `#!drydock ${program}\n`, program === 'sudo' ? 0o4755 : 0o755);
  }
  return own;
}

function* note(name: string, paths: readonly string[], manager: Manager): Sys<void> {
  const file = listOf(name, manager);
  yield* sys.makeDirectories(LISTS[manager]);
  const before = (yield* sys.exists(file)) ? yield* sys.readText(file) : '';
  yield* sys.writeFile(file, before + paths.map((path) => `${path}\n`).join(''), 0o644);
}

/** With what it needs. `group`: apk's virtual package, with which all of it goes again. */
export function* placePackage(name: string, manager: Manager, group?: string): Sys<void> {
  for (const each of [...needsOf(name), name])
    if (!(yield* isInstalled(each, manager)))
      yield* note(group ?? each, yield* placeOne(each, manager), manager);
}

/** Answers whether it was there. Programs that another package has too stay. */
export function* removePackage(name: string, manager: Manager): Sys<boolean> {
  const file = listOf(name, manager);
  const isListed = yield* sys.exists(file);
  const paths = isListed ? (yield* sys.readText(file)).split('\n') : yield* ofImage(name, manager);
  if (isListed) yield* sys.unlink(file);
  const kept = yield* listedPaths(manager);
  for (const path of paths)
    if (path !== '' && !kept.includes(path)) yield* sys.attempt(sys.unlink(path), 'ENOENT');
  return isListed || paths.length > 0;
}

/** Tools that images of the Hub have installed, and no list tells of. */
function* ofImage(name: string, manager: Manager): Sys<string[]> {
  if (!/^(curl|wget|git|gcc|g\+\+|make)$/.test(name)) return [];
  const path = pathOfProgram(name, manager);
  const found = yield* sys.attempt(sys.lstat(path));
  // A link is BusyBox's.
  return found instanceof SysError || found.type !== 'file' ? [] : [path];
}

/**
 * What the package managers of images know: which packages are installed, and which there are.
 *
 * Knowingly different: of Alpine's packages only the names; of Debian's 12 those that people install.
 */
import { debianPackages, dpkgEntry, type DebianPackage } from '../../api/debian-packages.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { ALPINE_BASE } from '../sizes/alpine.ts';
import { isKnownPackage, knownPackages } from './package-names.ts';

const say = (text: string) => sys.write(1, `${text}\n`);

function* textOf(path: string): Sys<string | undefined> {
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError ? undefined : text;
}

// --- Alpine

const INSTALLED = '/lib/apk/db/installed';

function* apkInstalled(): Sys<string[]> {
  const text = (yield* textOf(INSTALLED)) ?? '';
  const own = [...text.matchAll(/^P:(.*)$/gm)].map(([, name]) => name!);
  return own.length > 0 ? own : ALPINE_BASE;
}

function* writeApk(names: readonly string[]): Sys<void> {
  yield* sys.makeParents(INSTALLED, 0o755);
  yield* sys.writeFile(INSTALLED, names.map((name) => `P:${name}\n\n`).join(''), 0o644);
}

/** Without a version that was asked for. */
const bare = (name: string) => name.replace(/[=<>~@].*/, '');

export function* apkAdded(names: readonly string[]): Sys<void> {
  if (names.length > 0)
    yield* writeApk([...new Set([...(yield* apkInstalled()), ...names.map(bare)])]);
}

export function* apkRemoved(names: readonly string[]): Sys<number> {
  const own = yield* apkInstalled();
  if (names.some((name) => own.includes(name)))
    yield* writeApk(own.filter((name) => !names.includes(name)));
  return 0;
}

const NO_VERSIONS = 'apk: not simulated: package versions\n';

export function* askApk(command: string, args: readonly string[]): Sys<number> {
  const names = args.filter((arg) => !arg.startsWith('-'));
  const installed = yield* apkInstalled();
  if (command === 'info') {
    const isTest = args.some((arg) => /^(-e|--installed)$/.test(arg));
    if (!isTest && (names.length > 0 || args.length > 0)) {
      yield* sys.sayNotSimulated(`apk: not simulated: info ${args.join(' ')}\n`);
      return 125;
    }
    const found = names.length === 0 ? installed : names.filter((name) => installed.includes(name));
    for (const name of found) yield* say(name);
    return found.length < names.length ? names.length - found.length : 0;
  }
  const isOwn = command === 'list' && args.some((arg) => /^(-I|--installed)$/.test(arg));
  const words = names.map((name) => name.replaceAll('*', ''));
  const all = isOwn ? installed : [...new Set([...installed, ...knownPackages()])].toSorted();
  yield* sys.sayNotSimulated(NO_VERSIONS);
  for (const name of all)
    if (words.length === 0 || words.some((word) => name.includes(word))) yield* say(name);
  return 0;
}

// --- Debian

const STATUS = '/var/lib/dpkg/status';

export function* aptAdded(names: readonly string[]): Sys<void> {
  const text = yield* textOf(STATUS);
  if (text === undefined) return;
  const fresh = names.map(bare).filter((name) => !text.includes(`Package: ${name}\n`));
  const found = fresh.flatMap((name) => debianPackages().find((own) => own.name === name) ?? []);
  if (found.length > 0)
    yield* sys.writeFile(STATUS, [text, ...found.map(dpkgEntry)].join('\n'), 0o644);
}

export function* aptRemoved(names: readonly string[]): Sys<number> {
  const text = yield* textOf(STATUS);
  const entries = text?.split(/\n(?=Package: )/) ?? [];
  const kept = entries.filter((entry) => !names.includes(/^Package: (.*)/.exec(entry)?.[1] ?? ''));
  if (kept.length < entries.length) yield* sys.writeFile(STATUS, kept.join('\n'), 0o644);
  return 0;
}

const STABLE = `
WARNING: apt does not have a stable CLI interface. Use with caution in scripts.

`;

/** `apt list`, and what apt-cache is asked. */
export function* askApt(
  command: string,
  names: readonly string[],
  argv: readonly string[],
): Sys<number> {
  const tool = argv[0]!.replace(/.*\//, '');
  const status = yield* textOf(STATUS);
  if (status === undefined || command === 'show') {
    yield* sys.sayNotSimulated(`${tool}: not simulated: ${command}\n`);
    return 125;
  }
  const lists = yield* sys.attempt(sys.readdir('/var/lib/apt/lists'));
  const hasLists =
    !(lists instanceof SysError) && lists.some(({ name }) => name.endsWith('InRelease'));
  const isHere = ({ name }: DebianPackage) => status.includes(`Package: ${name}\n`);
  const there = debianPackages().filter((own) => hasLists || isHere(own));
  if (tool === 'apt') yield* sys.write(2, STABLE);
  if (command === 'search') {
    const words = names.map((name) => name.toLowerCase());
    const fits = ({ name, about }: DebianPackage) =>
      words.every((word) => `${name} ${about}`.toLowerCase().includes(word));
    for (const { name, about } of there.filter(fits)) yield* say(`${name} - ${about}`);
    return 0;
  }
  if (command === 'list') {
    const isOwn = argv.includes('--installed');
    yield* say('Listing...');
    for (const own of there) {
      if ((isOwn && !isHere(own)) || (names.length > 0 && !names.includes(own.name))) continue;
      const place = hasLists ? `stable${isHere(own) ? ',now' : ''}` : 'now';
      const mark = isHere(own) ? ` [installed${hasLists ? '' : ',local'}]` : '';
      yield* say(`${own.name}/${place} ${own.version} ${own.architecture}${mark}`);
    }
    return 0;
  }
  for (const name of names) {
    const own = there.find((each) => each.name === name);
    if (!own) {
      if (!isKnownPackage(name)) yield* sys.write(2, `N: Unable to locate package ${name}\n`);
      continue;
    }
    const [mark, source] = isHere(own) ? ['***', '100 /var/lib/dpkg/status'] : ['   ', ''];
    const site = '        500 http://deb.debian.org/debian bookworm/main amd64 Packages';
    const places = [hasLists ? site : '', source === '' ? '' : `        ${source}`].filter(Boolean);
    yield* say(
      `${name}:\n  Installed: ${isHere(own) ? own.version : '(none)'}\n  Candidate: ${own.version}\n` +
        `  Version table:\n ${mark} ${own.version} ${hasLists ? 500 : 100}\n${places.join('\n')}`,
    );
  }
  return 0;
}

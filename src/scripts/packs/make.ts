/**
 * `npm run gen:packs`: packs the npm packages pinned in `src/scripts/packs/npm/package.json` into files that
 * simulated nodes download on `npm install`, and writes an index of their contents. The packages are exactly
 * as published, with their licenses. Each dependency is packed with the first listed package that needs it,
 * so one install downloads few files. One more pack holds modules of CPython's standard library.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'fflate';
import { writeTar, type TarEntry } from '../../lib/go-compat';
import { compareVersions, satisfies } from '../../guests/javascript/npm/ranges';
import { installPinned, nameAt } from '../../testing/install-pinned';
import { writeAtomically } from '../generate/write';
import { CPYTHON_VERSION, cpythonFiles } from './cpython';
import { LIST, PACKS, PINNED, PYTHON_LIST, heldFirst, titleOf } from './paths';

/** A package's entry in npm's lock file. */
interface Locked {
  readonly version: string;
  readonly name?: string;
  readonly license?: string;
  readonly deprecated?: string;
  readonly funding?: unknown;
  readonly bin?: Readonly<Record<string, string>>;
  readonly os?: unknown;
  readonly cpu?: unknown;
  readonly engines?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}
type Lock = Readonly<Record<string, Locked>>;

const sorted = <T>(entries: Iterable<readonly [string, T]>) =>
  [...entries].sort(([a], [b]) => (a < b ? -1 : 1));

/** Resolves a package name from a path in the lock file, as Node would. */
function resolve(lock: Lock, from: string, name: string): string | undefined {
  for (let at = from; ; at = at.replace(/(^|\/)node_modules\/(@[^/]+\/)?[^/]+$/, '')) {
    const path = `${at === '' ? '' : `${at}/`}node_modules/${name}`;
    if (lock[path]) return path;
    if (at === '') return undefined;
  }
}

/** The newest version in a range, anywhere in the lock file. This is what simulated npm installs. */
function newestOf(lock: Lock, name: string, range: string): string | undefined {
  const fitting = Object.entries(lock).filter(
    ([path, locked]) =>
      path !== '' && nameAt(path, locked) === name && satisfies(locked.version, range),
  );
  const sorted = fitting.sort(([, a], [, b]) => compareVersions(a.version, b.version));
  return sorted.at(-1)?.[0];
}

/** A package followed by all its dependencies, except platform-specific ones. */
function needsOf(lock: Lock, first: string): Set<string> {
  const found = new Set([first]);
  for (const path of found) {
    const { dependencies, optionalDependencies, peerDependencies } = lock[path]!;
    const needs = { ...dependencies, ...optionalDependencies, ...peerDependencies };
    // MongoDB's optional AWS login is large, and of no use in the simulator.
    delete needs['@aws-sdk/credential-providers'];
    for (const [name, range] of Object.entries(needs))
      for (const next of [resolve(lock, path, name), newestOf(lock, name, range)])
        if (next !== undefined && !lock[next]!.os && !lock[next]!.cpu) found.add(next);
  }
  return found;
}

/** Yields the files of a package, without the nested packages that npm installed in it. */
function* filesOf(folder: string, title: string, { bin = {} }: Locked): Generator<TarEntry> {
  const programs = new Set(Object.values(bin).map((path) => path.replace(/^\.\//, '')));
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !path.startsWith('node_modules/'));
  for (const path of paths.sort())
    yield {
      name: `${title}/${path}`,
      type: 'file',
      mode: programs.has(path) ? 0o755 : 0o644,
      uid: 0,
      gid: 0,
      mtimeSeconds: 0,
      data: readFileSync(join(folder, path)),
    };
}

/** Throws unless the package has a license file or a license field in its package.json. */
function checkLicence(folder: string): void {
  const about = readFileSync(join(folder, 'package.json'), 'utf8');
  const hasFile = readdirSync(folder).some((file) => /^(licen[cs]e|copying)/i.test(file));
  if (!hasFile && !/"licen[cs]es?"/.test(about)) throw new Error(`${folder} has no license file`);
}

/** The metadata that npm needs before it downloads a package. */
function about(locked: Locked, pack: string) {
  const { license, deprecated, funding, bin, engines, dependencies } = locked;
  const { optionalDependencies, peerDependencies, peerDependenciesMeta = {} } = locked;
  const isAsked = ([name]: readonly [string, string]) =>
    peerDependenciesMeta[name]?.optional !== true;
  const peers = Object.entries(peerDependencies ?? {}).filter(isAsked);
  return {
    pack,
    ...(dependencies && { needs: dependencies }),
    ...(optionalDependencies && { optional: optionalDependencies }),
    ...(peers.length > 0 && { peers: Object.fromEntries(peers) }),
    ...(bin && { bin }),
    ...(engines?.['node'] !== undefined && { node: engines['node'] }),
    ...(license !== undefined && { license }),
    ...(funding !== undefined && { funding: true }),
    ...(deprecated !== undefined && { deprecated }),
  };
}

function pack(folder: string): void {
  const { packages } = JSON.parse(readFileSync(join(PINNED, 'package-lock.json'), 'utf8')) as {
    packages: Lock;
  };
  const { dependencies } = JSON.parse(readFileSync(join(PINNED, 'package.json'), 'utf8')) as {
    dependencies: Record<string, string>;
  };
  mkdirSync(PACKS, { recursive: true });
  const list = new Map<string, Map<string, ReturnType<typeof about>>>();
  for (const wanted of heldFirst(Object.keys(dependencies))) {
    const entries: TarEntry[] = [];
    const taken: (readonly [string, Locked])[] = [];
    for (const path of needsOf(packages, `node_modules/${wanted}`)) {
      const locked = packages[path]!;
      const name = nameAt(path, locked);
      if (list.get(name)?.has(locked.version)) continue;
      if (taken.some(([other, { version }]) => other === name && version === locked.version))
        continue;
      checkLicence(join(folder, path));
      entries.push(...filesOf(join(folder, path), `${name}@${locked.version}`, locked));
      taken.push([name, locked]);
    }
    if (taken.length === 0) continue;
    const title = writePack(wanted, entries);
    for (const [name, locked] of taken)
      list.set(name, (list.get(name) ?? new Map()).set(locked.version, about(locked, title)));
  }
  const all = sorted(list).map(([name, versions]) => [name, Object.fromEntries(versions)] as const);
  const lines = all.map(
    ([name, versions]) => `${JSON.stringify(name)}: ${JSON.stringify(versions)}`,
  );
  writeAtomically(LIST, `{\n${lines.join(',\n')}\n}\n`);
}

function packCPython(folder: string): void {
  const cpython = { [CPYTHON_VERSION]: { pack: writePack('cpython', cpythonFiles(folder)) } };
  writeAtomically(PYTHON_LIST, `${JSON.stringify({ cpython })}\n`);
}

function writePack(wanted: string, entries: readonly TarEntry[]): string {
  const bytes = gzipSync(writeTar(entries), { level: 6, mtime: 0 });
  const digest = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
  const title = `${titleOf(wanted)}-${digest}`;
  writeAtomically(join(PACKS, `${title}.pack`), bytes);
  return title;
}

/** Installs the pinned packages into a temporary folder. */
function make(): void {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-packs-'));
  try {
    installPinned(PINNED, folder);
    pack(folder);
    packCPython(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

make();

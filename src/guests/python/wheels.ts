/**
 * Packages that come as files: wheels (PEP 427), source archives and folders of projects.
 *
 * Knowingly different: nothing is built. Of a source archive the modules are taken as they lie there, so what is
 * written in C is missing.
 */
import { unzipSync } from 'fflate';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { ArchiveError, plainArchive, readTar } from '../../docker/content/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import type { Package } from './packages/catalog.ts';
import { native } from './packages/entry.ts';
import { markerHolds } from './markers.ts';
import { tomlList } from './toml-list.ts';

/** By their paths below the archive's or the project's folder. */
export type Contents = ReadonlyMap<string, Uint8Array>;

/** What pip says instead of installing it. */
export class NotInstallable extends Error {
  readonly exitCode: number;

  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** The name of the file that pip downloads for a Python version, such as 3.12, and this system's C library. */
export function* wheelName({ wheel }: Package, short: string): Sys<string> {
  if (!wheel.endsWith(`-${native}.whl`)) return wheel;
  const python = `cp${short.replace('.', '')}`;
  const abi = short.startsWith('2') ? 'mu' : /^3\.[0-7]$/.test(short) ? 'm' : '';
  const platform = (yield* sys.exists('/etc/alpine-release'))
    ? 'musllinux_1_1_x86_64'
    : 'manylinux_2_17_x86_64.manylinux2014_x86_64';
  return wheel.replace(`${native}.whl`, `${python}-${python}${abi}-${platform}.whl`);
}

/** A small one that unpacks to more than a machine would hold is refused. */
const BYTES_MAX = 512 << 20;

function unzip(bytes: Uint8Array, path: string): Contents {
  let size = 0;
  try {
    const filter = ({ originalSize }: { readonly originalSize: number }) =>
      (size += originalSize) <= BYTES_MAX;
    const files = unzipSync(bytes, { filter });
    if (size <= BYTES_MAX)
      return new Map(Object.entries(files).filter(([name]) => !name.endsWith('/')));
  } catch {
    // It is no archive.
  }
  const name = path.replace(/.*\//, '').split('-')[0]!;
  throw new NotInstallable(`ERROR: Wheel '${name}' located at ${path} is invalid.`);
}

/** Lists as in files of settings: `[console_scripts]`, then lines `name = module:function`. */
function scriptsIn(text: string, section: RegExp): Readonly<Record<string, string>> {
  const scripts: Record<string, string> = {};
  let isOurs = false;
  for (const line of text.split(/\r?\n/)) {
    if (/^\s*\[/.test(line)) isOurs = section.test(line.trim());
    const [, name, target] = /^\s*["']?([\w.-]+)["']?\s*=\s*["']?([\w.]+:[\w.]+)/.exec(line) ?? [];
    if (isOurs && name !== undefined) scripts[name] = target!;
  }
  return scripts;
}

/** Headers, as of a letter. */
function readMetadata(text: string, short: string) {
  const head = text.replaceAll('\r', '').split('\n\n')[0]!;
  const valuesOf = (key: string) =>
    [...head.matchAll(new RegExp(`^${key}: *(.*)$`, 'gim'))].map(([, value = '']) => value);
  const all = valuesOf('Requires-Dist').map(readRequirement);
  const requires = all.filter(({ marker }) => markerHolds(marker, short));
  const extras = valuesOf('Provides-Extra').map((extra) => {
    const more = all.filter(
      (each) => !requires.includes(each) && markerHolds(each.marker, short, [extra]),
    );
    return [extra, more.map(({ wish }) => wish)] as const;
  });
  return {
    name: valuesOf('Name')[0] ?? '',
    version: valuesOf('Version')[0] ?? '0.0.0',
    summary: valuesOf('Summary')[0] ?? '',
    requires: requires.map(({ wish }) => wish),
    extras: Object.fromEntries(extras),
  };
}

function readRequirement(text: string) {
  const [wish = '', marker = ''] = text.split(/;(.*)/s);
  return { wish: wish.replace(/[()]/g, '').replace(/\s+/g, ' ').trim(), marker: marker.trim() };
}

const textOf = (files: Contents, path: string | undefined) => {
  const bytes = path === undefined ? undefined : files.get(path);
  return bytes && decodeUtf8(bytes);
};

export function fromWheel(bytes: Uint8Array, path: string, short: string): Package {
  const contents = unzip(bytes, path);
  const wheel = path.replace(/.*\//, '');
  const info = [...contents.keys()].find((name) => /^[^/]+\.dist-info\/METADATA$/.test(name));
  if (info === undefined)
    throw new NotInstallable(`ERROR: ${wheel.split('-')[0]!} has an invalid wheel`);
  const binary = [...contents.keys()].find((name) => /\.(?:so|pyd)$/.test(name));
  if (binary !== undefined)
    throw new NotInstallable(`pip: not simulated: native code: ${wheel} contains ${binary}`, 125);
  const files: Record<string, Uint8Array> = {};
  for (const [name, content] of contents) {
    const [, part, rest = ''] = /^[^/]+\.data\/([^/]+)\/(.*)$/.exec(name) ?? [];
    if (part === undefined || /^(?:pure|plat)lib$/.test(part)) files[rest || name] = content;
    else if (part === 'scripts') files[`../../../bin/${rest}`] = content;
    else if (part === 'data') files[`../../../${rest}`] = content;
  }
  const points = textOf(contents, info.replace(/METADATA$/, 'entry_points.txt')) ?? '';
  return {
    ...readMetadata(textOf(contents, info)!, short),
    wheel,
    bytes: bytes.length,
    files,
    info: info.replace(/\/.*/, ''),
    scripts: scriptsIn(points, /^\[(?:console|gui)_scripts\]$/),
  };
}

/** The files of a source archive, without the folder that they all lie in. */
export function readSource(bytes: Uint8Array, path: string): Contents {
  if (path.endsWith('.zip')) return withoutFirst(unzip(bytes, path));
  try {
    const entries = readTar(plainArchive(bytes)).filter(({ type }) => type === 'file');
    return withoutFirst(new Map(entries.map(({ name, data }) => [name, data])));
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    throw new NotInstallable(`ERROR: ${path} is not a valid archive: ${error.message}`);
  }
}

const withoutFirst = (files: Contents): Contents =>
  new Map([...files].map(([name, data]) => [name.replace(/^(?:\.\/)?[^/]+\//, ''), data]));

/** What the files of a project say of it, if no archive does. */
function aboutProject(files: Contents, short: string) {
  const settings = textOf(files, 'pyproject.toml') ?? '';
  const setup = textOf(files, 'setup.py') ?? '';
  const config = textOf(files, 'setup.cfg') ?? '';
  const valueOf = (key: string) =>
    new RegExp(`^${key}\\s*=\\s*["']([^"']+)["']`, 'm').exec(settings)?.[1] ??
    new RegExp(`\\b${key}\\s*=\\s*["']([^"']+)["']`).exec(setup)?.[1] ??
    new RegExp(`^${key}\\s*=\\s*(.+)$`, 'm').exec(config)?.[1]?.trim();
  const list =
    /install_requires\s*=\s*\[((?:[^\]"']|"[^"]*"|'[^']*')*)\]/.exec(setup)?.[1] ??
    /^install_requires\s*=\s*((?:\n?[ \t]+.+|.+)*)/m
      .exec(config)?.[1]
      ?.replace(/^\s*(.+)$/gm, '"$1"');
  const strings = [...(list ?? '').matchAll(/"([^"]+)"|'([^']+)'/g)];
  const requires = (
    tomlList(settings, 'dependencies') ?? strings.map(([, double, single]) => (double ?? single)!)
  )
    .map((each) => readRequirement(each))
    .filter(({ marker }) => markerHolds(marker, short));
  return {
    name: valueOf('name') ?? '',
    version: valueOf('version') ?? '0.0.0',
    summary: valueOf('description') ?? '',
    requires: requires.map(({ wish }) => wish),
    scripts: {
      ...scriptsIn(settings, /^\[(?:project|tool\.poetry)\.scripts\]$/),
      ...Object.fromEntries(
        [...setup.matchAll(/["']([\w.-]+)\s*=\s*([\w.]+:[\w.]+)["']/g)].map(
          ([, name = '', target = '']) => [name, target],
        ),
      ),
    },
  };
}

/** Folders that hold the modules of a project, where they do not lie at its top. */
const ROOTS = ['src/', 'lib/', ''];
const ASIDE =
  /^(?:tests?|docs?|examples?|build|dist|setup|conftest|noxfile|tasks|bench\w*)(?:\.py)?$/;

/** Its modules; `root` is where they lie. */
export function modulesOf(files: Contents, name: string) {
  const listed = [...files.keys()].find((path) => path.endsWith('.egg-info/top_level.txt'));
  const module = name.toLowerCase().replace(/[-.]+/g, '_');
  const names = (textOf(files, listed) ?? '').split(/\s+/).filter(Boolean);
  for (const root of ROOTS) {
    const own = [...files.keys()].flatMap((path) =>
      path.startsWith(root) ? [path.slice(root.length)] : [],
    );
    const tops = new Set(
      own.flatMap((path) => /^([^/]+)\/__init__\.py$|^([^/]+)\.py$/.exec(path)?.slice(1) ?? []),
    );
    const isWanted = (top: string | undefined): top is string =>
      top !== undefined && (names.length > 0 ? names.includes(top) : !ASIDE.test(top));
    const wanted = [...tops].filter(isWanted);
    const chosen = wanted.filter((top) => top.toLowerCase() === module);
    const taken = new Set(names.length > 0 || chosen.length === 0 ? wanted : chosen);
    if (taken.size > 0)
      return { root, paths: own.filter((path) => taken.has(path.replace(/(?:\/.*|\.py)$/s, ''))) };
  }
  return { root: '', paths: [] };
}

/** A project as a package, with its modules; a folder may have none. */
export function fromSource(files: Contents, path: string, short: string): Package {
  const told = textOf(files, 'PKG-INFO');
  const project = aboutProject(files, short);
  const about = told === undefined ? project : readMetadata(told, short);
  const name = about.name || path.replace(/\/+$/, '').replace(/.*\//, '');
  const { root, paths } = modulesOf(files, name);
  const points = [...files.keys()].find((each) => each.endsWith('.egg-info/entry_points.txt'));
  const scripts = scriptsIn(textOf(files, points) ?? '', /^\[(?:console|gui)_scripts\]$/);
  return {
    ...about,
    name,
    // setuptools writes them into a file of their own.
    requires: about.requires.length > 0 ? about.requires : project.requires,
    wheel: `${name.replaceAll('-', '_')}-${about.version}-py3-none-any.whl`,
    bytes: [...files.values()].reduce((sum, { length }) => sum + length, 0),
    files: Object.fromEntries(paths.map((each) => [each, files.get(root + each)!])),
    scripts: { ...project.scripts, ...scripts },
  };
}

/** Packages out of files and folders of the machine: `npm install ./lib.tgz`, `file:../lib`. */
import { decodeUtf8, recordOf, toBase64 } from '../../../lib/base/index.ts';
import {
  ArchiveError,
  hashHere,
  plainArchive,
  readTar,
  type ReadEntry,
} from '../../../docker/content/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { jsonComplaint } from '../builtins/json.ts';
import { NpmError } from '../npm-errors.ts';
import type { Package } from './registry.ts';

export const isLocal = (spec: string): boolean =>
  /^(?:file:|\.{1,2}(?:\/|$)|~?\/)|^[^@:]*\.(?:tgz|tar|tar\.gz)$/.test(spec);

const texts = (value: unknown): Readonly<Record<string, string>> | undefined => {
  const entries = Object.entries(recordOf(value)).filter(([, text]) => typeof text === 'string');
  return entries.length === 0 ? undefined : (Object.fromEntries(entries) as Record<string, string>);
};

/** What a package.json says of its package. */
export function aboutOf(text: string, path: string): Package {
  const read = text.replace(/^\ufeff/, '');
  const complaint = jsonComplaint(read);
  if (complaint !== undefined)
    throw new NpmError(['code EJSONPARSE', `path ${path}`, `JSON.parse ${complaint}`]);
  const about = recordOf(JSON.parse(read));
  const name = typeof about['name'] === 'string' ? about['name'] : path.replace(/^.*\//, '');
  const needs = texts(about['dependencies']);
  const optional = texts(about['optionalDependencies']);
  const peers = texts(about['peerDependencies']);
  const short = name.replace(/^@[^/]+\//, '');
  const bin = typeof about['bin'] === 'string' ? { [short]: about['bin'] } : texts(about['bin']);
  return {
    name,
    version: typeof about['version'] === 'string' ? about['version'] : '0.0.0',
    ...(needs && { needs }),
    ...(optional && { optional }),
    ...(peers && { peers }),
    ...(bin && { bin }),
    ...(typeof about['license'] === 'string' && { license: about['license'] }),
  };
}

/** Subresource integrity: a digest in base64. */
const integrityOf = (bytes: Uint8Array) =>
  `sha256-${toBase64(hashHere({ contents: [[bytes]] })[0]!)}`;

/** The files of a package's archive; npm leaves out the first folder, whatever it is called. */
export function unpack(bytes: Uint8Array, path: string): readonly ReadEntry[] {
  try {
    return readTar(plainArchive(bytes))
      .map((entry) => ({ ...entry, name: entry.name.replace(/^(?:\.\/)?[^/]+\//, '') }))
      .filter(({ name }) => name !== '' && !name.split('/').includes('..'));
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    throw new NpmError([
      'code TAR_BAD_ARCHIVE',
      `TAR_BAD_ARCHIVE: Unrecognized archive format: ${path}`,
    ]);
  }
}

export function fromArchive(bytes: Uint8Array, spec: string, path: string): Package {
  const entries = unpack(bytes, path);
  const about = entries.find(({ name }) => name === 'package.json');
  if (!about) throw missing(`${path}/package.json`);
  return {
    ...aboutOf(decodeUtf8(about.data), path),
    from: { kind: 'archive', spec, integrity: integrityOf(bytes), entries },
  };
}

const missing = (path: string) =>
  new NpmError(
    [
      'code ENOENT',
      'syscall open',
      `path ${path}`,
      'errno -2',
      `enoent ENOENT: no such file or directory, open '${path}'`,
      'enoent This is related to npm not being able to find a file.',
      'enoent ',
    ],
    254,
  );

function joined(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${folder}/${path}`).split('/'))
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  return `/${parts.join('/')}`;
}

/** The way from one folder to another, both absolute. */
function relative(from: string, to: string): string {
  const a = from.split('/').filter(Boolean);
  const b = to.split('/').filter(Boolean);
  let same = 0;
  while (same < a.length && a[same] === b[same]) same++;
  return [...a.slice(same).map(() => '..'), ...b.slice(same)].join('/');
}

/** What `spec` means in a folder; the project notes it from its own folder on. */
export function* localPackage(spec: string, folder: string, project: string): Sys<Package> {
  const path = joined(folder, spec.replace(/^file:(?:\/\/(?=\/))?/, ''));
  const stat = yield* sys.attempt(sys.stat(path));
  if (stat instanceof SysError) throw missing(path);
  const noted = `file:${relative(project, path)}`;
  if (stat.type !== 'dir') return fromArchive(yield* sys.readFile(path), noted, path);
  const manifest = yield* sys.attempt(sys.readText(`${path}/package.json`));
  if (manifest instanceof SysError) throw missing(`${path}/package.json`);
  return { ...aboutOf(manifest, path), from: { kind: 'link', spec: relative(project, path) } };
}

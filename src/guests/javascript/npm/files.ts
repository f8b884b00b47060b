/** Puts the files of packages into `node_modules`. */
import type { Missing, PacksAnswer, PacksJob } from '../../../api/index.ts';
import { decodeUtf8, toBase64 } from '../../../lib/base/index.ts';
import { plainArchive, readTar, type ReadEntry } from '../../../docker/content/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { DIGESTS, bytesIn, fetchOutside } from '../../interpreter/registries.ts';
import { which } from '../../servers/which.ts';
import { PLACEHOLDER_BYTES } from '../../sizes/javascript.ts';
import { writeStub } from '../../sizes/table.ts';
import { NpmError } from '../npm-errors.ts';
import { likelyProgram, programsOf } from '../packages/programs.ts';
import { unpack } from './local.ts';
import { isOtherVersion, type Package } from './registry.ts';
import { httpError } from './remote.ts';

type Files = ReadonlyMap<string, readonly ReadEntry[]>;

/** Files that come from elsewhere, at the very instant at which they are asked for: by NAME@VERSION or address. */
export function* fetchFiles(packages: readonly Package[]): Sys<Files> {
  return new Map([...(yield* fetchPacked(packages)), ...(yield* fetchArchives(packages))]);
}

function* fetchArchives(packages: readonly Package[]): Sys<Files> {
  const archives = packages.flatMap(({ from }) =>
    from?.kind === 'archive' && /^https?:/.test(from.spec) ? [from] : [],
  );
  if (archives.length === 0) return new Map();
  const urls = [...new Set(archives.map(({ spec }) => spec))];
  const answers = yield* fetchOutside({ fetch: urls, accept: '*/*', as: 'bytes' });
  if (typeof answers === 'string') throw new NpmError(['code ECONNREFUSED', answers]);
  return new Map(
    archives.map(({ spec, integrity }) => {
      const response = answers[urls.indexOf(spec)]!;
      if (response.status !== 200) throw httpError(response, response.url ?? spec);
      checkIntegrity(bytesIn(response), integrity);
      return [spec, unpack(bytesIn(response), spec)];
    }),
  );
}

/** Subresource Integrity: one of the digests of the strongest algorithm must match. */
function checkIntegrity(bytes: Uint8Array, integrity: string): void {
  const all = integrity.split(/\s+/).map((each) => each.replace(/\?.*/, ''));
  const digestsBy = (name: string) => all.filter((each) => each.startsWith(`${name}-`));
  const algorithm = Object.keys(DIGESTS).findLast((name) => digestsBy(name).length > 0);
  if (algorithm === undefined) return;
  const got = `${algorithm}-${toBase64(DIGESTS[algorithm]!(bytes))}`;
  if (all.includes(got)) return;
  throw new NpmError([
    'code EINTEGRITY',
    `${integrity} integrity checksum failed when using ${algorithm}: wanted ${digestsBy(algorithm).join(' ')} but got ${got}. (${bytes.length} bytes)`,
  ]);
}

/** Of packages that the build has packed. */
function* fetchPacked(packages: readonly Package[]): Sys<Files> {
  const packs = packages.flatMap(({ from }) => (from?.kind === 'pack' ? [from.pack] : []));
  const names = [...new Set(packs)].sort();
  if (names.length === 0) return new Map();
  const job: PacksJob = { packs: names };
  const answer = yield* sys.compute<PacksAnswer>(job);
  if ('missing' in answer) throw notFetched(packages, answer);
  const files = new Map<string, ReadEntry[]>();
  for (const bytes of answer) {
    for (const entry of readTar(plainArchive(bytes))) {
      const [, title = '', name = ''] = /^((?:@[^/]+\/)?[^/]+)\/(.*)$/.exec(entry.name) ?? [];
      const own = files.get(title);
      if (own) own.push({ ...entry, name });
      else files.set(title, [{ ...entry, name }]);
    }
  }
  return files;
}

function notFetched(packages: readonly Package[], { missing, why }: Missing): NpmError {
  const isIn = ({ from }: Package) => from?.kind === 'pack' && from.pack === missing;
  const name = packages.find(isIn)?.name ?? missing;
  return new NpmError([
    'code ECONNRESET',
    'errno ECONNRESET',
    `network request to /${name} failed, reason: ${why}`,
    `network To install it from a file, run "npm pack ${name}" on another computer,`,
    'network then "npm install ./FILE.tgz" here.',
  ]);
}

/** Makes the folders above a file, those that are not there yet. */
class Folders {
  private readonly made = new Set<string>();

  *above(path: string): Sys<void> {
    const folder = path.slice(0, path.lastIndexOf('/'));
    if (folder === '' || this.made.has(folder)) return;
    yield* sys.makeDirectories(folder, 0o755);
    this.made.add(folder);
  }
}

const VERSION = /("version"\s*:\s*)"[^"]*"/;

export class PackageWriter {
  private readonly files: Files;
  private readonly folders = new Folders();

  constructor(files: Files) {
    this.files = files;
  }

  /** Returns the size of the package's files. */
  *write(folder: string, found: Package): Sys<number> {
    const { from } = found;
    if (from === undefined) return yield* this.writeName(folder, found);
    if (from.kind === 'link') {
      yield* this.folders.above(folder);
      yield* sys.symlink(`${'../'.repeat(found.name.split('/').length)}${from.spec}`, folder);
      return 0;
    }
    const entries =
      this.files.get(from.kind === 'pack' ? from.title : from.spec) ??
      (from.kind === 'archive' ? from.entries : []);
    for (const { name, type, mode, data } of entries) {
      if (type !== 'file') continue;
      const path = `${folder}/${name}`;
      yield* this.folders.above(path);
      const isStandIn = name === 'package.json' && isOtherVersion(found);
      const content = isStandIn ? decodeUtf8(data).replace(VERSION, `$1"${found.version}"`) : data;
      yield* sys.writeFile(path, content, mode & 0o111 ? 0o755 : 0o644);
    }
    return entries.reduce((sum, { data }) => sum + data.length, 0);
  }

  /** To load it says that it is not simulated. */
  private *writeName(folder: string, { name, version }: Package): Sys<number> {
    const path = `${folder}/package.json`;
    yield* this.folders.above(path);
    const about = { name, version, simulated: false };
    yield* sys.writeFile(path, `${JSON.stringify(about, null, 2)}\n`, 0o644);
    const bytes = PLACEHOLDER_BYTES.get(name) ?? 0;
    if (bytes > 0) yield* writeStub(`${folder}/files.omitted`, bytes, bytes * 0.31);
    return bytes;
  }

  /**
   * Links a package's programs into `folder`; `up` leads from there to the package. An unknown package gets its
   * likely program if the user expects one, so that running it says "not simulated" instead of "not found".
   */
  *writePrograms(
    folder: string,
    up: string,
    { name, bin, from }: Package,
    isExpected: (program: string) => boolean,
  ): Sys<void> {
    const programs = from === undefined ? programsOf(name).map((each) => [each, ''] as const) : [];
    const likely = likelyProgram(name);
    if (!from && programs.length === 0 && !likely.includes('/') && isExpected(likely))
      if (!(yield* which(likely, '/usr/local/bin:/usr/bin:/bin'))) programs.push([likely, '']);
    for (const [program, file] of [...programs, ...Object.entries(bin ?? {})]) {
      const path = `${folder}/${program}`;
      yield* this.folders.above(path);
      if (yield* sys.exists(path, false)) yield* sys.unlink(path);
      if (file === '') yield* sys.writeFile(path, '#!drydock npm-program\n', 0o755);
      else yield* sys.symlink(`${up}/${file.replace(/^\.\//, '')}`, path);
      if (file === '') yield* sys.chmod(path, 0o755);
    }
  }
}

/**
 * npm's `pkg`: makes one executable of a program, the modules that it requires, and Node itself. What it makes
 * runs where no Node is installed, but not with another C library than its target's.
 *
 * Knowingly different: sources are packed as they are, not as bytecode; files besides modules (assets) and other
 * systems than Linux are refused; the size of Node is that of a late release, roughly.
 */
import {
  concatBytes,
  decodeGoJson,
  decodeUtf8,
  encodeUtf8,
  recordOf,
} from '../../lib/base/index.ts';
import { joinPath } from '../../lib/go-compat/index.ts';
import {
  ELF_HEADER_BYTES,
  elfHeader,
  SysError,
  sys,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { err, optionsOf, out, readIfThere, refuse } from '../builders/stand-in.ts';
import { node } from './node.ts';

const NODE_BYTES = 35_000_000;
const TARGET = /^(?:node(\d+)|latest|host)?-?(linuxstatic|linux|alpine)?(?:-x64)?$/;

/** By their paths: the text, and where each of its requires leads. */
type Modules = Record<string, readonly [text: string, leads: Record<string, string>]>;

interface Packed {
  readonly version: string;
  readonly platform: string;
  readonly entry: string;
  readonly modules: Modules;
}

const folderOf = (path: string) => path.replace(/\/[^/]*$/, '');

function* packageIn(folder: string) {
  return recordOf(decodeGoJson((yield* readIfThere(`${folder}/package.json`)) ?? '{}'));
}

function* moduleAt(place: string): Sys<string | undefined> {
  const { main } = yield* packageIn(place);
  const places = [place, ...(typeof main === 'string' ? [joinPath(place, main)] : [])];
  const paths = [
    ...places.flatMap((own) => [own, `${own}.js`, `${own}.json`]),
    ...places.toReversed().map((own) => `${own}/index.js`),
  ];
  for (const path of paths) {
    const stat = yield* sys.attempt(sys.stat(path));
    if (!(stat instanceof SysError) && stat.type === 'file') return path;
  }
  return undefined;
}

/** Undefined for Node's own modules, and for those that are missing. */
function* resolve(name: string, from: string): Sys<string | undefined> {
  if (/^\.\.?(\/|$)/.test(name)) return yield* moduleAt(joinPath(`${folderOf(from)}/`, name));
  for (let folder = from; folder !== '';) {
    folder = folderOf(folder);
    const path = yield* moduleAt(`${folder}/node_modules/${name}`);
    if (path !== undefined) return path;
  }
  return undefined;
}

function* collect(entry: string): Sys<Modules> {
  const modules: Modules = {};
  const paths = new Set([entry]);
  for (const path of paths) {
    const text = yield* sys.readText(path);
    const leads: Record<string, string> = {};
    for (const [, name = ''] of text.matchAll(/\brequire\(\s*['"`]([^'"`\n]+)['"`]\s*\)/g)) {
      const found = yield* resolve(name, path);
      if (found !== undefined) paths.add((leads[name] = found));
    }
    modules[path] = [text.replace(/^#!.*/, ''), leads];
  }
  return modules;
}

/** Of a file, or by `bin` of a package. */
function* entryOf(input: string): Sys<{ entry: string; name: string } | undefined> {
  if (/\.c?js$/.test(input)) return { entry: input, name: input.replace(/.*\/|\.c?js$/g, '') };
  const folder = input.replace(/\/package\.json$/, '');
  const { bin, name } = yield* packageIn(folder);
  const file = typeof bin === 'string' ? bin : Object.values(recordOf(bin))[0];
  if (typeof file !== 'string') return undefined;
  return { entry: joinPath(folder, file), name: String(name).replace(/.*\//, '') };
}

function* fail(text: string): Sys<number> {
  yield* out(`> Error! ${text}`);
  return 2;
}

export function* pkg({ argv, env }: ProcessStart): Sys<number> {
  const { values, words, flags } = optionsOf(
    argv.slice(1),
    /^-[to]$|^--(targets?|output|out-path)$/,
  );
  const other = flags.find((flag) => !/^--(public|no-bytecode)$/.test(flag));
  if (other !== undefined) return yield* refuse('pkg', other);
  yield* out('> pkg@5.8.1');
  if (words.length === 0)
    return yield* fail('Entry file/directory is expected\n  Pass --help to see usage information');
  const output = values.get('-o') ?? values.get('--output');
  const given = values.get('-t') ?? values.get('--targets') ?? values.get('--target');
  const target = TARGET.exec(given ?? (output === undefined ? 'linux,macos,win' : 'host'));
  if (!target)
    return yield* refuse('pkg', 'anything but one target of Linux, like -t node18-linux-x64');
  const input = joinPath(words[0]!.startsWith('/') ? '/' : yield* sys.getcwd(), words[0]!);
  if (!(yield* sys.exists(input))) return yield* fail(`Input file does not exist\n  ${input}`);
  const { entry, name } = (yield* entryOf(input)) ?? {};
  if (entry === undefined) return yield* fail(`Property 'bin' does not exist in\n  ${input}`);
  const modules = yield* collect(entry);
  const own = Object.entries(modules).filter(([path]) => !path.includes('/node_modules/'));
  if (own.some(([, [text]]) => text.includes('__dirname')))
    return yield* refuse('pkg', 'packing files besides modules (the program uses __dirname)');
  const [, major, platform = (yield* sys.exists('/etc/alpine-release')) ? 'alpine' : 'linux'] =
    target;
  const version = major === undefined ? (env['NODE_VERSION'] ?? '18.5.0') : `${major}.0.0`;
  const path = output ?? joinPath(values.get('--out-path') ?? '.', name!);
  yield* writeExecutable(path, { version, platform, entry, modules });
  return 0;
}

function* writeExecutable(path: string, packed: Packed): Sys<void> {
  if (path.includes('/')) yield* sys.makeDirectories(folderOf(path));
  const text = encodeUtf8(`#!drydock packed-node\n${JSON.stringify(packed)}\n`);
  const fd = yield* sys.open(path, { write: true, create: true, truncate: true }, 0o755);
  yield* sys.write(fd, elfHeader());
  yield* sys.write(fd, text);
  yield* sys.ftruncate(fd, text.length + NODE_BYTES);
  yield* sys.close(fd);
}

/** It fetches the Node that pkg packs; here pkg has that. */
export function* pkgFetch(): Sys<number> {
  yield* err('pkg-fetch: nothing to download: in Drydock, pkg already includes Node.js');
  return 0;
}

/** Runs the entry as the main module; what was not packed is asked of Node. */
const LOADER = `((packed, outer) => {
  const loaded = {};
  const load = (path) => {
    if (loaded[path]) return loaded[path].exports;
    const [text, leads] = packed.modules[path];
    const filename = '/snapshot' + path;
    const module = (loaded[path] = { exports: {}, filename });
    const require = (name) => (Object.hasOwn(leads, name) ? load(leads[name]) : outer(name));
    require.main = loaded[packed.entry];
    if (path.endsWith('.json')) module.exports = JSON.parse(text);
    else
      new Function('exports', 'require', 'module', '__filename', '__dirname', text)
        .call(module.exports, module.exports, require, module, filename, filename.replace(/\\/[^/]*$/, ''));
    return module.exports;
  };
  process.pkg = { entrypoint: '/snapshot' + packed.entry };
  process.argv.splice(1, 0, process.pkg.entrypoint);
  load(packed.entry);
})`;

function* ownPayload(): Sys<Packed | undefined> {
  const fd = yield* sys.open('/proc/self/exe', { read: true });
  const { size } = yield* sys.fstat(fd);
  yield* sys.lseek(fd, ELF_HEADER_BYTES, 'set');
  const parts: Uint8Array[] = [];
  for (let left = size - NODE_BYTES; left > 0; left -= parts.at(-1)!.length)
    parts.push(yield* sys.read(fd, left));
  yield* sys.close(fd);
  const packed = recordOf(decodeGoJson(decodeUtf8(concatBytes(parts)).split('\n')[1] ?? ''));
  return typeof packed['version'] === 'string' ? (packed as unknown as Packed) : undefined;
}

/** What pkg has made. */
export function* packedNode(start: ProcessStart): Sys<number> {
  if (start.resume !== undefined) return yield* node(start);
  const packed = yield* ownPayload();
  if (!packed) {
    yield* err('Pkg: Error reading from file.');
    return 1;
  }
  const here = (yield* sys.exists('/etc/alpine-release')) ? 'alpine' : 'linux';
  if (
    packed.platform !== 'linuxstatic' &&
    (packed.platform !== here || !(yield* sys.exists('/lib')))
  ) {
    // What runc says when the loader that a program names is not there.
    yield* err(`exec ${start.argv[0]!}: no such file or directory`);
    return 1;
  }
  const text = `${LOADER}(JSON.parse(${JSON.stringify(JSON.stringify(packed))}), require)`;
  const env = { ...start.env, NODE_VERSION: packed.version };
  return yield* node({ ...start, env, argv: ['node', '-e', text, '--', ...start.argv.slice(1)] });
}

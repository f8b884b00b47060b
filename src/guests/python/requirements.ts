/** What pip is asked to install: on its command line, in files of requirements, in a project's own file. */
import { decodeUtf8 } from '../../lib/base/index.ts';
import { joinPath } from '../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { archivePackage, projectPackage } from './local-packages.ts';
import { markerHolds } from './markers.ts';
import type { Package } from './packages/catalog.ts';
import { wideText } from './wide-encodings.ts';

export interface Wish {
  readonly name: string;
  readonly range: string;
  /** As typed. */
  readonly text: string;
  /** "(from flask)", "(from -r requirements.txt (line 1))" */
  readonly from: string;
  /** What it came as, if as a file. */
  readonly archive?: Package;
  /** Its `--hash` options: `sha256:HEX`. */
  readonly hashes?: readonly string[];
}

/** `--index-url`, `--extra-index-url` or `--no-index`, with its value. */
export type IndexOption = readonly [name: string, value: string];

export interface Order {
  readonly wishes: Wish[];
  /** Those of the command line, then those of requirements files. */
  readonly indexOptions: IndexOption[];
  requiresHashes: boolean;
  upgrade: boolean;
  quiet: boolean;
  /** Into the user's own folder. */
  user: boolean;
  /** Into this folder. */
  target: string | undefined;
  /** Into `lib` and `bin` below this folder. */
  prefix?: string;
  /** Into the usual folders, but below this one. */
  root?: string;
  /** Of `pip wheel`. */
  wheels: string | undefined;
}

export function parseWish(text: string, from: string): Wish | undefined {
  const found =
    /^([A-Za-z0-9][\w.-]*)(?:\s*\[[^\]]*\])?\s*((?:(?:===?|[<>!~]=|[<>])\s*[\w.*+!-]+\s*,?\s*)*)$/.exec(
      text,
    );
  if (!found) return undefined;
  return {
    name: found[1]!,
    range: found[2]!.replace(/\s/g, ''),
    text: text.replace(/\s/g, ''),
    from,
  };
}

const VALUED =
  /^(-[icftpw]|--(index-url|extra-index-url|constraint|find-links|timeout|default-timeout|retries|progress-bar|platform|python-version|implementation|abi|only-binary|no-binary|proxy|cert|log|cache-dir|src|config-settings|global-option|build-option|trusted-host|target|prefix|root|wheel-dir|root-user-action|upgrade-strategy|exists-action|report|use-feature))$/;

function indexOptionsIn(words: readonly string[]): IndexOption[] {
  return words.flatMap((word, i): IndexOption[] => {
    if (word === '--no-index') return [['no-index', '']];
    const found = /^-i(.+)?$|^--((?:extra-)?index-url)(?:=(.*))?$/s.exec(word);
    return found ? [[found[2] ?? 'index-url', found[1] ?? found[3] ?? words[i + 1] ?? '']] : [];
  });
}

/** An order of the words of `pip install`; a status if they are wrong. `short`: Python's version, such as 3.10. */
export function* readOrder(words: readonly string[], short: string): Sys<Order | number> {
  // Short flags can be combined, as in `-qr FILE`.
  const args = words.flatMap((word) =>
    /^-[qvU]+[re]?$/.test(word) ? word.match(/\w/g)!.map((flag) => `-${flag}`) : word,
  );
  const order: Order = {
    wishes: [],
    indexOptions: indexOptionsIn(args),
    requiresHashes: args.includes('--require-hashes'),
    upgrade: false,
    quiet: false,
    user: false,
    target: undefined,
    wheels: undefined,
  };
  for (let i = 0; i < args.length; i++) {
    const arg = args[i]!;
    const [, name = arg, joined] = /^(--[^=]+)=(.*)$/s.exec(arg) ?? [];
    const file = /^(?:-r|--requirement)(.*)$/.exec(name);
    let code = 0;
    if (file) code = yield* readRequirements((joined ?? file[1]) || args[++i] || '', order, short);
    else if (VALUED.test(name)) {
      const value = joined ?? args[++i] ?? '';
      if (/^(-t|--target)$/.test(name)) order.target = value;
      if (name === '--prefix') order.prefix = value;
      if (name === '--root') order.root = value;
      if (/^(-w|--wheel-dir)$/.test(name)) order.wheels = value;
    } else if (/^(-U|--upgrade)$/.test(arg)) order.upgrade = true;
    else if (/^(-q+|--quiet)$/.test(arg)) order.quiet = true;
    else if (arg === '--user') order.user = true;
    else if (/^(-e|--editable)$/.test(arg))
      code = yield* readProject(args[++i] ?? '.', order.wishes, short, true);
    else if (!arg.startsWith('-')) code = yield* readWord(arg, order.wishes, short);
    if (code !== 0) return code;
  }
  return order;
}

const wishFor = (archive: Package, text: string): Wish => ({
  name: archive.name,
  range: `==${archive.version}`,
  text,
  from: ` (from ${archive.name}==${archive.version})`,
  archive,
});

function* readWord(arg: string, wishes: Wish[], short: string): Sys<number> {
  const path = arg.replace(/^file:(?:\/\/(?=\/))?/, '').replace(/\[.*\]$/, '');
  const stat = yield* sys.attempt(sys.stat(path));
  if (!(stat instanceof SysError) && stat.type === 'file') {
    const archive = yield* archivePackage(path, short);
    if (archive) {
      wishes.push(wishFor(archive, path));
      return 0;
    }
  }
  const wheel = /([^/]+?)-(\d[\w.!+]*)-[^/]*\.whl$|([^/]+?)-(\d[\w.!+]*)\.tar\.gz$/.exec(arg);
  if (wheel && !(yield* sys.exists(arg)) && !/^https?:/.test(arg)) {
    yield* sys.write(
      2,
      `WARNING: Requirement '${arg}' looks like a filename, but the file does not exist\n` +
        `ERROR: ${arg.replace(/.*\//, '')} is not a valid wheel filename.\n`,
    );
    return 1;
  }
  if (wheel) {
    const name = (wheel[1] ?? wheel[3])!.replaceAll('_', '-');
    const range = `==${(wheel[2] ?? wheel[4])!}`;
    wishes.push({ name, range, text: arg, from: ` (from ${arg})` });
    return 0;
  }
  if (/^(\.|\/)/.test(arg)) return yield* readProject(path, wishes, short);
  const wish = parseWish(arg, '');
  if (wish) {
    wishes.push(wish);
    return 0;
  }
  const isRemote = /^(git\+|https?:)|@/.test(arg);
  if (isRemote) yield* sys.sayNotSimulated(`pip: not simulated: installing from ${arg}\n`);
  else yield* sys.write(2, `ERROR: Invalid requirement: '${arg}'\n`);
  return isRemote ? 125 : 1;
}

/** pip goes by the byte order mark. `pip freeze > requirements.txt` in PowerShell writes UTF-16. */
function decodeRequirements(bytes: Uint8Array): string {
  const isWide = ['255,254', '254,255'].includes(bytes.subarray(0, 2).join());
  return isWide ? wideText(bytes, 'utf-16') : decodeUtf8(bytes).replace(/^\ufeff/, '');
}

function* readRequirements(
  path: string,
  order: Order,
  short: string,
  /** The files that led here by `-r`, each with the one that named it. */
  above: ReadonlyMap<string, string | undefined> = new Map(),
): Sys<number> {
  const bytes = yield* sys.attemptExcept(sys.readFile(path), 'EINTR');
  if (bytes instanceof SysError) {
    yield* sys.write(
      2,
      `ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${path}'\n`,
    );
    return 1;
  }
  const place = path.startsWith('/') ? path : joinPath(yield* sys.getcwd(), path);
  const trail = above.size > 0 ? above : new Map([[place, undefined]]);
  const lines = decodeRequirements(bytes).split(/\r\n?|\n/);
  for (let i = 0; i < lines.length; i++) {
    const first = i + 1;
    let raw = lines[i]!;
    while (raw.endsWith('\\') && i + 1 < lines.length) raw = `${raw.slice(0, -1)} ${lines[++i]!}`;
    raw = raw.replace(/(^|\s)#.*$/, '').trim();
    const words = raw.split(/\s+/).map((word) => word.replace(/["']/g, ''));
    if (raw.startsWith('-')) order.indexOptions.push(...indexOptionsIn(words));
    const hashes = [...raw.matchAll(/\s--hash[=\s]+(\S+)/g)].map(([, hash = '']) => hash);
    order.requiresHashes ||= hashes.length > 0 || words.includes('--require-hashes');
    const [wanted = '', marker = ''] = raw.replace(/\s--\S.*$/, '').split(/;(.*)/s);
    const line = wanted.trim();
    if (!markerHolds(marker, short)) {
      const said = `Ignoring ${parseWish(line, '')?.name ?? line}: markers '${marker.trim()}' don't match your environment\n`;
      yield* sys.write(1, said);
      continue;
    }
    const other = /^(?:-r|--requirement)[ =]?(.+)$/.exec(line)?.[1]?.trim();
    if (other !== undefined) {
      const folder = path.includes('/') ? path.replace(/[^/]*$/, '') : '';
      const next = other.startsWith('/') ? other : joinPath(place, '..', other);
      if (trail.has(next)) {
        const first = trail.get(next);
        const again = first === undefined ? '' : ` and again in ${first}`;
        yield* sys.write(2, `ERROR: ${next} recursively references itself in ${path}${again}\n`);
        return 1;
      }
      const file = other.startsWith('/') ? other : folder + other;
      const code = yield* readRequirements(file, order, short, new Map([...trail, [next, path]]));
      if (code !== 0) return code;
      continue;
    }
    const editable = /^(?:-e|--editable)[ =](.+)$/.exec(line)?.[1]?.trim();
    if (line === '' || (line.startsWith('-') && editable === undefined)) continue;
    // What lies elsewhere has a name, `name @ git+https://...#egg=name`.
    const remote = /^([\w.-]+)(?:\[.*\])?\s*@\s|[#&]egg=([\w.-]+)/.exec(line);
    const from = ` (from -r ${path} (line ${first}))`;
    const wish = parseWish(remote?.[1] ?? remote?.[2] ?? line, from);
    if (!wish && (editable ?? line).startsWith('.')) continue;
    if (!wish) {
      yield* sys.write(
        2,
        `ERROR: Invalid requirement: '${line}' (from line ${first} of ${path})\n`,
      );
      return 1;
    }
    order.wishes.push({ ...wish, hashes });
  }
  return 0;
}

/** The project in a folder, and what it needs. `isLinked`: it is run from where it lies. */
function* readProject(
  folder: string,
  wishes: Wish[],
  short: string,
  isLinked = false,
): Sys<number> {
  const isThere = yield* sys.exists(folder);
  const isProject =
    (yield* sys.exists(`${folder}/pyproject.toml`)) || (yield* sys.exists(`${folder}/setup.py`));
  if (!isProject) {
    const why = isThere
      ? `Directory '${folder}' is not installable. Neither 'setup.py' nor 'pyproject.toml' found.`
      : `Invalid requirement: '${folder}'`;
    yield* sys.write(2, `ERROR: ${why}\n`);
    return 1;
  }
  const place = folder === '.' ? yield* sys.getcwd() : folder;
  wishes.push(wishFor(yield* projectPackage(folder, short, isLinked), place));
  return 0;
}

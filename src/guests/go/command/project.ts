/** Finds modules, packages and their files as Go's own command does (`cmd/go/internal/modload`). */
import { compareText } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { isOfModule, libraryPackage } from '../library-texts.ts';
import type { PackageText } from '../program.ts';
import { embedded } from './embedding.ts';

export interface Module {
  readonly root: string;
  readonly path: string;
  /** `go 1.22` */
  readonly version: string | undefined;
  readonly requires: readonly (readonly [name: string, version: string])[];
  /** `replace server => ./server`: paths of modules, and the folders that stand for them. */
  readonly replaced: readonly (readonly [path: string, folder: string])[];
}

/** Without the byte order mark that editors on Windows may begin it with. */
export function* readIfThere(path: string): Sys<string | undefined> {
  const text = yield* sys.attemptExcept(sys.readText(path), 'EINTR');
  return text instanceof SysError ? undefined : text.replace(/^\uFEFF/, '');
}

/** What its `package` line says. */
export const packageName = (text: string): string =>
  /^package\s+(\w+)/m.exec(text.replace(/\/\*[^]*?\*\/|^\s*\/\/.*$/gm, ''))?.[1] ?? '';

export const join = (folder: string, name: string): string =>
  `${folder === '/' ? '' : folder}/${name}`;

/** A path without `.` and `..`. */
export function* absolute(path: string, from?: string): Sys<string> {
  const full = path.startsWith('/') ? path : `${from ?? (yield* sys.getcwd())}/${path}`;
  const parts: string[] = [];
  for (const part of full.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

export function* moduleOf(folder: string): Sys<Module | undefined> {
  for (let root = yield* absolute(folder); ; root = root.replace(/\/[^/]*$/, '') || '/') {
    const text = yield* readIfThere(join(root, 'go.mod'));
    const path = text === undefined ? undefined : /^module\s+"?([^\s"]+)/m.exec(text)?.[1];
    if (text !== undefined && path !== undefined) {
      const version = /^go\s+([\d.]+)/m.exec(text)?.[1];
      const blocks = [...text.matchAll(/^require\s*\(([^)]*)\)/gm)].map(([, lines]) => lines!);
      const lines = [
        ...blocks.join('\n').split('\n'),
        ...text.split('\n').map((line) => /^require\s+([^(\s].*)/.exec(line)?.[1] ?? ''),
      ];
      const requires = lines.flatMap((line) => {
        const [, name, wanted] = /^\s*([^\s/]\S*)\s+(v\S*)/.exec(line) ?? [];
        return name ? [[name, wanted!] as const] : [];
      });
      const replaced: [string, string][] = [];
      for (const match of text.matchAll(
        /^\s*(?:replace\s+)?([^\s(]+)(?:\s+v\S+)?\s+=>\s+(\.\S*|\/\S*)/gm,
      ))
        replaced.push([match[1]!, yield* absolute(match[2]!, root)]);
      return { root, path, version, requires, replaced };
    }
    if (root === '/') return undefined;
  }
}

/** Go reads over a byte order mark in programs, but not in `go.mod`. */
export function* moduleFlaw(): Sys<string | undefined> {
  const module = yield* moduleOf('.');
  if (!module || !(yield* sys.readText(join(module.root, 'go.mod'))).startsWith('\uFEFF')) return;
  return "go: errors parsing go.mod:\ngo.mod:1: unexpected input character '\\ufeff'";
}

/** Whether a file is for this machine, by its name and its `//go:build` line. */
function isBuilt(name: string, text: string, tags: readonly string[]): boolean {
  const parts = name
    .replace(/(?:_test)?\.go$/, '')
    .split('_')
    .slice(1);
  const known =
    /^(?:linux|windows|darwin|freebsd|openbsd|netbsd|js|plan9|amd64|arm64|arm|386|wasm)$/;
  const own = new Set(['linux', 'amd64', 'unix', 'gc', ...tags]);
  if (parts.slice(-2).some((part) => known.test(part) && !own.has(part))) return false;
  const line = /^\/\/go:build (.*)$/m.exec(text.split(/^package /m)[0]!)?.[1];
  if (line === undefined) return true;
  const terms = line.split('||').map((all) =>
    all.split('&&').every((term) => {
      const [, not, word] = /^\s*\(?\s*(!?)\s*([\w.]+)/.exec(term) ?? [];
      return word === undefined || own.has(word) || word.startsWith('go1.') ? !not : not === '!';
    }),
  );
  return terms.some(Boolean);
}

export interface Folder {
  readonly path: string;
  readonly files: readonly {
    readonly name: string;
    readonly path: string;
    readonly text: string;
  }[];
  readonly tests: readonly {
    readonly name: string;
    readonly path: string;
    readonly text: string;
  }[];
}

/** The folder's Go files; nothing if there is no such folder. */
export function* readFolder(folder: string, tags: readonly string[] = []): Sys<Folder | undefined> {
  const path = yield* absolute(folder);
  const entries = yield* sys.attemptExcept(sys.readdir(path), 'EINTR');
  if (entries instanceof SysError) return undefined;
  const cwd = yield* sys.getcwd();
  const files: { name: string; path: string; text: string }[] = [];
  const tests: { name: string; path: string; text: string }[] = [];
  for (const { name, type } of entries.toSorted((a, b) => compareText(a.name, b.name))) {
    if (type === 'dir' || !name.endsWith('.go') || /^[._]/.test(name)) continue;
    const place = join(path, name);
    const plain = (yield* readIfThere(place)) ?? '';
    const text = yield* embedded(path, shownPath(cwd, place), plain);
    if (!isBuilt(name, text, tags)) continue;
    const isTest = name.endsWith('_test.go');
    (isTest ? tests : files).push({ name: shownPath(cwd, place), path: place, text });
  }
  return { path, files, tests };
}

/** As messages write it: from where one stands. */
export function shownPath(cwd: string, path: string): string {
  const base = cwd === '/' ? '/' : `${cwd}/`;
  if (path.startsWith(base)) {
    const rest = path.slice(base.length);
    return rest.includes('/') ? rest : `./${rest}`;
  }
  const up: string[] = [];
  let from = cwd;
  while (from !== '' && !path.startsWith(`${from}/`)) {
    from = from.slice(0, from.lastIndexOf('/'));
    up.push('..');
  }
  const relative = [...up, path.slice(from.length + 1)].join('/');
  return relative.length < path.length ? relative : path;
}

/** The paths that a text imports, with their places. */
export function importsOf(text: string): { readonly path: string; readonly at: number }[] {
  const found: { path: string; at: number }[] = [];
  const head = text.replace(/\/\*[^]*?\*\/|\/\/.*/g, (part) => part.replace(/[^\n]/g, ' '));
  const BLOCK = /^import\s*(?:\(([^)]*)\)|(?:[\w.]+\s+)?(["`][^"`]+["`]))/gm;
  for (const match of head.matchAll(BLOCK))
    for (const { 1: path, index } of match[0].matchAll(/["`]([^"`]+)["`]/g))
      found.push({ path: path!, at: match.index + index });
  return found;
}

export interface Missing {
  readonly kind: 'library' | 'module' | 'unknown';
  readonly path: string;
  /** `main.go:5:2` */
  readonly place: string;
}
export interface Found {
  readonly packages: readonly PackageText[];
  readonly missing: readonly Missing[];
}

const placeIn = (name: string, text: string, at: number): string => {
  const before = text.slice(0, at).split('\n');
  return `${name.replace(/^\.\//, '')}:${before.length}:${before.at(-1)!.length + 1}`;
};

export const versionNumber = (version: string | undefined, fallback: number): number => {
  const minor = /^1\.(\d+)/.exec(version ?? '')?.[1];
  return minor === undefined ? fallback : Number(minor);
};

/** All packages that some files need, besides the library's. */
export function* packagesFor(
  first: PackageText,
  /** Without a module, the folder in which packages lie by their paths. */
  home: Module | string,
  tags: readonly string[],
  /** Known already: packages with their tests. */
  extra: readonly PackageText[] = [],
): Sys<Found> {
  const module = typeof home === 'string' ? undefined : home;
  const given = [first, ...extra];
  const packages = new Map(given.map((each) => [each.path, each]));
  const missing: Missing[] = [];
  const pending = [...given];
  for (let next = pending.shift(); next; next = pending.shift())
    for (const { name, text } of next.files)
      for (const { path, at } of importsOf(text)) {
        const isKnown = libraryPackage(path) && (!isOfModule(path) || isRequired(path, module));
        if (packages.has(path) || isKnown || missing.some((each) => each.path === path)) continue;
        const found = yield* readFolder(folderOf(path, home), tags);
        if (found && found.files.length > 0) {
          const { files } = found;
          const made = { path, isLibrary: false, version: next.version, files };
          packages.set(path, made);
          pending.push(made);
          continue;
        }
        const kind = isStandard(path) ? 'library' : path.includes('.') ? 'module' : 'unknown';
        missing.push({ kind, path, place: placeIn(name, text, at) });
      }
  return { packages: [...packages.values()], missing };
}

/** Whether `go.mod` names the module that a package is of. */
export const isRequired = (path: string, module: Module | undefined): boolean =>
  module?.requires.some(([each]) => path === each || path.startsWith(`${each}/`)) === true;

function folderOf(path: string, module: Module | string): string {
  if (typeof module === 'string') return join(module, path);
  if (path === module.path) return module.root;
  if (path.startsWith(`${module.path}/`))
    return join(module.root, path.slice(module.path.length + 1));
  for (const [name, folder] of module.replaced)
    if (path === name || path.startsWith(`${name}/`)) return folder + path.slice(name.length);
  return join(module.root, `vendor/${path}`);
}

/** Of the real library, by the first part of its path. */
const STANDARD = new Set(
  (
    'archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt go ' +
    'hash html image index io iter log maps math mime net os path plugin reflect regexp runtime slices sort strconv ' +
    'strings sync syscall testing text time unicode unique unsafe weak'
  ).split(' '),
);
export const isStandard = (path: string): boolean => STANDARD.has(path.split('/')[0]!);

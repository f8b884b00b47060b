/** The module import graph, as read by the bundler's own parser. */
import { globSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizePath, parseSync } from 'vite';
import { root } from './install.ts';

export interface Import {
  readonly specifier: string;
  /** Whether the import remains at run time. */
  readonly runs: boolean;
  /** The names of a static import; `*` for a whole module. */
  readonly names: readonly string[];
  /** Undefined if the specifier names no file. Like Node, this guesses no extension. */
  readonly to: string | undefined;
}

/** The modules in these folders, by their paths from the root. */
export const listModules = (folders: readonly string[]): string[] =>
  globSync(
    folders.map((folder) => `${folder}/**/*.{ts,tsx,mjs}`),
    { cwd: root },
  )
    .map((file) => normalizePath(file))
    .sort();

function importsOf(path: string): Omit<Import, 'to'>[] {
  const text = readFileSync(path, 'utf8');
  const { module, errors } = parseSync(path, text);
  if (errors.length > 0) throw new Error(`${path}: ${errors[0]!.message}`);
  const found = [];
  const namesOf = (entries: readonly { importName: { name: string | null } }[]) =>
    entries.map(({ importName }) => importName.name ?? '*');
  const isErased = (start: number) =>
    /^(import|export)\s+type\b/.test(text.slice(start, start + 20));
  for (const { start, moduleRequest, entries } of module.staticImports)
    found.push({ specifier: moduleRequest.value, runs: !isErased(start), names: namesOf(entries) });
  for (const { start, entries } of module.staticExports) {
    const specifier = entries.find(({ moduleRequest }) => moduleRequest)?.moduleRequest?.value;
    if (specifier !== undefined)
      found.push({ specifier, runs: !isErased(start), names: namesOf(entries) });
  }
  for (const { moduleRequest } of module.dynamicImports) {
    const literal = /^(['"])(.*)\1$/.exec(text.slice(moduleRequest.start, moduleRequest.end));
    if (literal) found.push({ specifier: literal[2]!, runs: true, names: [] });
  }
  return found.filter(({ specifier }) => specifier.startsWith('.'));
}

function resolve(from: string, specifier: string): string | undefined {
  const path = join(dirname(from), specifier.replace(/[?#].*$/, ''));
  return statSync(join(root, path), { throwIfNoEntry: false })?.isFile()
    ? normalizePath(path)
    : undefined;
}

/** All modules in these folders, each with its relative imports in order. */
export const readModules = (folders: readonly string[]): ReadonlyMap<string, readonly Import[]> =>
  new Map(
    listModules(folders).map((name) => [
      name,
      importsOf(join(root, name)).map((each) => ({ ...each, to: resolve(name, each.specifier) })),
    ]),
  );

/** The module import graph, as read by the bundler's own parser. */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { normalizePath, parseSync } from 'vite';
import { root } from './install.mjs';

const nameOf = (path) => normalizePath(relative(root, path));

function* sources(dir) {
  for (const entry of readdirSync(dir, { withFileTypes: true })) {
    if (entry.name.startsWith('.')) continue;
    const path = join(dir, entry.name);
    if (entry.isDirectory()) yield* sources(path);
    else if (/\.(tsx?|mjs)$/.test(entry.name)) yield path;
  }
}

/** The modules in these folders, by their paths from the root. */
export const listModules = (folders) =>
  folders.flatMap((folder) => [...sources(join(root, folder))].map(nameOf));

/** A module's imports: each specifier, and whether the import remains at run time. */
function importsOf(path) {
  const text = readFileSync(path, 'utf8');
  const { module, errors } = parseSync(path, text);
  if (errors.length > 0) throw new Error(`${path}: ${errors[0].message}`);
  const found = [];
  const namesOf = (entries) => entries.map(({ importName }) => importName.name ?? '*');
  const isErased = (start) => /^(import|export)\s+type\b/.test(text.slice(start, start + 20));
  for (const { start, moduleRequest, entries } of module.staticImports)
    found.push({ specifier: moduleRequest.value, runs: !isErased(start), names: namesOf(entries) });
  for (const { start, entries } of module.staticExports) {
    const specifier = entries.find(({ moduleRequest }) => moduleRequest)?.moduleRequest.value;
    if (specifier !== undefined)
      found.push({ specifier, runs: !isErased(start), names: namesOf(entries) });
  }
  for (const { moduleRequest } of module.dynamicImports) {
    const literal = /^(['"])(.*)\1$/.exec(text.slice(moduleRequest.start, moduleRequest.end));
    if (literal) found.push({ specifier: literal[2], runs: true, names: [] });
  }
  return found.filter(({ specifier }) => specifier.startsWith('.'));
}

function resolve(from, specifier) {
  const path = join(dirname(from), specifier.replace(/[?#].*$/, ''));
  const candidates = [path, `${path}.ts`, `${path}.tsx`, `${path}.mjs`, join(path, 'index.ts')];
  return candidates.find((file) => existsSync(file) && statSync(file).isFile());
}

/**
 * All modules in these folders, each with its imports in order: the specifier, the file it resolves to
 * (undefined if there is none), and whether the import remains at run time.
 */
export function readModules(folders) {
  const modules = new Map();
  for (const name of listModules(folders)) {
    const path = join(root, name);
    const imports = importsOf(path).map(({ specifier, runs, names }) => {
      const target = resolve(path, specifier);
      return { specifier, runs, names, to: target && nameOf(target) };
    });
    modules.set(name, imports);
  }
  return modules;
}

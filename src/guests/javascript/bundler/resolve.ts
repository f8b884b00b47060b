/** Module resolution for a browser bundle. */
import { dirOf, joinPath } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { readIfThere } from '../../builders/stand-in.ts';
import { NotSimulated } from '../fault.ts';
import { readSettings } from '../tsc.ts';
import { BuildError } from './transform.ts';

/** Reads a package.json or tsconfig.json. A missing file counts as empty. */
export function* readJson(path: string): Sys<Record<string, unknown>> {
  const text = (yield* readIfThere(path)) ?? '{}';
  try {
    return { ...readSettings(text) };
  } catch {
    throw new BuildError(`${path} is not valid JSON`);
  }
}

export function* findSource(path: string): Sys<string | undefined> {
  for (const stem of [path, `${path}/index`, path.replace(/\.jsx?$/, '')])
    for (const ending of ['', '.js', '.mjs', '.mts', '.ts', '.jsx', '.tsx', '.json']) {
      const stat = yield* sys.attempt(sys.stat(stem + ending));
      if (!(stat instanceof SysError) && stat.type === 'file') return stem + ending;
    }
  return undefined;
}

/** Looks up a subpath in a package's `exports`. */
function exported(entry: unknown, subpath: string, format: string, depth = 0): string | undefined {
  if (typeof entry === 'string') return subpath === '.' || depth > 0 ? entry : undefined;
  for (const [key, value] of Object.entries(depth < 8 ? (entry ?? {}) : {})) {
    const [before = '', after] = key.split('*');
    const isPattern = after !== undefined && subpath.startsWith(before) && subpath.endsWith(after);
    if (!isPattern && ![subpath, 'browser', format, 'default', '0'].includes(key)) continue;
    const found = exported(value, subpath, format, depth + 1);
    const part = isPattern ? subpath.slice(before.length, subpath.length - after.length) : '*';
    if (found) return found.replace('*', part);
  }
  return undefined;
}

/** Prefers a package's CommonJS files, so that `import` and `require` share one copy of the package. */
function* inPackage(home: string, subpath: string): Sys<string | undefined> {
  const { simulated, name, exports } = yield* readJson(`${home}/package.json`);
  if (simulated === false) {
    // The name could be a typo, so the build fails until the user allows a placeholder page.
    if (yield* sys.offerPackage(String(name)))
      throw new NotSimulated(`the package ${String(name)}`);
    const message = `not simulated: the package ${String(name)}`;
    yield* sys.recordNotSimulated(message);
    throw new BuildError(message);
  }
  const target = exported(exports, subpath, 'require') ?? exported(exports, subpath, 'import');
  const path = joinPath(home, target ?? subpath);
  const { browser, main, module } = yield* readJson(`${path}/package.json`);
  return yield* findSource(
    joinPath(path, [browser, main, module].find((each) => typeof each === 'string') ?? ''),
  );
}

export function* resolve(name: string, importer: string): Sys<string | undefined> {
  const [, base, rest] = /^((?:@[^/]+\/)?[^./][^/]*)(.*)/.exec(name) ?? [];
  let file = base
    ? undefined
    : yield* findSource(joinPath(name.startsWith('/') ? '' : dirOf(importer), name));
  for (let folder = importer; base && !file && folder !== '/'; folder = dirOf(folder))
    file = yield* inPackage(joinPath(dirOf(folder), 'node_modules', base), `.${rest}`);
  // A package's `browser` field replaces the files that work only in Node.
  const [, home, path] = /^(.*\/node_modules\/(?:@[^/]+\/)?[^/]+)(.*)/.exec(file ?? '') ?? [];
  const { browser } = home ? yield* readJson(`${home}/package.json`) : {};
  const other = (browser as Record<string, string | false> | undefined)?.[`.${path}`];
  if (other === undefined) return file;
  return other ? yield* findSource(joinPath(home!, other)) : undefined;
}

/** Lock files: npm's own, the hidden one that tells what is installed, and yarn's. */
import { decodeGoJson, recordOf } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { jsonComplaint } from '../builtins/json.ts';
import type { Project } from '../npm-project.ts';
import { entriesOf, lockFileOf, type Entry } from './lock-file.ts';
import { packageAt } from './registry.ts';
import type { Lock, Tree } from './tree.ts';

/** Path of the file that npm leaves in node_modules. */
const HIDDEN = 'node_modules/.package-lock.json';

function* readJson(path: string): Sys<Record<string, unknown> | undefined> {
  if (!(yield* sys.exists(path))) return undefined;
  const text = (yield* sys.readText(path)).replace(/^\ufeff/, '');
  return jsonComplaint(text) === undefined ? recordOf(decodeGoJson(text)) : {};
}

/** What is installed. */
export function* readTree(folder: string): Sys<Tree> {
  const tree: Tree = new Map();
  const lock = yield* readJson(`${folder}/${HIDDEN}`);
  const packages = recordOf(lock?.['packages']);
  for (const [path, about] of Object.entries(packages)) {
    if (!path.includes('node_modules/')) continue;
    const { name, link, resolved, integrity } = recordOf(about);
    const spec = String(resolved);
    const { version } = recordOf(link === true ? packages[spec] : about);
    const real = typeof name === 'string' ? name : path.replace(/^.*node_modules\//, '');
    const found = packageAt(real, String(version));
    if (link === true) tree.set(path, { ...found, from: { kind: 'link', spec } });
    else if (typeof integrity !== 'string') tree.set(path, found);
    else tree.set(path, { ...found, from: { kind: 'archive', spec, integrity, entries: [] } });
  }
  return tree;
}

const sorted = <T>(entries: Iterable<readonly [string, T]>) =>
  [...entries].sort(([a], [b]) => compareText(a, b));

function writeLock({ folder, manifest }: Project, file: string, packages: object): Sys<void> {
  const name = manifest.name ?? folder.replace(/^.*\//, '');
  const lock = { name, version: manifest.version, lockfileVersion: 3, requires: true, packages };
  return sys.writeFile(`${folder}/${file}`, `${JSON.stringify(lock, null, 2)}\n`, 0o644);
}

/** Records what is installed. */
export function* writeTree(project: Project, tree: Tree): Sys<void> {
  const entries = [...tree].flatMap(([path, found]) => entriesOf(path, found));
  if (tree.size > 0) yield* writeLock(project, HIDDEN, Object.fromEntries(sorted(entries)));
}

/** Writes package-lock.json, and returns the warnings about it. */
export function* writeOwnLock(project: Project, tree: Tree, lock?: Lock): Sys<readonly string[]> {
  const { manifest } = project;
  const { entries, placeholders, warnings } = yield* lockFileOf(manifest, tree, lock);
  const { name, version, license, dependencies, devDependencies, optionalDependencies } = manifest;
  const own = { name, version, license, dependencies, devDependencies, optionalDependencies };
  const root = Object.keys(placeholders).length > 0 ? { ...own, placeholders } : own;
  yield* writeLock(project, 'package-lock.json', {
    '': root,
    ...Object.fromEntries(sorted(entries)),
  });
  return warnings;
}

const OWN = ['npm-shrinkwrap.json', 'package-lock.json'];

export function* hasOwnLock(folder: string): Sys<boolean> {
  for (const file of OWN) if (yield* sys.exists(`${folder}/${file}`)) return true;
  return false;
}

/** The versions that a project's lock fixes. */
export function* readLock(folder: string): Sys<Lock | undefined> {
  for (const file of OWN) {
    const lock = yield* readJson(`${folder}/${file}`);
    if (lock) return fromNpm(lock);
  }
  if (!(yield* sys.exists(`${folder}/yarn.lock`))) return undefined;
  return fromYarn(yield* sys.readText(`${folder}/yarn.lock`));
}

function fromNpm({ packages, dependencies }: Record<string, unknown>): Lock {
  const paths = new Map<string, string>();
  const integrities = new Map<string, string>();
  const entries = new Map<string, Entry>();
  const noteIntegrity = (path: string, about: unknown) => {
    const { name = path.replace(/^.*node_modules\//, ''), version, integrity } = recordOf(about);
    const title = `${String(name)}@${String(version)}`;
    if (typeof integrity === 'string') integrities.set(title, integrity);
    return title;
  };
  // Of npm 6 and before: packages within packages.
  const pending: [string, Record<string, unknown>][] = [['', recordOf(dependencies)]];
  for (let next = pending.pop(); next; next = pending.pop())
    for (const [name, about] of Object.entries(next[1])) {
      const path = `${next[0]}node_modules/${name}`;
      paths.set(path, String(recordOf(about)['version']));
      noteIntegrity(path, about);
      pending.push([`${path}/`, recordOf(recordOf(about)['dependencies'])]);
    }
  const all = recordOf(packages);
  for (const [path, version] of Object.entries(recordOf(recordOf(all[''])['placeholders'])))
    paths.set(path, String(version));
  for (const [path, about] of Object.entries(all)) {
    const { link, resolved } = recordOf(about);
    const { version } = recordOf(link === true ? all[String(resolved)] : about);
    if (path.includes('node_modules/') && typeof version === 'string') paths.set(path, version);
    const title = noteIntegrity(path, about);
    const { integrity, inBundle } = recordOf(about);
    if (integrity !== undefined || inBundle === true) entries.set(title, recordOf(about));
  }
  return { paths, wishes: new Map(), integrities, entries };
}

/**
 * `"body-parser@^1.20.0", body-parser@1:` and, in the next line, its version; berry writes `npm:` before ranges.
 */
function fromYarn(text: string): Lock {
  const wishes = new Map<string, string>();
  for (const [, keys = '', version = ''] of text.matchAll(
    /^((?:"?@?[^@\s"]+@)[^\n]*):\n {2}version:? "?([^"\s]+)/gm,
  ))
    for (const key of keys.split(','))
      wishes.set(key.trim().replace(/"/g, '').replace('@npm:', '@'), version);
  const integrities = new Map<string, string>();
  for (const entry of text.split(/\n(?=\S)/)) {
    const [, name, version, integrity] =
      /^"?(@?[^@\s]+)@[^]*?\n {2}version "(.*)"[^]*?\n {2}integrity "?([^"\r\n]+)/.exec(entry) ??
      [];
    if (integrity !== undefined) integrities.set(`${name!}@${version!}`, integrity);
  }
  return { paths: new Map(), wishes, integrities, entries: new Map() };
}

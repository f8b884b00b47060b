/** Lock files: npm's own, the hidden one that tells what is installed, and yarn's. */
import { decodeGoJson, recordOf } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { jsonComplaint } from '../builtins/json.ts';
import type { Project } from '../npm-project.ts';
import { packageAt, type Package } from './registry.ts';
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

/** As npm writes it; addresses of registries stay out. */
function entryOf(path: string, found: Package) {
  const { name, version, from, needs, optional, peers, bin, node, license } = found;
  return {
    ...(path.endsWith(`node_modules/${name}`) ? {} : { name }),
    version,
    ...(from?.kind === 'archive' && { resolved: from.spec, integrity: from.integrity }),
    ...(license !== undefined && { license }),
    ...(needs && { dependencies: needs }),
    ...(bin && { bin }),
    ...(node !== undefined && { engines: { node } }),
    ...(optional && { optionalDependencies: optional }),
    ...(peers && { peerDependencies: peers }),
  };
}

/** A folder that is linked has an entry of its own, beside the link. */
const entriesOf = ([path, found]: readonly [string, Package]): (readonly [string, object])[] =>
  found.from?.kind === 'link'
    ? [
        [found.from.spec, entryOf(path, found)],
        [path, { resolved: found.from.spec, link: true }],
      ]
    : [[path, entryOf(path, found)]];

/** What an installation leaves. package-lock.json is kept where nothing in it would change. */
export function* writeLocks(
  { folder, manifest }: Project,
  tree: Tree,
  keepsLock = false,
): Sys<void> {
  const { name, version, license, dependencies, devDependencies, optionalDependencies } = manifest;
  const head = {
    name: name ?? folder.replace(/^.*\//, ''),
    version,
    lockfileVersion: 3,
    requires: true,
  };
  const packages = Object.fromEntries(sorted([...tree].flatMap(entriesOf)));
  const own = { name, version, license, dependencies, devDependencies, optionalDependencies };
  const write = (path: string, content: object) =>
    sys.writeFile(
      `${folder}/${path}`,
      `${JSON.stringify({ ...head, packages: content }, null, 2)}\n`,
      0o644,
    );
  if (!keepsLock) yield* write('package-lock.json', { '': own, ...packages });
  if (tree.size > 0) yield* write(HIDDEN, packages);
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
  const noteIntegrity = (path: string, about: unknown) => {
    const { name = path.replace(/^.*node_modules\//, ''), version, integrity } = recordOf(about);
    if (typeof integrity === 'string')
      integrities.set(`${String(name)}@${String(version)}`, integrity);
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
  for (const [path, about] of Object.entries(all)) {
    const { link, resolved } = recordOf(about);
    const { version } = recordOf(link === true ? all[String(resolved)] : about);
    if (path.includes('node_modules/') && typeof version === 'string') paths.set(path, version);
    noteIntegrity(path, about);
  }
  return { paths, wishes: new Map(), integrities };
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
  return { paths: new Map(), wishes, integrities };
}

/**
 * `node tools/packs/make.ts`: packs the npm packages pinned in `tools/packs/npm/package.json` into files that
 * simulated nodes download on `npm install`, and writes an index of their contents. One more pack holds
 * modules of CPython's standard library.
 */
import { readFileSync } from 'node:fs';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { CPYTHON_VERSION } from './cpython.ts';
import { recipesOf, type Locked } from './lock.ts';
import { LIST, LOCK, PYTHON_LIST } from './paths.ts';
import { writePacks } from './write-packs.ts';

const sorted = <T>(entries: Iterable<readonly [string, T]>) =>
  [...entries].sort(([a], [b]) => (a < b ? -1 : 1));

/** The metadata that npm needs before it downloads a package. */
function about(locked: Locked, pack: string) {
  const { license, deprecated, funding, bin, engines, dependencies } = locked;
  const { optionalDependencies, peerDependencies, peerDependenciesMeta = {} } = locked;
  const isAsked = ([name]: readonly [string, string]) =>
    peerDependenciesMeta[name]?.optional !== true;
  const peers = Object.entries(peerDependencies ?? {}).filter(isAsked);
  return {
    pack,
    ...(dependencies && { needs: dependencies }),
    ...(optionalDependencies && { optional: optionalDependencies }),
    ...(peers.length > 0 && { peers: Object.fromEntries(peers) }),
    ...(bin && { bin }),
    ...(engines?.['node'] !== undefined && { node: engines['node'] }),
    ...(license !== undefined && { license }),
    ...(funding !== undefined && { funding: true }),
    ...(deprecated !== undefined && { deprecated }),
  };
}

function writeIndexes(): void {
  const list = new Map<string, Map<string, ReturnType<typeof about>>>();
  for (const [title, packages] of recipes)
    for (const each of title === 'cpython' ? [] : packages) {
      const versions = list.get(each.name) ?? new Map();
      list.set(each.name, versions.set(each.version, about(each, written.get(title)!)));
    }
  const all = sorted(list).map(([name, versions]) => [name, Object.fromEntries(versions)] as const);
  const lines = all.map(
    ([name, versions]) => `${JSON.stringify(name)}: ${JSON.stringify(versions)}`,
  );
  replaceFileSync(LIST, `{\n${lines.join(',\n')}\n}\n`);
  const cpython = { [CPYTHON_VERSION]: { pack: written.get('cpython') } };
  replaceFileSync(PYTHON_LIST, `${JSON.stringify({ cpython })}\n`);
}

const recipes = recipesOf(readFileSync(LOCK, 'utf8'));
const written = writePacks(recipes);
if (written.size === recipes.size) writeIndexes();
else {
  console.error(
    `Only ${written.size} of ${recipes.size} packs were made, so the index is unchanged.`,
  );
  process.exitCode = 1;
}

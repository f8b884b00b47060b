/**
 * Writes described.json: real npm's lock entries for common packages whose files Drydock doesn't bundle. Simulated
 * npm copies them into lock files, so that a downloaded project installs. Needs the npm registry.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import NEWEST from '../../src/guests/javascript/packages/newest.json' with { type: 'json' };
import PACKED from '../../src/guests/javascript/packages/packed.json' with { type: 'json' };
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { nameAt } from '../install-pinned.ts';
import type { Locked } from './lock.ts';
import { LIST } from './paths.ts';

/** Packages that can be installed together. A name without a version means the one that simulated npm installs. */
const PROJECTS = [
  'vite @vitejs/plugin-react @vitejs/plugin-react-swc @vitejs/plugin-vue vue vite-tsconfig-paths vitest ' +
    'tailwindcss @tailwindcss/vite sass typescript tsx ts-node @types/node @types/express @types/cors @types/pg',
  'nodemon supervisor serve http-server cross-env rimraf mkdirp prettier esbuild sharp bcrypt',
  'eslint @eslint/js eslint-plugin-react-hooks eslint-plugin-react-refresh globals typescript@6 typescript-eslint',
  'vite@7 @vitejs/plugin-react@5 typescript@5 @types/node@24 eslint@9 @eslint/js@9 globals@16 ' +
    'eslint-plugin-react-hooks@5 eslint-plugin-react-refresh@0.4',
  'vite@6 @vitejs/plugin-react@4 @types/node@22 @types/express@4 tailwindcss@3 autoprefixer cross-env@7',
  'vite@5 @types/react@18 @types/react-dom@18 nodemon@2',
  'vite@4 typescript@4 @types/node@18',
  'react-scripts typescript@4',
];
/** What real npm needs to install a package without asking the registry about it. */
const FIELDS = /^(?:(?:optionalD|peerD|d)ependencies|bin|os|cpu|libc|hasInstallScript)$/;

type Entry = Locked & { readonly inBundle?: true; readonly bundleDependencies?: readonly string[] };
const newest: Readonly<Record<string, string>> = NEWEST;
const packed: Readonly<Record<string, object>> = PACKED;

function lockOf(project: string): Readonly<Record<string, Entry>> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-describe-'));
  const specs = project.split(' ').map((name) => (newest[name] ? `${name}@${newest[name]}` : name));
  const flags = ['--package-lock-only', '--ignore-scripts', '--no-audit', '--no-fund'];
  execFileSync('npm', ['install', '--prefix', folder.path, ...flags, ...specs]);
  return JSON.parse(readFileSync(join(folder.path, 'package-lock.json'), 'utf8')).packages;
}

/** Leaves out optional peers, which npm never installs, and the dependencies inside a package's own archive. */
function trimmed(entry: Entry): object {
  const only = (names: Locked['dependencies'], isKept: (name: string) => boolean) => {
    const kept = Object.entries(names ?? {}).filter(([name]) => isKept(name));
    return kept.length > 0 ? Object.fromEntries(kept) : undefined;
  };
  const { dependencies, peerDependencies, peerDependenciesMeta, bundleDependencies } = entry;
  return {
    ...Object.fromEntries(Object.entries(entry).filter(([field]) => FIELDS.test(field))),
    dependencies: only(dependencies, (name) => !bundleDependencies?.includes(name)),
    peerDependencies: only(peerDependencies, (name) => !peerDependenciesMeta?.[name]?.optional),
  };
}

const described = new Map<string, Record<string, object>>();
for (const [path, entry] of PROJECTS.flatMap((project) => Object.entries(lockOf(project)))) {
  const name = nameAt(path, entry);
  if (path === '' || entry.inBundle || entry.version in (packed[name] ?? {})) continue;
  described.set(name, { ...described.get(name), [entry.version]: trimmed(entry) });
}
const lines = [...described.keys()]
  .toSorted()
  .map((name) => `"${name}": ${JSON.stringify(described.get(name))}`);
replaceFileSync(join(LIST, '../described.json'), `{\n${lines.join(',\n')}\n}\n`);

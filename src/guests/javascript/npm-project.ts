/** A project as npm sees it: package.json, its node_modules, and the lock. */
import { decodeUtf8, recordOf } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { jsonComplaint } from './builtins/json.ts';
import { NpmError, noProject } from './npm-errors.ts';

export interface Manifest {
  name?: string;
  version?: string;
  scripts?: Record<string, string>;
  dependencies?: Record<string, string>;
  devDependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
  [field: string]: unknown;
}
export interface Project {
  readonly folder: string;
  readonly manifest: Manifest;
}

/** The nearest folder with a package.json, or the current one. */
export function* findProject(mustBe: boolean): Sys<Project> {
  const cwd = yield* sys.getcwd();
  for (let folder = cwd; ; folder = folder.replace(/\/[^/]*$/, '') || '/') {
    const path = `${folder === '/' ? '' : folder}/package.json`;
    if (yield* sys.exists(path)) return { folder, manifest: yield* readManifest(path) };
    if (folder === '/') break;
  }
  if (mustBe) throw noProject(`${cwd === '/' ? '' : cwd}/package.json`);
  return { folder: cwd, manifest: {} };
}

function* readManifest(path: string): Sys<Manifest> {
  const text = decodeUtf8(yield* sys.readFile(path)).replace(/^\ufeff/, '');
  const complaint = jsonComplaint(text);
  if (complaint === undefined) return recordOf(JSON.parse(text)) as Manifest;
  throw new NpmError([
    'code EJSONPARSE',
    `path ${path}`,
    `JSON.parse ${complaint} while parsing '${text.slice(0, 20).split('\n')[0]!}'`,
    'JSON.parse Failed to parse JSON data.',
    'JSON.parse Note: package.json must be actual JSON, not just JavaScript.',
  ]);
}

export function* writeManifest({ folder, manifest }: Project): Sys<void> {
  yield* sys.writeFile(`${folder}/package.json`, `${JSON.stringify(manifest, null, 2)}\n`, 0o644);
}

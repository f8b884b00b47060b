/** Debian's package index for a release, which apt downloads from the mirror that this computer uses. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export type Fields = Readonly<Record<string, string>>;

export interface DebianIndex {
  readonly packages: ReadonlyMap<string, Fields>;
  /** The size of the package lists, compressed as in Docker's images. */
  readonly listBytes: number;
  /** The size of pkgcache.bin. */
  readonly cacheBytes: number;
}

const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { encoding: 'utf8', maxBuffer: 2 ** 28 });

/** Fetches a release's index into `folder`, and returns the options with which apt uses it. */
export function aptOptions(folder: string, release: string): string[] {
  const mirrors = run('apt-get', 'indextargets', '--format', '$(REPO_URI)', 'Label: Debian');
  if (mirrors === '') throw new Error('No Debian mirror is known. Run apt-get update first.');
  mkdirSync(`${folder}/lists`, { recursive: true });
  writeFileSync(`${folder}/sources.list`, `deb ${mirrors.split('\n')[0]} ${release} main\n`);
  const options = [
    `Dir::Etc::sourcelist=${folder}/sources.list`,
    'Dir::Etc::sourceparts=/dev/null',
    `Dir::State::lists=${folder}/lists`,
    'Dir::State::status=/dev/null',
    `Dir::Cache=${folder}`,
    'Dir::Cache::pkgcache=pkgcache.bin',
    'APT::Architecture=amd64',
    'APT::Architectures=amd64',
    'Acquire::GzipIndexes=true',
    'Acquire::Languages=none',
  ].flatMap((option) => ['-o', option]);
  run('apt-get', ...options, '--error-on=any', 'update');
  return options;
}

export function debianIndex(release: string): DebianIndex {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'drydock-index-'));
  const folder = temporary.path;
  const options = aptOptions(folder, release);
  const entries = run('apt-cache', ...options, 'dumpavail')
    .trim()
    .split('\n\n')
    .map(fieldsOf);
  const lists = readdirSync(`${folder}/lists`).filter((name) => /_(Packages|InRelease)/.test(name));
  return {
    packages: new Map(entries.map((fields) => [fields['Package']!, fields])),
    listBytes: lists.reduce((sum, name) => sum + statSync(`${folder}/lists/${name}`).size, 0),
    cacheBytes: statSync(`${folder}/pkgcache.bin`).size,
  };
}

const fieldsOf = (entry: string): Fields =>
  Object.fromEntries([...entry.matchAll(/^(\S+): (.*)$/gm)].map(([, key, text]) => [key!, text!]));

/** The relations in these fields, each as the names of its alternatives. */
export const relationsOf = (fields: Fields, ...keys: readonly string[]): string[][] =>
  keys
    .flatMap((key) => fields[key]?.split(', ') ?? [])
    .map((relation) => relation.split(' | ').map((name) => name.replace(/[ :].*/, '')));

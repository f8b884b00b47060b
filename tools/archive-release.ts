/**
 * `npm run gen:release -- COMMIT`: builds and archives a release's simulator, so that every later release can
 * replay that release's saved runs exactly. COMMIT may also be the simulator build name recorded in a saved
 * run; the Git history is then searched for the matching commit. It also archives the release's labs.
 * See CONTRIBUTING.md#release.
 */
import { execFileSync, execSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { build, type Rolldown } from 'vite';
import { RELEASES } from '../src/host/node/releases.ts';
import { archiveBuild, buildsIn } from './simulator-builds/archive-build.ts';
import { draftLabs, releaseLabs } from './simulator-builds/archive-labs.ts';
import { PACKER, PACK_LIST } from './simulator-builds/packing.ts';
import { nameOfCommit } from './simulator-builds/name.ts';
import { exitOnHelp } from './usage.ts';
import { workerEntry } from './worker-entry.ts';

const root = join(import.meta.dirname, '..');
const USAGE = `Usage:  npm run gen:release -- COMMIT
        npm run gen:release -- --labs

Archive the simulator build and the labs of a commit, so that its saved runs and assignments keep working

Options:
  --labs   Archive only the working tree's labs, as a draft of the version in package.json`;

type File = readonly [path: string, bytes: Uint8Array];

const git = (...args: string[]) =>
  execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 28 }).trim();

/**
 * Resolves a Git revision or the name of a simulator build to a commit. For a build name, returns the newest
 * commit that produces that build.
 */
function findCommit(wanted: string): string | undefined {
  try {
    return git('rev-parse', '--verify', '--quiet', '--end-of-options', `${wanted}^{commit}`);
  } catch {
    const commits = git(
      'log',
      '--all',
      '--format=%H',
      '--',
      'src',
      'tools',
      'workers',
      'package-lock.json',
    );
    return commits.split('\n').find((commit) => nameOfCommit(root, commit) === wanted);
  }
}

/** The version of the message protocol between page and cluster. */
function messageVersion(checkout: string): number {
  const text = readFileSync(join(checkout, 'src/host/protocol/messages.ts'), 'utf8');
  return Number(/^export const MESSAGES = (\d+);/m.exec(text)![1]);
}

/** Lists the worker scripts: the entry file first, then everything that it loads. */
function workerFiles(assets: string): readonly [entry: string, ...others: string[]] {
  const all = readdirSync(assets);
  const entry = workerEntry(all);
  const found = new Set([entry]);
  for (const file of found) {
    const text = readFileSync(join(assets, file), 'latin1');
    for (const other of all) if (text.includes(other)) found.add(other);
  }
  found.delete(entry);
  return [entry, ...found];
}

/** Bundles the script that packs npm packages into one file that needs only Node and npm. */
async function bundle(checkout: string, script: string): Promise<Uint8Array> {
  const result = await build({
    root: checkout,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: { ssr: script, target: 'node26', write: false, minify: true },
  });
  const [{ output }] = [result].flat() as [Rolldown.RolldownOutput];
  return Buffer.from(output[0].code);
}

/**
 * Collects the files that `node tools/packs/make.ts`, which builds the npm package archives, needs at the given
 * commit. Each file is at the path where that script looks for it.
 */
async function packingFiles(commit: string, checkout: string): Promise<File[]> {
  const script = 'tools/packs/make.ts';
  const folder = posix.dirname(script);
  const inputs = git('ls-tree', '-r', '--name-only', commit, 'src', 'tools')
    .split('\n')
    .filter((path) => path.startsWith(`${folder}/npm/`) || path.endsWith(`/packages/${PACK_LIST}`));
  return [
    [`${folder}/${PACKER}`, await bundle(checkout, script)],
    ...inputs.map((path): File => [path, readFileSync(join(checkout, path))]),
  ];
}

const versionIn = (checkout: string) =>
  (JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { version: string }).version;

async function addBuild(name: string, commit: string, checkout: string): Promise<void> {
  const messages = messageVersion(checkout);
  const there = { cwd: checkout, stdio: 'inherit' } as const;
  execSync('npm ci --no-audit --no-fund --loglevel=error', there);
  execSync('npm run --silent build -- --logLevel warn', there);
  const assets = join(checkout, 'dist/assets');
  const scripts = workerFiles(assets);
  const builds = new Map(
    scripts.map((file): File => [`machines/${file}`, readFileSync(join(assets, file))]),
  );
  const packing = new Map(await packingFiles(commit, checkout));
  archiveBuild(RELEASES, name, { commit, entry: scripts[0], messages }, { builds, packing });
}

/** Returns whether it changed anything. */
async function archiveCommit(wanted: string): Promise<boolean> {
  const commit = findCommit(wanted);
  if (commit === undefined)
    throw new Error(
      `This repository has no commit ${wanted}, and no commit whose simulator build has that name.`,
    );
  const name = nameOfCommit(root, commit);
  // Later archives depend on an archived build, so it is never replaced.
  const isNew = Object.entries(buildsIn(RELEASES)).every(
    ([archived, listed]) => archived !== name && listed.commit !== commit,
  );
  const checkout = mkdtempSync(join(tmpdir(), 'drydock-release-'));
  git('worktree', 'add', '--quiet', '--detach', checkout, commit);
  try {
    if (isNew) await addBuild(name, commit, checkout);
    return releaseLabs(checkout, versionIn(checkout), RELEASES) || isNew;
  } finally {
    git('worktree', 'remove', '--force', checkout);
  }
}

async function main(): Promise<number> {
  exitOnHelp(USAGE);
  const [wanted, ...more] = process.argv.slice(2);
  const isDraft = wanted === '--labs';
  if (wanted === undefined || (wanted.startsWith('-') && !isDraft) || more.length > 0) {
    console.error(USAGE);
    return 2;
  }
  try {
    const isChanged = isDraft
      ? draftLabs(root, versionIn(root), RELEASES)
      : await archiveCommit(wanted);
    console.log(isChanged ? 'Commit releases/.' : 'releases/ is up to date.');
    return 0;
  } catch (error) {
    console.error((error as Error).message);
    return 1;
  }
}

process.exitCode = await main();

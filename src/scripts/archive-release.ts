/**
 * `npm run gen:release -- COMMIT`: builds and archives a release's simulator, so that every later release can
 * replay that release's saved runs exactly. COMMIT may also be the simulator build name recorded in a saved
 * run; the Git history is then searched for the matching commit. It also archives the release's labs.
 * See CONTRIBUTING.md#release.
 */
import { execFileSync, execSync } from 'node:child_process';
import { mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import { build, type Rolldown } from 'vite';
import { FIRST } from '../host/older/builds';
import { NEWEST_LABS } from '../labs/released/releases';
import { draftLabs, releaseLabs } from './simulator-builds/archive-labs';
import { PACKER, PACK_LIST, writeArchive } from './simulator-builds/archive';
import { nameOfCommit } from './simulator-builds/name';
import { exitOnHelp } from '../testing/usage';
import { workerEntry } from '../testing/worker-entry';

const root = join(import.meta.dirname, '../..');
const LIST = join(root, 'src/host/older/kept.json');
const LABS = 'src/labs/released';
/** The file that defines the protocol's version: its current path, and its path in earlier commits. */
const MESSAGES_PATHS = ['src/host/protocol/messages.ts', 'src/host/messages.ts'];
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
    const commits = git('log', '--all', '--format=%H', '--', 'src', 'workers', 'package-lock.json');
    return commits.split('\n').find((commit) => nameOfCommit(root, commit) === wanted);
  }
}

/**
 * The version of the message protocol between page and cluster at a commit. Undefined for early commits that
 * have no version number; runs saved by those commits don't name a simulator build.
 */
function messageVersion(commit: string): number | undefined {
  if (commit.startsWith(FIRST)) return 1;
  const file = git('ls-tree', '--name-only', commit, ...MESSAGES_PATHS);
  const text = git('show', `${commit}:${file}`);
  const found = /^export const MESSAGES = (\d+);/m.exec(text);
  return found ? Number(found[1]) : undefined;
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
 * Collects the files that `npm run gen:packs`, which builds the npm package archives, needs at the given
 * commit. Each file is at the path where that script looks for it.
 */
async function packingFiles(commit: string, checkout: string): Promise<File[]> {
  const { scripts } = JSON.parse(git('show', `${commit}:package.json`)) as {
    readonly scripts: Readonly<Record<string, string | undefined>>;
  };
  // In early commits, the script's name is `packs`.
  const script = (scripts['gen:packs'] ?? scripts['packs'])?.split(' ').at(-1);
  if (script === undefined) return [];
  const folder = posix.dirname(script);
  const inputs = git('ls-tree', '-r', '--name-only', commit, 'src')
    .split('\n')
    .filter((path) => path.startsWith(`${folder}/npm/`) || path.endsWith(`/packages/${PACK_LIST}`));
  return [
    [`packing/${folder}/${PACKER}`, await bundle(checkout, script)],
    ...inputs.map((path): File => [`packing/${path}`, readFileSync(join(checkout, path))]),
  ];
}

const versionIn = (checkout: string) =>
  (JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { version: string }).version;

function keepLabs(): number {
  try {
    const isWritten = draftLabs(root, versionIn(root), join(root, LABS));
    console.log(isWritten ? `Commit ${LABS}.` : `${LABS} is up to date.`);
    return 0;
  } catch (error) {
    console.error((error as Error).message);
    return 1;
  }
}

async function keep(commit: string, messages: number): Promise<string> {
  const name = commit.startsWith(FIRST) ? FIRST : nameOfCommit(root, commit);
  const checkout = mkdtempSync(join(tmpdir(), 'drydock-machines-'));
  git('worktree', 'add', '--quiet', '--detach', checkout, commit);
  try {
    const there = { cwd: checkout, stdio: 'inherit' } as const;
    execSync('npm ci --no-audit --no-fund --loglevel=error', there);
    execSync('npm exec -- vite build --logLevel warn', there);
    const assets = join(checkout, 'dist/assets');
    const scripts = workerFiles(assets);
    const files = scripts.map((file): File => [
      `machines/${file}`,
      readFileSync(join(assets, file)),
    ]);
    writeArchive(name, new Map([...files, ...(await packingFiles(commit, checkout))]));
    const list = JSON.parse(readFileSync(LIST, 'utf8')) as Record<string, unknown>;
    list[name] = { commit, entry: scripts[0], messages };
    writeFileSync(LIST, `${JSON.stringify(list, undefined, 2)}\n`);
    if (versionIn(checkout) === NEWEST_LABS && releaseLabs(checkout, join(root, LABS)))
      console.log(`Commit ${LABS}.`);
    return name;
  } finally {
    git('worktree', 'remove', '--force', checkout);
  }
}

async function main(): Promise<number> {
  exitOnHelp(USAGE);
  const [wanted, ...more] = process.argv.slice(2);
  if (wanted === '--labs' && more.length === 0) return keepLabs();
  if (wanted === undefined || wanted.startsWith('-') || more.length > 0) {
    console.error(USAGE);
    return 2;
  }
  const commit = findCommit(wanted);
  const messages = commit === undefined ? undefined : messageVersion(commit);
  if (commit === undefined || messages === undefined) {
    console.error(
      commit === undefined
        ? `This repository has no commit ${wanted}, and no commit whose simulator build has that name.`
        : `Runs saved by ${wanted} don't name a simulator build, so they open with the build of ${FIRST}.`,
    );
    return 1;
  }
  const name = await keep(commit, messages);
  console.log(
    `Commit src/scripts/simulator-builds/released/${name}.zip and src/host/older/kept.json.`,
  );
  return 0;
}

process.exitCode = await main();

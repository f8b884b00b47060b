/** A teacher's snapshots on real nodes: bare repositories on the disk, to which Git redirects their URLs. */
import { SNAPSHOT_COMMIT, sourceTreeOf, type SourceTree } from '../../api/index.ts';
import type { SourceSnapshot } from '../../host/node/snapshots.ts';

/** Runs a command on a node, and rejects if it fails. */
type Run = (command: readonly string[], input?: Buffer) => Promise<unknown>;

export async function installRepositories(
  all: readonly SourceSnapshot[],
  folder: string,
  run: Run,
) {
  for (const snapshot of all) {
    const { name } = snapshot;
    const tree = sourceTreeOf(snapshot);
    if (typeof tree === 'string') throw new Error(`${name}: ${tree}`);
    // Git tries a path with and without ".git", so both spellings of a URL work.
    const path = `${folder}/${name.toLowerCase()}`;
    await run(['git', 'init', '--bare', `--initial-branch=${tree.branch}`, `${path}.git`]);
    await run(['git', `--git-dir=${path}.git`, 'fast-import'], importStream(tree));
    for (const each of new Set([name, name.toLowerCase()]))
      for (const url of [`https://${each}`, `http://${each}`, `git@${each.replace('/', ':')}`])
        await run(['git', 'config', '--system', '--add', `url.file://${path}.insteadOf`, url]);
  }
}

/** One commit, in the format of `git fast-import`. */
function importStream({ branch, files }: SourceTree): Buffer {
  const data = (bytes: Uint8Array) => [Buffer.from(`data ${bytes.length}\n`), bytes];
  const escaped = (path: string) => path.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n');
  return Buffer.concat([
    Buffer.from(`commit refs/heads/${branch}\ncommitter ${SNAPSHOT_COMMIT.author}\n`),
    ...data(Buffer.from(SNAPSHOT_COMMIT.message)),
    ...files.flatMap((file) => [
      Buffer.from(`\nM ${file.mode} inline "${escaped(file.path)}"\n`),
      ...data(file.data),
    ]),
  ]);
}

/** The snapshots that `--repo` and `--image` make of folders on this computer, in every command. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  familiarString,
  isReferenceError,
  parseReference,
  repositoryName,
  writeSnapshot,
} from '../../api/index.ts';
import type { SnapshotOptions, SourceSnapshot } from '../../host/node/snapshots.ts';
import { StandIns } from '../../labs/folders/index.ts';
import { publishedFiles } from '../../labs/import/index.ts';
import { buildContext, lastCommit, workingTree, type FolderTree } from './folder-tree.ts';
import { isCheckout, originOf } from './git.ts';
import { Included } from './included.ts';
import { publicFiles, tellChoice, tellLeftOut, type Telling } from './public-files.ts';

const NAMED_FOLDER = /^(?:([^=]*)=)?([^]*)$/;

/**
 * Throws an Error with a message for the user. `base` defaults to the folder in which the user typed the command,
 * which `npm run` passes in INIT_CWD. `tell` gets a line for each file that is left out or changed.
 */
export function readSnapshots(
  options: SnapshotOptions,
  base = process.env['INIT_CWD'] ?? '',
  tell: Telling['tell'] = () => {},
) {
  const included = new Included(options.include, base);
  const sources = new Map<string, ReturnType<typeof sourceAt> & { option: string }>();
  for (const flag of ['repo', 'image'] as const)
    for (const value of options[flag] ?? []) {
      const option = `--${flag} ${value}`;
      naming(option, () => {
        const found = sourceAt(flag, value, base, included);
        const key = `${flag} ${found.name.toLowerCase()} ${found.branch}`;
        if (sources.has(key)) throw new Error(`${found.name} is given twice`);
        sources.set(key, { ...found, option });
      });
    }
  const all = [...sources.values()];
  included.check(all.map(({ folder }) => folder));
  const standIns = new StandIns();
  return all.map(({ source, name, branch, tree, folder, option }): SourceSnapshot => {
    const optionFor = (path: string) => included.optionFor(folder, path);
    const snapshot = naming(option, () => snapshotOf(tree, standIns, { name, tell, optionFor }));
    return { source, name, branch, snapshot };
  });
}

/** Names the option in an error's message. */
function naming<T>(option: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new Error(`${option}: ${(error as Error).message}`);
  }
}

function sourceAt(flag: 'repo' | 'image', value: string, base: string, included: Included) {
  const [, given, path = ''] = NAMED_FOLDER.exec(value)!;
  const folder = resolve(base, path);
  if (path === '' || !statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new Error(`"${path}" is not a folder`);
  return { ...(flag === 'repo' ? repositoryAt : imageAt)(folder, given, included), folder };
}

function snapshotOf(tree: FolderTree, standIns: StandIns, telling: Telling): Uint8Array {
  tellChoice(tree, telling);
  // Hidden pages go first: a value that only they repeat is still a secret.
  const published = publishedFiles(tree.files, (path, why) => tellLeftOut(telling, path, why));
  const { files } = publicFiles({ ...tree, files: published }, standIns, telling);
  if (files.length === 0) throw new Error('it has no files');
  return writeSnapshot({ branch: tree.branch, omitted: tree.omitted, files });
}

/** The repository and the folder of each valid `--repo`. */
export const checkoutsOf = ({ repo = [] }: SnapshotOptions, base = process.env['INIT_CWD'] ?? '') =>
  repo.map((value) => {
    const [, name, path = ''] = NAMED_FOLDER.exec(value)!;
    const top = resolve(base, path);
    return { repository: nameOf(top, name), top };
  });

function nameOf(folder: string, given: string | undefined): string {
  const url = given ?? (isCheckout(folder) ? originOf(folder) : '');
  const name = repositoryName(/^[\w-]+\/[^/]+$/.test(url) ? `github.com/${url}` : url);
  if (name === undefined) throw new Error('name the repository, as in OWNER/NAME=FOLDER');
  return name;
}

function repositoryAt(folder: string, given: string | undefined, included: Included) {
  const name = nameOf(folder, given);
  const read = isCheckout(folder) ? lastCommit : workingTree;
  const tree = included.from(folder, (include) => read(folder, include));
  return { source: 'repository', name, branch: tree.branch, tree } as const;
}

function imageAt(folder: string, given: string | undefined, included: Included) {
  const reference = parseReference(given ?? '');
  if (isReferenceError(reference) || reference.digest !== undefined)
    throw new Error('name the image, as in owner/app:1.0=FOLDER');
  const tree = included.from(folder, (include) => buildContext(folder, include));
  if (tree.needed.includes('Dockerfile'))
    throw new Error(
      `git ignores its Dockerfile. To add it, use ${included.optionFor(folder, 'Dockerfile')}`,
    );
  if (!tree.files.some(({ path }) => path === 'Dockerfile'))
    throw new Error('its folder has no Dockerfile');
  return { source: 'image', name: familiarString(reference), branch: '', tree } as const;
}

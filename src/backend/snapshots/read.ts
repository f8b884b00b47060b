/** The snapshots that `--repo` and `--image` make of folders on this computer, in every command. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  familiarString,
  isReferenceError,
  parseReference,
  repositoryName,
  writeSnapshot,
} from '../../api';
import type { SnapshotOptions, SourceSnapshot } from '../../host/node/snapshots';
import { StandIns, withoutSecrets } from '../../labs/folders';
import { publishedFiles } from '../../labs/import';
import { lastCommit, LINK_MODE, workingTree, type FolderTree } from './folder-tree';
import { isCheckout, originOf } from './git';

const NAMED_FOLDER = /^(?:([^=]*)=)?([^]*)$/;

type Tell = (line: string) => void;

/**
 * Throws an Error with a message for the user. `base` defaults to the folder in which the user typed the command,
 * which `npm run` passes in INIT_CWD. `tell` gets a line for each file that is left out or changed.
 */
export function readSnapshots(
  options: SnapshotOptions,
  base = process.env['INIT_CWD'] ?? '',
  tell: Tell = () => {},
) {
  const all = new Map<string, SourceSnapshot>();
  const standIns = new StandIns();
  for (const flag of ['repo', 'image'] as const)
    for (const value of options[flag] ?? [])
      try {
        const [, given, path = ''] = NAMED_FOLDER.exec(value)!;
        const folder = resolve(base, path);
        if (path === '' || !statSync(folder, { throwIfNoEntry: false })?.isDirectory())
          throw new Error(`"${path}" is not a folder`);
        const { source, name, branch, tree } = (flag === 'repo' ? repositoryAt : imageAt)(
          folder,
          given,
        );
        const key = `${flag} ${name.toLowerCase()} ${branch}`;
        if (all.has(key)) throw new Error(`${name} is given twice`);
        all.set(key, { source, name, branch, snapshot: snapshotOf(tree, name, standIns, tell) });
      } catch (error) {
        throw new Error(`--${flag} ${value}: ${(error as Error).message}`);
      }
  return [...all.values()];
}

function snapshotOf(tree: FolderTree, name: string, standIns: StandIns, tell: Tell): Uint8Array {
  const leave = (file: string, why: string) => tell(`Left ${file} out of ${name}: ${why}.`);
  for (const path of tree.omitted)
    leave(path, path === 'submodules' ? 'they are other repositories' : 'it is generated');
  for (const path of tree.ignored) leave(path, 'git ignores it');
  // Hidden pages go first: a value that only they repeat is still a secret.
  const published = publishedFiles(tree.files, leave);
  const safe = withoutSecrets(
    published.filter(({ mode }) => mode !== LINK_MODE),
    { standIns },
  );
  for (const path of safe.keys) leave(path, 'it is a private key');
  for (const path of safe.archives) leave(path, 'it contains secrets or ignored files');
  for (const path of safe.changed)
    tell(`Replaced the secrets in ${path} of ${name} with stand-ins.`);
  const kept = new Map(safe.files.map((file) => [file.path, file]));
  const files = published.flatMap((file) =>
    file.mode === LINK_MODE ? file : (kept.get(file.path) ?? []),
  );
  if (files.length === 0) throw new Error('it has no files');
  return writeSnapshot({ ...tree, files });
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

function repositoryAt(folder: string, given: string | undefined) {
  const name = nameOf(folder, given);
  const tree = isCheckout(folder) ? lastCommit(folder) : workingTree(folder);
  return { source: 'repository', name, branch: tree.branch, tree } as const;
}

function imageAt(folder: string, given = '') {
  const reference = parseReference(given);
  if (isReferenceError(reference) || reference.digest !== undefined)
    throw new Error('name the image, as in owner/app:1.0=FOLDER');
  const tree = workingTree(folder);
  if (!tree.files.some(({ path }) => path === 'Dockerfile'))
    throw new Error('its folder has no Dockerfile');
  return { source: 'image', name: familiarString(reference), branch: '', tree } as const;
}

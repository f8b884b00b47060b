/** A folder's files without their secrets, and the lines that tell the user what is missing. */
import { withoutSecrets, type FolderFile, type StandIns } from '../../labs/folders/index.ts';
import { LINK_MODE, type FolderTree } from './folder-tree.ts';

export interface Telling {
  /** The name of the image or repository, if the messages need it. */
  readonly name?: string;
  readonly tell: (line: string) => void;
  readonly optionFor: (path: string) => string;
}

export const tellLeftOut = ({ name, tell }: Telling, path: string, why: string): void =>
  tell(`Left ${path} out${name ? ` of ${name}` : ''}: ${why}.`);

export function tellChoice(tree: FolderTree, telling: Telling): void {
  const leave = (path: string, why: string) => tellLeftOut(telling, path, why);
  for (const path of tree.omitted)
    leave(path, path === 'submodules' ? 'they are other repositories' : 'it is generated');
  for (const path of tree.teacherOnly) leave(path, 'it is only for the teacher');
  for (const path of tree.outside) leave(path, "it isn't in the build context");
  for (const path of tree.ignored) if (!tree.needed.includes(path)) leave(path, 'git ignores it');
  for (const path of tree.needed)
    leave(
      path,
      `git ignores it, but the project needs it. To add it, use ${telling.optionFor(path)}`,
    );
}

/** `others` get stand-ins together with the tree's files, but the messages don't name them. */
export function publicFiles(
  tree: FolderTree,
  standIns: StandIns,
  telling: Telling,
  others: readonly FolderFile[] = [],
) {
  const { name, tell, optionFor } = telling;
  const regular = tree.files.filter(({ mode }) => mode !== LINK_MODE);
  const { added, beside } = tree;
  const safe = withoutSecrets([...regular, ...others], { standIns, added, beside });
  const leave = (path: string, why: string) =>
    tellLeftOut(telling, path, `${why}. To add it, use ${optionFor(path)}`);
  for (const path of safe.keys) leave(path, 'it is a private key');
  for (const path of safe.archives) leave(path, 'it contains secrets or ignored files');
  for (const { path, variables } of safe.replaced) {
    if (others.some((other) => other.path === path)) continue;
    const place = `${variables.join(', ') || 'text'} in ${path}${name ? ` of ${name}` : ''}`;
    tell(`Replaced ${place} with stand-ins. To add the real file, use ${optionFor(path)}.`);
  }
  const kept = new Map(safe.files.map(({ path, data }) => [path, data]));
  const files = tree.files.flatMap((file) => {
    const data = file.mode === LINK_MODE ? file.data : kept.get(file.path);
    return data ? { ...file, data } : [];
  });
  return { files, others: others.map(({ path }) => kept.get(path)) };
}

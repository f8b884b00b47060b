/** Discovery of the projects in a folder of checkouts. */
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';

export interface Project {
  /** The project's folder, relative to the folder of checkouts. */
  readonly name: string;
  readonly isCompose: boolean;
  /** The project's files, or the whole repository's if it refers to `../`, relative to the folder of checkouts. */
  readonly files: readonly string[];
}

function filesUnder(path: string): string[] {
  if (!lstatSync(path).isDirectory()) return [path];
  const names = readdirSync(path).filter((name) => name !== '.git' && name !== 'node_modules');
  return names.sort().flatMap((name) => filesUnder(join(path, name)));
}

/**
 * Returns each folder with a Compose file. In a repository that has none, returns each folder with a Dockerfile.
 */
export function findProjects(root: string, repository: string): Project[] {
  const checkout = join(root, repository);
  const all = filesUnder(checkout);
  const composeFiles = all.filter((file) => /^(docker-)?compose\.ya?ml$/.test(basename(file)));
  const isCompose = composeFiles.length > 0;
  const found = isCompose ? composeFiles : all.filter((file) => basename(file) === 'Dockerfile');
  return [...new Map(found.map((file) => [dirname(file), file]))].map(([folder, file]) => {
    const files = readFileSync(file, 'utf8').includes('../') ? all : filesUnder(folder);
    const name = relative(root, folder);
    return { name, isCompose, files: files.map((path) => relative(root, path)) };
  });
}

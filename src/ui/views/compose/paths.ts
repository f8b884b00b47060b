/** Paths of a project's files as its reader knows them. */

/** "compose.yaml", "db/schema.sql"; what is not in the folder keeps its whole path. */
export function shortPath(path: string, folder: string): string {
  return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : path;
}

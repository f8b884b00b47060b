/** File paths in a Compose project. */

/** The path relative to the project's folder, such as "db/schema.sql". Other paths stay absolute. */
export function shortPath(path: string, folder: string): string {
  return path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : path;
}

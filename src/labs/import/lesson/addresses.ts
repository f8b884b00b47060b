/** Paths between a lesson's files. They are relative to the lesson's folder. */
import { plainPath } from '../../format/paths.ts';

/** In the order in which a folder's address tries them. */
export const INDEX_PAGES = ['README.md', 'readme.md', 'index.md', '_index.md', 'index.mdx'];

export const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1);
export const nameOf = (file: string): string => file.slice(folderOf(file).length);
export const isIndex = (file: string): boolean => /^(_?index|readme)\.\w+$/i.test(nameOf(file));
export const isOutside = (path: string): boolean => /^\.\.(\/|$)/.test(path);

function decoded(address: string): string {
  try {
    return decodeURIComponent(address);
  } catch {
    return address;
  }
}

/** The path that an address names. A leading slash means the lesson's folder. */
export function pathFrom(folder: string, address: string): string {
  const path = decoded(address.trim());
  return plainPath(/^[/\\]/.test(path) ? `.${path}` : `./${folder}${path}`);
}

export const urlOf = (path: string, base: string | URL): URL =>
  new URL(`./${path.split('/').map(encodeURIComponent).join('/')}`, base);

/** The page that a site would serve for a path, which may lack its extension or name a folder. */
export function pageAt(path: string, pages: ReadonlyMap<string, unknown>): string | undefined {
  const bare = path.replace(/\.html$/, '');
  const indexes = INDEX_PAGES.map((name) => plainPath(`${bare}/${name}`));
  return [path, `${bare}.md`, `${bare}.mdx`, ...indexes].find((file) => pages.has(file));
}

/** Whether a link's path may lead to a page of the course, and not to another site or kind of file. */
export const mayBePage = (path: string): boolean =>
  !isOutside(path) && !path.includes(':') && !/\.(?!(?:mdx?|markdown|html)$)[a-z]\w*$/i.test(path);

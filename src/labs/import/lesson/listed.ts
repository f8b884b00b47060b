/**
 * The pages of a course on a web server. A server can't list a folder, so only the navigation finds them.
 * Untranslated: its messages are for lab authors.
 */
import { isMarkdown } from '../../format/paths.ts';
import { INDEX_PAGES, mayBePage, nameOf } from './addresses.ts';
import { FOLDER_NAVS, folderListing, isSummary, NAV_FILES, siteListing } from './order.ts';
import { hasLabSyntax } from './pages.ts';

/** Resolves to undefined if there is no such file. */
type Read = (path: string) => Promise<string | undefined>;

export interface Listing {
  /** The pages and the navigation files. */
  readonly files: Map<string, string>;
  readonly pages: readonly string[];
  /** Whether the site also shows pages that nothing names. */
  readonly isPartial: boolean;
}

const PATHS_MAX = 100;
/** A repository keeps its book in one of these folders. */
const BOOKS = ['docs/SUMMARY.md', 'docs/_sidebar.md', 'src/SUMMARY.md'];

/**
 * `through`: `nav` follows only navigation files, `index` also the folder's index page, and `book` also looks
 * for a summary in the usual subfolders.
 */
export async function readListed(read: Read, through: 'nav' | 'index' | 'book'): Promise<Listing> {
  const listed = new Listed(read);
  const { files } = listed;
  await listed.takeAll([...NAV_FILES, ...(through === 'book' ? BOOKS : [])]);
  const { paths, folder } = siteListing(files);
  if (paths.length > 0) await listed.follow(paths, false);
  else if (files.size > 0 || through !== 'nav') await listed.takeFolder(folder ?? '', true);
  const pages = [...files.keys()].filter((name) => isMarkdown(name) && !isSummary(name));
  // MkDocs and Hugo show every page of a folder.
  const showsAll = folder !== undefined || files.has('_index.md');
  return { files, pages, isPartial: listed.hasRest || (showsAll && pages.length < 2) };
}

class Listed {
  private readonly read: Read;
  readonly files = new Map<string, string>();
  /** Whether a `.pages` file has `...`, which means all other pages. */
  hasRest = false;
  private readonly followed = new Set<string>();

  constructor(read: Read) {
    this.read = read;
  }

  async takeAll(paths: readonly string[]): Promise<void> {
    await Promise.all(paths.map((path) => this.take(path)));
  }

  /** `isDeep`: each folder has its own list of pages. */
  async follow(paths: readonly string[], isDeep: boolean): Promise<void> {
    this.hasRest ||= paths.some((path) => nameOf(path).startsWith('...'));
    const fresh = [...new Set(paths)].filter(
      (path) => mayBePage(path) && !nameOf(path).startsWith('...') && !this.followed.has(path),
    );
    for (const path of fresh) this.followed.add(path);
    if (this.followed.size > PATHS_MAX) throw new Error(`it lists more than ${PATHS_MAX} pages`);
    await Promise.all(fresh.map((path) => this.takePath(path, isDeep)));
  }

  async takeFolder(folder: string, isDeep: boolean): Promise<void> {
    const [index] = await Promise.all([
      this.takeFirst(INDEX_PAGES.map((name) => folder + name)),
      isDeep && this.takeAll(FOLDER_NAVS.map((name) => folder + name)),
    ]);
    if (isDeep) await this.follow(folderListing(folder, index, this.files), true);
  }

  private async takePath(path: string, isDeep: boolean): Promise<void> {
    if (isMarkdown(path)) return void (await this.take(path));
    const bare = path.replace(/\.html$|\/$|^\.$/, '');
    if (bare === '') return this.takeFolder('', false);
    if (!(await this.take(`${bare}.md`))) await this.takeFolder(`${bare}/`, isDeep);
  }

  private async takeFirst(paths: readonly string[]): Promise<string | undefined> {
    for (const path of paths) if (await this.take(path)) return path;
    return undefined;
  }

  /** A lab that was written for Drydock isn't a page of a course. */
  private async take(path: string): Promise<boolean> {
    const text = await this.read(path);
    if (text === undefined || hasLabSyntax(text)) return false;
    this.files.set(path, text);
    return true;
  }
}

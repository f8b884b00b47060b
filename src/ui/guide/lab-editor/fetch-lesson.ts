/**
 * Fetches a Markdown lesson with the rest of its course, all from the server that its address names.
 * Untranslated: its messages become part of the lesson.
 */
import {
  CATEGORY_FILES,
  filesWanted,
  hiddenPages,
  importLab,
  INDEX_PAGES,
  isIndex,
  isLesson,
  isMarkdown,
  isPicture,
  LessonFiles,
  NAV_FILES,
  publishedPages,
  readListed,
  urlOf,
  type LessonHome,
  type Served,
} from '../../../labs/import/index.ts';
import { LAB_FILE, readCollection, Wanted, type LabFiles } from '../../../labs/texts.ts';
import { fetchText, RAW_GISTS } from './fetch-file.ts';
import { decodedPath, homeOnGitHub } from './lesson-home.ts';

const INCLUDES_MAX = 40;
/** `mkdocs.yml` is two folders above `docs/lab-1/README.md`. */
const LEVELS_MAX = 2;
/** The configurations that can hide a page that an index page links to. Each costs a request. */
const CONFIGS = /^(docs\/)?(_config\.yml|\.vitepress\/config\.\w+)$/;
const OTHER_PAGES = "the course's other pages";
const UNLISTED = `${OTHER_PAGES}, which no navigation names. To get them, drop its folder onto the page`;

/** A lesson's files under their own names, which verdicts cite. */
export class FetchedLesson extends LessonFiles {
  readonly home: LessonHome | undefined;
  readonly served: Served;

  constructor(files: LabFiles, home: LessonHome | undefined, served: Served) {
    super(files);
    this.home = home;
    this.served = served;
  }
}

interface Page {
  readonly name: string;
  readonly text: string;
}

/** Undefined if the text isn't a lesson. A `lab.md` may have other files next to it. */
export async function fetchPageLesson(place: URL, text: string): Promise<LabFiles | undefined> {
  const page = lessonPage(place, text);
  // A lesson may start with a table of contents, but a list of labs has no commands.
  if (!page || isList(page)) return undefined;
  return new Site(new URL('.', place), page).lesson(false);
}

/** Undefined if the folder has neither an index page nor a course. */
export async function fetchFolderLesson(folder: URL): Promise<LabFiles | undefined> {
  // GitHub also shows a repository's README from these folders.
  const elsewhere = folder.pathname.endsWith('/HEAD/')
    ? ['.github/README.md', 'docs/README.md']
    : [];
  for (const name of [...INDEX_PAGES, ...elsewhere]) {
    const place = new URL(name, folder);
    const text = await fetchText(place, true);
    if (text === undefined) continue;
    const page = lessonPage(place, text);
    return page ? new Site(new URL('.', place), page).lesson(true) : new Map([[LAB_FILE, text]]);
  }
  return new Site(folder, undefined).lesson(true);
}

function lessonPage({ pathname }: URL, text: string): Page | undefined {
  const name = decodedPath(pathname.slice(pathname.lastIndexOf('/') + 1));
  const isOne = name !== LAB_FILE && isMarkdown(name) && isLesson(new Map([[name, text]]));
  return isOne ? { name, text } : undefined;
}

const isList = ({ name, text }: Page): boolean =>
  readCollection(text) !== undefined && !importLab(new Map([[name, text]]));

async function published(listed: LabFiles, read: (path: string) => Promise<string | undefined>) {
  const texts = new Wanted(listed);
  const choose = () => publishedPages(listed, (path) => texts.get(path)).files;
  const chosen = choose();
  if (NAV_FILES.some((name) => listed.has(name))) return chosen;
  const configs = [...texts.wanted].filter((path) => CONFIGS.test(path));
  for (const [i, text] of (await Promise.all(configs.map(read))).entries())
    if (text !== undefined) texts.set(configs[i]!, text);
  return choose();
}

class Site {
  private readonly folder: URL;
  private readonly page: Page | undefined;
  private readonly texts = new Map<string, Promise<string | undefined>>();
  private lacks: string | undefined;

  constructor(folder: URL, page: Page | undefined) {
    this.folder = folder;
    this.page = page;
    if (page) this.texts.set(urlOf(page.name, folder).href, Promise.resolve(page.text));
  }

  /** `isFolder`: the address named the folder, so its course need not list the index page. */
  async lesson(isFolder: boolean): Promise<FetchedLesson | undefined> {
    const { folder, page } = this;
    const home = await homeOnGitHub(folder, this.read);
    try {
      const course = folder.hostname !== RAW_GISTS && (await this.course(home, isFolder));
      if (course) return course;
    } catch (error) {
      if (!page) throw error;
      this.lacks = `${OTHER_PAGES} (${(error as Error).message})`;
    }
    if (!page) return undefined;
    const only = new LessonFiles(new Map([[page.name, page.text]]));
    if (isFolder && hiddenPages([page.name], (path) => only.get(path)).size > 0) return undefined;
    const files = await this.withIncludes(only, folder);
    return new FetchedLesson(files, home, { base: folder.href, lacks: this.lacks });
  }

  /** The outermost course that has the page. */
  private async course(home: LessonHome | undefined, isFolder: boolean) {
    const { folder, page } = this;
    // Above a repository's top are its other branches.
    const names = (home?.folder ?? decodedPath(folder.pathname)).split('/').filter(Boolean);
    for (let up = Math.min(names.length, LEVELS_MAX); up >= 0; up--) {
      const base = new URL(`./${'../'.repeat(up)}`, folder);
      const outer = names.slice(0, names.length - up);
      const inner = names.slice(names.length - up);
      const isListed = up === 0 || (up === 1 && isIndex(page?.name ?? ''));
      const read = (path: string) => this.read(urlOf(path, base));
      const listing = await readListed(
        read,
        up === 0 && isFolder ? 'book' : isListed ? 'index' : 'nav',
      );
      const { isPartial } = listing;
      const files = await published(listing.files, read);
      const pages = listing.pages.filter((file) => files.has(file));
      const own = [...inner, isFolder ? '' : page!.name].join('/');
      if (isPartial) this.lacks = UNLISTED;
      if (pages.length < 2 || !isLesson(files) || !pages.some((file) => file.startsWith(own)))
        continue;
      const served = { base: base.href, page: own, lacks: isPartial ? UNLISTED : undefined };
      const all = await this.withIncludes(files, base);
      // A course that is too long, or has a broken page, must not take this page with it.
      importLab(all);
      return new FetchedLesson(all, home && { ...home, folder: outer.join('/') }, served);
    }
    return undefined;
  }

  private async withIncludes(files: LessonFiles, base: URL): Promise<LabFiles> {
    let requests = 0;
    for (const path of filesWanted(files)) {
      // The page loads pictures when it shows them.
      const isKnown =
        isPicture(path) || [...NAV_FILES, ...CATEGORY_FILES].includes(path.replace(/.*\//, ''));
      if (isKnown || ++requests > INCLUDES_MAX) continue;
      const included = await this.read(urlOf(path, base));
      if (included !== undefined) files.set(path, included);
    }
    return files;
  }

  private readonly read = (address: URL): Promise<string | undefined> => {
    if (!this.texts.has(address.href)) this.texts.set(address.href, fetchText(address, true));
    return this.texts.get(address.href)!;
  };
}

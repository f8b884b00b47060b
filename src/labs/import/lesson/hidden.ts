/**
 * The pages of a course that its own site generator doesn't publish. They may hold the answers.
 * Untranslated: its messages are for lab authors.
 */
import { isMarkdown } from '../../format/paths.ts';
import { isPost } from '../posts.ts';
import { folderOf, isIndex, nameOf } from './addresses.ts';
import { textWithoutTemplateComments } from './comments.ts';
import {
  bookOf,
  siteOf,
  whyPartial,
  whyPostWaits,
  type Site,
  type SitePage,
} from './generators.ts';
import { withFolders } from './globs.ts';
import { whyHugoHides, whyNotBuilt } from './hugo.ts';
import { isSummary, summaryEntries } from './order.ts';
import { hasLabSyntax } from './pages.ts';
import { includedBy } from './references.ts';
import { flagOf, frontMatterIn, orgSettingsIn, type Settings } from './settings.ts';

/** The reason for a file that isn't part of its site, such as the README beside `docs`. */
export const NOT_IN_SITE = "it is outside the site's folder of pages";
/** The documents that any repository has. */
export const STANDARD_FILE = /^(readme|changelog|code_of_conduct|contributing|license|security)\./i;

/** A lesson whose pages have been chosen. Files that are added later are only included or shown by them. */
export class LessonFiles extends Map<string, string> {
  readonly pages: ReadonlySet<string>;

  constructor(files: ReadonlyMap<string, string>) {
    super(files);
    this.pages = files instanceof LessonFiles ? files.pages : new Set(files.keys());
  }
}

type Read = (path: string) => string | undefined;

/**
 * The reason why each hidden page is hidden. `top` is the folder that the user named, with its slash. Paths
 * start above it if `read` can reach the configuration there.
 */
export function hiddenPages(
  files: readonly string[],
  read: Read,
  top = '',
  isPage = isMarkdown,
): Map<string, string> {
  const pages = files.filter((file) => isPage(file) && !isSummary(file));
  const sites = new Sites(pages, read, top);
  const hidden = new Map<string, string>();
  for (const file of pages) {
    const why = sites.whyHidden(file);
    if (why !== undefined) hidden.set(file, why);
  }
  const isNamed = (part: string) => {
    const others = [...files.filter(isMarkdown), 'mkdocs.yml', `${folderOf(part)}SUMMARY.md`];
    const names = (file: string) =>
      textWithoutTemplateComments(read(file) ?? '').includes(nameOf(part));
    return (
      isIndex(part) || others.some((file) => file !== part && !hidden.has(file) && names(file))
    );
  };
  // The loop also visits the pages that it adds.
  for (const [file, why] of hidden)
    for (const part of why === NOT_IN_SITE ? [] : includedBy(file, read(file) ?? ''))
      if (pages.includes(part) && !hidden.has(part) && !isNamed(part))
        hidden.set(part, `only ${nameOf(file)} includes it`);
  return hidden;
}

/** A lesson without its hidden pages. A single page is never hidden, because it was named for its own sake. */
export function publishedPages(
  files: ReadonlyMap<string, string>,
  read: Read = (path) => files.get(path),
): { files: LessonFiles; hidden: ReadonlyMap<string, string> } {
  const names = [...files.keys()].filter(isMarkdown);
  const hidden = hiddenPages(names.length > 1 ? names : [], read);
  return {
    files: new LessonFiles(new Map([...files].filter(([name]) => !hidden.has(name)))),
    hidden,
  };
}

/** Whether an author would want to know that a file is left out. Nobody takes the others for pages. */
export const isMissed = (file: string, why: string): boolean =>
  why !== NOT_IN_SITE || !STANDARD_FILE.test(nameOf(file));

function cached<T>(make: (key: string) => T): (key: string) => T {
  const made = new Map<string, T>();
  return (key) => (made.has(key) ? made : made.set(key, make(key))).get(key)!;
}

class Sites {
  private readonly pages: readonly string[];
  private readonly read: Read;
  private readonly top: string;
  private readonly isLikeDocusaurus: boolean;
  /** The index pages in other formats, by the name that they would have in Markdown. */
  private readonly indexes: ReadonlyMap<string, string>;

  constructor(pages: readonly string[], read: Read, top: string) {
    this.pages = pages;
    this.read = read;
    this.top = top;
    const indexes = pages.filter((file) => /(^|\/)_?index\.\w+$/.test(file) && !isMarkdown(file));
    this.indexes = new Map(indexes.map((file) => [file.replace(/\w+$/, 'md'), file]));
    this.isLikeDocusaurus = pages.some(
      (file) =>
        file.endsWith('.mdx') ||
        this.headOf(file)?.has('sidebar_position') ||
        this.hasCategory(folderOf(file)),
    );
  }

  whyHidden(file: string): string | undefined {
    const text = this.read(file) ?? '';
    // A lab that was written for Drydock isn't a page of the site around it.
    if (hasLabSyntax(text) && !isPost(text)) return whyMarked(this.pageIn(this.top, file));
    const folders = ['', ...withFolders(file).slice(0, -1)].toReversed();
    if (!isMarkdown(file)) return this.whyOtherFormatHidden(file, folders);
    for (const siteIn of [this.configured, this.summarized])
      for (const folder of folders) {
        const site = siteIn(folder);
        if (!site) continue;
        const source = folder + site.source;
        if (file.startsWith(source)) return site.hides(this.pageIn(source, file));
        if (site.isWhole && folder.startsWith(this.top)) return NOT_IN_SITE;
      }
    return this.guess(file, folders);
  }

  /** Outside Hugo's folder of pages, such a file is code unless it has front matter. */
  private whyOtherFormatHidden(file: string, folders: readonly string[]): string | undefined {
    for (const folder of folders) {
      const site = this.configured(folder);
      if (site?.takesAnyFormat && file.startsWith(folder + site.source))
        return site.hides(this.pageIn(folder + site.source, file));
    }
    const isPage = this.headOf(file)?.size && !/(^|\/)(_includes|archetypes)\//.test(file);
    return isPage ? this.guess(file, folders) : undefined;
  }

  /** Without a configuration, every generator's marks count, and the files show whose other rules do. */
  private guess(file: string, folders: readonly string[]): string | undefined {
    const page = this.pageIn(this.top, file);
    const section = folders.findLast((folder) => this.headOf(`${folder}_index.md`));
    if (section === undefined && !/^\s*(\+\+\+|\{\s*")/.test(page.text))
      return whyMarked(page) ?? (this.isLikeDocusaurus ? whyPartial(page) : undefined);
    const content = folders.find((folder) => /(^|\/)content\/$/.test(folder));
    const source = content ?? (section && this.top.startsWith(section) ? section : this.top);
    const { path, heads, text } = this.pageIn(section === '' ? '' : source, file);
    return whyHugoHides(path, heads, undefined, text);
  }

  private pageIn(source: string, file: string): SitePage {
    const heads = (path: string) => this.headOf(source + path);
    const path = file.slice(source.length);
    return { path, text: this.read(file) ?? '', head: heads(path) ?? new Map(), heads };
  }

  private readonly headOf: (file: string) => Settings | undefined = cached(
    (file): Settings | undefined => {
      const text = this.read(file);
      if (text !== undefined)
        return /\.org$/i.test(file) ? orgSettingsIn(text) : frontMatterIn(text);
      // Without front matter, an `index.html` is more likely a lesson's example than a bundle.
      const head = this.indexes.has(file) ? this.headOf(this.indexes.get(file)!) : undefined;
      return head?.size ? head : undefined;
    },
  );

  private readonly hasCategory = cached(
    (folder) => this.read(`${folder}_category_.json`) !== undefined,
  );

  private readonly configured = cached((folder) =>
    siteOf(
      (path) => this.read(folder + path),
      this.pages.flatMap((file) => (file.startsWith(folder) ? file.slice(folder.length) : [])),
    ),
  );

  /** A page of prose can have a summary's name too. */
  private readonly summarized = cached((folder): Site | undefined => {
    const text = this.read(`${folder}SUMMARY.md`) ?? '';
    const links = summaryEntries('SUMMARY.md', text).length;
    const lines = text.replace(/<!--[^]*?(?:-->|$)/g, '').match(/^[ \t]*[^\s#]/gm)?.length ?? 0;
    if (links === 0 || links * 2 < lines) return undefined;
    const book = bookOf(text, '', ['README.md']);
    const hides = (page: SitePage) => book.hides(page) ?? whyMarked(page);
    // A folder that the book doesn't reach into was named for its own sake.
    const isReached = (file: string) => !book.hides(this.pageIn(folder, file));
    const own = this.pages.filter((file) => file.startsWith(folder));
    return folder.startsWith(this.top) || own.some(isReached) ? { ...book, hides } : undefined;
  });
}

function whyMarked(page: SitePage): string | undefined {
  const folder = /(?:^|\/)(_drafts|_includes)\//.exec(page.path)?.[1];
  if (folder) return `it is in ${folder}`;
  if (flagOf(page.head.get('published')) === false) return 'it has published: false';
  return whyNotBuilt(page.head, new Map(), false) ?? whyPostWaits(page);
}

/**
 * The order and chapters of a course's pages, as its site has them.
 * Untranslated: its messages are for lab authors.
 */
import { isMap, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';
import { folderOf, isIndex, mayBePage, nameOf, pageAt, pathFrom } from './addresses.ts';
import { pageOf, type Page } from './pages.ts';
import { readSettings, textsOf } from './settings.ts';

/** A page's entry in the course's contents. */
export interface Entry {
  readonly file: string;
  /** The title that the navigation gives it. */
  readonly title?: string | undefined;
  /** The chapters around it, outermost first. Each is a title, or the file of the page that opens it. */
  readonly chapters: readonly string[];
}

type Files = ReadonlyMap<string, string>;
type Pages = ReadonlyMap<string, Page>;

const MKDOCS = ['mkdocs.yml', 'mkdocs.yaml'];
/** GitBook and mdBook, and docsify. */
const SUMMARIES = ['SUMMARY.md', '_sidebar.md'];
/** The files of MkDocs's awesome-pages and awesome-nav plugins. */
export const FOLDER_NAVS = ['.pages', '.nav.yml'];
/** Docusaurus's settings of a chapter. */
export const CATEGORY_FILES = ['_category_.json', '_category_.yml', '_category_.yaml'];
/** The files that make their folder one course. */
export const NAV_FILES = [...MKDOCS, ...SUMMARIES, ...FOLDER_NAVS];
export const isSummary = (file: string): boolean => SUMMARIES.includes(nameOf(file));

const DEPTH_MAX = 8;
const LAST = Number.MAX_SAFE_INTEGER;

/** Pages that the navigation leaves out come last, except READMEs, which are then the repository's own. */
export function contentsOf(pages: Pages, files: Files): { title?: string; entries: Entry[] } {
  if (pages.size === 1) return { entries: [...pages.keys()].map(atTop) };
  const { site, named } = siteNavOf(files);
  const listed = new Map<string, Entry>();
  const all = inFolder('', [], pages, files);
  for (const entry of named) {
    const file = pageAt(entry.file, pages);
    const below = entry.file.replace(/\/?$/, '/');
    const own = file ? [{ ...entry, file }] : all.filter((each) => each.file.startsWith(below));
    for (const each of own) if (!listed.has(each.file)) listed.set(each.file, each);
  }
  const isOutside = (file: string) => listed.size > 0 || !file.startsWith(site?.folder ?? '');
  const others = all.filter(
    ({ file }) => !listed.has(file) && !(/^readme\./i.test(nameOf(file)) && isOutside(file)),
  );
  const entries = [...listed.values(), ...(others.length + listed.size > 0 ? others : all)];
  return { ...(site?.title && { title: site.title }), entries: withoutCommonChapters(entries) };
}

function siteNavOf(files: Files) {
  const site = mkdocsSite(files);
  return { site, named: site?.nav.length ? site.nav : summaryOf(files) };
}

function folderNavOf(folder: string, files: Files) {
  const settings = FOLDER_NAVS.map((name) => yamlOf(folder + name, files)).find(Boolean);
  const nav = navOf(settings?.get('nav', true) ?? settings?.get('arrange', true), folder);
  return { title: scalarOf(settings?.get('title', true)), nav };
}

function categoryOf(folder: string, files: Files) {
  const texts = folder === '' ? [] : CATEGORY_FILES.map((name) => files.get(folder + name));
  const settings = readSettings(texts.find(Boolean) ?? '', false);
  const position = Number(settings.get('position') ?? Number.NaN);
  const [label] = textsOf(settings.get('label'));
  return { label, position: Number.isFinite(position) ? position : undefined };
}

/** The paths that a site's navigation names, and the folder of a MkDocs site's pages. */
export function siteListing(files: Files): { paths: string[]; folder: string | undefined } {
  const { site, named } = siteNavOf(files);
  return { paths: named.map(({ file }) => file), folder: site?.folder };
}

/** The paths in a folder that its navigation file names, or else its index page. One link is a reference. */
export function folderListing(folder: string, index: string | undefined, files: Files): string[] {
  const isInside = (path: string) => path.startsWith(folder) && path !== index;
  const named = folderNavOf(folder, files).nav.map(({ file }) => file);
  if (named.length > 0 || index === undefined) return named.filter(isInside);
  const page = pageOf(index, files.get(index)!.replace(/\r\n?/g, '\n'));
  const linked = new Set(linksIn(page).filter((path) => isInside(path) && mayBePage(path)));
  return linked.size > 1 ? [...linked] : [];
}

const atTop = (file: string): Entry => ({ file, chapters: [] });

/** A folder that holds the whole course, such as `docs`, isn't a chapter. */
function withoutCommonChapters(entries: Entry[]): Entry[] {
  const [first] = entries.at(-1)!.chapters;
  if (!entries.every(({ file, chapters }) => first && (chapters[0] ?? file) === first))
    return entries;
  return withoutCommonChapters(
    entries.map((entry) => ({ ...entry, chapters: entry.chapters.slice(1) })),
  );
}

/** Reads nodes instead of values, because MkDocs allows Python's tags, and an alias can contain itself. */
function yamlOf(file: string, files: Files) {
  const text = files.get(file);
  if (text === undefined) return undefined;
  const lineCounter = new LineCounter();
  const options = { lineCounter, uniqueKeys: false, prettyErrors: false };
  const document = parseDocument(text.replace(/\r\n?/g, '\n'), options);
  const [error] = document.errors;
  if (error) throw new Error(`${file}:${lineCounter.linePos(error.pos[0]).line}: ${error.message}`);
  return isMap(document.contents) ? document.contents : undefined;
}

const scalarOf = (node: unknown): string | undefined =>
  isScalar(node) ? String(node.value) : undefined;

function navOf(node: unknown, folder: string, chapters: readonly string[] = []): Entry[] {
  if (!isSeq(node) || chapters.length > DEPTH_MAX) return [];
  return node.items.flatMap((item) => {
    const { key, value } = (isMap(item) && item.items[0]) || { key: undefined, value: item };
    const title = scalarOf(key);
    const path = scalarOf(value);
    if (path === undefined) return navOf(value, folder, [...chapters, title ?? '']);
    return { file: pathFrom(folder, path), title, chapters };
  });
}

/** The course is the site's folder, or its `docs`. */
function mkdocsSite(files: Files) {
  for (const file of [...MKDOCS, ...MKDOCS.map((name) => `../${name}`)]) {
    const settings = yamlOf(file, files);
    if (!settings) continue;
    const docs = scalarOf(settings.get('docs_dir', true)) ?? 'docs';
    const folder = file.startsWith('../') ? '' : folderOf(pathFrom('', `${docs}/_`));
    const nav = navOf(settings.get('nav', true) ?? settings.get('pages', true), folder);
    return { title: scalarOf(settings.get('site_name', true)), folder, nav };
  }
  return undefined;
}

const LINK = /\[([^[\]]*)\]\(<?([^()<>#]*)[^()]*\)/;
const ITEM = /^(\s*)(?:[-*+]|\d+[.)]) +(.*)/;

/** A summary is a nested list of links. Its headings, after the first, start parts. */
function summaryOf(files: Files): Entry[] {
  const [file] = [...files.keys()].filter(isSummary).toSorted((a, b) => a.length - b.length);
  return file === undefined ? [] : summaryEntries(file, files.get(file)!);
}

export function summaryEntries(file: string, text: string): Entry[] {
  let open: { indent: number; chapter: string }[] = [];
  return text
    .replace(/<!--[^]*?(?:-->|$)/g, '')
    .trim()
    .split(/[\r\n]+/)
    .flatMap((line, i) => {
      const part = /^#+ +(.*)/.exec(line)?.[1];
      if (part !== undefined) open = i === 0 ? [] : [{ indent: -1, chapter: part }];
      const [, spaces = '', item] = ITEM.exec(line) ?? [];
      const [, title, address] = LINK.exec(line) ?? [];
      if (part !== undefined || (item ?? address) === undefined) return [];
      open = open.filter(({ indent }) => indent < spaces.length).slice(0, DEPTH_MAX);
      const chapters = open.map(({ chapter }) => chapter);
      const path = address ? pathFrom(folderOf(file), address) : undefined;
      open.push({ indent: spaces.length, chapter: path ?? title ?? item! });
      return path === undefined ? [] : { file: path, title, chapters };
    });
}

/** A folder's index page, and then its pages and subfolders. `folder` ends with a slash, unless it is empty. */
function inFolder(folder: string, outer: readonly string[], pages: Pages, files: Files): Entry[] {
  const index = indexOf(folder, pages);
  const { title, nav } = folderNavOf(folder, files);
  const name =
    title ?? categoryOf(folder, files).label ?? index?.file ?? nameOf(folder.slice(0, -1));
  const chapters = folder === '' ? outer : [...outer, name];
  const childOf = (path: string) =>
    path.startsWith(folder) ? /^[^/]*\/?/.exec(path.slice(folder.length))![0] : '';
  const children = [...new Set([...pages.keys()].map(childOf))].filter(
    (child) => child !== '' && folder + child !== index?.file,
  );
  const named = nav.map(({ file }) => childOf(file));
  const linked = linksIn(index).map((path) => childOf(pageAt(path, pages) ?? ''));
  // A few links are references, not a table of contents.
  const isContents =
    children.filter((child) => linked.includes(child)).length * 2 > children.length;
  const ranked = children.map((child) => {
    const page = pages.get(folder + child) ?? indexOf(folder + child, pages);
    const ranks = [
      rankIn(named, child) ?? rankIn(named, '...') ?? LAST,
      (child.endsWith('/') ? categoryOf(folder + child, files).position : undefined) ??
        page?.weight ??
        LAST,
      (isContents ? rankIn(linked, child) : undefined) ?? LAST,
      // Numbered pages and folders alternate.
      Number(/^\D.*\/$/.test(child)),
    ];
    return { child, ranks };
  });
  ranked.sort(
    (a, b) =>
      a.ranks.map((rank, i) => rank - b.ranks[i]!).find(Boolean) ??
      a.child.localeCompare(b.child, 'en', { numeric: true }),
  );
  const inside = ranked.flatMap(({ child }) => {
    if (child.endsWith('/')) return inFolder(folder + child, chapters, pages, files);
    const entry = nav[named.indexOf(child)];
    const around = [...chapters, ...(entry?.chapters ?? [])];
    return { file: folder + child, title: entry?.title, chapters: around };
  });
  if (!index) return inside;
  return [{ file: index.file, chapters: name === index.file ? outer : chapters }, ...inside];
}

function rankIn(names: readonly string[], child: string): number | undefined {
  const rank = names.findIndex((name) => name === child || `${name}/` === child);
  return rank < 0 ? undefined : rank;
}

const indexOf = (folder: string, pages: Pages): Page | undefined =>
  [...pages.values()].find(({ file }) => folderOf(file) === folder && isIndex(file));

/** The first link of each list item and table row. */
const linksIn = (page: Page | undefined): string[] =>
  (page?.lines ?? []).flatMap((line) => {
    const address = ITEM.test(line) || line.startsWith('|') ? LINK.exec(line)?.[2] : undefined;
    return address ? pathFrom(folderOf(page!.file), address) : [];
  });

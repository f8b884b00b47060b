/**
 * Turns a folder of a teacher's labs into the files that the site serves: a catalog, and one file per lab. A lab
 * folder becomes a zip file, because web servers hide, run or rewrite files such as `.env` and `index.php`.
 */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { inertFile } from '../../src/bin/inert-file.ts';
import { findLabs, isArticle, type FoundLab } from '../../src/bin/labs/find.ts';
import { isCourseTop, withoutBarePages, withPagesJoined } from '../../src/bin/labs/join-pages.ts';
import {
  CATALOG_FILE,
  DEMOS_TITLE,
  LIST_TRANSLATIONS,
  SITE_TITLE,
  type ListTranslations,
  readCollection,
  writeCollection,
  type ListedLab,
} from '../../src/labs/format/collection.ts';
import { readDemo } from '../../src/labs/demos/read-demo.ts';
import { decodeTextFile } from '../../src/labs/files/index.ts';
import { plainPath } from '../../src/labs/format/paths.ts';
import { LAB_FILE } from '../../src/labs/format/problems.ts';
import { readLab } from '../../src/labs/format/read-lab.ts';
import { usedFiles } from '../../src/labs/format/used-files.ts';
import { overlayOf } from '../../src/labs/translation/overlay.ts';
import { languageOfFile } from '../../src/labs/format/po-files.ts';
import { reviewTranslations } from '../../src/labs/translation/review.ts';
import { unpackTexts } from '../../src/ui/guide/lab-editor/unpack.ts';

/** The characters that mean the same in every URL and on every file system. */
const PLAIN_NAME = /^[\p{L}\p{M}\p{N} ._/()-]+$/u;

interface SiteLab extends ListedLab {
  /** The lab's file or folder, and the file that the site serves, relative to the folder of labs. */
  readonly source: string;
  readonly file: string;
  readonly content: string | Uint8Array;
  readonly beside: FoundLab['beside'];
  readonly isImported: boolean;
}

/**
 * Returns the files by their paths in the folder. Throws an error that names the file and line of each mistake.
 * Articles are left to `drydock site`, as courses are.
 */
export function siteLabFiles(folder: string): Map<string, string | Uint8Array> {
  const errors: string[] = [];
  const found = existsSync(folder) ? findLabs(folder).filter((lab) => !isArticle(lab)) : [];
  const labs = (
    found.length === 0 ? [] : [...withoutBarePages(folder, found), ...coursesIn(folder, found)]
  )
    .flatMap((lab) => readSiteLab(folder, lab, errors) ?? [])
    .sort((a, b) => a.source.localeCompare(b.source, 'en', { numeric: true }));
  // A broken lab would also be reported as a broken link.
  const catalog = errors.length === 0 ? catalogOf(folder, labs, errors) : '';
  if (errors.length > 0) throw new Error(`The site's labs have errors:\n${errors.join('\n')}`);
  const files = new Map([
    [CATALOG_FILE, catalog],
    ...labs.map(({ file, content }) => [file, content] as const),
  ]);
  if (labs.length > 0) files.set(LIST_TRANSLATIONS, JSON.stringify(listTranslations(labs)));
  return files;
}

/** The subfolders whose Markdown pages are one course. Each page is also served by itself, for links to it. */
function coursesIn(folder: string, found: readonly FoundLab[]): FoundLab[] {
  return readdirSync(folder)
    .map((name) => join(folder, name))
    .filter(
      (path) =>
        !basename(path).startsWith('.') && statSync(path).isDirectory() && isCourseTop(path),
    )
    .flatMap((path) => {
      const own = found.filter((lab) => lab.path.startsWith(path + sep));
      return withPagesJoined(path, own).labs.filter((lab) => lab.path === path);
    });
}

function listTranslations(labs: readonly SiteLab[]): ListTranslations {
  const all: ListTranslations = {};
  for (const { title, about = '', beside } of labs)
    for (const [name, po] of beside) {
      const language = languageOfFile(name);
      if (!language) continue;
      const find = overlayOf(po);
      for (const text of [title, about]) {
        const translation = find(text);
        if (translation) all[text] = { ...all[text], [language]: translation };
      }
    }
  return all;
}

function readSiteLab(folder: string, found: FoundLab, errors: string[]): SiteLab | undefined {
  const { path, id, text, beside, fault, left } = found;
  const fail = (message: string) => void errors.push(`${path}: ${message}`);
  const source = relative(folder, path).replaceAll('\\', '/');
  if (source === '') return fail(`move ${LAB_FILE} into a folder of its own, or rename it`);
  if (!PLAIN_NAME.test(source))
    return fail('rename it, using only letters, digits, spaces and . _ - ( )');
  if (fault !== undefined) return fail(fault);

  const isFolder = statSync(path).isDirectory();
  const demo = readDemo(id, text);
  const lab = demo ? undefined : readLab(id, text, beside);
  const wrong = (demo ?? lab!).problems.filter(({ isError }) => isError);
  for (const { file, line, text: message } of wrong) {
    const isMain = demo !== undefined || file === LAB_FILE;
    const place = isFolder && !left ? join(path, isMain ? found.file : file) : path;
    errors.push(`${place}:${line}${left ? ' of the imported text' : ''}: ${message}`);
  }
  const about = demo?.demo ?? lab?.lab;
  if (wrong.length > 0 || !about) return undefined;
  for (const { problems } of reviewTranslations(new Map(beside).set(LAB_FILE, text)))
    for (const { file, line, text: message, isError } of problems)
      if (isError) errors.push(`${join(path, file)}:${line}: ${message}`);

  const [file, content] = isFolder
    ? inertFile(`${source}.zip`, zipOf(found, fail))
    : inertFile(source, text);
  return {
    source,
    file,
    beside,
    isImported: left !== undefined,
    content,
    title: about.title || id,
    address: encodeURI(file),
    about: about.summary,
    path: demo ? DEMOS_TITLE : lab?.lab?.path,
  };
}

function zipOf(found: FoundLab, fail: (why: string) => void) {
  const files = usedFiles(found.text, found.beside);
  const entries = [...files].map(([name, content]) => [name, strToU8(content)] as const);
  // A fixed date keeps the offline cache's version the same until a lab changes.
  const zip = zipSync(Object.fromEntries(entries), { mtime: new Date(2000, 0, 1) });
  const readable = unpackTexts('lab.zip', zip);
  for (const name of files.keys())
    if (!readable.has(name)) fail(`${name} isn't a text file, or is too large for a lab`);
  return zip;
}

/** The teacher's own catalog with its links pointed at the served files, or else a generated one. */
function catalogOf(folder: string, labs: readonly SiteLab[], errors: string[]): string {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const name = names.find((each) => each.toLowerCase() === CATALOG_FILE);
  const isPageOfCourse = ({ source, isImported }: SiteLab) =>
    isImported && labs.some((course) => source.startsWith(`${course.source}/`));
  if (name === undefined)
    return writeCollection(
      SITE_TITLE,
      labs.filter((lab) => !isPageOfCourse(lab)),
    );
  const file = join(folder, name);
  const text = decodeTextFile(readFileSync(file));
  const own = readCollection(text);
  if (!own) errors.push(`${file}:1: list your labs as links, such as "- [Volumes](volumes.md)"`);
  const listed = (own?.groups ?? []).flatMap(({ title: path, labs: links }) =>
    links.map((link) => {
      const isElsewhere = /^https?:\/\//i.test(link.address) && URL.canParse(link.address);
      const address = isElsewhere ? link.address : labAt(link.address, labs)?.address;
      if (address !== undefined) return { ...link, address, path };
      const line = text.split(/\r\n?|\n/).findIndex((each) => each.includes(link.address)) + 1;
      errors.push(`${file}:${line}: ${link.address} isn't a lab in this folder`);
      return link;
    }),
  );
  return writeCollection(own?.title || SITE_TITLE, listed);
}

/** The lab that a link means: by its file, its folder or its folder's `lab.md`, in any letter case. */
function labAt(link: string, labs: readonly SiteLab[]): SiteLab | undefined {
  const path = plainPath(link)
    .toLowerCase()
    .replace(/\/lab\.md$/, '');
  return labs.find(({ source, file }) =>
    [source, file, encodeURI(source), encodeURI(file)].some((each) => each.toLowerCase() === path),
  );
}

/** Detects a dropped lab by its file names, and opens it. */
import { t, translated } from '../../../i18n/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import { isLesson, isMarkdown, isMissed, isPicture } from '../../../labs/import/index.ts';
import { isLab, openDropped, openPacked } from '../../guide/lab-editor/drop-lab.ts';
import { isPacked } from '../../guide/lab-editor/unpack.ts';
import { setDrop } from './drop-store.ts';
import { publishedIn, withFilesWanted } from './lesson-drop.ts';
import { childrenOf, gatherFiles, gatherProject, type Found } from '../../kit/dropped-files.ts';

/** The files that a site generator or a file manager keeps next to pages. */
const BESIDE_PAGES =
  /\.pdf$|(^|\/)([._][^/]*|LICENSE|Thumbs\.db|mkdocs\.ya?ml)$|stylesheets\/.*\.css$/i;
const belongsToLesson = (path: string) =>
  isMarkdown(path) || isPicture(path) || BESIDE_PAGES.test(path);

/** Opens Markdown pages as one lesson. Returns false if there are other files, which make them a project. */
async function dropPages(entries: readonly FileSystemEntry[]): Promise<boolean> {
  if (entries.some(({ isFile, name }) => isFile && !belongsToLesson(name))) return false;
  const { files, ignored } = await gatherProject(entries);
  if (!files.every(({ path }) => belongsToLesson(path))) return false;
  const pages = await textsOf(files.filter(({ path }) => isMarkdown(path)));
  if (!isLesson(pages)) return false;
  await openPages(
    pages,
    files,
    ignored.filter((path) => path.endsWith('/') || isMarkdown(path)),
  );
  return true;
}

const LISTED_MAX = 10;

/** Students get the lesson's URL, so hidden pages are named here, before it opens. */
async function openPages(
  pages: ReadonlyMap<string, string>,
  files: readonly Found[],
  ignored: readonly string[] = [],
) {
  const { files: published, hidden } = await publishedIn(pages, files);
  const lesson = await withFilesWanted(published, files);
  const left = [...hidden].flatMap(([file, why]) =>
    isMissed(file, why) && !lesson.has(file) ? file : [],
  );
  if (left.length + ignored.length === 0 && isLesson(lesson)) return openDropped(lesson);
  const all = left.length + ignored.length > 0 ? [...left, ...ignored] : [...hidden.keys()];
  const names = all.slice(0, LISTED_MAX).join(', ') + (all.length > LISTED_MAX ? ', …' : '');
  const text = t`The lesson leaves out the pages that its site doesn’t publish: ${names}`;
  const openLesson = () => void reporting(async () => openDropped(lesson));
  setDrop({ kind: 'loaded', text, ...(isLesson(lesson) && { openLesson }) });
}

async function reporting(open: () => Promise<void>): Promise<void> {
  try {
    await open();
  } catch (error) {
    const reason = translated((error as Error).message);
    setDrop({
      kind: 'loaded',
      text: t`The lesson couldn't be opened: ${reason}. Try dropping one page at a time.`,
    });
  }
}

/** Hidden folders, and a repository's standard documents. */
const NOT_A_PAGE = /(^|\/)(\.|(CHANGELOG|CODE_OF_CONDUCT|CONTRIBUTING|LICENSE|SECURITY)\.)/;
const DOCKER_COMMAND = /\bdocker(-compose)? [a-z-]/;

/** A function that opens a project's Markdown pages as one lesson. Undefined if they have no Docker command. */
export async function lessonOpener(files: readonly Found[]): Promise<(() => void) | undefined> {
  const pages = await textsOf(
    files.filter(({ path }) => isMarkdown(path) && !NOT_A_PAGE.test(path)),
  );
  if (!isLesson(pages) || ![...pages.values()].some((text) => DOCKER_COMMAND.test(text)))
    return undefined;
  return () => void reporting(() => openPages(pages, files));
}

async function textsOf(files: readonly Found[]) {
  const texts = files.map(async ({ path, file }) => [path, await readTextFile(file)] as const);
  return new Map(await Promise.all(texts));
}

/** Returns false if the files aren't a lab. */
export async function dropLab(entries: readonly FileSystemEntry[]): Promise<boolean> {
  const [first] = entries;
  if (!first) return false;
  const isFolder = entries.length === 1 && first.isDirectory;
  const inside = isFolder ? await childrenOf(first) : entries;
  try {
    if (!isLab(inside.map(({ name }) => name))) return await dropPages(inside);
    const { files } = await gatherFiles(inside);
    const [only] = files;
    if (files.length === 1 && isPacked(only!.path))
      return openPacked(only!.path, new Uint8Array(await only!.file.arrayBuffer()));
    openDropped(await textsOf(files));
  } catch (error) {
    setDrop({ kind: 'refused', name: first.name, text: (error as Error).message });
  }
  return true;
}

/** Joins Markdown pages into lessons that run on one cluster each, because a page builds on those before it. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { isWithin } from '../../backend/user-paths.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import {
  CATEGORY_FILES,
  isLesson,
  isMarkdown,
  NAV_FILES,
  type LessonHome,
} from '../../labs/import/index.ts';
import { DEPTH_MAX, foundLab, hiddenIn, idOf, isCourse, textOf, type FoundLab } from './find.ts';
import { docsFolderIn, withFilesWanted } from './lesson-files.ts';

export interface Checkout {
  readonly repository: string;
  readonly top: string;
}

interface Joined {
  readonly labs: FoundLab[];
  /** Set if the pages became several lessons. */
  readonly note?: string;
}

/** `labs` are those that were found in `path`. A course is one lesson, and so is each other folder. */
export function withPagesJoined(
  path: string,
  labs: readonly FoundLab[],
  checkouts: readonly Checkout[] = [],
): Joined {
  const pages = labs.filter(isPage);
  const folders = foldersIn(path, 0);
  const hidden = hiddenIn(path);
  const readmes = folders.flatMap(readmeIn).filter((file) => !hidden.has(file));
  // Without other pages, each chapter is a README.
  const chapters = labs.length === 0 ? readmes.filter((file) => dirname(file) !== folders[0]) : [];
  const courses = chapters.length > 0 ? folders.slice(0, 1) : folders.filter(isCourseTop);
  const topOf = (file: string) => courses.find((top) => isWithin(top, file)) ?? dirname(file);
  const named = readmes.filter((file) => courses.includes(topOf(file)) && hasNav(topOf(file)));
  const files = [...new Set([...pages.map((page) => page.path), ...chapters, ...named])];
  const lessons = new Map(
    [...new Set(files.map(topOf))].map((top) => {
      const own = files.filter((file) => topOf(file) === top);
      return [top, lessonOf(top, own, checkouts)];
    }),
  );
  const placed = labs.map((lab) => (pages.includes(lab) ? lessons.get(topOf(lab.path))! : lab));
  const all = [...new Set([...placed, ...lessons.values()])];
  if (lessons.size < 2) return { labs: all };
  const note = `${path} has ${lessons.size} lessons, and each gets a new cluster. To play them on one, give it an index.md, SUMMARY.md or mkdocs.yml.`;
  return { labs: all, note };
}

/** A course's summary, and a page with only a few lines of text, are no labs by themselves. */
export function withoutBarePages(path: string, labs: readonly FoundLab[]): FoundLab[] {
  const courses = foldersIn(path, 0).filter(isCourseTop);
  const isBare = (lab: FoundLab) =>
    NAV_FILES.includes(basename(lab.path)) ||
    (!lab.left && lab.fault === undefined && isPage(lab) && !readLab(lab.id, lab.text).lab);
  return labs.filter((lab) => !(courses.some((top) => isWithin(top, lab.path)) && isBare(lab)));
}

function isPage({ path, id, text, left }: FoundLab): boolean {
  if (!isMarkdown(path) || !existsSync(path)) return false;
  return left ? readLab(id, text).lab?.source !== undefined : isLessonFile(path);
}

const isLessonFile = (path: string): boolean => isLesson(new Map([[basename(path), textOf(path)]]));

/** The folder and all below it, outermost first. */
function foldersIn(path: string, depth: number): string[] {
  if (depth >= DEPTH_MAX || !statSync(path).isDirectory() || isCourse(path)) return [];
  const names = readdirSync(path).filter((name) => !/^\.|^node_modules$/.test(name));
  return [
    join(path, '.'),
    ...names.sort().flatMap((name) => foldersIn(join(path, name), depth + 1)),
  ];
}

const readmeIn = (folder: string): string[] =>
  readdirSync(folder)
    .filter((name) => /^readme\.md$/i.test(name))
    .map((name) => join(folder, name))
    .filter(isLessonFile);

function hasNav(folder: string): boolean {
  if (NAV_FILES.some((name) => existsSync(join(folder, name)))) return true;
  const site = join(folder, '..', 'mkdocs.yml');
  return existsSync(site) && docsFolderIn(site) === basename(resolve(folder));
}

/** Hugo's and Docusaurus's chapters need no page above them. */
export const isCourseTop = (folder: string): boolean =>
  hasNav(folder) ||
  readdirSync(folder).some(
    (name) =>
      /^_?index\.mdx?$/.test(name) ||
      ['_index.md', ...CATEGORY_FILES].some((file) => existsSync(join(folder, name, file))),
  );

function lessonOf(top: string, files: readonly string[], checkouts: readonly Checkout[]): FoundLab {
  const folder = files.length > 1 ? top : dirname(files[0]!);
  const pages = files.map(
    (file) => [relative(folder, file).replaceAll(sep, '/'), textOf(file)] as const,
  );
  const checkout = checkouts.find((each) => isWithin(each.top, folder));
  const path = files.length > 1 ? top : files[0]!;
  const all = withFilesWanted(folder, new Map(pages), checkout?.top);
  return foundLab(path, idOf(resolve(path)), all, checkout && homeIn(checkout, folder));
}

const homeIn = ({ repository, top }: Checkout, folder: string): LessonHome => ({
  repository,
  folder: relative(top, folder).replaceAll(sep, '/'),
});

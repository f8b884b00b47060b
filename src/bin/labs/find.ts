/** Finds labs on the local disk: folders with a `lab.md`, Markdown files, and folders that contain either. */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { LAB_FILE } from '../../labs/format/problems.ts';
import type { LabFiles } from '../../labs/format/read-lab.ts';
import {
  importLab,
  INDEX_FILE,
  isMarkdown,
  isMissed,
  isScenarioIndex,
  publishedPages,
  publishedText,
  type LessonHome,
} from '../../labs/import/index.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import { readTalk } from '../../ui/embed/talk/read-talk.ts';
import { isPacked, labFolders, unpackTexts } from '../../ui/guide/lab-editor/unpack.ts';
import { FILE_MAX, hiddenOnDisk, withFilesWanted } from './lesson-files.ts';

export interface FoundLab {
  /** The lab's path, as the user would type it. */
  readonly path: string;
  readonly id: string;
  readonly text: string;
  /** The name of the file that `text` is from, for messages. */
  readonly file: string;
  /** The reason the lab couldn't be imported. If set, there is no text. */
  readonly fault?: string;
  /** The files in the lab's folder. */
  readonly beside: LabFiles;
  /** If the text was converted from another format: the parts that couldn't be converted. */
  readonly left?: readonly string[];
}

export const DEPTH_MAX = 5;
/** Markdown files that sit next to labs but aren't labs. */
const NO_LABS = /^(readme|catalogue|license|contributing)\.md$/i;

/** Converts labs in other formats to ours. */
export function foundLab(path: string, id: string, files: LabFiles, home?: LessonHome): FoundLab {
  const none = { path, id, file: 'imported text', text: '', beside: new Map<string, string>() };
  try {
    const imported = importLab(files, home);
    if (imported) return { ...none, ...imported };
  } catch (error) {
    return { ...none, fault: (error as Error).message };
  }
  const main = [...files.keys()].find((name) => name.toLowerCase() === LAB_FILE);
  const file = main ?? [...files.keys()][0] ?? '';
  return {
    ...none,
    file,
    text: publishedText(files.get(file) ?? ''),
    ...(main && { beside: files }),
  };
}

/**
 * Finds the labs in a file or folder, except pages that their site hides. Throws the filesystem's error if the
 * path doesn't exist.
 */
export function findLabs(path: string): FoundLab[] {
  if (statSync(path).isFile()) {
    if (basename(path).toLowerCase() === INDEX_FILE) return [folderLab(dirname(path))];
    if (!isPacked(path)) return [single(path)];
    const inside = labFolders(unpackTexts(path, readFileSync(path)));
    return [...inside].map(([folder, files]) =>
      foundLab(join(path, folder), idOf(folder.replace(/\/$/, '')) || idOf(path), files),
    );
  }
  if (!isCourse(path) && mainFileIn(path) !== undefined) return [folderLab(path)];
  const hidden = hiddenIn(path);
  return pagesIn(path, 0).flatMap((file) => {
    if (hidden.has(file) || NO_LABS.test(basename(file))) return [];
    const isMain = [LAB_FILE, INDEX_FILE].includes(basename(file).toLowerCase());
    return isMain ? folderLab(dirname(file)) : single(file);
  });
}

const mainFileIn = (folder: string): string | undefined =>
  readdirSync(folder).find(
    (name) =>
      name.toLowerCase() === LAB_FILE ||
      (name.toLowerCase() === INDEX_FILE && isScenarioIndex(textOf(join(folder, name)))),
  );

/** The Markdown files below a folder. A lab's folder counts as its main file. */
function pagesIn(folder: string, depth: number): string[] {
  if (isCourse(folder)) return [];
  const main = mainFileIn(folder);
  if (main !== undefined) return [join(folder, main)];
  if (depth >= DEPTH_MAX) return [];
  return readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const inner = join(folder, name);
      if (name.startsWith('.') || name === 'node_modules') return [];
      if (statSync(inner).isDirectory()) return pagesIn(inner, depth + 1);
      return isMarkdown(name) ? inner : [];
    });
}

/** The pages that `findLabs` leaves out, each with the reason. A single lab was named for its own sake. */
export function hiddenIn(path: string): ReadonlyMap<string, string> {
  if (statSync(path).isDirectory())
    return mainFileIn(path) === undefined ? hiddenOnDisk(path, pagesIn(path, 0)) : new Map();
  if (!isPacked(path)) return new Map();
  const texts = unpackTexts(path, readFileSync(path));
  const hasOnlyPages = [...labFolders(texts).keys()].every(isMarkdown);
  const hidden = hasOnlyPages ? [...publishedPages(texts).hidden] : [];
  return new Map(hidden.map(([file, why]) => [join(path, file), why]));
}

/** The lines that tell an author which pages are left out. */
export const hiddenReport = (path: string): string[] =>
  [...hiddenIn(path)].flatMap(([file, why]) =>
    isMissed(basename(file), why) ? `Left out ${file}: ${why}.` : [],
  );

export const isArticle = ({ text }: FoundLab): boolean => readTalk(text).article !== undefined;

export const COURSE_FILE = 'course.md';
export const WEEK_FILE = 'week.md';

/** Without a week, `course.md` is just a lab with that name. */
export const isCourse = (path: string): boolean =>
  existsSync(join(path, COURSE_FILE)) &&
  readdirSync(path).some((name) => existsSync(join(path, name, WEEK_FILE)));

/** Finds the folders of courses, which `findLabs` skips. */
export function findCourses(path: string, depth = 0): string[] {
  if (depth > DEPTH_MAX || !statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [];
  if (isCourse(path)) return [path];
  const names = readdirSync(path).filter(
    (name) => !name.startsWith('.') && name !== 'node_modules',
  );
  return names.sort().flatMap((name) => findCourses(join(path, name), depth + 1));
}

/** The path of a file that a lesson names. The lesson's `path` is its folder, or a file in that. */
export function fileOf(path: string, name: string): string {
  if (!isMarkdown(path)) return join(path, name);
  return name === basename(path) ? path : join(dirname(path), name);
}

export const idOf = (path: string): string => basename(path, extname(path));

export const textOf = (path: string): string => decodeTextFile(readFileSync(path));

const folderLab = (path: string): FoundLab =>
  foundLab(path, idOf(resolve(path)), new Map(filesOf(path, '', 0)));

function single(path: string): FoundLab {
  const page = new Map([[basename(path), textOf(path)]]);
  return foundLab(path, idOf(path), withFilesWanted(dirname(path), page));
}

function filesOf(folder: string, below: string, depth: number): [string, string][] {
  return readdirSync(join(folder, below), { withFileTypes: true }).flatMap((entry) => {
    const name = below === '' ? entry.name : `${below}/${entry.name}`;
    const path = join(folder, name);
    if (entry.isDirectory()) return depth < DEPTH_MAX ? filesOf(folder, name, depth + 1) : [];
    if (!entry.isFile() || statSync(path).size > FILE_MAX) return [];
    return [[name, textOf(path)]];
  });
}

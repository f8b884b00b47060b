/** Finds labs on the local disk: folders with a `lab.md`, Markdown files, and folders that contain either. */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, resolve } from 'node:path';
import { LAB_FILE } from '../../labs/format/problems';
import { fileNamed, plainPath } from '../../labs/format/paths';
import { readLab, type LabFiles } from '../../labs/format/read-lab';
import { Wanted } from '../../labs/format/wanted';
import {
  importLab,
  INDEX_FILE,
  isMarkdown,
  isScenarioIndex,
  type LessonHome,
} from '../../labs/import';
import { decodeTextFile } from '../../labs/files';
import { languageOfFile } from '../../labs/format/po-files';
import { isPacked, labFolders, unpackTexts } from '../../ui/guide/workshop/unpack';
import { FILE_MAX, withFilesWanted } from './lesson-files';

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
  return { ...none, file, text: files.get(file) ?? '', ...(main && { beside: files }) };
}

/** Finds the labs in a file or folder. Throws the filesystem's error if the path doesn't exist. */
export function findLabs(path: string, depth = 0): FoundLab[] {
  if (statSync(path).isFile()) {
    if (basename(path).toLowerCase() === INDEX_FILE) return [folderLab(dirname(path))];
    if (!isPacked(path)) return [single(path)];
    const inside = labFolders(unpackTexts(path, readFileSync(path)));
    return [...inside].map(([folder, files]) =>
      foundLab(join(path, folder), idOf(folder.replace(/\/$/, '')) || idOf(path), files),
    );
  }
  if (isCourse(path)) return [];
  const names = readdirSync(path).sort();
  const isMain = (name: string) =>
    name.toLowerCase() === LAB_FILE ||
    (name.toLowerCase() === INDEX_FILE && isScenarioIndex(textOf(join(path, name))));
  if (names.some(isMain)) return [folderLab(path)];
  if (depth >= DEPTH_MAX) return [];
  return names.flatMap((name) => {
    const inner = join(path, name);
    if (name.startsWith('.') || name === 'node_modules') return [];
    if (statSync(inner).isDirectory()) return findLabs(inner, depth + 1);
    return isMarkdown(name) && !NO_LABS.test(name) ? [single(inner)] : [];
  });
}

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

/** A lab with only the files that it uses, so that a teacher's notes next to it stay off the site. */
export function usedFiles({ id, text, beside }: FoundLab): LabFiles {
  const files = new Wanted([[LAB_FILE, text]]);
  const variations = readLab(id, text, files).lab?.variation?.count ?? 1;
  for (let variation = 2; variation <= variations; variation++) readLab(id, text, files, variation);
  for (const name of files.wanted) {
    const used = fileNamed(beside, name);
    if (used !== undefined) files.set(plainPath(name).replace(/^\//, ''), used);
  }
  for (const [name, po] of beside) if (languageOfFile(name)) files.set(name, po);
  return files;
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

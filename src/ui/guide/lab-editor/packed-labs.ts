/** Detection of labs in a zip file or a git bundle, which may as well hold a library with a CHANGELOG.md. */
import { importLab } from '../../../labs/import/index.ts';
import { readLab, type LabFiles } from '../../../labs/texts.ts';
import { labFolders, unpackTexts } from './unpack.ts';

const MARKDOWN = /\.(md|markdown)$/i;

/** The labs by their paths. None if the file is something else, or cannot be unpacked here. */
export function packedLabs(name: string, bytes: Uint8Array): [string, LabFiles][] {
  let texts: LabFiles;
  try {
    texts = unpackTexts(name, bytes);
  } catch {
    return [];
  }
  const found = [...labFolders(texts)];
  const isAllMarkdown = [...texts.keys()].every((path) => MARKDOWN.test(path));
  if (isAllMarkdown) return found;
  return found.filter(([path, files]) => !MARKDOWN.test(path) || isLesson(path, files));
}

/** Any page with headings reads as a lab, but only a lesson has something to do. */
function isLesson(path: string, files: LabFiles): boolean {
  const text = importLab(files)?.text ?? files.get(path) ?? '';
  const { steps = [], source } = readLab(path, text, files).lab ?? {};
  // A project's own documentation has commands too.
  if (source !== undefined) return false;
  return steps.some(
    ({ parts, checks }) => checks.length > 0 || parts.some(({ kind }) => kind !== 'prose'),
  );
}

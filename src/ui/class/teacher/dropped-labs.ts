/** Detection of labs among the files that a teacher drops. */
import { originOf } from '../../../labs/class/index.ts';
import { decodeTextFile, isText } from '../../../labs/files/index.ts';
import { isMarkdown } from '../../../labs/markdown.ts';
import { LAB_FILE, type LabFiles } from '../../../labs/texts.ts';
import { isPacked, labFolders, unpackTexts } from '../../guide/lab-editor/unpack.ts';
import { BYTES_MAX } from '../../kit/dropped-files.ts';

const SUBMISSION = /^[^]{0,200}"drydock":\s*"submission"/;

async function textsOf(file: File): Promise<(readonly [path: string, text: string])[]> {
  const { name } = file;
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (!isPacked(name)) return isText(bytes) ? [[name, decodeTextFile(bytes)]] : [];
  return [...unpackTexts(name, bytes)].map(([path, text]) => [`${name}/${path}`, text]);
}

/** Each lab with its path. Students' work has none, even if it comes with their notes. */
export async function labsAmong(files: readonly File[]): Promise<[string, LabFiles][]> {
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  if (bytes > BYTES_MAX || !files.some(({ name }) => isMarkdown(name) || isPacked(name))) return [];
  const texts = new Map((await Promise.all(files.map(textsOf))).flat());
  const { name } = files[0]!;
  if (files.length === 1 && isMarkdown(name) && !name.includes('/')) return [[name, texts]];
  if ([...texts].some(([path, text]) => originOf(path) || SUBMISSION.test(text))) return [];
  return [...labFolders(texts)].map(([path, own]) => [path || LAB_FILE, own]);
}

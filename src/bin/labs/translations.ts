/** The part of `drydock labs` that updates and verifies a lab's translations. */
import { existsSync, lstatSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { replaceFileSync } from '../../host/node/write-file.ts';
import { formatList, LANGUAGES } from '../../i18n/index.ts';
import { mergePo, PoError, readPo } from '../../i18n/po.ts';
import { LAB_FILE } from '../../labs/format/problems.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import { labAt } from '../../labs/built-in/lab-id.ts';
import { headPassages, passagesIn } from '../../labs/translation/passages.ts';
import { languageOfFile, poFile } from '../../labs/format/po-files.ts';
import { reviewTranslations } from '../../labs/translation/review.ts';
import { readBuiltIn } from './built-in.ts';
import { findLabs, type FoundLab } from './find.ts';
import { print } from './print.ts';

const MISSING_SHOWN = 5;

/** The passages that the page's catalog translates, if this is the ID of a built-in lab. */
async function catalogPassages(id: string): Promise<string[]> {
  const text = (await readBuiltIn(id)).get(LAB_FILE);
  const lab = text && readLab(id, text).lab;
  return lab ? headPassages(lab).map(({ source }) => source) : [];
}

/** Leaves a file that it can't read as it is. The review reports why. */
function update(
  folder: string,
  files: Map<string, string>,
  language: string,
  inCatalog: readonly string[],
): void {
  const name =
    [...files.keys()].find((each) => languageOfFile(each) === language) ?? poFile(language);
  const path = join(folder, name);
  const old = files.get(name) ?? '';
  if (old.includes('\ufffd')) throw new Error(`${path}: save this file as UTF-8`);
  try {
    const listed = new Set(readPo(old).map(({ source }) => source));
    const passages = passagesIn(files).filter(
      ({ source }) => listed.has(source) || !inCatalog.includes(source),
    );
    const po = mergePo(old, passages, language);
    // A link or a huge file isn't among the lab's files, and must not be overwritten.
    if (!files.has(name) && lstatSync(path, { throwIfNoEntry: false }))
      throw new Error(`${path} already exists, but is a link or too large`);
    replaceFileSync(path, po);
    files.set(name, po);
    const missing = readPo(po).filter(({ translation }) => translation === '');
    for (const { line, source } of missing.slice(0, MISSING_SHOWN))
      print(`  to do  ${path}:${line}: ${source.slice(0, 60)}`);
    if (missing.length > MISSING_SHOWN)
      print(`         and ${missing.length - MISSING_SHOWN} more`);
  } catch (error) {
    if (!(error instanceof PoError)) throw error;
  }
}

/** Returns whether no translation is wrong. With `language`, creates or updates that translation first. */
export async function judgeTranslations(
  found: FoundLab,
  language: string | undefined,
): Promise<boolean> {
  const isMain = basename(found.path).toLowerCase() === LAB_FILE;
  const {
    id,
    path: folder,
    file: main,
    text,
    beside,
  } = isMain ? findLabs(dirname(found.path))[0]! : found;
  const files = new Map(beside).set(LAB_FILE, text);
  const inCatalog = await catalogPassages(labAt(resolve(folder).replaceAll(sep, '/'))?.id ?? id);
  try {
    if (language && !existsSync(join(folder, main)))
      throw new Error(`to translate this lab, put it in a folder of its own as ${LAB_FILE}`);
    if (language) update(folder, files, language, inCatalog);
  } catch (error) {
    print(`  WRONG  ${(error as Error).message}`);
    return false;
  }
  const known = formatList(Object.keys(LANGUAGES).map(poFile));
  for (const name of files.keys())
    if (/^[^/]+\.po$/i.test(name) && !languageOfFile(name))
      print(`  advice ${join(folder, name)}: the page shows only ${known}`);
  const reviews = reviewTranslations(files);
  for (const { file, problems, total, missing } of reviews) {
    for (const { line, text: message, isError } of problems)
      print(`  ${isError ? 'WRONG ' : 'advice'} ${join(folder, file)}:${line}: ${message}`);
    for (const source of inCatalog) missing.delete(source);
    print(`  ${file}: ${total - missing.size} of ${total} passages translated`);
  }
  return !reviews.some(({ problems }) => problems.some(({ isError }) => isError));
}

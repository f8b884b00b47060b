/**
 * Opens a lab dropped onto the page as a file or folder. The lab goes into the URL, so it survives a reload and
 * can be shared.
 */
import { importLab, isMarkdown } from '../../../labs/import/index.ts';
import { refuseWrongTranslations } from '../../../labs/translation/review.ts';
import { t } from '../../../i18n/index.ts';
import {
  CATALOG_FILE,
  INDEX_FILE,
  LAB_FILE,
  sortOutFiles,
  type LabFiles,
} from '../../../labs/texts.ts';
import { packedLabs } from './packed-labs.ts';
import { isPacked } from './unpack.ts';
import { linkOf } from './lab-files.ts';
import { noteLeftOut } from './left-out.ts';
import { readLabOrDemo } from './read-text.ts';
import { pageUrl } from '../../kit/address.ts';

const NAMES = [LAB_FILE, CATALOG_FILE];
const LISTED_MAX = 5;

/** Whether the dropped files are a lab rather than a project. */
export const isLab = (names: readonly string[]): boolean =>
  names.some((name) => NAMES.includes(name.toLowerCase())) ||
  (names.some((name) => name.toLowerCase() === INDEX_FILE) &&
    names.some((name) => isMarkdown(name))) ||
  (names.length === 1 && (isMarkdown(names[0]!) || isPacked(names[0]!)));

/**
 * Opens the only lab in a zip file or git bundle. Returns false if there is none. Errors are meant for the user.
 */
export function openPacked(name: string, bytes: Uint8Array): boolean {
  const labs = packedLabs(name, bytes);
  if (labs.length === 0) return false;
  if (labs.length === 1) {
    openDropped(labs[0]![1]);
    return true;
  }
  const some = labs.slice(0, LISTED_MAX).map(([folder]) => folder.replace(/\/$/, ''));
  const names = some.join(', ') + (labs.length > LISTED_MAX ? ', ...' : '');
  throw new Error(t`it contains ${labs.length} labs (${names}): drop one lab’s folder`);
}

/** Throws an error for the user if the lab is invalid. */
export function openDropped(given: LabFiles): void {
  const imported = importLab(given);
  const files = imported ? new Map([[LAB_FILE, imported.text]]) : given;
  const names = [...files.keys()];
  const main = names.find((name) => name.toLowerCase() === LAB_FILE) ?? names[0] ?? '';
  if (names.length > 1 && main.toLowerCase() !== LAB_FILE)
    throw new Error(t`it contains several labs: drop one of them, or serve the folder`);
  const { lab, demo } = readLabOrDemo(main, files.get(main) ?? '', files);
  if (!lab && !demo) throw new Error(t`it is empty`);
  const used = sortOutFiles(files, main);
  refuseWrongTranslations(used.files);
  const link = linkOf(used.files);
  noteLeftOut(used.leftOut);
  openWithHash(link);
}

/** Reloads the page with that lab's saved run, or a new cluster. */
export function openWithHash(hash: string): void {
  const address = new URL(pageUrl());
  address.hash = hash;
  history.pushState(null, '', address);
  location.reload();
}

/**
 * A lab dropped onto the page, as a file or a folder: it goes into the address, so that a reload and a link
 * have it.
 */
import {
  CATALOGUE_FILE,
  importLab,
  INDEX_FILE,
  LAB_FILE,
  readLab,
  type LabFiles,
} from '../../labs/texts';
import { packedLabs } from './packed-labs';
import { isPacked } from './unpack';
import { linkOf } from './lab-files';

const NAMES = [LAB_FILE, CATALOGUE_FILE];
const LISTED_MAX = 5;

/** Whether what was dropped is a lab, and no project. */
export const isLab = (names: readonly string[]): boolean =>
  names.some((name) => NAMES.includes(name.toLowerCase())) ||
  (names.some((name) => name.toLowerCase() === INDEX_FILE) &&
    names.some((name) => /\.(md|markdown)$/i.test(name))) ||
  (names.length === 1 && (/\.(md|markdown)$/i.test(names[0]!) || isPacked(names[0]!)));

/** Opens the one lab in a zip file or a git bundle. False if it holds none. Throws a sentence. */
export function openPacked(name: string, bytes: Uint8Array): boolean {
  const labs = packedLabs(name, bytes);
  if (labs.length === 0) return false;
  if (labs.length === 1) {
    openDropped(labs[0]![1]);
    return true;
  }
  const some = labs.slice(0, LISTED_MAX).map(([folder]) => folder.replace(/\/$/, ''));
  throw new Error(
    `it holds ${labs.length} labs (${some.join(', ')}${labs.length > LISTED_MAX ? ', ...' : ''}): drop the folder of one`,
  );
}

/** Throws the sentence that says what is wrong with it. */
export function openDropped(given: LabFiles): void {
  const imported = importLab(given);
  const files = imported ? new Map([[LAB_FILE, imported.text]]) : given;
  const names = [...files.keys()];
  const main = names.find((name) => name.toLowerCase() === LAB_FILE) ?? names[0] ?? '';
  if (names.length > 1 && main.toLowerCase() !== LAB_FILE)
    throw new Error('it holds several labs: drop one of them, or serve the folder');
  const { lab, problems } = readLab(main, files.get(main) ?? '', files);
  const wrong = problems.find(({ isError }) => isError);
  if (wrong || !lab) throw new Error(wrong ? `line ${wrong.line}: ${wrong.text}` : 'it is empty');
  const hash = linkOf(
    new Map([...files].map(([name, text]) => [name === main ? LAB_FILE : name, text])),
  );
  openWithHash(hash);
}

/** With machines that nobody has used. */
export function openWithHash(hash: string): void {
  const address = new URL(location.pathname, location.href);
  address.hash = hash;
  history.pushState({ drydock: 'fresh' }, '', address);
  location.reload();
}

/** Lab links: a lab's files, by path, compressed into a URL fragment. */
import { english } from '../../../i18n/index.ts';
import type { LabFiles } from '../../../labs/texts.ts';
import {
  packText,
  unpackText,
  JSON_MAX_BYTES,
  LINK_MAX_LENGTH,
} from '../../../labs/files/index.ts';

const KEY = '#lab=';

/** Throws if browsers would not open the link. */
export function linkOf(files: LabFiles, max = LINK_MAX_LENGTH): string {
  const hash = KEY + packText(JSON.stringify([...files]));
  if (hash.length > max)
    throw new Error(
      english`the lab is too large for a link (up to 1 million characters): serve it, and open it with ?lab=`,
    );
  return hash;
}

/** Throws an error for the user if the link is invalid. */
export function filesOfLink(hash: string): LabFiles {
  const unpacked = unpackText(hash.slice(KEY.length));
  if (unpacked === 'cut')
    throw new Error(english`this link is incomplete: its end was cut off. Ask for it again`);
  if (unpacked === 'too large')
    throw new Error(english`the lab in this link is larger than ${JSON_MAX_BYTES / 1e6} MB`);
  try {
    const files = JSON.parse(unpacked === 'changed' ? '' : unpacked.text) as unknown;
    if (Array.isArray(files) && files.every(isFile)) return new Map(files);
  } catch {
    // Reported below.
  }
  throw new Error(
    english`this link is damaged: some of its characters were lost or changed. Ask for it again`,
  );
}

function isFile(entry: unknown): entry is readonly [string, string] {
  return Array.isArray(entry) && typeof entry[0] === 'string' && typeof entry[1] === 'string';
}

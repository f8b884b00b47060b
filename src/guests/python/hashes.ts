/** pip's checks of downloaded files against the hashes of an index or a requirements file. */
import { toHex } from '../../lib/base/index.ts';
import { DIGESTS } from '../interpreter/registries.ts';
import type { Wish } from './requirements.ts';
import { NotInstallable } from './wheels.ts';

const MISMATCH =
  'ERROR: THESE PACKAGES DO NOT MATCH THE HASHES FROM THE REQUIREMENTS FILE. If you have updated the package versions, please update the hashes. Otherwise, examine the package contents carefully; someone may have tampered with them.';
const UNPINNED =
  'ERROR: In --require-hashes mode, all requirements must have their versions pinned with ==. These do not:';
const MISSING =
  'ERROR: Hashes are required in --require-hashes mode, but they are missing from some requirements. Here is a list of those requirements along with the hashes their downloaded archives actually had. Add lines like these to your requirements files to prevent tampering. (If you did not enable --require-hashes manually, note that it turns on automatically when any package has a hash.)';

/** Throws unless one of the hashes (`sha256:HEX`) matches. `what` names the requirement. */
export function checkHashes(bytes: Uint8Array, hashes: readonly string[], what: string): void {
  const lines: string[] = [];
  for (const [name, digest] of Object.entries(DIGESTS)) {
    const wanted = hashes.flatMap((hash) =>
      hash.startsWith(`${name}:`) ? [hash.slice(name.length + 1).toLowerCase()] : [],
    );
    if (wanted.length === 0) continue;
    const got = toHex(digest(bytes));
    if (wanted.includes(got)) return;
    lines.push(
      ...wanted.map((hex, i) => `        Expected ${i === 0 ? name : '    or'} ${hex}`),
      `             Got        ${got}\n`,
    );
  }
  throw new NotInstallable([MISMATCH, `    ${what}:`, ...lines].join('\n'));
}

/** The checks of `--require-hashes` mode. */
export function requireHashes(
  bytes: Uint8Array,
  { text, range, hashes = [] }: Wish,
  what: string,
): void {
  if (!/^===?[^*,]+$/.test(range)) throw new NotInstallable(`${UNPINNED}\n    ${what}`);
  if (hashes.length === 0)
    throw new NotInstallable(
      `${MISSING}\n    ${text} --hash=sha256:${toHex(DIGESTS['sha256']!(bytes))}`,
    );
  checkHashes(bytes, hashes, what);
}

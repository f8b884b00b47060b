/** Short names that the overlay2 driver gives to directories, so that mount options fit in a memory page. */
import { memoized } from '../../../lib/base/index.ts';
import { sha256Hex } from '../../content/index.ts';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/**
 * Returns a directory's 26-character link name. Docker generates a random one (`overlayutils.GenerateID`);
 * ours is derived from the directory's name.
 */
export const shortLink = memoized(256, (folder: string): string => {
  const pairs = sha256Hex(folder).match(/../g)!.slice(0, 26);
  return pairs.map((pair) => DIGITS[parseInt(pair, 16) % 32]!).join('');
});

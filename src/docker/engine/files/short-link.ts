/** Short names that the overlay2 driver gives to directories, so that mount options fit in a memory page. */
import { sha256Hex } from '../../content';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/**
 * 26 characters, like those of `overlayutils.GenerateID`, but derived from the directory's name instead of
 * random.
 */
export function shortLink(folder: string): string {
  const pairs = sha256Hex(folder).match(/../g)!.slice(0, 26);
  return pairs.map((pair) => DIGITS[parseInt(pair, 16) % 32]!).join('');
}

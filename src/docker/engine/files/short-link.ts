/** Short names that the overlay2 driver gives to folders, so that mount options fit into a page. */
import { sha256Hex } from '../../content';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** 26 characters as `overlayutils.GenerateID` draws them; here they follow from the folder's name. */
export function shortLink(folder: string): string {
  const pairs = sha256Hex(folder).match(/../g)!.slice(0, 26);
  return pairs.map((pair) => DIGITS[parseInt(pair, 16) % 32]!).join('');
}

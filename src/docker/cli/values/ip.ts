/** IP address validation (net.ParseIP), to the extent that flags need it. */
import { PARSES_ADDRESSES } from '../../../api/versions/index.ts';
import { addrError } from '../../../lib/go-compat/index.ts';
import { inRelease } from '../release.ts';

export function isIp(text: string): boolean {
  if (inRelease(PARSES_ADDRESSES)) return !text.includes('%') && !addrError(text);
  if (/^(\d{1,3}\.){3}\d{1,3}$/.test(text))
    return text.split('.').every((part) => Number(part) < 256);
  return /^[0-9a-fA-F:]*:[0-9a-fA-F:.]*$/.test(text);
}

/** Random engine IDs, drawn from a dedicated random stream. */
import type { RandomStream } from '../../lib/base/index.ts';

/** 64 hex digits, used for containers and execs (moby `stringid.GenerateRandomID`). */
export function newId(random: RandomStream): string {
  let text = '';
  for (const byte of random.bytes(32)) text += byte.toString(16).padStart(2, '0');
  // Retry if the first twelve digits are all decimal, because the short ID is used as a hostname, which must
  // not look like a number.
  return /^[0-9]{12}/.test(text) ? newId(random) : text;
}

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Generates the engine ID: twelve groups of four characters (libtrust key fingerprint). */
export function newEngineId(random: RandomStream, isUuid: boolean): string {
  if (isUuid) {
    const hex = newId(random).slice(0, 32);
    const variant = '89ab'[Number.parseInt(hex[16]!, 16) % 4]!;
    return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-4${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20)}`;
  }
  const groups: string[] = [];
  for (let i = 0; i < 12; i++) {
    let group = '';
    for (let j = 0; j < 4; j++) group += BASE32[random.below(32)]!;
    groups.push(group);
  }
  return groups.join(':');
}

export function shortId(id: string): string {
  return id.replace(/^sha256:/, '').slice(0, 12);
}

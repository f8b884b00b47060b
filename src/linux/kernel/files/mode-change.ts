/** Permission changes as chmod parses them. Models gnulib `modechange.c`. */
import { wordTable } from '../../../lib/base/index.ts';

const SET_IDS = 0o6000;
const STICKY = 0o1000;

/** The mode bits that each user class letter selects, such as the `u` in `chmod u+x`. */
const WHO: Readonly<Record<string, number>> = wordTable({
  u: 0o4700,
  g: 0o2070,
  o: 0o1007,
  a: 0o7777,
});
const PERMISSIONS: Readonly<Record<string, number>> = wordTable({
  r: 0o444,
  w: 0o222,
  x: 0o111,
  s: SET_IDS,
  t: STICKY,
});

export interface ModeOf {
  readonly mode: number;
  readonly isDirectory: boolean;
  readonly umask?: number;
  /**
   * Selects BusyBox's rules: the sticky bit isn't part of the `o` class, and directories don't keep their set-ID
   * bits by default.
   */
  readonly busybox?: boolean;
}

/** Applies `755` or `u+x,go=r` to a mode; undefined if the text is invalid. */
export function applyMode(text: string, of: ModeOf): number | undefined {
  const { mode, isDirectory, umask = 0o022, busybox = false } = of;
  // A directory keeps its set-ID bits unless they are named explicitly.
  const kept = isDirectory && !busybox ? SET_IDS : 0;
  if (/^[0-7]+$/.test(text)) {
    const whole = parseInt(text, 8);
    if (whole > 0o7777) return undefined;
    return text.length > 4 ? whole : whole | (mode & kept);
  }
  let result = mode & 0o7777;
  for (const clause of text.split(',')) {
    const match = /^([ugoa]*)((?:[-+=](?:[ugo]|[rwxXst]*))+)$/.exec(clause);
    if (!match) return undefined;
    let who = 0;
    for (const letter of match[1]!)
      who |= busybox && letter === 'o' ? WHO['o']! & ~STICKY : WHO[letter]!;
    for (const action of match[2]!.match(/[-+=](?:[ugo]|[rwxXst]*)/g)!) {
      const named = bitsOf(action.slice(1), result, isDirectory);
      const omitted = kept & ~(who === 0 ? named : named & who);
      const bits = named & (who === 0 ? ~umask : who) & ~omitted;
      if (action[0] === '-') result &= ~bits;
      else if (action[0] === '+') result |= bits;
      else result = (result & ((who === 0 ? 0 : ~who) | omitted)) | bits;
    }
  }
  return result;
}

/**
 * The mode of a directory created by GNU `mkdir -m`. If the sticky bit is the only special bit requested, group
 * and others lose write permission, unless the mode string grants it explicitly. Models gnulib `mkdir-p.c`.
 */
export function newFolderMode(text: string, umask: number): number | undefined {
  const from = (mode: number) => applyMode(text, { mode, isDirectory: true, umask });
  const mode = from(0o777);
  if (mode === undefined) return undefined;
  // Find the permission bits that the mode string sets or clears explicitly. They are the bits that come
  // out the same whether the string is applied to 0000 or to 7777.
  const asked = ~(from(0)! ^ from(0o7777)!) & 0o7777;
  const isSticky = (mode & STICKY) !== 0 && (mode & asked & SET_IDS) === 0;
  const made = isSticky ? mode & ~0o022 : mode;
  return ((made ^ mode) & asked) === 0 ? made : mode;
}

/**
 * Converts symbolic permissions (`rwx`, or `u` for the owner's current ones) to mode bits, repeated for
 * owner, group and others.
 */
function bitsOf(permissions: string, mode: number, isDirectory: boolean): number {
  if (/^[ugo]$/.test(permissions)) {
    const shift = { u: 6, g: 3, o: 0 }[permissions]!;
    return ((mode >> shift) & 7) * 0o111;
  }
  let bits = 0;
  for (const letter of permissions) {
    if (letter !== 'X') bits |= PERMISSIONS[letter]!;
    else if (isDirectory || (mode & 0o111) !== 0) bits |= 0o111;
  }
  return bits;
}

/**
 * Conversion of mount(8) options for mount(2), as the daemon does it: known words become flags, and the rest
 * is passed to the filesystem as data (moby/sys `mount/flags_linux.go`).
 */
import { wordTable } from '../../../lib/base/index.ts';

/**
 * The flag bits of mount(2), keyed by a pair of mount options. In 'rw ro', `rw` clears the bit and `ro`
 * sets it. A key that starts with a space has no option that clears the bit.
 */
const BITS: Readonly<Record<string, number>> = wordTable({
  'rw ro': 0x1,
  'suid nosuid': 0x2,
  'dev nodev': 0x4,
  'exec noexec': 0x8,
  'async sync': 0x10,
  ' remount': 0x20,
  'nomand mand': 0x40,
  ' dirsync': 0x80,
  'atime noatime': 0x400,
  'diratime nodiratime': 0x800,
  ' bind': 0x1000,
  ' rbind': 0x5000,
  'norelatime relatime': 0x20_0000,
  'nostrictatime strictatime': 0x100_0000,
  'defaults ': 0,
});

export interface MountOptions {
  readonly flags: number;
  /** The mount options that aren't flags. They are passed on for the filesystem to parse. */
  readonly data: string;
}

export const READ_ONLY = 0x1;
export const BIND = 0x1000;

export function parseMountOptions(text: string): MountOptions {
  let flags = 0;
  const data: string[] = [];
  for (const word of text.split(',').filter((part) => part !== '')) {
    const pair = Object.keys(BITS).find((words) => words.split(' ').includes(word));
    if (pair === undefined) data.push(word);
    else if (pair.startsWith(`${word} `)) flags &= ~BITS[pair]!;
    else flags |= BITS[pair]!;
  }
  return { flags, data: data.join(',') };
}

/** The flags that restrict a mount's files, as /proc/mounts lists them: "nosuid,noexec,". */
export const restrictions = (flags: number): string =>
  ['suid', 'dev', 'exec']
    .map((word) => (flags & BITS[`${word} no${word}`]! ? `no${word},` : ''))
    .join('');

/** The text of Go's `mountError.Error()`, without the underlying error at the end. */
export function mountText(device: string, path: string, { flags, data }: MountOptions): string {
  const shownFlags = flags === 0 ? '' : `, flags: 0x${flags.toString(16)}`;
  return `mount ${device}:${path}${shownFlags}${data === '' ? '' : `, data: ${data}`}`;
}

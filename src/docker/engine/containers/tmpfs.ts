/** Options of a container's tmpfs mounts (moby `pkg/mount: MergeTmpfsOptions`, `volume/mounts`). */
import { wordTable } from '../../../lib/base/index.ts';
import type { ApiError } from '../../../api/index.ts';
import { SysError, type Kernel, type MemoryFileSystem } from '../../../linux/kernel/index.ts';

/** Pairs of mutually exclusive options; the last one given wins. */
const PAIRS: readonly (readonly [string, string])[] = [
  ['ro', 'rw'],
  ['nosuid', 'suid'],
  ['nodev', 'dev'],
  ['noexec', 'exec'],
  ['sync', 'async'],
  ['dirsync', ''],
  ['noatime', 'atime'],
  ['nodiratime', 'diratime'],
  ['relatime', 'norelatime'],
  ['strictatime', 'nostrictatime'],
];
const PAGE_BYTES = 4096;
const WITH_VALUE = ['size', 'mode', 'uid', 'gid', 'nr_inodes', 'nr_blocks', 'mpol'];

export interface TmpfsOptions {
  /** The options that are mount(2) flags, as /proc/mounts shows them, without "rw". */
  readonly flags: string;
  readonly readOnly: boolean;
  /** The filesystem-specific options. */
  readonly data: string;
}

/** Parses the options after `--tmpfs PATH:`, on top of Docker's default `noexec,nosuid,nodev`. */
export function parseTmpfsOptions(text: string): TmpfsOptions | ApiError {
  const flags = new Set(['nosuid', 'nodev', 'noexec', 'relatime']);
  const values = new Map<string, string>();
  for (const word of text.split(',').filter((part) => part !== '')) {
    const pair = PAIRS.find((either) => either.includes(word));
    const [name = '', value] = word.split('=', 2);
    if (pair) {
      for (const other of pair) flags.delete(other);
      flags.add(word);
    } else if (WITH_VALUE.includes(name) && value !== undefined) values.set(name, value);
    else return { status: 400, message: `invalid tmpfs option [${JSON.stringify(word)}]` };
  }
  const words = PAIRS.map(([word]) => word).filter((word) => word !== 'ro' && flags.has(word));
  const data = [...values].map(([name, value]) => `${name}=${value}`).join(',');
  return { flags: words.join(','), readOnly: flags.has('ro'), data };
}

export interface MadeTmpfs {
  readonly fs: MemoryFileSystem;
  /** The filesystem-specific options as /proc/mounts shows them: ",size=4k,mode=700". */
  readonly shown: string;
}

/** Creates a tmpfs, parsing its options as the kernel does (`mm/shmem.c`). Invalid options give EINVAL. */
export function newTmpfs(kernel: Kernel, data: string): MadeTmpfs {
  const values = new Map<string, string>();
  for (const word of data.split(',').filter((part) => part !== '')) {
    const [name = '', value = ''] = word.split('=', 2);
    if (!DATA[name]?.test(value)) throw new SysError('EINVAL');
    values.set(name, value);
  }
  const size = values.get('size');
  const bytes = size === undefined ? undefined : bytesOf(size, kernel.memoryBytes);
  const mode = parseInt(values.get('mode') ?? '1777', 8);
  const fs = kernel.newTmpfs(mode, bytes);
  const owner = { uid: Number(values.get('uid') ?? 0), gid: Number(values.get('gid') ?? 0) };
  fs.setAttributes(fs.root, owner);
  const shown = [
    ...(bytes === undefined ? [] : [`size=${bytes / 1024}k`]),
    ...(mode === 0o1777 ? [] : [`mode=${mode.toString(8).padStart(3, '0')}`]),
    ...(owner.uid === 0 ? [] : [`uid=${owner.uid}`]),
    ...(owner.gid === 0 ? [] : [`gid=${owner.gid}`]),
  ];
  return { fs, shown: shown.map((word) => `,${word}`).join('') };
}

const DATA: Readonly<Record<string, RegExp>> = wordTable({
  size: /^\d+[kmgtpe%]?$/i,
  mode: /^[0-7]+$/,
  uid: /^\d+$/,
  gid: /^\d+$/,
  nr_inodes: /^\d+[kmgtpe]?$/i,
  nr_blocks: /^\d+[kmgtpe]?$/i,
  mpol: /^(default|local|prefer|bind|interleave)/,
});

/** The size in bytes, rounded to whole pages. */
function bytesOf(size: string, memoryBytes: number): number {
  const number = parseInt(size, 10);
  const unit = size.slice(-1).toLowerCase();
  const bytes =
    unit === '%' ? (memoryBytes * number) / 100 : number * 1024 ** ('kmgtpe'.indexOf(unit) + 1);
  return Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;
}

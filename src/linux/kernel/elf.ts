/**
 * ELF executables in imported images (`fs/binfmt_elf.c`). The simulator can't run machine code, so it runs
 * the simulated program with the same name instead: `busybox` for any link to BusyBox, and `python3` for
 * `python3.11`. A placeholder executable can also select its program with a `#!drydock NAME` line.
 */

const MAGIC = [0x7f, 0x45, 0x4c, 0x46];
const CLASS_64 = 2;
/** e_machine of x86-64. */
const X86_64 = 0x3e;
/** Size of the ELF header. In a placeholder executable, the `#!drydock` line starts at this offset. */
export const ELF_HEADER_BYTES = 64;

/**
 * Classifies a file by its header: 'native' for x86-64 ELF, 'foreign' for ELF built for another architecture,
 * and 'other' if it is not ELF.
 */
export function elfKind(head: Uint8Array): 'native' | 'foreign' | 'other' {
  if (head.length < 20 || MAGIC.some((byte, i) => head[i] !== byte)) return 'other';
  return head[4] === CLASS_64 && head[18] === X86_64 ? 'native' : 'foreign';
}

/** The dynamic loader that an executable needs (PT_INTERP), by C library. */
export const LOADERS = {
  glibc: '/lib64/ld-linux-x86-64.so.2',
  musl: '/lib/ld-musl-x86_64.so.1',
} as const;
export type Linkage = 'static' | keyof typeof LOADERS;
const LINKAGES = [undefined, 'static', 'glibc', 'musl'] as const;
/** Simulated executables have no program headers, so a padding byte of e_ident records their linkage. */
const LINKAGE_OFFSET = 15;

export function linkageOf(head: Uint8Array): Linkage | undefined {
  return elfKind(head) === 'other' ? undefined : LINKAGES[head[LINKAGE_OFFSET]!];
}

/** The header of a 64-bit executable. */
export function elfHeader(linkage?: Linkage): Uint8Array {
  const head = new Uint8Array(ELF_HEADER_BYTES);
  head.set([...MAGIC, CLASS_64, 1, 1]);
  head[LINKAGE_OFFSET] = LINKAGES.indexOf(linkage);
  head.set([2, 0, X86_64, 0, 1], 16);
  head.set([ELF_HEADER_BYTES, 0, 56, 0, 1], 52);
  return head;
}

/**
 * Returns the names of the simulated programs that could run in place of an executable, best match first: its
 * file name, then that name with a shorter version suffix or none.
 */
export function programNames(file: string): string[] {
  const name = file.slice(file.lastIndexOf('/') + 1).replace(/\.static$/, '');
  const names = [name];
  const short = name.replace(/[-.]?\d+(\.\d+)*$/, '');
  const major = /^(\D+\d+)\.[\d.]+$/.exec(name)?.[1];
  if (major !== undefined) names.push(major);
  if (short !== '' && short !== name) names.push(short);
  return names;
}

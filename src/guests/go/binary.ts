/**
 * What `go build` writes: a file with the looks of machine code. Behind its header stands what the program was
 * made of, and the machine compiles that when it is started.
 */
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import {
  ELF_HEADER_BYTES,
  elfHeader,
  sys,
  type Linkage,
  type Sys,
} from '../../linux/kernel/index.ts';
import type { Build } from './compile.ts';

/** e_machine of other processors. */
const MACHINES: Readonly<Record<string, number>> = {
  amd64: 0x3e,
  arm64: 0xb7,
  arm: 0x28,
  386: 3,
  ppc64le: 0x15,
  s390x: 0x16,
  riscv64: 0xf3,
};
export const isProcessor = (name: string): boolean => Object.hasOwn(MACHINES, name);

const HEADER = '#!drydock go-program\n';

export function binaryOf(
  build: Build,
  os: string,
  processor: string,
  bytes: number,
  linkage?: Linkage,
): Uint8Array {
  const text = encodeUtf8(JSON.stringify(build));
  const head = encodeUtf8(`${HEADER}${text.length}\n`);
  const size = ELF_HEADER_BYTES + head.length + text.length;
  const data = new Uint8Array(Math.max(bytes, size));
  const elf = elfHeader(linkage);
  elf[18] = MACHINES[processor]!;
  if (os !== 'linux') elf.set(encodeUtf8(os === 'windows' ? 'MZ\x90\0' : '\xcf\xfa\xed\xfe'));
  data.set(elf);
  data.set(head, ELF_HEADER_BYTES);
  data.set(text, ELF_HEADER_BYTES + head.length);
  return data;
}

/** The build that the running program's own file holds. */
export function* readOwn(): Sys<string> {
  const fd = yield* sys.open('/proc/self/exe', { read: true });
  let data = yield* sys.read(fd, 65_536);
  const from = ELF_HEADER_BYTES + HEADER.length;
  const length = Number(decodeUtf8(data.subarray(from, from + 12)).split('\n')[0]);
  const start = from + String(length).length + 1;
  while (data.length < start + length) {
    const more = yield* sys.read(fd, start + length - data.length);
    if (more.length === 0) break;
    const all = new Uint8Array(data.length + more.length);
    all.set(data);
    all.set(more, data.length);
    data = all;
  }
  yield* sys.close(fd);
  return decodeUtf8(data.subarray(start, start + length));
}

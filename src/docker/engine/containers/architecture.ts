/**
 * Images for other CPU architectures. Simulated programs have no machine code, so they count as built for
 * their image's architecture. Only real ELF files, such as compiled Go programs, have their own.
 */
import {
  ELF_HEADER_BYTES,
  SysError,
  attempt,
  elfKind,
  type MountNamespace,
} from '../../../linux/kernel/index.ts';
import type { Image } from '../../content/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container } from './container.ts';

const isNative = ({ architecture }: Image) => ['amd64', '386', ''].includes(architecture);

/** The warning of `docker create` (moby `daemon/create.go`). */
export function platformWarnings(image: Image | undefined, requested: string): string[] {
  if (!image || requested !== '' || isNative(image)) return [];
  return [
    `The requested image's platform (${image.os}/${image.architecture}) does not match the detected host platform (linux/amd64) and no specific platform was requested`,
  ];
}

/** Whether running a file of an image fails with "exec format error". */
export function isForeignProgram(
  core: EngineCore,
  container: Container,
  namespace: MountNamespace,
  path: string,
): boolean {
  const image = core.disk.imageOf(container);
  if (!image || isNative(image)) return false;
  const head = attempt(() => {
    const { inode } = core.kernel.find(path, namespace);
    const data = inode.fs.openInode(inode, false);
    return data.fs.read(data, 0, ELF_HEADER_BYTES);
  });
  return head instanceof SysError || elfKind(head) !== 'native';
}

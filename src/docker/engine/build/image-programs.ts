/** Lookup of the simulated program that a command would run in an image, without creating a container. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import type { ContainerConfig, Image } from '../../content/index.ts';
import {
  ELF_HEADER_BYTES,
  elfKind,
  programNames,
  type Kernel,
} from '../../../linux/kernel/index.ts';
import { UnionFs } from '../files/union-fs.ts';
import { findIn } from './dockerfile/source.ts';

const HEAD_BYTES = 256;
const DEFAULT_PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/**
 * Device number 0 means no device, since real ones are numbered from 1. It is safe here because this
 * filesystem is never mounted.
 */
const NO_DEVICE = 0;

export class ImagePrograms {
  readonly config: ContainerConfig;
  private readonly fs: UnionFs;

  constructor({ config, layers }: Image, { wallClock, disk }: Kernel) {
    this.config = config;
    const trees = layers.map(({ tree }) => tree).toReversed();
    this.fs = new UnionFs(NO_DEVICE, trees, wallClock, disk);
  }

  /**
   * Returns the names of the simulated programs that could implement a command, best match first. The list is
   * empty for scripts and unknown files.
   */
  namesOf(command: string): readonly string[] {
    const path =
      (this.config.Env ?? []).findLast((line) => line.startsWith('PATH=')) ?? DEFAULT_PATH;
    const folders = command.includes('/') ? [''] : path.slice('PATH='.length).split(':');
    for (const folder of folders) {
      const found = findIn(this.fs, folder === '' ? command : `${folder}/${command}`);
      if (found?.inode.type !== 'file') continue;
      const bytes = this.fs.read(found.inode, 0, HEAD_BYTES);
      const isNative = elfKind(bytes) === 'native';
      const head = decodeUtf8(isNative ? bytes.subarray(ELF_HEADER_BYTES) : bytes);
      const own = /^#!drydock (\S+)/.exec(head)?.[1];
      // Don't report these servers as unsimulated. Their executable is the generic `unsimulated-server` program,
      // but that program hands over to a working simulation.
      if (/\n(PHP|\S+\/(nginx-proxy|php\d*-fpm)) /.test(head)) return [];
      if (own !== undefined) return [own];
      return isNative ? programNames(found.path) : [];
    }
    return [];
  }
}

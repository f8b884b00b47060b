/** Classifies a write's destination when it is slower than memory: terminal, disk, pipe or daemon. */
import type { SlowReader } from './costs.ts';
import { OutputPipe } from './files/outside-pipe.ts';
import { PipeEnd } from './files/pipe.ts';
import { RegularFile } from './files/regular-file.ts';
import type { Process } from './process.ts';

export function slowReader(process: Process, fd: number): SlowReader | undefined {
  const { file } = process.descriptors.find(fd) ?? {};
  if (file?.terminal !== undefined) return 'terminal';
  if (file instanceof RegularFile) return 'disk';
  if (file instanceof PipeEnd) return 'pipe';
  return file instanceof OutputPipe ? 'daemon' : undefined;
}

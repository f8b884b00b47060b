/** Reports to the UI about each copy-up in a container's filesystem. */
import type { Runtime } from '../../../lib/base/index.ts';
import type { CopyUpRecord } from '../../../api/index.ts';
import type { CopyUpWatcher, UnionFs } from './union-fs.ts';
import type { UnionInode } from './union-inode.ts';

export class CopyUpReporter implements CopyUpWatcher {
  private readonly runtime: Runtime;
  /** The container's ID. */
  private readonly container: string;

  constructor(runtime: Runtime, container: string) {
    this.runtime = runtime;
    this.container = container;
  }

  copiedUp(_fs: UnionFs, path: string, type: UnionInode['type'], bytes: number, us: number): void {
    const shown = type === 'file' || type === 'dir' ? type : 'other';
    const { container } = this;
    const record: CopyUpRecord = { kind: 'copy-up', container, path, type: shown, bytes, us };
    this.runtime.report(record);
  }
}

/** `--cache-from`: imports the step cache recorded in earlier images, one image at a time. */
import { NOTICES } from '../../../../api/index.ts';
import { MILLISECOND_US, type Wakeable } from '../../../../lib/base/index.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { findImage, isNeverAsked } from './image-source.ts';
import { importInlineCache } from './inline-cache.ts';
import type { Pseudo, RunningBuild } from './running-build.ts';

const IMPORT_US = 8 * MILLISECOND_US;

export interface ImportWaiter {
  cacheImported(): void;
}

export class CacheImport implements Wakeable {
  private readonly job: RunningBuild;
  private readonly waiter: ImportWaiter;
  private index = 0;

  constructor(job: RunningBuild, waiter: ImportWaiter) {
    this.job = job;
    this.waiter = waiter;
  }

  begin(): void {
    const name = this.job.options.cacheFrom[this.index];
    if (name === undefined) return this.waiter.cacheImported();
    const pseudo = this.job.beginPseudo(`importing cache manifest from ${name}`);
    this.job.core.runtime.setTimer(IMPORT_US, this, 'import', pseudo);
  }

  wake(_tag: string, data: unknown): void {
    const { job } = this;
    if (job.isOver) return;
    const name = job.options.cacheFrom[this.index++]!;
    const found = findImage(job.core, name, false);
    if (found instanceof BuildFailure) {
      job.core.runtime.notice('--cache-from', NOTICES.cacheImport);
      job.endPseudo(data as Pseudo, isNeverAsked(job.core, name) ? '' : found.message);
    } else {
      importInlineCache(job.solver, found.image);
      job.endPseudo(data as Pseudo);
    }
    this.begin();
  }
}

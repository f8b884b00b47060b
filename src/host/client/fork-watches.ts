/** The page's end of the forks that are running: their progress, and their recordings so far. */
import type { ClusterReport } from '../protocol/cluster-host.ts';
import type { ForkNews, ForkRecording, ForkRequest, ForkWatch } from '../protocol/fork-data.ts';
import type { ClusterControl } from '../protocol/messages.ts';
import { applyPatch } from '../protocol/patch.ts';

interface Running extends Pick<ForkRequest, 'to'>, ForkWatch {
  readonly reports: ClusterReport[];
}

export class ForkWatches {
  private readonly running = new Map<number, Running>();
  private lastId = 0;

  async run(
    control: ClusterControl,
    request: ForkRequest,
    watch: ForkWatch,
  ): Promise<ForkRecording | string> {
    const { signal } = watch;
    signal?.throwIfAborted();
    // The build of 7d17cb3f can't cancel, so its fork runs to the end.
    const cancel = () => void control.cancelForks().catch(() => undefined);
    signal?.addEventListener('abort', cancel);
    const id = ++this.lastId;
    this.running.set(id, { ...watch, to: request.to, reports: [] });
    try {
      return await control.fork({ ...request, id });
    } finally {
      signal?.removeEventListener('abort', cancel);
      this.running.delete(id);
    }
  }

  /** Builds that send no news run one fork at a time, so their progress is that of the oldest. */
  hear(elapsedUs: number, news: ForkNews | undefined): void {
    const fork = news ? this.running.get(news.id) : [...this.running.values()][0];
    if (!fork) return;
    const { reports, onProgress, onFrames, to } = fork;
    onProgress?.(Math.min(1, elapsedUs / to));
    if (!news?.changes.length) return;
    for (const change of news.changes) {
      const last = reports.at(-1);
      reports.push((change ? applyPatch(last, change) : last) as ClusterReport);
    }
    const { commands, builds, looks } = news;
    onFrames?.({ reports: [...reports], commands, builds, looks, forkMs: 0 });
  }
}

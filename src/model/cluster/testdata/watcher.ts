/** A follower of an inline cluster, which derives its model as the page does. */
import type { ClusterReport, XrayEvent } from '../../../host/index.ts';
import type { InlineCluster } from '../../../host/inline/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { modelOf, type ClusterModel } from '../../index.ts';

export class Watcher {
  readonly cluster: InlineCluster;
  report!: ClusterReport;
  model!: ClusterModel;
  private hops: readonly XrayEvent[] = [];

  constructor(cluster: InlineCluster) {
    this.cluster = cluster;
    this.look();
  }

  look(): ClusterModel {
    const hops = this.cluster.takeXray().filter(({ record }) => record.kind === 'hop');
    if (hops.length > 0) this.hops = [...this.hops, ...hops];
    this.report = { ...this.cluster.report(), hops: this.hops };
    return (this.model = modelOf(this.report, this.model));
  }

  /** Runs the cluster, and looks four times a second. */
  after(seconds: number): ClusterModel {
    for (let left = seconds * SECOND_US; left > 0; left -= SECOND_US / 4) {
      this.cluster.runFor(Math.min(left, SECOND_US / 4));
      this.look();
    }
    return this.look();
  }

  /** Such as "health web.1 1/3". */
  timers(): string[] {
    return this.model.timers.map(({ kind, on, misses, by }) =>
      [kind, on.name, misses && `${misses.count}/${misses.of}`, by && `by ${by}`]
        .filter(Boolean)
        .join(' '),
    );
  }
}

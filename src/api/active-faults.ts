/** The active faults of a cluster as data. `chaos list`, `chaos mend` and the page's marks all read this list. */
import type { ContainerSummary } from './engine-wire.ts';
import type { FaultDetail } from './fault-words.ts';

/** The containers that a fault follows, including those that replace them later. */
export interface Workload {
  readonly kind: 'service' | 'task' | 'container';
  /** The full name: "shop_db", "shop_db.1", or "shop-db" for the service `db` of the Compose project `shop`. */
  readonly name: string;
  /** Limits it to the containers on these nodes. A container always has exactly one. */
  readonly nodes?: readonly string[] | undefined;
}

export type LinkPlace =
  | { readonly kind: 'all-links' }
  /** Both directions of every link of these nodes. Only a large cluster lists more than one. */
  | { readonly kind: 'node-links'; readonly nodes: readonly string[] }
  /** Every link between two groups, such as the sides of a partition. Usually each group is one node. */
  | {
      readonly kind: 'links';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly isOneWay: boolean;
    };

export type FaultPlace =
  | { readonly kind: 'cluster' | 'registry' }
  | { readonly kind: 'node'; readonly node: string }
  /** `name` is a service, container or image as the user typed it, or '' for all placeholders. */
  | { readonly kind: 'placeholders'; readonly name: string }
  | LinkPlace
  | Workload;

export interface ActiveFault {
  readonly detail: FaultDetail;
  readonly place: FaultPlace;
  /** The arguments of the `chaos` command that ends this fault and no other. */
  readonly mend: string;
}

/** A container's names at each level. A standalone container has neither a task nor a service. */
export type WorkloadNames = { readonly container: string } & {
  readonly [Kind in 'task' | 'service']?: string | undefined;
};

export function workloadNames(name: string, labels: ContainerSummary['Labels']): WorkloadNames {
  const composed = labels['com.docker.compose.service'];
  return {
    container: name.replace(/^\//, ''),
    task: labels['com.docker.swarm.task.name']?.replace(/\.[^.]+$/, ''),
    service:
      labels['com.docker.swarm.service.name'] ??
      (composed && `${labels['com.docker.compose.project']}-${composed}`),
  };
}

export const isPartOf = (workload: Workload, node: string, names: WorkloadNames): boolean =>
  names[workload.kind] === workload.name && (workload.nodes?.includes(node) ?? true);

/** A rule of `chaos delay NAME TIME`. */
export interface WorkloadDelay {
  readonly workload: Workload;
  /** Its names without a prefix, which end the delay even after its containers are gone. */
  readonly aliases: readonly string[];
  readonly delayUs: number;
  readonly jitterUs: number;
}

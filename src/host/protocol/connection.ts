/** The channel that carries messages between the page and a cluster, wherever the cluster runs. */
import type { ClusterControl, FromCluster, ToCluster } from './messages.ts';

/** An established connection to a cluster. */
export interface Connection {
  /** The cluster's control methods, called remotely over a message port. They return promises. */
  readonly control: ClusterControl;
  post(batch: readonly ToCluster[]): void;
  close(): void;
}

/** Connects to a cluster. `receive` gets its messages, and `broke` is called if it goes away. */
export type Connect = (
  receive: (batch: readonly FromCluster[]) => void,
  broke: (message: string) => void,
) => Promise<Connection>;

/** Connection to a cluster in a dedicated worker. */
import { wrap } from 'comlink';
import type { Ports } from '../driver/cluster-worker.ts';
import type { ClusterControl, FromCluster } from '../protocol/messages.ts';
import type { Connect } from '../protocol/connection.ts';
import type { WorkerLike } from '../fleet/worker-fleet.ts';
import { english } from '../../lib/base/index.ts';

/**
 * Connects over two new ports to the worker that `spawn` creates. `lock` names the lock that tells a shared
 * worker when this page is gone.
 */
export function connectWorker(spawn: () => WorkerLike, lock?: string): Connect {
  return (receive, broke) => {
    const worker = spawn();
    const control = new MessageChannel();
    const streams = new MessageChannel();
    worker.onerror = (event) => broke(english`the cluster's web worker stopped: ${event.message}`);
    streams.port1.onmessage = ({ data }) => receive(data as readonly FromCluster[]);
    const ports: Ports = { control: control.port2, streams: streams.port2, ...(lock && { lock }) };
    worker.postMessage(ports, [control.port2, streams.port2]);
    return Promise.resolve({
      control: wrap<ClusterControl>(control.port1),
      post: (batch) => streams.port1.postMessage(batch),
      close: () => {
        worker.terminate();
        control.port1.close();
        streams.port1.close();
      },
    });
  };
}

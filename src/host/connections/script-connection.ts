/**
 * Connection to a cluster that runs the workers' script on the page's own thread. The built site uses it for
 * `?host=inline`, so that the simulator is built only once (tools/build/one-simulator.ts).
 */
import type { Ports } from '../driver/cluster-worker.ts';
import type { Connect } from '../protocol/connection.ts';
import { connectWorker } from './worker-connection.ts';

/** The exports of workers/cluster.ts. */
interface Script {
  readonly serveOnPage: (ports: Ports) => void;
}

export function connectScript(address: string): Connect {
  return async (receive, broke) => {
    const { serveOnPage } = (await import(/* @vite-ignore */ address)) as Script;
    const connect = connectWorker(() => ({
      postMessage: (ports) => serveOnPage(ports as Ports),
      terminate: () => undefined,
      onmessage: null,
      onerror: null,
    }));
    return connect(receive, broke);
  };
}

/**
 * What runs in the conductor's worker: the driver, reached over two ports that the page sends first,
 * one for control (comlink) and one for streams (raw batches). comlink listens to all that comes over
 * its port, so the two are never one.
 */
import { expose, transfer } from 'comlink';
import type { ApiRequest, LookAnswer } from '../api';
import type { MachineFactory } from '../sim/loop';
import { ClusterDriver } from './driver';
import { LocalFleet, type AsyncComputer, type Eventually, type Fleet } from './fleet';
import type { ClusterPlan, FromCluster, ToCluster } from './messages';
import { serveNodes, type WorkerScope } from './node-worker';
import { asking, type Ask } from './questions';
import { WorkerFleet, type WorkerLike } from './worker-fleet';

/** The first and only message to the worker itself. */
export interface Ports {
  readonly control: MessagePort;
  readonly streams: MessagePort;
  /** Held by the page as long as it is there; a worker of several pages does not end with one of them. */
  readonly lock?: string;
}

/** A driver whose answers to looks go on without a copy: no machine holds their bytes. */
class ServedDriver extends ClusterDriver {
  override async look(node: string, request: ApiRequest): Promise<LookAnswer> {
    const answer = await super.look(node, request);
    return answer.body.length > 0 ? transfer(answer, [answer.body.buffer]) : answer;
  }
}

/** Machines on the conductor's own thread: what is read of them is copied, as on the way between workers. */
class OwnFleet extends LocalFleet {
  override look(index: number, request: ApiRequest, now: number): LookAnswer {
    const answer = super.look(index, request, now);
    return answer.fresh ? answer : { ...answer, body: answer.body.slice() };
  }
}

/** Says where the machines of a cluster live. */
type MakeFleet = (plan: ClusterPlan, ask: Ask) => Eventually<Fleet>;

/** Serves a cluster. */
export function serveCluster(scope: WorkerScope, makeFleet: MakeFleet): void {
  scope.onmessage = ({ data }) => serve(data as Ports, makeFleet);
}

function serve({ control, streams, lock }: Ports, makeFleet: MakeFleet): void {
  const driver = new ServedDriver(makeFleet, (batch: readonly FromCluster[]) =>
    streams.postMessage(batch),
  );
  streams.onmessage = (event) => driver.receive(event.data as readonly ToCluster[]);
  expose(driver, control);
  if (lock !== undefined) void navigator.locks.request(lock, () => driver.stop());
}

/** What comes with the machines' code. */
export interface LoadedMachines {
  readonly makeMachine: MachineFactory;
  readonly compute: AsyncComputer;
}

/**
 * What every worker of the page runs. The first message says which part it plays: with ports it is a
 * conductor, else it has machines. If all machines share one worker, that is the conductor's own: another
 * would only start later. A worker that several pages share has a port from each of them.
 */
export function serveEither(
  scope: WorkerScope & { onconnect?: ((event: MessageEvent) => void) | null },
  spawn: () => WorkerLike,
  loadMachines: () => Promise<LoadedMachines>,
): void {
  const makeFleet: MakeFleet = async ({ workers, scenario }, ask) => {
    if (workers !== 1) return new WorkerFleet(spawn, workers, scenario.nodes, ask);
    const { makeMachine, compute } = await loadMachines();
    return new OwnFleet(makeMachine, asking(ask, compute), true);
  };
  scope.onconnect = ({ ports: [port] }) => {
    port!.onmessage = ({ data }) => serve(data as Ports, makeFleet);
  };
  scope.onmessage = ({ data }) => {
    if ('control' in (data as object)) serve(data as Ports, makeFleet);
    else void serveNodesSoon(scope, data, loadMachines);
  };
}

/** Messages that come before the machines' code has been loaded wait for it. */
async function serveNodesSoon(
  scope: WorkerScope,
  first: unknown,
  loadMachines: () => Promise<LoadedMachines>,
): Promise<void> {
  const early = [first];
  scope.onmessage = ({ data }) => early.push(data);
  const { makeMachine, compute } = await loadMachines();
  serveNodes(scope, makeMachine, compute);
  for (const data of early) scope.onmessage({ data } as MessageEvent);
}

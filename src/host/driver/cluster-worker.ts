/**
 * The Web Worker that runs the simulation loop. The page first sends it two message ports: one for control
 * calls (through Comlink) and one for batches of streamed messages. The ports must be separate because
 * Comlink listens to every message on its port.
 */
import { expose, transfer } from 'comlink';
import type { ApiRequest, LookAnswer } from '../../api/index.ts';
import type { MachineFactory } from '../../sim/loop/index.ts';
import { ClusterDriver } from './driver.ts';
import { LocalFleet, needsOneThread, type Eventually, type Fleet } from '../fleet/fleet.ts';
import type { ClusterPlan, FromCluster, ToCluster } from '../protocol/messages.ts';
import { serveNodes, type WorkerScope } from '../fleet/node-worker.ts';
import { asking, reporting, type Ask, type AsyncComputer } from '../sources/questions.ts';
import { StagedFleet, type LoadDeferred } from '../fleet/staged-fleet.ts';
import { WorkerFleet, type WorkerLike } from '../fleet/worker-fleet.ts';

/**
 * The message that gives the worker its ports. It is the only one posted to the worker itself; all later
 * messages use the ports.
 */
export interface Ports {
  readonly control: MessagePort;
  readonly streams: MessagePort;
  /**
   * The name of a lock that the page holds while it is open. A worker shared by several pages outlives each
   * of them, and uses the lock to detect that a page has closed.
   */
  readonly lock?: string;
}

/**
 * A driver that transfers the result buffer of a state query to the page instead of copying it. This is safe
 * because no node keeps that buffer.
 */
class ServedDriver extends ClusterDriver {
  override async look(node: string, request: ApiRequest): Promise<LookAnswer> {
    const answer = await super.look(node, request);
    return answer.body.length > 0 ? transfer(answer, [answer.body.buffer]) : answer;
  }
}

/**
 * Runs nodes on the simulation loop's own thread. Data read from the nodes is copied, as it would be between
 * workers.
 */
class OwnFleet extends LocalFleet {
  override look(index: number, request: ApiRequest, now: number): LookAnswer {
    const answer = super.look(index, request, now);
    return answer.fresh ? answer : { ...answer, body: answer.body.slice() };
  }
}

/** Creates the fleet: the object that hosts a cluster's nodes, on this thread or in workers. */
type MakeFleet = (plan: ClusterPlan, ask: Ask) => Eventually<Fleet>;

/** Makes this worker run a cluster for the page. */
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

/** The simulator's functions, which the worker's entry point passes in. */
interface Simulator {
  readonly makeMachine: MachineFactory;
  readonly compute: AsyncComputer;
  readonly loadDeferred: LoadDeferred;
}

/** Hosts all nodes on the simulation loop's thread. */
function ownFleet({ makeMachine, compute, loadDeferred }: Simulator): MakeFleet {
  return ({ reportsLoads, skipsTraceHash }, ask) => {
    const computer = reportsLoads ? reporting(ask, compute) : compute;
    const own = (jobs: AsyncComputer) => new OwnFleet(makeMachine, jobs, true, skipsTraceHash);
    return new StagedFleet(own, asking(ask, computer), loadDeferred);
  };
}

/** Runs a cluster and all its nodes on the current thread. */
export function serveHere(ports: Ports, simulator: Simulator): void {
  serve(ports, ownFleet(simulator));
}

/**
 * The entry point of every worker of the page. The first message determines the worker's role: if it carries
 * ports, the worker runs the simulation loop; otherwise it hosts nodes. If all nodes share one worker, they
 * use the simulation loop's worker, to avoid waiting for another one to start. A worker shared by several
 * pages has a port from each.
 */
export function serveEither(
  scope: WorkerScope & { onconnect?: ((event: MessageEvent) => void) | null },
  spawn: () => WorkerLike,
  simulator: Simulator,
): void {
  const { makeMachine, compute, loadDeferred } = simulator;
  const makeFleet: MakeFleet = (plan, ask) =>
    plan.workers === 1 || needsOneThread(plan.scenario)
      ? ownFleet(simulator)(plan, ask)
      : new WorkerFleet(spawn, plan.workers, plan.scenario.nodes, ask);
  scope.onconnect = ({ ports: [port] }) => {
    port!.onmessage = ({ data }) => serve(data as Ports, makeFleet);
  };
  scope.onmessage = ({ data }) => {
    if ('control' in (data as object)) serve(data as Ports, makeFleet);
    else {
      serveNodes(scope, makeMachine, compute, loadDeferred);
      scope.onmessage!({ data } as MessageEvent);
    }
  };
}

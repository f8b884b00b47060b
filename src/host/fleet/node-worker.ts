/**
 * The worker that hosts simulated nodes. It runs them for each span of virtual time that the simulation loop
 * requests, and responds to requests in order. If a node needs an asynchronous result, such as a hash, the
 * response is sent once that result has arrived and the node has finished.
 */
import { withStack } from '../../lib/base/index.ts';
import type { MachineFactory } from '../../sim/loop/index.ts';
import { LocalFleet, type Eventually, type Fleet } from './fleet.ts';
import type { FromNodes, ToNodes } from '../protocol/messages.ts';
import { Questions, asking, type AsyncComputer } from '../sources/questions.ts';
import { StagedFleet, type LoadDeferred } from './staged-fleet.ts';

/** The subset of a worker's global scope that is used here. */
export interface WorkerScope {
  postMessage(message: unknown, transfer?: Transferable[]): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

/** Hosts nodes for the simulation loop that owns this worker. */
export function serveNodes(
  scope: WorkerScope,
  makeMachine: MachineFactory,
  compute?: AsyncComputer,
  loadDeferred?: LoadDeferred,
): void {
  const questions = new Questions((fetch, job) => reply({ kind: 'fetch', fetch, job }));
  const local = (jobs: AsyncComputer) => new LocalFleet(makeMachine, jobs);
  const jobs = asking(questions.ask, compute);
  const fleet = loadDeferred ? new StagedFleet(local, jobs, loadDeferred) : local(jobs);
  const reply = (answer: FromNodes) => {
    const given = answer.kind === 'look' && answer.answer.fresh === true;
    if (given) scope.postMessage(answer, [answer.answer.body.buffer]);
    else scope.postMessage(answer);
  };
  const fail = (error: unknown) => reply({ kind: 'failure', message: withStack(error) });
  scope.onmessage = ({ data }) => {
    if ((data as ToNodes).kind === 'fetched') {
      questions.answer(data as Extract<ToNodes, { kind: 'fetched' }>);
      return;
    }
    try {
      const late = serve(fleet, data as Exclude<ToNodes, { kind: 'fetched' }>, reply);
      late?.catch(fail);
    } catch (error) {
      fail(error);
    }
  };
}

/** Calls `use` once the value is available, which is usually right away. */
function once<T>(value: Eventually<T>, use: (value: T) => void): Promise<void> | undefined {
  if (value instanceof Promise) return value.then(use);
  use(value);
  return undefined;
}

/**
 * Handles one request from the simulation loop. The loop waits for each response before sending again, so only
 * one request is in flight.
 */
function serve(
  fleet: Fleet,
  message: Exclude<ToNodes, { kind: 'fetched' }>,
  reply: (answer: FromNodes) => void,
): Promise<void> | undefined {
  switch (message.kind) {
    case 'add':
      fleet.add(message.index, message.config);
      return undefined;
    case 'run':
      return once(fleet.run(message.work), (results) => reply({ kind: 'results', results }));
    case 'remove':
      return once(fleet.remove(message.index), (digest) => reply({ kind: 'digest', digest }));
    case 'observe':
      return once(fleet.observe(message.indices, message.how), (patches) =>
        reply({ kind: 'screens', patches }),
      );
    case 'survey':
      return once(fleet.survey(message.indices, message.member), (glances) =>
        reply({ kind: 'glances', glances }),
      );
    case 'look':
      return once(fleet.look(message.index, message.request, message.now), (answer) =>
        reply({ kind: 'look', answer }),
      );
    case 'digests':
      return once(fleet.digests(), (digests) => reply({ kind: 'digests', digests: [...digests] }));
    case 'keep':
      fleet.keep(message.mark);
      return undefined;
    case 'restore':
      fleet.restore(message.mark);
      return undefined;
    case 'swap':
      fleet.swap(message.mark);
      return undefined;
    case 'forget':
      fleet.forget(message.mark);
      return undefined;
  }
}

/**
 * The worker that hosts simulated nodes. It runs them for each span of virtual time that the simulation loop
 * requests, and responds to requests in order. If a node needs an asynchronous result, such as a hash, the
 * response is sent once that result has arrived and the node has finished.
 */
import type { MachineFactory } from '../sim/loop';
import { LocalFleet, type AsyncComputer } from './fleet';
import type { FromNodes, ToNodes } from './messages';
import { Questions, asking } from './questions';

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
): void {
  const questions = new Questions((fetch, job) => reply({ kind: 'fetch', fetch, job }));
  const fleet = new LocalFleet(makeMachine, asking(questions.ask, compute));
  const reply = (answer: FromNodes) => {
    const given = answer.kind === 'look' && answer.answer.fresh === true;
    if (given) scope.postMessage(answer, [answer.answer.body.buffer]);
    else scope.postMessage(answer);
  };
  const fail = (error: unknown) => {
    const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
    reply({ kind: 'failure', message });
  };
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

/** The simulation loop waits for each response before sending again, so only one request is in flight. */
function serve(
  fleet: LocalFleet,
  message: Exclude<ToNodes, { kind: 'fetched' }>,
  reply: (answer: FromNodes) => void,
): Promise<void> | undefined {
  switch (message.kind) {
    case 'add':
      fleet.add(message.index, message.config);
      return undefined;
    case 'run': {
      const results = fleet.run(message.work);
      if (results instanceof Promise) {
        return results.then((late) => reply({ kind: 'results', results: late }));
      }
      reply({ kind: 'results', results });
      return undefined;
    }
    case 'remove':
      reply({ kind: 'digest', digest: fleet.remove(message.index) });
      return undefined;
    case 'observe':
      reply({ kind: 'screens', patches: fleet.observe(message.indices, message.how) });
      return undefined;
    case 'look':
      reply({ kind: 'look', answer: fleet.look(message.index, message.request, message.now) });
      return undefined;
    case 'digests':
      reply({ kind: 'digests', digests: [...fleet.digests()] });
      return undefined;
    case 'keep':
      fleet.keep(message.mark);
      return undefined;
    case 'restore':
      fleet.restore(message.mark);
      return undefined;
    case 'forget':
      fleet.forget(message.mark);
      return undefined;
  }
}

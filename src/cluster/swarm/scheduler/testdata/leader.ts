/** A leader that runs only the scheduler, over a log that commits at once unless a test holds it. */
import { MILLISECOND_US, Runtime } from '../../../../lib/base/index.ts';
import { runFor } from '../../../../testing/run-timers.ts';
import type { ManagerContext } from '../../leader.ts';
import type { Proposer } from '../../seams.ts';
import {
  Store,
  SwarmClock,
  type RpcError,
  type StoredNode,
  type StoredService,
  type StoredTask,
  type WriteView,
} from '../../store/index.ts';
import { Scheduler } from '../scheduler.ts';
import { nodeOf, taskOf, type TaskFields } from './records.ts';

export class Leader implements Proposer {
  commitIndex = 1;
  readonly isLeader = true;
  readonly runtime: Runtime;
  readonly store: Store;
  readonly scheduler: Scheduler;
  /** While true, a proposal waits for `finish`. */
  isHeld = false;
  private token = 0;

  constructor(nodes: readonly StoredNode[] = [nodeOf('n1')], seed = 1) {
    const runtime = new Runtime(seed, 'test');
    const clock = new SwarmClock(runtime, 0);
    const store = new Store(runtime, clock, this);
    this.runtime = runtime;
    this.store = store;
    this.scheduler = new Scheduler({ runtime, clock, store } as ManagerContext);
    const web = { ID: 'web', Spec: { Name: 'web' }, SpecVersion: { Index: 1 } } as StoredService;
    this.write((tx) => tx.create('service', web));
    for (const node of nodes) this.write((tx) => tx.create('node', node));
  }

  propose(_changes: unknown, token: number): void {
    this.token = token;
    if (!this.isHeld) this.finish();
  }

  /** Commits the open proposal, or rejects it. */
  finish(error?: RpcError): void {
    this.isHeld = false;
    this.finishOne(error);
  }

  /** Like `finish`, but a log that is held also holds the next proposal. */
  finishOne(error?: RpcError): void {
    this.commitIndex++;
    if (error) this.store.refused(this.token, error);
    else this.store.committed(this.token);
  }

  write(change: (tx: WriteView) => RpcError | undefined): void {
    const refused = ({ desc }: RpcError) => {
      throw new Error(desc);
    };
    this.store.update({ summary: 'test', run: change, committed: () => undefined, refused });
  }

  start(): this {
    this.scheduler.start();
    return this;
  }

  add(id: string, fields?: TaskFields): void {
    this.write((tx) => tx.create('task', taskOf(id, fields)));
  }

  change(id: string, { State, ...fields }: Omit<TaskFields, 'Spec'>): void {
    this.write((tx) => {
      const task = this.task(id);
      const Status = { ...task.Status, State: State ?? task.Status.State };
      return tx.update('task', { ...task, Status, ...fields });
    });
  }

  task(id: string): StoredTask {
    const task = this.store.get('task', id);
    if (!task) throw new Error(`no such task: ${id}`);
    return task;
  }

  /** The node that a task was assigned to, or else its error or its state. */
  outcome(id: string): string | undefined {
    const { NodeID, Status } = this.task(id);
    return Status.State === 'assigned' ? NodeID : Status.Err || Status.State;
  }

  /** Lets time pass, by default enough for one round of scheduling. */
  wait(ms = 50): this {
    runFor(this.runtime, ms * MILLISECOND_US);
    return this;
  }
}

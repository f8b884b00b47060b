/**
 * Connection to a cluster on the same thread. As with a worker, messages are delivered in a separate event
 * loop turn, so callbacks never run reentrantly.
 */
import type { MachineFactory } from '../../sim/loop/index.ts';
import { ClusterDriver } from '../driver/driver.ts';
import { LocalFleet } from '../fleet/fleet.ts';
import type { Connect } from '../protocol/connection.ts';
import { asking, type AsyncComputer } from '../sources/questions.ts';

export function connectLocal(makeMachine: MachineFactory, compute?: AsyncComputer): Connect {
  return (receive) => {
    const driver = new ClusterDriver(
      (plan, ask) => new LocalFleet(makeMachine, asking(ask, compute), true, plan.skipsTraceHash),
      (batch) => queueMicrotask(() => receive(batch)),
    );
    return Promise.resolve({
      control: driver,
      post: (batch) => driver.receive(batch),
      close: () => void driver.stop(),
    });
  };
}

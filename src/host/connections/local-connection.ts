/**
 * Connection to a cluster on the same thread. As with a worker, messages are delivered in a separate event
 * loop turn, so callbacks never run reentrantly.
 */
import type { MachineFactory } from '../../sim/loop';
import { ClusterDriver } from '../driver/driver';
import { LocalFleet } from '../fleet/fleet';
import type { Connect } from '../protocol/connection';
import { asking, type AsyncComputer } from '../sources/questions';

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

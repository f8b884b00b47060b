/** The facts that an explanation needs, read from a cluster that no page follows. */
import { stateAt, type SimulatedHost } from '../../host/index.ts';
import { commandFacts, modelOf } from '../index.ts';
import { CallRecords } from '../waterfall/index.ts';
import type { Source } from './inquiry.ts';

export const callsOn =
  (host: SimulatedHost): Source['calls'] =>
  async (id) => {
    const { now } = await host.clock();
    const stop = host.subscribe(() => undefined, ['calls', 'call-log', `request:${id}`]);
    const state = await stateAt(host, now).finally(stop);
    return new CallRecords({ ...state, now: state.clock.now }, modelOf(state));
  };

export async function sourceOn(host: SimulatedHost): Promise<Source> {
  const state = await stateAt(host, (await host.clock()).now);
  return {
    model: modelOf(state),
    commands: state.commands?.map(commandFacts),
    calls: callsOn(host),
    look: host.look.bind(host),
  };
}

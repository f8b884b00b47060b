/** The facts that an explanation needs, read from a cluster that no page follows. */
import { stateAt, type SimulatedHost } from '../../host/index.ts';
import { commandFacts, modelOf } from '../index.ts';
import type { Source } from './inquiry.ts';

export async function sourceOn(host: SimulatedHost): Promise<Source> {
  const state = await stateAt(host, (await host.clock()).now);
  return {
    model: modelOf(state),
    commands: state.commands?.map(commandFacts),
    look: host.look.bind(host),
  };
}

/** Builds a `Scene` (the cluster's state as failure demos draw it) from a simulation loop on this thread. */
import { describeAction, type SimulationLoop } from '../sim/loop';
import { nodeStates } from './node-states';
import { sceneOf, type Scene, type SceneSource } from './scene';

export function sceneOfLoop(loop: SimulationLoop, screens: SceneSource['screens']): Scene {
  return sceneOf({
    screens,
    nodes: nodeStates(loop),
    links: loop.lan.network.changed().map(({ from, to, settings }) => ({ from, to, ...settings })),
    requests: loop.clients.report(),
    commands: loop.inputs().map(({ id, action }) => ({ id, text: describeAction(action) })),
  });
}

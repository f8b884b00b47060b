/** A node of a real cluster, with the monitors of its engine and its routing mesh. */
import type { ChaosNode } from '../../sim/loop/index.ts';
import { EngineWatch } from '../engine/watch.ts';
import { logged } from '../faults.ts';
import type { Machine } from './machine.ts';
import { Mesh, type MeshKnowledge } from './mesh.ts';

export class ClusterNode implements ChaosNode {
  readonly machine: Machine;
  readonly config: { readonly name: string; readonly address: string };
  readonly watch: EngineWatch;
  readonly mesh: Mesh;
  constructor(
    machine: Machine,
    changed: () => void,
    taskChanged: () => void,
    meshKnowledge: () => Omit<MeshKnowledge, 'networks'>,
    isClusterIdle: () => boolean,
  ) {
    this.machine = machine;
    this.config = machine.plan;
    this.watch = new EngineWatch(machine, changed, taskChanged, isClusterIdle);
    const know = () => ({ networks: this.watch.overlays, ...meshKnowledge() });
    this.mesh = new Mesh(machine, know, isClusterIdle);
  }
  get power(): 'on' | 'off' {
    return this.machine.power;
  }
  get frozen(): boolean {
    return this.machine.frozen;
  }
  /** Called once the node's engine is up. */
  start(): void {
    this.watch.start();
    this.mesh.start().catch(logged(`routing mesh on ${this.config.name}`));
  }
  stop(): void {
    this.watch.stop();
    this.mesh.stop();
  }
}

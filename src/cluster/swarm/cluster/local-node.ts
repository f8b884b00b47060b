/** The interface that the swarm route handlers use to access their own node. */
import type { ControlFrontend } from '../control/index.ts';
import type { LifeParts, NodeLife } from './node-life.ts';

export interface LocalNode extends ControlFrontend {
  readonly parts: LifeParts;
  /** The node's current swarm membership; undefined while the node isn't in a swarm. */
  life: NodeLife | undefined;
  /** Leaves the swarm and erases all swarm state. */
  leave(): void;
}

/** The node's interface for its own route handlers. */
import type { ControlFrontend } from '../control';
import type { LifeParts, NodeLife } from './node-life';

export interface LocalNode extends ControlFrontend {
  readonly parts: LifeParts;
  /** Undefined while the node isn't in a swarm. */
  life: NodeLife | undefined;
  /** Leaves the swarm and erases all swarm state. */
  leave(): void;
}

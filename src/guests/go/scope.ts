/** Names that are known at a place. */
import type { Entity } from './entities.ts';

export class Scope {
  readonly names = new Map<string, Entity>();

  constructor(readonly outer: Scope | undefined) {}

  find(name: string): Entity | undefined {
    let found = this.names.get(name);
    for (let at = this.outer; at && !found; at = at.outer) found = at.names.get(name);
    return found;
  }
}

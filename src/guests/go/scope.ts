/** Names that are known at a place. */
import type { Entity } from './entities.ts';

export class Scope {
  readonly outer: Scope | undefined;
  readonly names = new Map<string, Entity>();

  constructor(outer: Scope | undefined) {
    this.outer = outer;
  }

  find(name: string): Entity | undefined {
    let found = this.names.get(name);
    for (let at = this.outer; at && !found; at = at.outer) found = at.names.get(name);
    return found;
  }
}

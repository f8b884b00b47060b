/** A map whose entries expire. Students choose its keys, so its size is limited too. */
import { LRUCache } from 'lru-cache';

export class Recent<Value extends {}> extends LRUCache<string, Value> {
  constructor(keepMs: number, max = 2000) {
    super({
      ttl: keepMs,
      // `max` would allocate all entries at once, and every student has several of these maps.
      maxSize: max,
      sizeCalculation: () => 1,
      // The wall clock keeps running while the computer sleeps.
      perf: { now: () => Date.now() },
      ttlResolution: 0,
    });
  }
}

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { deepClone } from './clone.ts';
import { SharedBase, SharedMap } from './shared-map.ts';

const KEYS = Array.from({ length: 70 }, (_, at) => `key${at}`);
const BASE = new SharedBase(KEYS, KEYS);
const edits = fc.array(fc.tuple(fc.nat(80), fc.option(fc.constantFrom('x', 'y'))), {
  size: 'medium',
});

function edited(list: readonly [number, string | null][]) {
  const shared = new SharedMap<string>();
  shared.adopt(BASE);
  const plain = new Map(KEYS.map((key) => [key, key]));
  for (const [at, value] of list)
    for (const map of [shared, plain])
      if (value === null) map.delete(`key${at}`);
      else map.set(`key${at}`, value);
  return { shared, plain };
}

test('behaves like a Map, and shares its base with a clone', async () => {
  const property = fc.property(edits, (list) => {
    const { shared, plain } = edited(list);
    const clone = deepClone(shared);
    shared.delete('key0');
    expect(clone.base).toBe(BASE);
    expect(new Map(clone.entries())).toEqual(plain);
    expect(clone.values().sort()).toEqual([...plain.values()].sort());
    expect(clone.size).toBe(plain.size);
    expect(KEYS.map((key) => clone.get(key))).toEqual(KEYS.map((key) => plain.get(key)));
  });
  await fc.assert(property, { seed: 1 });
});

test('a mask tells which base entries another map still has', async () => {
  const property = fc.property(edits, edits, (first, second) => {
    const ours = edited(first);
    const theirs = edited(second);
    const kept = KEYS.filter((key) => theirs.plain.get(key) === key);
    const mask = theirs.shared.mask()!;
    expect(ours.shared.keptBy(mask)).toEqual(kept.filter((key) => ours.plain.get(key) !== key));
    const newcomer = new SharedMap<string>();
    newcomer.adopt(BASE, mask);
    expect(newcomer.values()).toEqual(kept);
  });
  await fc.assert(property, { seed: 1 });
});

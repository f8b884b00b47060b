import { fc } from '../../testing/properties.ts';
import { describe, expect, test } from 'vitest';
import {
  CLONE,
  Fingerprint,
  RandomStream,
  Runtime,
  TimeQueue,
  decodeUtf8,
  deepClone,
  deepFreeze,
  encodeUtf8,
  fromBase64,
  toBase64,
  withStack,
  wordTable,
  type CopyValue,
  type Wakeable,
} from './index.ts';

describe('bytes', () => {
  test("UTF-8 matches the platform's implementation", { tags: ['slow'] }, async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary', maxLength: 100, size: 'max' }), (text) => {
        const bytes = new TextEncoder().encode(text);
        const decoded = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
        expect([...encodeUtf8(text)]).toEqual([...bytes]);
        expect(decodeUtf8(encodeUtf8(text))).toBe(decoded);
      }),
    );
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
        expect(decodeUtf8(bytes)).toBe(decoder.decode(bytes));
      }),
    );
  });

  test('base64 round-trips', async () => {
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        expect(toBase64(bytes)).toBe(Buffer.from(bytes).toString('base64'));
        expect(fromBase64(toBase64(bytes))).toEqual(bytes);
      }),
    );
    expect(fromBase64('a')).toBeUndefined();
    expect(fromBase64('*')).toBeUndefined();
  });
});

test('the time queue is a stable sort', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: 20 })), (times) => {
      const queue = new TimeQueue<number>();
      times.forEach((at, i) => queue.push(at, i));
      const out: number[] = [];
      for (let next = queue.pop(); next; next = queue.pop()) out.push(next.item);
      const order = times.map((_, i) => i).sort((a, b) => times[a]! - times[b]! || a - b);
      expect(out).toEqual(order);
    }),
  );
});

class Counter implements Wakeable {
  count = 0;
  peer: Counter | undefined;
  wake(_tag: string, data: unknown): void {
    this.count += data as number;
  }
}

class Replayed {
  readonly journal: readonly number[];

  constructor(journal: readonly number[]) {
    this.journal = journal;
  }
  [CLONE](copy: CopyValue): Replayed {
    return new Replayed(copy(this.journal));
  }
}

test("an error's report has its message once, whatever the engine's stack holds", () => {
  const error = new TypeError('no node');
  expect(withStack(error).match(/no node/g)).toHaveLength(1);
  error.stack = 'run@cluster.js:1:2';
  expect(withStack(error)).toBe('TypeError: no node\nrun@cluster.js:1:2');
});

describe('clones', () => {
  test('keep a key named __proto__', () => {
    const text = '{"labels":{"a":"1","__proto__":"x"},"__proto__":{"b":2}}';
    expect(JSON.stringify(deepClone(JSON.parse(text) as unknown))).toBe(text);
  });

  test('preserve identity, prototypes and cycles, and are independent', () => {
    const runtime = new Runtime(1, 'm');
    const a = new Counter();
    a.peer = new Counter();
    a.peer.peer = a;
    runtime.setTimer(5, a, 'x', 7);
    const world = {
      runtime,
      a,
      map: new Map([[a, new Set([a.peer])]]),
      replayed: new Replayed([1]),
    };
    const copy = deepClone(world);
    expect(copy.a.peer!.peer).toBe(copy.a);
    expect(copy.a).toBeInstanceOf(Counter);
    expect(copy.map.get(copy.a)!.has(copy.a.peer!)).toBe(true);
    expect(copy.replayed.journal).toEqual([1]);
    copy.runtime.now = 5;
    copy.runtime.fireOne();
    expect([copy.a.count, a.count]).toEqual([7, 0]);
    expect(runtime.random('r').uint32()).toBe(copy.runtime.random('r').uint32());
  });

  test('share frozen objects and handle long lists', () => {
    const frozen = deepFreeze({ deep: [{ x: 1 }] });
    expect(deepClone({ frozen }).frozen).toBe(frozen);
    interface Link {
      next: Link | undefined;
    }
    let head: Link = { next: undefined };
    for (let i = 0; i < 200_000; i++) head = { next: head };
    let length = 0;
    for (let at: Link | undefined = deepClone(head); at; at = at.next) length++;
    expect(length).toBe(200_001);
  });
});

describe('the runtime', () => {
  test('fires timers in order, propagates the cause, and drops canceled timers', () => {
    const runtime = new Runtime(1, 'm');
    const counter = new Counter();
    runtime.cause = 3;
    runtime.setTimer(10, counter, 'a', 1);
    const cancelled = runtime.setTimer(5, counter, 'b', 100);
    runtime.cause = 0;
    runtime.cancelTimer(cancelled);
    expect(runtime.nextAt()).toBe(10);
    expect(runtime.fireOne()).toBe(false);
    runtime.now = 10;
    expect(runtime.fireOne()).toBe(true);
    expect([counter.count, runtime.cause, runtime.nextAt()]).toEqual([1, 3, Infinity]);
  });

  test('streams are deterministic and independent', () => {
    const draw = (name: string) => new RandomStream(4, name).uint32();
    expect(draw('a')).toBe(draw('a'));
    expect(draw('a')).not.toBe(draw('b'));
    const stream = new RandomStream(1, 'range');
    for (let i = 0; i < 1000; i++) {
      const n = stream.between(3, 5);
      expect(n >= 3 && n <= 5).toBe(true);
    }
  });
});

test('fingerprints detect every difference', () => {
  const of = (value: unknown) => new Fingerprint().data(value).digest();
  expect(of({ a: 1, b: [2] })).toBe(of({ a: 1, b: [2] }));
  expect(of({ a: 1, b: [2] })).not.toBe(of({ b: [2], a: 1 }));
  expect(of({ a: 1 })).not.toBe(of({ a: '1' }));
  expect(of([null])).not.toBe(of([undefined]));
  expect(of('ab')).not.toBe(of(['a', 'b']));
  // These keys share a slot of the key cache.
  const first = of({ abc: 1, '': 2 });
  expect(of({ axc: 1, '': 2 })).not.toBe(first);
  expect(of({ abc: 1, '': 2 })).toBe(first);
});

test('a table has no inherited keys', () => {
  const table: Readonly<Record<string, number>> = wordTable({ one: 1 });
  expect(table['one']).toBe(1);
  for (const name of ['constructor', 'hasOwnProperty', '__proto__', 'toString'])
    expect(table[name]).toBeUndefined();
});

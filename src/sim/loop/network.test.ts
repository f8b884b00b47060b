import { describe, expect, it } from 'vitest';
import { DEFAULT_LINK, type LinkSettings } from './link.ts';
import { Network } from './network.ts';

/** Arrival times of messages sent in sequence on one link. */
function check(
  change: Partial<LinkSettings>,
  count: number,
  gapUs: number,
  bytes = 100,
): number[][] {
  const network = new Network(3);
  network.add('a');
  network.add('b');
  network.change('a', 'b', change);
  return Array.from({ length: count }, (_, i) =>
    network.transmit('a', 'b', i * gapUs, bytes, 'raft'),
  );
}

describe('a link', () => {
  it('delivers in order, after its delay plus at most its jitter', () => {
    const arrivals = check({}, 1000, 10).flat();
    expect(arrivals.length).toBe(1000);
    expect(arrivals).toEqual([...arrivals].sort((a, b) => a - b));
    arrivals.forEach((at, i) => expect(at - 10 * i).toBeGreaterThanOrEqual(200));
    expect(Math.max(...arrivals.map((at, i) => at - 10 * i))).toBeLessThanOrEqual(260);
  });

  it('drops, duplicates and reorders at about the configured rates', () => {
    expect(
      check({ lossPermille: 100 }, 5000, 1000).filter((list) => list.length === 0).length / 5000,
    ).toBeCloseTo(0.1, 1);
    expect(check({ duplicatePermille: 300 }, 5000, 1000).flat().length / 5000).toBeCloseTo(1.3, 1);
    const late = check({ reorderPermille: 200 }, 5000, 1000).flat();
    const overtaken = late.filter((at, i) => late.slice(i + 1, i + 5).some((next) => next < at));
    expect(overtaken.length).toBeGreaterThan(300);
  });

  it('takes time to transmit bytes, one message at a time', () => {
    const arrivals = check({ bytesPerSecond: 1_000_000, jitterUs: 0 }, 3, 0, 1000).flat();
    expect(arrivals).toEqual([1200, 2200, 3200]);
  });

  it('is never faster than 50 us, and delivers nothing when cut', () => {
    expect(check({ delayUs: 0, jitterUs: 0 }, 1, 0)).toEqual([[50]]);
    expect(check({ cut: true }, 2, 0)).toEqual([[], []]);
  });

  it('draws no random numbers for a fault that is not set', () => {
    const quiet = check({}, 50, 1000);
    const lossy = check({ lossPermille: 1 }, 50, 1000);
    expect(lossy).toEqual(quiet);
  });
});

describe('the network', () => {
  it.each([{ delayUs: 1_000_000 }, { bytesPerSecond: 100 }])(
    'queues the gossip of a large cluster per destination, with %o on one link',
    (change) => {
      const network = new Network(1, true);
      const send = (to: string, now: number) => network.transmit('a', to, now, 100, 'gossip')[0]!;
      network.changeGroups(['a'], ['b'], change);
      const slow = send('b', 0);
      expect(slow).toBeGreaterThanOrEqual(1_000_000);
      expect(send('c', 0)).toBeLessThanOrEqual(260);
      network.changeAll(DEFAULT_LINK);
      expect(send('d', 1000)).toBeLessThanOrEqual(1260);
      expect(send('b', 1000)).toBeGreaterThanOrEqual(slow);
    },
  );

  it('tracks its smallest delay, up to that of a healthy link', () => {
    const network = new Network(1);
    for (const name of ['a', 'b', 'c']) network.add(name);
    expect(network.minDelayUs()).toBe(DEFAULT_LINK.delayUs);
    for (const [from, to] of network.pairs()) network.change(from, to, { delayUs: 9_000 });
    expect(network.minDelayUs()).toBe(DEFAULT_LINK.delayUs);
    network.change('a', 'b', { delayUs: 70 });
    expect(network.minDelayUs()).toBe(70);
    network.remove('a');
    expect(network.minDelayUs()).toBe(DEFAULT_LINK.delayUs);
  });
});

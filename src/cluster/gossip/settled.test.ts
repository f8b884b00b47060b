import { expect, test } from 'vitest';
import { RandomStream, SharedBase } from '../../lib/base/index.ts';
import { Roster, memberOf } from './roster.ts';
import { Settled } from './settled.ts';

const NAMES = Array.from({ length: 40 }, (_, i) => `member${i}`);
const IGNORED = { open: [], confirmed: ['suspect'], gone: ['suspect', 'dead'] };
const STATES = ['open', 'confirmed', 'gone'] as const;

function largeSwarm(random: RandomStream): Settled {
  const roster = new Roster(random, 'own');
  const members = NAMES.map((name) =>
    memberOf({ name, address: name, incarnation: 1, state: 'alive' }, 0),
  );
  roster.adopt(new SharedBase(NAMES, members));
  return new Settled(roster);
}

test("only a member's latest state decides which accusations are ignored", () => {
  const random = new RandomStream(1, 'settled');
  const settled = largeSwarm(random);
  const latest = new Map<string, (typeof STATES)[number]>();
  for (let i = 0; i < 200; i++) {
    const changed = random.pick(NAMES);
    const state = random.pick(STATES);
    settled.set(changed, state);
    latest.set(changed, state);
    const ignored = (name: string) =>
      (['suspect', 'dead'] as const).filter((accusation) => settled.has(name, accusation));
    expect(NAMES.map(ignored)).toEqual(NAMES.map((name) => IGNORED[latest.get(name) ?? 'open']));
  }
});

test('a member that joined later is never skipped', () => {
  const settled = largeSwarm(new RandomStream(1, 'settled'));
  for (const name of [...NAMES, 'newcomer']) settled.set(name, 'gone');
  expect(settled.has('newcomer', 'dead')).toBe(false);
});

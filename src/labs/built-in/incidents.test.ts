/** Tests of the built-in incidents' text, and of on-call mode's random selection. */
import { expect, test } from 'vitest';
import { brokenRules } from '../../testing/lab-rules.ts';
import { ownPlays } from '../../testing/own-labs.ts';
import { allLabs } from './every-lab.ts';
import { goalOf } from '../translation/check-words.ts';
import { isIncident } from '../lab/lab.ts';
import { cardOf } from './lab-card.ts';
import { drawIncident, SEED_PREFIX } from './on-call.ts';

const LABS = allLabs();
const PLAYS = LABS.filter(isIncident).flatMap(({ id }) => ownPlays(id));
const VARIATIONS = PLAYS.filter(({ name }) => /^variation \d+$/.test(name)).map(({ lab }) => lab);
const CAUSES =
  /firewall|iptables|vxlan|gossip|4789|7946|2377|subnet|pool|inode|symlink|mount|permission|read-only|ipv6|clock|certificate|live-restore|credential|registry|login|secret|config|crlf|line ending|windows|arm64|architecture|platform/i;

test('every variation follows the rules, and names no cause before its hints', () => {
  for (const lab of VARIATIONS) {
    const { title, parts, checks } = lab.steps[0]!;
    expect(brokenRules(lab, LABS), lab.id).toEqual([]);
    expect(JSON.stringify([cardOf(lab), title, parts, checks.map(goalOf)])).not.toMatch(CAUSES);
    expect(JSON.stringify(lab)).not.toMatch(/(?<![$%{])\{[a-z]+\}/);
  }
});

test('a seed always draws the same incident, and the seeds cover every variation', () => {
  const draw = () => Array.from({ length: 1000 }, (_, seed) => drawIncident(SEED_PREFIX + seed));
  expect(draw()).toEqual(draw());
  expect(new Set(draw().map(({ id, variation }) => `${id} ${variation}`))).toEqual(
    new Set(VARIATIONS.map(({ id, variation }) => `${id} ${variation!.number}`)),
  );
});

test.each([
  ['', '5346524522623516143644465'],
  ['v2.', '14353515247653477'],
])('released seeds with the prefix "%s" draw what they always drew', (prefix, variations) => {
  const drawn = Array.from({ length: 200 }, (_, seed) => drawIncident(prefix + seed));
  const numbers = drawn
    .filter(({ id }) => id === '40-cannot-join')
    .map(({ variation }) => variation);
  expect(numbers.join('')).toBe(variations);
});

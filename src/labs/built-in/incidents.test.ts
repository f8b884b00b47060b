/** Tests of the built-in incidents: every variation and alternative fix, and on-call mode's random selection. */
import { expect, test } from 'vitest';
import { versionNamed } from '../../api/versions';
import { verifyAll } from '../../bin/labs/inline-machines';
import { InlineCluster } from '../../host/inline';
import { brokenRules } from '../../testing/lab-rules';
import { ownPlays } from '../../testing/own-labs';
import { sampleEngines } from '../../testing/sample-engines';
import { allLabs } from './every-lab';
import { goalOf } from '../translation/check-words';
import { isIncident } from '../lab/lab';
import { cardOf } from './lab-card';
import { drawIncident, SEED_PREFIX } from './on-call';

const LABS = allLabs();
const PLAYS = LABS.filter(isIncident).flatMap(({ id }) => ownPlays(id));
const VARIATIONS = PLAYS.filter(({ name }) => /^variation \d+$/.test(name)).map(({ lab }) => lab);
const CAUSES =
  /firewall|iptables|vxlan|gossip|4789|7946|2377|subnet|pool|inode|symlink|mount|permission|read-only|ipv6|clock|certificate|live-restore|credential|registry|login|secret|config/i;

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

test('released seeds draw the variations that they always drew', () => {
  const drawn = Array.from({ length: 200 }, (_, seed) => drawIncident(String(seed)));
  const numbers = drawn
    .filter(({ id }) => id === '40-cannot-join')
    .map(({ variation }) => variation);
  expect(numbers.join('')).toBe('5346524522623516143644465');
});

const CASES = PLAYS.map(({ name, lab }) => ({ ...lab, name }));
const PLAYED = sampleEngines(CASES).map(
  ([lab, engine]) => [lab.id, lab.name, engine, lab] as const,
);

test.each(PLAYED)('%s, %s (Docker %s)', async (_id, _name, engine, lab) => {
  const { seed, nodes } = lab;
  const cluster = new InlineCluster({
    seed,
    nodes,
    hub: 'real',
    engineVersion: versionNamed(engine)!,
  });
  const limits = () => cluster.exec('node1', 'chaos limits').stdout;
  const before = cluster.clone().exec('node1', 'chaos limits').stdout;
  expect((await verifyAll(lab, cluster)).map(({ failures }) => failures)).toEqual([[]]);
  // The page shows notices even during an incident, so one from the setup could give away the cause.
  expect(limits()).toBe(before);
});

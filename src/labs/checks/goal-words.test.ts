import { afterEach, expect, test } from 'vitest';
import { activate } from '../../i18n/index.ts';
import { VALUE } from '../../i18n/keys.ts';
import { ALL_CONDITIONS } from '../../sim/conditions/index.ts';
import { FORMAT_2_SENTENCES, parseCheck } from '../format/check.ts';
import { conditionOf, goalOf } from '../translation/check-words.ts';
import { failingText } from '../class/shortfall.ts';

/** A language without a catalog shows the messages that translators get. */
const showMessages = () => activate({ language: 'es', parts: () => undefined, stored: String });

const shout = () =>
  activate({
    language: 'es',
    parts: (key, values) => [key.replaceAll(VALUE, '').toUpperCase(), values.join(' ')],
    stored: String,
  });

afterEach(() => activate(undefined));

test('every kind of check has a translated goal that keeps its numbers', () => {
  shout();
  const examples = [...ALL_CONDITIONS, ...FORMAT_2_SENTENCES].map(([example]) => example);
  for (const example of [...examples, 'volume data exists on node1', 'node2 ok true']) {
    const goal = goalOf(parseCheck(example)!);
    expect(goal, example).toMatch(/[A-Z]{2}/);
    for (const number of example.match(/\d+/g) ?? []) expect(goal, example).toContain(number);
  }
});

test.each([
  ['node1 has no stopped containers', 'node1 has 0 stopped containers'],
  ['node1 has 2 running containers', 'node1 runs 2 containers'],
  ['node1 runs 1 container of redis', 'node1 runs 1 container of redis'],
  ['node1 has 1 container of redis', 'node1 has 1 container of redis'],
  ['node2 is paused', 'The availability of node2 is Pause'],
  ['config site is gone', 'Config site is gone'],
  ['container db mounts /srv on node2', 'Container db on node2 mounts /srv'],
  [
    'node1 tried "a" or "b" and printed "c"',
    'You tried "a" o "b" on node1, and the output has "c"',
  ],
  [
    'lost while node1 is switched off',
    'The swarm has no leader. At the same time: node1 is powered off',
  ],
])('the translated goal of %s says the same', (sentence, goal) => {
  showMessages();
  expect(goalOf(parseCheck(sentence)!)).toBe(goal);
});

test('an unmet goal is saved in English', () => {
  shout();
  const result = { done: false, begun: false, reason: { kind: 'no-swarm' } } as const;
  expect(failingText(parseCheck('no manager leads')!, result)).toBe(
    'No manager leads: there is no swarm',
  );
});

test.each([
  ['leader', 'the swarm has a leader'],
  ['service web 1/1', 'service web has 1/1 replicas running'],
  ['tasks till Failed 1', 'a task of till has the state Failed'],
  ['manager node3 Reachable', 'node3 has the manager status Reachable'],
  ['node2 ok docker node ls', 'this command succeeds on node2: docker node ls'],
  ['node2 is down', 'node2 is down'],
])('a wait for %s reads as plain English', (sentence, condition) => {
  expect(conditionOf(parseCheck(sentence)!)).toBe(condition);
});

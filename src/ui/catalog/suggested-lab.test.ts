/** Tests for the lab that the catalog leads with. */
import { expect, test } from 'vitest';
import { LAB_INDEX } from '../../labs/built-in/catalog-index.ts';
import { suggestedLab } from './suggested-lab.ts';

const begun = (touched: number) => ({ step: 1, steps: 5, title: '', isDone: false, touched });
const done = (touched: number) => ({ ...begun(touched), isDone: true });

test('a newcomer gets the first lab, or the one that they opened', () => {
  expect(suggestedLab({})?.id).toBe('01-first-container');
  expect(suggestedLab({}, '01-swarm')?.id).toBe('01-swarm');
});

test('a lab in progress leads until another is finished, and again when no other is left', () => {
  const left = { '04-volumes': begun(2) };
  expect(suggestedLab({ ...left, '01-swarm': done(1) })?.id).toBe('04-volumes');
  expect(suggestedLab({ ...left, '01-swarm': done(3) }, '01-swarm')?.id).toBe('01-swarm-at-work');
  const all = Object.fromEntries(LAB_INDEX.map(({ id }) => [id, done(3)]));
  expect(suggestedLab({ ...all, ...left })?.id).toBe('04-volumes');
  expect(suggestedLab(all)).toBeUndefined();
});

import { expect, onTestFinished, test, vi } from 'vitest';
import { optionsFromAddress } from './cluster.ts';

vi.stubGlobal('document', { documentElement: { dataset: {} } });

test('the URL sets the number of nodes and the Docker version', () => {
  const asked = optionsFromAddress('?nodes=5&seed=7&engine=28&host=inline');
  expect(asked).toEqual({ nodes: 5, seed: 7, engineVersion: '28.5.2', kind: 'inline' });
  expect(optionsFromAddress('?engine=27.3').engineVersion).toBe('27.3');
  expect(optionsFromAddress('?engine=whale').engineVersion).toBe('29.7.2');
  expect(optionsFromAddress('?lab=06-upgrade').engineVersion).toBe('20.10.24');
  expect(optionsFromAddress('?lab=06-upgrade&engine=28').engineVersion).toBe('28.5.2');
});

test('the URL sets the container start time, or gets a warning', () => {
  expect(optionsFromAddress('?container-start=1.5s').containerStartUs).toBe(1_500_000);
  const invalid = optionsFromAddress('?container-start=2');
  expect(invalid).not.toHaveProperty('containerStartUs');
  expect(invalid.warning).toContain('from 10ms to 60s');
});

test('a link to an unknown lab gets a warning', () => {
  expect(optionsFromAddress('?lab=03-qorum').warning).toBe('This site has no lab named 03-qorum.');
  for (const search of ['?lab=', '?lab=03-quorum', '?lab=lesson.md'])
    expect(optionsFromAddress(search)).not.toHaveProperty('warning');
});

test.each([
  ['?lab=01-first-container', 1],
  ['?lab=01-first-container&nodes=2', 2],
  ['?lab=lesson.md', 3],
  ['', 3],
])('a real cluster for "%s" starts with %i nodes', (search, nodes) => {
  const { dataset } = document.documentElement;
  dataset['backend'] = 'rooms';
  onTestFinished(() => void delete dataset['backend']);
  expect(optionsFromAddress(search)).toEqual({ kind: 'real', nodes, seed: 0 });
});

test.each([
  ['?managers=1', 'managers has no effect on real engines'],
  ['?engine=28', 'engine has no effect on real engines'],
  ['?lab=03-qorum', 'no lab named 03-qorum'],
])('real mode says that it ignores "%s"', (search, warning) => {
  const { dataset } = document.documentElement;
  dataset['backend'] = 'rooms';
  onTestFinished(() => void delete dataset['backend']);
  expect(optionsFromAddress(search).warning).toContain(warning);
});

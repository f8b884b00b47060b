import { expect, test } from 'vitest';
import { serviceFacts, stackFacts } from './facts.ts';
import type { StackInput } from './plan.ts';

test('numbers and Booleans may be in quotes', () => {
  const web = { 'x-drydock': { port: '8000', job: 'false' } };
  const config = { 'x-drydock': { name: '7', nodes: '1' }, services: { web } };
  expect(stackFacts(config)).toEqual({ name: '7', nodes: 1 });
  expect(serviceFacts(config, {} as StackInput, 'web')).toEqual({ port: 8000, job: false });
});

test.each(['0', '1.5', '', 'true'])('"%s" is not a number of nodes', (nodes) => {
  expect(() => stackFacts({ 'x-drydock': { nodes } })).toThrow(/Examples of valid values/);
});

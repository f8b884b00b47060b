import { expect, test } from 'vitest';
import type { LabCommand } from '../../labs/index.ts';
import { firstHint, type Situation } from './first-hint.ts';

const next = { node: 'node1', text: 'docker swarm init' } as LabCommand;
const start: Situation = {
  isVisit: false,
  isPreparing: false,
  guide: 'lab',
  isStepDone: false,
  next,
};

test("a lab's command is suggested only while its Run button is shown and its step is open", () => {
  expect(firstHint(start)).toBe(next);
  const others: Partial<Situation>[] = [
    { guide: 'failures' },
    { guide: undefined },
    { isStepDone: true },
    { isPreparing: true },
    { isVisit: true },
    { next: { ...next, isTemplate: true } },
  ];
  for (const other of others) expect(firstHint({ ...start, ...other })).not.toMatch(/init|Run/);
});

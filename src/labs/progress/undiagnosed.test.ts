import { expect, test } from 'vitest';
import type { Reason } from '../../sim/conditions/index.ts';
import { parseLab } from '../format/read-lab.ts';
import { reasonText } from '../translation/check-words.ts';
import { evaluateGoals, goToStep } from './progress.ts';

const LAB = parseLab('x', '## A\n~~~check\nleader\n~~~');

test.each<[Reason, string]>([
  [{ kind: 'update-lost-requests', count: 124, name: 'web' }, '124 failed'],
  [{ kind: 'update-not-measured', name: 'web' }, "the traffic didn't cover the whole update"],
  [{ kind: 'no-traffic' }, 'no traffic is being sent'],
  [{ kind: 'service-image', value: 'nginx' }, ''],
])('in an exam, $kind has no cause and no advice', (reason, text) => {
  const step = LAB.steps[0]!;
  const check = { ...step.checks[0]!, evaluate: () => ({ done: false, begun: true, reason }) };
  const exam = { ...LAB, isExam: true, steps: [{ ...step, checks: [check] }] };
  const { results } = evaluateGoals(exam, goToStep(exam, 0), { screens: {}, printed: {} });
  expect(reasonText(results[0]!)).toBe(text);
});

import { expect, test } from 'vitest';
import { parseLab } from '../../labs/texts.ts';
import { isLabFault } from './lab-faults.ts';

test("a lab's fault is the lab's, unless the learner typed it", () => {
  const lab = parseLab('x', '## One\n```chaos\nat 5s crash node2\n```\n');
  expect(isLabFault(lab, { did: 'chaos', text: 'chaos crash node2' })).toBe(true);
  expect(isLabFault(lab, { did: 'type', text: 'chaos crash node2' })).toBe(false);
  expect(isLabFault(lab, { did: 'chaos', text: 'chaos crash node3' })).toBe(false);
});

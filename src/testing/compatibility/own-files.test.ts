/** Tests that the lab, course and stack file written for 7b020bd7 keep their meaning. */
import { expect, test } from 'vitest';
import { verifyLabs } from '../../bin/labs/main';
import { runTry } from '../../bin/try/main';
import { inlinePool } from '../stack-trials';
import { outputOf } from './commands';
import { goldenPath } from './golden';

test.each([
  ['own-lab', /es.po: 15 of 15 passages translated.*\n1 proved, 0 failed$/s],
  ['course/mini', /\n2 proved, 0 failed$/],
])('%s is verified', async (path, result) => {
  expect(await outputOf(() => verifyLabs([goldenPath('7b020bd7', path)], 'labs'))).toMatch(result);
});

test('the stack gets the same verdicts', async () => {
  const args = [goldenPath('7b020bd7', 'stack/stack.yml'), '--json', '--fail-on', 'outage'];
  const finding = (failure: RegExp, verdict: string): unknown =>
    expect.objectContaining({
      failure: expect.stringMatching(failure),
      verdict,
      service: expect.any(String),
      cause: expect.anything(),
    });
  expect(JSON.parse(await outputOf(() => runTry(args, inlinePool()), 1))).toMatchObject({
    stack: 'kiosk',
    nodes: 2,
    managers: 1,
    complete: true,
    assumptions: expect.any(Array),
    findings: expect.arrayContaining([
      finding(/node2/, 'down-until-someone-acts'),
      finding(/kill/i, 'outage'),
    ]),
  });
});

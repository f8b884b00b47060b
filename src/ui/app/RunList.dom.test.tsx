/** The runs that My runs refuses to delete. */
import { cleanup, render, screen, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { answer, button, click, expectAlert, expectText, upload } from '../../testing/dom.ts';
import { assignmentOf } from '../../testing/class/scripted-student.ts';
import { SMALL_LAB } from '../../testing/class/small-lab.ts';
import { readGolden } from '../../testing/compatibility/golden.ts';
import {
  changeWork,
  EARLIER_ATTEMPT,
  forgetAssignment,
  keepAssignment,
  ownAssignment,
  setAside,
} from '../class/student/records.ts';
import { listRuns } from '../runs/my-runs.ts';
import { holdRun } from '../state/run/open-runs.ts';
import { RunList } from './RunList.tsx';

async function listWith(name: string): Promise<string> {
  render(<RunList />);
  await upload('Import', `${name}.txt`, readGolden('5835c5859', '01-swarm-recovery/link.txt'));
  await button(`Delete ${name}`);
  return (await listRuns()).find((run) => run.name === name)!.id;
}

test('an assignment’s run stays for as long as the assignment needs it', async () => {
  const run = await listWith('mine');
  const assignment = keepAssignment(assignmentOf([[['lab.md', SMALL_LAB]]]));
  const { terms } = ownAssignment(assignment, 'Ann').parts[0]!;
  changeWork(terms, () => ({ run, steps: {} }));
  await click('Delete mine');
  await expectAlert(`holds your work on “${assignment.title}”`);
  setAside(assignment.id, EARLIER_ATTEMPT);
  await click('Delete mine');
  await expect(screen.findByRole('alertdialog', {}, { timeout: 200 })).rejects.toThrow('Unable');
  expect(await listRuns()).toHaveLength(1);

  await forgetAssignment(assignment.id);
  await click('Delete mine');
  await answer('Delete run');
  await expectText('No saved runs yet.');
});

test('without Web Locks, as on plain HTTP, a run that another tab has open stays too', async () => {
  vi.spyOn(navigator, 'locks', 'get').mockReturnValue(undefined as never);
  const run = await listWith('shared');
  await click('Delete shared');
  await screen.findByRole('alertdialog');
  await holdRun(run);
  await answer('Delete run');
  await expectAlert('This run is open in another tab.');
  cleanup();
  render(<RunList />);
  await expectText('Already open in another tab');

  // The other tab moves on.
  await holdRun('another');
  cleanup();
  render(<RunList />);
  await click('Delete shared');
  await answer('Delete run');
  await waitFor(async () => expect(await listRuns()).toEqual([]));
});

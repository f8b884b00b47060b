import { randomBytes } from 'node:crypto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { partsIn, readAssignment, readSubmission } from '../../../labs/class/index.ts';
import { packText } from '../../../labs/files/index.ts';
import { readGolden } from '../../../testing/compatibility/golden.ts';
import { download } from '../../kit/download.ts';
import { readRun } from '../../state/run/read-run.ts';
import { keptSubmission } from './book-db.ts';
import { openStudentRun } from './open-run.ts';

vi.mock('./book-db.ts', () => ({ keptSubmission: vi.fn() }));
vi.mock('../../kit/download.ts', () => ({ download: vi.fn() }));
vi.mock('../teacher/teach-store.ts', () => ({ pageAddress: () => 'http://site.test/' }));

test('a run whose link Firefox would refuse comes as a file, which opens', async () => {
  const assignment = readAssignment(readGolden('1cfe2aefe', 'class/teacher.json'));
  const submission = readSubmission(readGolden('1cfe2aefe', 'class/submissions/a.json'));
  vi.mocked(keptSubmission).mockResolvedValue({ submission } as never);
  const open = vi.fn();
  vi.stubGlobal('window', { open });
  onTestFinished(() => void vi.unstubAllGlobals());
  const openRun = () => openStudentRun(assignment, '', { part: 0, step: 0 } as never);
  await openRun();
  expect(open).toHaveBeenCalledOnce();

  const lines = [[1, randomBytes(790_000).toString('base64')]];
  const work = packText(JSON.stringify([{ ...partsIn(submission)[0], lines }]));
  vi.mocked(keptSubmission).mockResolvedValue({ submission: { ...submission, work } } as never);
  await expect(openRun()).rejects.toThrow('so it was downloaded');
  expect(open).toHaveBeenCalledOnce();
  const opened = readRun(vi.mocked(download).mock.calls[0]![1] as string);
  expect(opened).toHaveProperty('run', expect.stringContaining('"inputs"'));
});

/** Tests of Break it and its diagram, with a search whose results the test supplies. */
import { button, click, expectText } from '../../../testing/dom.ts';
import { act, render, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { parseLab } from '../../../labs/format/read-lab.ts';
import { breakStore, type SearchOptions, type SearchResult } from '../../../labs/search/index.ts';
import { TERMS_FILE } from '../../../labs/variants/terms.ts';
import { lostWrite } from '../../../testing/stores/failure.ts';
import { noteStarted, recordProgress, switchLab, useLab } from '../../lab-state/lab-store.ts';
import { whyHintsIn } from '../../lab-state/why-store.ts';
import { usePage } from '../../state/page-store.ts';
import { runFrom } from '../../state/run/run-link.ts';
import { StepGoals } from '../checks/StepGoals.tsx';
import { BrokenRun } from './BrokenRun.tsx';

vi.mock('../../../labs/search/index.ts', async (original) => ({
  ...(await original<object>()),
  breakStore: vi.fn(),
}));
vi.mock('../../kit/use-size.ts', () => ({ useSize: () => [null, { width: 960, height: 360 }] }));
vi.mock('../checks/survival-checks.ts', () => ({ noteBroken: () => undefined }));

const SENTENCE = 'node3 said that “pear” was saved. Later, every replica returned “plum”.';
let labs = 0;

function Page() {
  const { lab, progress } = useLab();
  const isOpen = usePage((s) => s.brokenRunOpen);
  return (
    <>
      {lab.steps.map((step) => (
        <StepGoals key={step.title} step={step} progress={progress} isTried={false} />
      ))}
      {isOpen && <BrokenRun />}
    </>
  );
}

function openLab(path: string) {
  const check = 'the store on port 8000 never loses an acknowledged write';
  const text = `---\nformat: 2\npath: ${path}\n---\n## Step\nFix it.\n~~~check\n${check}\n~~~\n`;
  const lab = parseLab(`lab${++labs}`, text);
  switchLab(lab, false);
  noteStarted();
  render(<Page />);
  return lab;
}

async function search(result: SearchResult) {
  vi.mocked(breakStore).mockResolvedValue(result);
  await click(/^(Break it|Try again)$/);
}

const events = () => within(screen.getByRole('list', { name: 'Events of the run' }));

test('the search shows its progress, stops, and tries other trials the next time', async () => {
  openLab('raft');
  let options: SearchOptions | undefined;
  vi.mocked(breakStore).mockImplementation((_, given) => new Promise(() => (options = given)));
  await click('Break it');
  act(() => options?.onProgress?.({ kind: 'playing', number: 7, of: 40 }));
  await expectText('Playing trial 7 of 60.');
  await click('Stop');
  expect(options?.signal?.aborted).toBe(true);
  await search({ kind: 'no-failure', count: 40, doubts: [] });
  await expectText('No failure in 40 trials');
  expect(vi.mocked(breakStore).mock.lastCall?.[1].seed).toBe(1);
  await search({ kind: 'not-ready', problem: { kind: 'replica-count', port: 8000, count: 1 } });
  await expectText('This one has 1.');
});

test('a failure opens its diagram, whose events show their moment', async () => {
  openLab('raft');
  await search(lostWrite());
  await screen.findByRole('heading', { name: SENTENCE });
  await expectText('Trial 13 lost a writeIt takes only 3 reads.Try again');
  expect(
    events()
      .getAllByRole('listitem')
      .slice(0, 3)
      .map((item) => item.textContent),
  ).toEqual([
    'node1 is cut off for 6 s.',
    'Client A writes “plum” to node1.',
    'node1 sends to node3: POST /copy/fruit plum (lost)',
  ]);
  expect(events().queryByText(/ping/)).toBeNull();
  await click('Show all 11 messages');
  await click('node2 sends to node1: POST /copy/fruit <b>ping</b>');
  await click('node3 sends to node2: POST /copy/fruit pear');
  await expectText('node2 and node3 are the majority. node1: got plum, cut off. node2: got pear.');
  await click('Share the run');
  await expectText('Copied a link.');
  const link = new URL(await navigator.clipboard.readText());
  expect(link.search).toContain('at=2003000&roles=off');
  expect(runFrom(link.hash)).toMatchObject({ run: '{"inputs":[]}', lab: null });
});

test('a failure beyond a met goal is called a new one', async () => {
  openLab('raft');
  const results = [{ done: true, begun: true }];
  act(() => recordProgress({ ...useLab.getState().progress, results }));
  await search(lostWrite());
  await expectText('Your fix works, but this failure is new');
});

test('in a challenge, the diagram waits to be asked for, and counts as one hint', async () => {
  const lab = openLab('challenges');
  await search(lostWrite());
  await expectText(SENTENCE);
  expect(whyHintsIn(lab.steps[0])).toBe(0);
  for (let i = 0; i < 2; i++) {
    await click(/^Show the diagram/);
    await click('Close');
  }
  expect(whyHintsIn(lab.steps[0])).toBe(1);
});

test('an assignment without Why? gets the sentence, but no diagram', async () => {
  openLab('raft');
  const terms = { id: 'a', part: 0, variant: '', allowsHints: true, allowsWhy: false };
  act(() => useLab.setState({ files: [[TERMS_FILE, JSON.stringify(terms)]] }));
  await search(lostWrite());
  await expectText(SENTENCE);
  expect(screen.getAllByRole('button')).toEqual([await button('Try again')]);
});

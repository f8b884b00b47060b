/** The timeline and My runs after a rewind and a branch, on a simulated swarm. */
import { render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { click, expectText, textsOf, user } from '../../../testing/dom.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { currentRun, goOn, keepRun } from '../../runs/go-on.ts';
import { openRunStore } from '../../runs/open-store.ts';
import { MyRuns } from '../../runs/MyRuns.tsx';
import { followBranches } from '../../state/branches.ts';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { useCommands } from '../../state/command-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { changeRun, saveRunNow } from '../../state/run/change-run.ts';
import { useRuns } from '../../state/run/runs-state.ts';
import { offerAll } from '../../state/screen-store.ts';
import { followSeeks, seekTo, seekToPresent } from '../../state/seek.ts';
import { Timeline } from './Timeline.tsx';

const now = () => useCluster.getState().clock.now;
const beats = () => [...document.querySelectorAll<HTMLElement>('.story-list li')];
const story = () => beats().map((beat) => beat.textContent.replace(/Why\?$/, ''));
const dots = () => [
  ...document.querySelectorAll<HTMLElement>('.story-marks > *, .traffic-bars > *'),
];
const marks = () => dots().map((dot) => dot.getAttribute('style'));

async function pass(seconds: number): Promise<void> {
  for (let i = 0; i < seconds; i++) {
    await simulated().runTo(now() + SECOND_US);
    await syncState();
  }
}

async function inject(line: string, seconds: number): Promise<void> {
  await simulated().chaos(line);
  simulated().pause();
  await syncState();
  await pass(seconds);
}

async function rewind(at: number): Promise<void> {
  await seekTo(at);
  await syncState();
}

/** For each stored run, its faults. */
async function stored(): Promise<string[]> {
  await saveRunNow();
  const store = await openRunStore();
  const runs = await Promise.all((await store.list()).map(({ id }) => store.read(id)));
  return runs.map((run) =>
    JSON.stringify(run!.piece.inputs)
      .match(/(crash|freeze) node\d/g)!
      .join(),
  );
}

let crashedAt: number;
let original: string[];

beforeAll(async () => {
  await startSession({ nodes: 3, managers: 1, seed: 1, kind: 'inline', paused: true });
  followSeeks();
  followBranches();
  offerAll(true);
  useLab.setState({ isLoading: false, awaitsRun: false });
  await keepRun();
  const command = 'docker service create --name web --replicas 3 -p 80:80 nginx:alpine';
  await simulated().exec({ node: 'node1', command });
  await inject('traffic 80 2', 2);
  crashedAt = now();
  await inject('crash node3', 25);
}, 60_000);
afterAll(() => simulated().stop());

test('a rewind keeps the story and the scale, dims the future, and says that this is the past', async () => {
  render(<Timeline first="" isFixed={false} />);
  await expectText(/node3 powers off.*Requests|Requests.*node3 powers off/);
  original = story();
  const before = marks();
  const end = now();

  await rewind(crashedAt + 5 * SECOND_US);
  await expectText('You’re 20 s in the past');
  expect(story()).toEqual(original);
  expect(marks()).toEqual(before);
  const isDim = (text: string) =>
    beats().find((beat) => beat.textContent.includes(text))!.dataset['later'];
  expect([isDim('powers off'), isDim('as Down')]).toEqual(['false', 'true']);

  await click('Back to now');
  await waitFor(() => expect(document.body.textContent).not.toContain('in the past'));
  expect(useCluster.getState().clock).toMatchObject({ now: end, paused: true });
  expect(story()).toEqual(original);
});

test('the line has one sentence, a mark shows its own and rewinds, and Story lists them all', async () => {
  render(<Timeline first="" isFixed={false} />);
  const [mark] = await screen.findAllByRole('button', { name: /node3 powers off$/ });
  const sentence = () => document.querySelector('.story-sentence')!.textContent;
  const outcome = sentence();
  expect(story().join()).toContain(outcome.replace(/Why\?$/, '').trim());
  await user.hover(mark!);
  expect(sentence()).toMatch(/node3 powers off$/);
  await user.unhover(mark!);
  expect(sentence()).toBe(outcome);
  await user.click(mark!);
  await expectText('in the past');
  await waitFor(() => expect(now() - crashedAt).toBeLessThan(SECOND_US));
  await seekToPresent();
  await syncState();

  const listed = () => screen.queryAllByRole('listitem', { hidden: false });
  expect(listed()).toEqual([]);
  await click('Story');
  expect(listed()).toHaveLength(original.length);
  await click('Story');
});

test('a return skips to the state that was left, and the page knows all that it knew there', async () => {
  const known = () => {
    const { clockAt: _at, flights, ...cluster } = useCluster.getState();
    const commands = useCommands.getState().commands.map(({ wallAt: _wall, ...rest }) => rest);
    return { ...cluster, flights: new Set(flights), commands };
  };
  const left = known();
  expect([left.faultHistory.length, Object.keys(left.heartbeats).length]).not.toContain(0);
  const starts: number[] = [];
  const stop = host().onSeek({ rewound: (at) => starts.push(at) });
  await rewind(crashedAt - SECOND_US);
  expect(known().faultHistory).toEqual([]);
  await seekToPresent();
  await syncState();
  stop();
  expect(starts.at(-1)).toBe(left.clock.now);
  expect(known()).toEqual(left);
});

test('new input in the past announces a branch, and both branches keep their stories', async () => {
  render(<Timeline first="" isFixed={false} />);
  await rewind(crashedAt - 1);
  await inject('freeze node2', 20);
  await expectText('You started a new branch');
  const other = story();
  expect(other.join()).toContain('node2');
  expect(await stored()).toEqual(['freeze node2', 'crash node3']);

  await click('Back to the original');
  await waitFor(() => expect(story()).toEqual(original));
  await waitFor(async () => expect(await stored()).toEqual(['crash node3', 'freeze node2']));

  await click('Branches');
  await click(/chaos freeze node2/, 'menuitem');
  await waitFor(() => expect(story()).toEqual(other));
  await waitFor(async () => expect(await stored()).toEqual(['freeze node2', 'crash node3']));
});

test('a branch that can’t be stored keeps the stored run as it is, until there is room', async () => {
  const store = await openRunStore();
  const write = store.write.bind(store);
  const full = vi.spyOn(store, 'write').mockImplementation(async (run, piece) => {
    if (run.id !== currentRun()) throw new DOMException('full', 'QuotaExceededError');
    await write(run, piece);
  });
  await rewind(crashedAt - 2);
  await inject('freeze node3', 1);
  expect(await stored()).toEqual(['freeze node2', 'crash node3']);
  expect(useRuns.getState().refusal).toBe('full');
  full.mockRestore();
  expect(await stored()).toEqual(['freeze node3', 'freeze node2', 'crash node3']);
});

test('My runs groups the branches, and one that is opened tells its story', async () => {
  render(<MyRuns assignmentWith={() => Promise.resolve(undefined)} />);
  await expectText('chaos crash node3');
  expect(textsOf('listitem').map((row) => /chaos \w+ node\d Branch/.exec(row)?.[0])).toEqual([
    undefined,
    'chaos freeze node2 Branch',
    'chaos crash node3 Branch',
  ]);

  const { id } = (await (await openRunStore()).list()).at(-1)!;
  await changeRun(() => goOn({ id, nodes: 3 }, undefined));
  simulated().pause();
  render(<Timeline first="" isFixed={false} />);
  await screen.findByRole('region', { name: 'What happened' });
  await waitFor(() => expect(story()).toEqual(original));
});

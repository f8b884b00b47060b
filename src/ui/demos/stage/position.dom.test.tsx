/** The stage under random keys: its position alone decides the cluster, the picture and the caption. */
import { fireEvent, render, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { click, downloaded, expectText, fill } from '../../../testing/dom.ts';
import { readGolden } from '../../../testing/compatibility/golden.ts';
import { fc } from '../../../testing/properties.ts';
import { demoNamed } from '../../../host/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  positionOf,
  putOn,
  showParts,
  stageSettled,
  useStage,
} from '../../lab-state/stage-store.ts';
import { Share } from '../../sharing/Share.tsx';
import { followBranches } from '../../state/branches.ts';
import { simulated, startSession } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { setStage, showError } from '../../state/page-store.ts';
import { momentIn } from '../../state/run/moment.ts';
import { readRun } from '../../state/run/read-run.ts';
import type { SharedRun } from '../../state/run/run-link.ts';
import { followSeeks, runSoFar, seeksFinished } from '../../state/seek.ts';
import { showDemo } from './demo-show.ts';
import { presentMoment } from './present-moment.ts';
import { showShared } from './shared-show.ts';
import { Stage } from './Stage.tsx';

const SLOW = { tags: ['slow'], timeout: 100_000 };
const HASTE = 8;

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline', paused: true });
  followSeeks();
  followBranches();
  setStage(true);
  // A terminal can't be laid out without a browser.
  showParts('picture');
  const setSpeed = simulated().setSpeed.bind(simulated());
  simulated().setSpeed = (speed) => setSpeed(Math.min(100, speed * HASTE));
});
afterAll(() => simulated().stop());

const press = (key: string) => fireEvent.keyDown(document.activeElement!, { key });
const position = () => positionOf(useStage.getState());
const caption = () => document.querySelector('.stage-caption')!.textContent;
const powered = () => currentModel().nodes.map(({ power }) => power);

async function settle(): Promise<void> {
  await stageSettled();
  await seeksFinished();
  await syncState();
  await sleep(20);
}

async function pressAll(...keys: string[]): Promise<void> {
  for (const key of keys) press(key);
  await settle();
}

/** Unlike its markup, this doesn't depend on the order in which an element got its attributes. */
function describe({ tagName, attributes, children, textContent }: Element): string {
  const values = [...attributes].map(({ name, value }) => `${name}=${value}`).toSorted();
  return [tagName, ...values, children.length === 0 && textContent]
    .join(' ')
    .replace(/_r_\w+_/g, '');
}

async function seen() {
  await settle();
  const { show, moment } = useStage.getState();
  const end = show?.spanOf(moment)?.to;
  // A pause is at its instant or, after restoring a snapshot from within it, a microsecond later.
  if ((await simulated().clock()).now === end) await simulated().seek(end + 1);
  await settle();
  return {
    cluster: await simulated().traceHash(),
    caption: caption(),
    picture: [...document.querySelectorAll('.scene-picture, .scene-picture *')].map(describe),
    isAsking: useStage.getState().isAsking,
  };
}

async function open(name: string): Promise<void> {
  history.replaceState(null, '', '/?stage');
  render(<Stage />);
  await showDemo(demoNamed(name)!);
  await settle();
}

const KEYS = [
  'ArrowRight',
  'ArrowRight',
  'PageDown',
  'ArrowLeft',
  'Home',
  ...'k i m r p x l b'.split(' '),
];
/** `click` is a fault that doesn't come from a key. */
const PRESSES = fc.array(fc.tuple(fc.constantFrom(...KEYS, 'click'), fc.constantFrom(0, 0, 60)), {
  maxLength: 10,
});

async function pressRandomKeys(name: string, numRuns: number): Promise<void> {
  await open(name);
  const { beats, whatIf } = demoNamed(name)!;
  const scripted = [await seen()];
  for (let i = 0; i < beats.length + Number(whatIf !== ''); i++) {
    press('ArrowRight');
    scripted.push(await seen());
  }
  expect(
    scripted.slice(1).filter((each) => each.caption === '' || each.picture.length === 0),
  ).toEqual([]);
  const last = fc.constantFrom('ArrowRight', 'ArrowLeft');
  const property = fc.property(PRESSES, last, async (presses, final) => {
    for (const [key, ms] of presses) {
      if (key === 'click') await simulated().chaos('crash node3');
      // In the list, next would choose another show.
      else press(useStage.getState().panel ? 'l' : key);
      if (ms > 0) await sleep(ms);
    }
    // Panels and the what-if take a press to leave.
    if (document.querySelector('.what-if')) press('ArrowLeft');
    if (useStage.getState().panel) press('l');
    press(final);
    if (document.querySelector('.what-if')) press('ArrowLeft');
    const now = await seen();
    // The title covers the cluster.
    if (position() >= 0) expect(now).toEqual(scripted[position() + 1]);
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
}

test('after random keys, next or back shows what the script shows there', SLOW, async () => {
  await pressRandomKeys('worker-crash', 15);
});

test.each(['power-cut', 'two-leaders', 'slow-database'])('so it does in %s', SLOW, async (name) => {
  await pressRandomKeys(name, 10);
});

test('a fault of the speaker’s own ends the script and its caption, until the next move', async () => {
  await open('worker-crash');
  await pressAll('ArrowRight', 'ArrowRight', 'ArrowLeft');
  const first = await seen();
  await pressAll('k');
  await waitFor(() => expect(caption()).toContain('node1 powers off'));
  expect(powered()).toEqual(['off', 'on', 'on']);
  await pressAll('ArrowRight', 'ArrowLeft');
  expect(await seen()).toEqual(first);
  expect(location.search).toBe('?stage=worker-crash&beat=1');

  await simulated().chaos('crash node3');
  await waitFor(() => expect(caption()).toContain('node3 powers off'));
  await sleep(100);
  expect(powered()).toEqual(['on', 'on', 'off']);
});

const clock = () => simulated().clock();

async function runFor(seconds: number): Promise<void> {
  await simulated().runTo((await clock()).now + seconds * SECOND_US);
  await settle();
}

test('P at a pause runs the cluster on, without the script’s later faults', SLOW, async () => {
  await open('worker-crash');
  await pressAll('ArrowRight');
  const first = await seen();
  await pressAll('p');
  expect((await clock()).paused).toBe(false);
  await runFor(30);
  expect(powered()).toEqual(['on', 'on', 'on']);
  expect(caption()).not.toContain(first.caption);
  await pressAll('ArrowRight', 'ArrowLeft');
  expect(await seen()).toEqual(first);
});

test('P in the middle of a moment says that it is paused', SLOW, async () => {
  await open('worker-crash');
  await pressAll('ArrowRight', 'ArrowRight', 'ArrowRight');
  vi.spyOn(simulated(), 'setSpeed').mockImplementationOnce(() => {});
  press('ArrowRight');
  await waitFor(() => expect(useCluster.getState().clock.paused).toBe(false));
  press('p');
  await expectText('Paused');
  await pressAll('ArrowLeft');
  expect(document.querySelector('.stage-time')).toBeNull();
});

test.each(['at a pause', 'behind the curtain'])('Escape %s ends the demo', SLOW, async (when) => {
  await open('worker-crash');
  await pressAll('ArrowRight');
  const shown = when === 'at a pause' ? undefined : showDemo(demoNamed('worker-crash')!);
  if (shown)
    await waitFor(() => expect(useStage.getState().curtain).toBeDefined(), { interval: 1 });
  press('Escape');
  await shown;
  await vi.waitFor(async () => expect((await clock()).paused).toBe(false), 15_000);
  await runFor(60);
  setStage(true);
  expect(powered()).toEqual(['on', 'on', 'on']);
});

/** Leaves a demo at its first pause. */
async function showCurrentCluster(): Promise<void> {
  await open('worker-crash');
  await pressAll('ArrowRight');
  await pressAll('l');
  await click('Show the current cluster');
  await vi.waitFor(async () => expect((await clock()).paused).toBe(false), 15_000);
}

test('after a demo, the current cluster runs on without its script', SLOW, async () => {
  await showCurrentCluster();
  await runFor(30);
  expect(powered()).toEqual(['on', 'on', 'on']);
});

test('on the current cluster, back undoes the last fault, and R replays it', SLOW, async () => {
  await showCurrentCluster();
  await pressAll('k');
  await expectText('node1 powers off');
  await pressAll('ArrowLeft');
  expect([powered()[0], useStage.getState().panel]).toEqual(['on', undefined]);
  await pressAll('r');
  await waitFor(() => expect(powered()[0]).toBe('off'));

  const power: unknown[] = [];
  const stop = useCluster.subscribe(() => power.push(powered()[0]));
  await pressAll('r');
  await waitFor(() => expect(power.join()).toMatch(/on,off/));
  stop();
});

test('the notice that there is no leader gives way to the story', SLOW, async () => {
  await showCurrentCluster();
  await pressAll('k');
  await expectText('node1 powers off');
  await pressAll('k');
  expect(caption()).toBe('There is no leader right now.');
  await waitFor(() => expect(caption()).toContain('node1'));
});

test('next and back reach and leave the list and the what-if', SLOW, async () => {
  await open('worker-crash');
  await pressAll('ArrowLeft');
  expect(document.activeElement!.textContent).toBe('Return to “Worker crash”');
  await pressAll(...Array<string>(10).fill('ArrowRight'));
  await waitFor(() => expect(document.querySelector('.what-if')).not.toBeNull());
  await pressAll('PageUp');
  expect([document.querySelector('.what-if'), position()]).toEqual([null, 7]);
  await pressAll('PageDown');
  await expectText('Simulating');
  await pressAll('PageDown');
  await pressAll('PageDown');
  expect([document.querySelector('.what-if'), useStage.getState().panel]).toEqual([
    null,
    'programme',
  ]);
});

test('the address opens a demo at its beat', SLOW, async () => {
  await putOn(undefined);
  history.replaceState(null, '', '/?stage=worker-crash&beat=4');
  render(<Stage />);
  await vi.waitFor(() => expect(caption()).toContain('still counts six'), 30_000);
  expect(location.search).toBe('?stage=worker-crash&beat=4');
});

test('the address of an unknown demo opens the list', SLOW, async () => {
  await putOn(undefined);
  history.replaceState(null, '', '/?stage=no-such-demo');
  render(<Stage />);
  await waitFor(() => expect(useStage.getState().panel).toBe('programme'));
  showError('');
});

/** Returns the caption in the SVG that the image is drawn from, because happy-dom draws no pixels. */
async function exportedCaption(): Promise<string | undefined> {
  const canvas = HTMLCanvasElement.prototype;
  const decode = vi.spyOn(HTMLImageElement.prototype, 'decode').mockResolvedValue();
  const spies = [
    decode,
    vi.spyOn(canvas, 'getContext').mockReturnValue({ drawImage() {} } as never),
    vi.spyOn(canvas, 'toBlob').mockImplementation((done) => done(new Blob())),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  await downloaded('Export image');
  const svg = decodeURIComponent((decode.mock.contexts.at(-1) as HTMLImageElement).src);
  return /class="stage-caption[^>]*><p[^>]*>([^<]*)<\/p><\/div>/.exec(svg)?.[1];
}

test('an exported image has the caption that was typed', SLOW, async () => {
  await open('worker-crash');
  await pressAll('ArrowRight');
  const scripted = (await seen()).caption;
  render(<Share />);
  expect(await exportedCaption()).toBe(scripted);
  await fill('Caption', 'Watch node2');
  expect([await exportedCaption(), caption()]).toEqual(['Watch node2', scripted]);
});

/** Opens the moment as a page does that has never seen its run. */
async function openShared({ run, moment }: Pick<SharedRun, 'run' | 'moment'>): Promise<void> {
  await putOn(undefined);
  await simulated().loadRun(run, 0);
  await syncState();
  await simulated().loadRun(run, moment!.from);
  await showShared(moment!);
}

test.each(['worker-crash', 'power-cut', 'data-stays-behind'])(
  'each shared beat of %s is as on the stage',
  SLOW,
  async (name) => {
    await open(name);
    const beats = [];
    for (const _beat of demoNamed(name)!.beats) {
      press('ArrowRight');
      const shown = await seen();
      const moment = momentIn(JSON.parse(JSON.stringify(presentMoment())));
      beats.push({ shown, moment, ...(await runSoFar(moment!.to)) });
    }
    for (const beat of beats) {
      await openShared(beat);
      expect(await seen()).toEqual(beat.shown);
    }
  },
);

test('the golden link of a beat keeps its picture', () => {
  expect((readRun(readGolden('samples', 'beat-link.txt')) as SharedRun).moment).toMatchObject({
    title: 'Worker crash',
    caption: 'Requests fail while Swarm still counts six replicas.',
    look: { view: 'overview', highlight: 'port:node2:8088', hasLoad: false, hasTimers: true },
  });
});

/** A lab on the stage. Next types the solution, and Back reloads the run as it was before. */
import { SECOND_US } from '../../../lib/base/index.ts';
import { directScreen } from '../../guide/screen/direct-screen.ts';
import { prepareStep, showStep } from '../../guide/steps/lab-steps.ts';
import { currentLab, rewindWork, useLab } from '../../lab-state/lab-store.ts';
import { perform, type Pace } from '../../guide/solutions/perform.ts';
import { openNamedView } from '../../guide/text/Prose.tsx';
import { host, simulated } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { restoreLayout, usePage } from '../../state/page-store.ts';
import { highlightObjects, useScreen } from '../../state/screen-store.ts';
import { repeating, restoreLater, useSeek } from '../../state/seek.ts';
import { virtualNow } from '../../state/virtual-time.ts';
import { labMoments, type LabMoment } from './lab-moments.ts';
import { shortly } from './passage.ts';
import type { Cue } from '../../kit/playhead.ts';
import type { Show } from '../../lab-state/show.ts';
import { putOn, showParts } from '../../lab-state/stage-store.ts';

/** The virtual time that a skipped moment may still take. The page notices its end slightly later. */
const PATIENCE_US = 300 * SECOND_US;
/** How much of the time after an action counts as part of its moment. */
const AFTERMATH_US = 10 * SECOND_US;

/**
 * The speed for fast-forwarding. At full speed, time would jump from event to event: it would stop while nodes are
 * idle, and a container's `sleep 1000` would end before the next line.
 */
const HURRY = 100;

class Dropped extends Error {}

export async function showLab(): Promise<void> {
  const { lab, progress } = useLab.getState();
  const moments = labMoments(lab, progress.finished ? 0 : progress.step);
  const marks: Awaited<ReturnType<typeof mark>>[] = [];
  const ends: number[] = [];
  const show: Show = {
    title: lab.title,
    about: '',
    moments,
    async play(moment, cue) {
      if (host().can.rewind) marks[moment] = await mark();
      ends[moment] = Infinity;
      await play(moments[moment]!, cue);
      ends[moment] = useCluster.getState().clock.now + AFTERMATH_US;
    },
    async undo(moment) {
      const { run, picture, highlight, guide, later } = marks[moment]!;
      await repeating(host().loadRun(run));
      restoreLater(later);
      rewindWork(guide);
      restoreLayout(picture);
      highlightObjects(highlight);
      host().resume();
    },
    spanOf(moment) {
      const action = moments.findLastIndex(({ does }, i) => i <= moment && does.length > 0);
      const from = marks[action]?.at;
      if (from === undefined) return undefined;
      return { from, to: Math.max(from, Math.min(ends[action]!, useCluster.getState().clock.now)) };
    },
  };
  showParts('both');
  await putOn(show);
}

/** The state that Back restores. */
async function mark() {
  const { progress, visited, reached, done, prepared, due, starts } = useLab.getState();
  const [run, { now }] = await Promise.all([host().saveRun(), simulated().clock()]);
  const { view, openNode } = usePage.getState();
  const { highlight } = useScreen.getState();
  const { later } = useSeek.getState();
  return {
    run,
    at: now,
    picture: { view, openNode },
    highlight,
    later,
    guide: { progress, visited, reached, done, prepared, due, starts },
  };
}

/** In real mode the guide would ask first, but the stage has no guide. Only built-in labs get here. */
async function prepared({ until }: Pace): Promise<void> {
  const { preparation, isForeign } = useLab.getState();
  if (preparation === 'asks' && !isForeign) prepareStep(true);
  await until(() => useLab.getState().preparation !== 'runs');
}

const stepTitled = (title: string) => currentLab().steps.findIndex((step) => step.title === title);

async function play({ does, lines }: LabMoment, cue: Cue): Promise<void> {
  const { lab } = useLab.getState();
  const [first] = does;
  const step = first?.kind === 'step' && lab.steps.find(({ title }) => title === first.title);
  if (step) directScreen(lab, step);
  for (const line of lines) if (line.kind === 'markdown') openNamedView(line.text);
  const { pacing } = host().can;
  const now = () => useCluster.getState().clock.now;
  let speedBefore: number | undefined;
  const until: Pace['until'] = async (holds) => {
    let end = Infinity;
    while (!holds() && now() < end) {
      if (cue.isDropped()) throw new Dropped();
      if (cue.isHurried() && end === Infinity) {
        end = now() + PATIENCE_US;
        if (pacing) {
          speedBefore ??= (await simulated().clock()).speed;
          host().setSpeed(HURRY);
          host().resume();
        }
      }
      await shortly();
    }
    return true;
  };
  const pace: Pace = {
    now: () => (pacing ? virtualNow(useCluster.getState()) : performance.now() * 1000),
    until,
  };
  try {
    if (pacing && does.length > 0) host().resume();
    await prepared(pace);
    for (const line of does) {
      if (line.kind === 'step') showStep(stepTitled(line.title));
      else await perform(line, pace);
      await prepared(pace);
    }
  } catch (error) {
    if (!(error instanceof Dropped)) throw error;
  } finally {
    if (speedBefore !== undefined) host().setSpeed(speedBefore);
  }
}

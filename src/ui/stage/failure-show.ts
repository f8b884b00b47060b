/**
 * A failure scenario on the stage. It is first played at full speed behind the title card. Runs are deterministic,
 * so the remote then only replays it from one action to the next.
 */
import { SECOND_US } from '../../lib/base';
import { parseRun, serialiseRun, type Demonstration } from '../../host';
import { changeRun } from '../runs/go-on';
import { host, simulated } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { knowLines } from '../state/command-store';
import { showError, select, setView } from '../state/page-store';
import type { Play } from '../state/play';
import { repeating, useSeek } from '../state/seek';
import { failureMoments } from './failure-moments';
import { playPassage, shortly, pauseAt } from './passage';
import type { Show } from './show';
import { putOn, useStage } from './stage-store';

export async function showFailure(demo: Demonstration): Promise<void> {
  const curtain = { title: demo.title, about: demo.watch };
  await putOn(undefined);
  showError('');
  select(undefined);
  setView(demo.view);
  useStage.setState({ curtain, parts: 'picture' });
  const isWanted = () => useStage.getState().curtain === curtain;
  try {
    const play = await rehearse(demo, isWanted);
    if (!play) return;
    const show = showOf(demo, play, await host().saveRun());
    await show.undo(0);
    if (isWanted()) await putOn(show);
  } catch (error) {
    await putOn(undefined);
    showError(`This scenario could not be prepared: ${(error as Error).message}.`);
  }
}

/** Undefined if the presenter has moved on. */
async function rehearse({ name }: Demonstration, isWanted: () => boolean) {
  const { speed } = await simulated().clock();
  const present = () => useCluster.getState().play;
  await takeNewMachines();
  const before = present()?.cause;
  const { text, exitCode } = await host().chaos(`demo ${name}`);
  if (exitCode !== 0) throw new Error(text.trim());
  host().setSpeed(Infinity);
  host().resume();
  while (isWanted() && (present()?.cause === before || present()?.state === 'running'))
    await shortly();
  host().setSpeed(Number.isFinite(speed) ? speed : 1);
  if (!isWanted()) return undefined;
  const play = present()!;
  if (play.state !== 'done') throw new Error(play.parts.at(-1)?.lines.at(-1)?.text);
  return play;
}

/** Starts a new cluster, because an earlier scenario's leftovers could break this one. The previous run stays saved. */
async function takeNewMachines(): Promise<void> {
  const { marks: _marks, ...run } = parseRun(await host().saveRun())!;
  await changeRun(async () => {
    knowLines([]);
    await repeating(host().loadRun(serialiseRun({ ...run, inputs: [], until: SECOND_US })));
    useSeek.setState({ ways: [], later: { commands: [], xray: [], hops: [], story: [] } });
  });
}

function showOf(demo: Demonstration, play: Play, run: string): Show {
  const moments = failureMoments(demo, play);
  let { ways } = useSeek.getState();
  /** Reloads the rehearsed run if the presenter's own input has branched off from it. */
  const returnTo = async (at: number) => {
    if (useSeek.getState().ways === ways) return pauseAt(at);
    ({ ways } = useSeek.getState());
    await repeating(host().loadRun(run, at), at);
  };
  return {
    ...{ title: demo.title, about: demo.watch, moments },
    spanOf: (moment) => moments[moment],
    undo: (moment) => returnTo(moments[moment]!.from),
    async play(moment, cue) {
      const span = moments[moment]!;
      await returnTo(span.from);
      if (moment === moments.length - 1) return host().resume();
      const isLeft = () => useSeek.getState().ways !== ways;
      await playPassage(span, { ...cue, isDropped: () => cue.isDropped() || isLeft() });
    },
  };
}

/**
 * A failure demo on the stage. It is first played at full speed behind the title card. Runs are deterministic, so
 * the remote then only replays it from one pause to the next.
 */
import { t, translated } from '../../../i18n';
import { SECOND_US } from '../../../lib/base';
import type { DemoBeat } from '../../../api';
import { versionNamed } from '../../../api/versions';
import {
  clusterFor,
  demoNamed,
  onTodaysMachines,
  parseRun,
  playCommand,
  serializeRun,
  type Demo,
} from '../../../host';
import { refusalOf } from '../../views/large/capacity';
import { changeRun } from '../../state/run/change-run';
import { host } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { knowLines } from '../../state/command-store';
import { showError, select, setView } from '../../state/page-store';
import { linesOf } from '../../state/play';
import { useBranches } from '../../state/branches';
import { repeating } from '../../state/seek';
import { viewNamed } from '../../state/view-names';
import { playPassage, shortly, pauseAt } from './passage';
import { detachLab, urlOption } from '../../lab-state/lab-store';
import type { Show, ShowMoment, Span } from '../../lab-state/show';
import { lowerCurtain, putOn, raiseCurtain, useStage } from '../../lab-state/stage-store';

/** A longer wait is fast-forwarded to this many seconds. */
const WAIT_S = 4;

export const speedOfBeat = ({ from, to }: Span): number =>
  Math.max(1, Math.round((to - from) / (WAIT_S * SECOND_US)));

export async function showDemo(demo: Demo): Promise<void> {
  const curtain = { title: demo.title, about: demo.summary, demo };
  await putOn(undefined);
  showError('');
  select(undefined);
  setView(viewNamed(demo.beats[0]!.view)!);
  lowerCurtain(curtain);
  const isWanted = () => useStage.getState().curtain === curtain;
  try {
    const beats = await rehearse(demo, isWanted);
    if (!beats) return;
    const show = showOf(demo, beats, await host().saveRun());
    await show.undo(0);
    if (isWanted()) await raiseCurtain(show);
  } catch (error) {
    await putOn(undefined);
    showError(t`This demo could not be prepared. ${translated((error as Error).message)}`);
  }
}

/** Undefined if the presenter has moved on. */
async function rehearse(demo: Demo, isWanted: () => boolean) {
  const present = () => useCluster.getState().play;
  await startNewCluster(demo);
  const before = present()?.cause;
  // untranslated: a command
  const command = demoNamed(demo.name) === demo ? `demo ${demo.name}` : playCommand(demo);
  const { text, exitCode } = await host().chaos(command);
  if (exitCode !== 0) throw new Error(text.trim());
  host().setSpeed(Infinity);
  host().resume();
  while (isWanted() && (present()?.cause === before || present()?.state === 'running'))
    await shortly();
  host().setSpeed(1);
  if (!isWanted()) return undefined;
  const lines = linesOf(present()!);
  const beats = lines.filter((line) => line.kind === 'beat');
  if (beats.length < demo.beats.length) throw new Error(lines.at(-1)?.text);
  return beats;
}

/** The previous run stays saved. */
async function startNewCluster(demo: Demo): Promise<void> {
  const { marks: _marks, ...run } = parseRun(await host().saveRun())!;
  const { managers: _managers, containerStartUs: _start, ...settings } = run.scenario;
  const scenario = { ...settings, ...clusterFor(demo, versionNamed(urlOption('engine'))) };
  const refusal = refusalOf(scenario.nodes);
  if (refusal) throw new Error(refusal);
  const fresh = onTodaysMachines(serializeRun({ ...run, scenario, inputs: [], until: SECOND_US }));
  await changeRun(async () => {
    detachLab();
    knowLines([]);
    await repeating(host().loadRun(fresh));
  });
}

function showOf(demo: Demo, beats: readonly DemoBeat[], run: string): Show {
  const moments = beats.map((played, i): ShowMoment => ({
    lines: [{ kind: 'said', text: played.text }],
    beat: { ...demo.beats[i]!, ...played },
  }));
  let { ways } = useBranches.getState();
  /** Reloads the rehearsed run if the presenter's own input has branched off from it. */
  const returnTo = async (at: number) => {
    if (useBranches.getState().ways === ways) return pauseAt(at);
    ({ ways } = useBranches.getState());
    await repeating(host().loadRun(run, at), at);
  };
  return {
    title: demo.title,
    about: demo.summary,
    demo,
    moments,
    spanOf: (moment) => beats[moment] && { from: beats[moment].from, to: beats[moment].to },
    undo: (moment) => returnTo(beats[moment - 1]?.to ?? beats[0]!.from),
    async play(moment, cue) {
      const { from, to } = beats[moment]!;
      await returnTo(from);
      const isLeft = () => useBranches.getState().ways !== ways;
      host().setSpeed(speedOfBeat({ from, to }));
      await playPassage({ from, to }, { ...cue, isDropped: () => cue.isDropped() || isLeft() });
      host().setSpeed(1);
    },
  };
}

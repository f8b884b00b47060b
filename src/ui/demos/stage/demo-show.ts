/**
 * A failure demo on the stage. It is first played at full speed behind the title card. Runs are deterministic, so
 * the remote then only replays it from one pause to the next.
 */
import { t, translated } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { DemoBeat } from '../../../api/index.ts';
import { versionNamed } from '../../../api/versions/index.ts';
import {
  clusterFor,
  demoNamed,
  onCurrentBuild,
  parseRun,
  playCommand,
  serializeRun,
  type Beat,
  type Demo,
} from '../../../host/index.ts';
import { isAboutLoad } from '../../../model/scene/load.ts';
import { highlightOf, showsTimers } from '../../views/diagram/highlight.ts';
import { refusalOf } from '../../views/large/capacity.ts';
import { changeRun } from '../../state/run/change-run.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { knowLines } from '../../state/command-store.ts';
import { showError, select, setView } from '../../state/page-store.ts';
import { linesOf } from '../../state/play.ts';
import { speedOfBeat } from '../../state/run/moment.ts';
import { repeating } from '../../state/seek.ts';
import { viewNamed } from '../../state/view-names.ts';
import { shortly } from './passage.ts';
import { abandonDemo, scriptedShow } from './scripted-show.ts';
import { detachLab, urlOption } from '../../lab-state/lab-store.ts';
import type { Show, ShowMoment } from '../../lab-state/show.ts';
import { lowerCurtain, putOn, raiseCurtain, useStage } from '../../lab-state/stage-store.ts';

export async function showDemo(demo: Demo, position?: number): Promise<void> {
  const curtain = { title: demo.title, about: demo.summary, demo };
  await putOn(undefined);
  showError('');
  select(undefined);
  setView(viewNamed(demo.beats[0]!.view)!);
  lowerCurtain(curtain, position);
  const isWanted = () => useStage.getState().curtain === curtain;
  try {
    const beats = await rehearse(demo, isWanted);
    if (beats) {
      const run = await runUntil(beats.at(-1)!.to);
      if (isWanted()) await repeating(host().loadRun(run, beats[0]!.from), beats[0]!.from);
      if (isWanted()) await raiseCurtain(showOf(demo, beats, run));
    }
    // The presenter has left during the rehearsal.
    const { show, curtain: other } = useStage.getState();
    if (!show && !other) await abandonDemo();
  } catch (error) {
    await putOn(undefined);
    showError(t`This demo could not be prepared. ${translated((error as Error).message)}`);
  }
}

/** Undefined if the presenter has moved on. */
async function rehearse(demo: Demo, isWanted: () => boolean) {
  const present = () => useCluster.getState().play;
  await startNewCluster(demo);
  if (!isWanted()) return undefined;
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
  const fresh = onCurrentBuild(serializeRun({ ...run, scenario, inputs: [], until: SECOND_US }));
  await changeRun(async () => {
    detachLab();
    knowLines([]);
    await repeating(host().loadRun(fresh));
  });
}

/** The run up to just after `end`. At full speed, the rehearsal has run far beyond it. */
async function runUntil(end: number): Promise<string> {
  const run = parseRun(await host().saveRun())!;
  const until = end + SECOND_US;
  return serializeRun({ ...run, until, marks: (run.marks ?? []).filter(([at]) => at <= until) });
}

function momentOf(demo: Demo, written: Beat, played: DemoBeat): ShowMoment {
  const { text, from, to, leader, problem } = played;
  return {
    lines: [{ kind: 'said', text }],
    beat: { ...written, ...played },
    look: {
      from,
      to,
      view: written.view,
      subject: written.highlight,
      highlight: problem ? '' : highlightOf(written, leader),
      hasLoad: isAboutLoad(demo.beats),
      hasTimers: showsTimers(text),
    },
  };
}

function showOf(demo: Demo, beats: readonly DemoBeat[], run: string): Show {
  const spans = beats.map(({ from, to }) => ({ from, to }));
  return {
    title: demo.title,
    about: demo.summary,
    demo,
    moments: beats.map((played, i) => momentOf(demo, demo.beats[i]!, played)),
    ...scriptedShow(run, spans, speedOfBeat),
  };
}

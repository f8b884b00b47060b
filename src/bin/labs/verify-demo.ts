/**
 * Verification of a failure demo: it is played on a new cluster, and each of its steps (beats) must go as
 * scripted.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import type { DemoBeat, SourceAnswer } from '../../api/index.ts';
import { createHost } from '../../host/create.ts';
import { computeHere } from '../../host/node/beside.ts';
import { playSide } from '../../labs/demos/play-sides.ts';
import { damageOf, prepareDemo } from '../../labs/demos/play-what-if.ts';
import { readWhatIf } from '../../labs/format/what-if.ts';
import { InlineCluster, type InlineOptions } from '../../host/inline/index.ts';
import { clusterFor, linesOf, playCommand, type Demo } from '../../sim/loop/demos/demo.ts';

export interface PlayedDemo {
  readonly beats: readonly DemoBeat[];
  /**
   * What went wrong, with the line in the demo's file. `beat` is the index of the demo step, or -1 for the
   * setup.
   */
  readonly failures: readonly { readonly beat: number; readonly line: number; text: string }[];
}

interface Observer {
  /** Called each time the demo pauses after a step, before the next step starts. */
  readonly onBeat?: (cluster: InlineCluster, beat: DemoBeat) => void;
  /** Called about ten times per virtual second. */
  readonly onTick?: (cluster: InlineCluster) => void;
}

const TICK_US = SECOND_US / 10;

export function playDemo(demo: Demo, options: InlineOptions, observer: Observer = {}): PlayedDemo {
  const cluster = new InlineCluster({
    ...clusterFor(demo, options.engineVersion),
    hub: 'real',
    ...options,
  });
  cluster.runFor(SECOND_US);
  const { text, exitCode } = cluster.chaos(playCommand(demo));
  if (exitCode !== 0) throw new Error(text.trim());
  const beats: DemoBeat[] = [];
  let state = 'running';
  let last = '';
  const isOver = () => {
    for (const { record } of cluster.takeXray()) {
      if (record.kind !== 'demo') continue;
      ({ state } = record);
      for (const line of record.lines) {
        last = line.text;
        if (line.kind !== 'beat') continue;
        beats.push(line);
        observer.onBeat?.(cluster, line);
      }
    }
    return state !== 'running';
  };
  while (!cluster.runUntil(isOver, TICK_US)) observer.onTick?.(cluster);
  const lineOf = (at: number) => linesOf(demo)[at]!.line;
  const failures = beats.flatMap(({ problem, wasMet }, beat) => {
    if (problem) return { beat, line: lineOf(problem.at), text: problem.text };
    const early = 'this condition is already true when the beat starts';
    return wasMet === undefined ? [] : { beat, line: lineOf(wasMet), text: early };
  });
  if (beats.length === 0) failures.push({ beat: -1, line: demo.setup[0]?.line ?? 1, text: last });
  return { beats, failures };
}

/**
 * Plays a demo's what-if comparison: the same fault on two copies of a cluster, one of them with a change.
 * Returns a description of the result. Rejects if either copy can't be played.
 */
export async function playWhatIf(demo: Demo, engineVersion: string): Promise<string> {
  const host = createHost('inline', {
    seed: 1,
    nodes: 1,
    hub: 'real',
    paused: true,
    engineVersion,
  });
  host.fetchOutside = (job) =>
    Promise.resolve('source' in job ? (computeHere(job) as SourceAnswer) : undefined);
  await host.start();
  try {
    await prepareDemo(host, demo, demo.seed);
    const whatIf = readWhatIf(demo.whatIf.split('\n'))!;
    const value = whatIf.parameter?.value ?? 0;
    const left = damageOf(await playSide(host, whatIf, false, value));
    const right = damageOf(await playSide(host, whatIf, true, value));
    return `${left.unit}: ${left.value} and ${right.value}`;
  } finally {
    await host.stop();
  }
}

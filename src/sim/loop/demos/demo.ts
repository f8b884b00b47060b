/** A failure demo, as compiled from its Markdown file (labs/demos/read-demo.ts). */
import { isLarge } from '../../../api/index.ts';
import { versionNamed } from '../../../api/versions/index.ts';
import { startingWith } from '../scenario.ts';

/** A line of the language in script.ts, and the line of the Markdown file that it came from. */
export interface ScriptLine {
  readonly text: string;
  readonly line: number;
}

/** One step of a demo (a "beat"): script lines that run, followed by a pause that shows a caption. */
export interface Beat {
  /** One sentence that describes the cluster's state when the demo pauses. */
  readonly caption: string;
  /** Speaker notes, in Markdown. */
  readonly notes: string;
  readonly view: 'app' | 'raft' | 'gossip' | 'layers' | 'overview';
  /** The object that the page highlights during the pause, as `KIND:NAME`; '' for none. */
  readonly highlight: string;
  readonly script: readonly ScriptLine[];
}

export interface Demo {
  readonly name: string;
  readonly title: string;
  readonly summary: string;
  /** The heading that the demo is listed under. */
  readonly group: string;
  readonly seed: number;
  /** The Docker version that the demo starts with, if it names one, and others that it must pass with. */
  readonly engine?: string;
  readonly otherEngines?: readonly string[];
  /** The time that an engine takes to start a container, if not the default. */
  readonly containerStartUs?: number;
  /** The nodes that the demo needs. Missing ones are added before it starts. */
  readonly managers: number;
  readonly workers: number;
  readonly setup: readonly ScriptLine[];
  readonly beats: readonly Beat[];
  /**
   * The source text of the demo's what-if comparison (docs/teach/present.md), which runs on two copies of the
   * cluster as it is after `setup`; '' if the demo has none.
   */
  readonly whatIf: string;
}

/** Returns the settings of a new cluster for a demo. A large cluster starts with its swarm already formed. */
export function clusterFor(demo: Demo, engineVersion = versionNamed(demo.engine)) {
  const { seed, managers, workers, containerStartUs } = demo;
  const nodes = managers + workers;
  return {
    seed,
    nodes,
    ...startingWith(engineVersion),
    ...(isLarge(nodes) && { managers }),
    ...(containerStartUs && { containerStartUs }),
  };
}

/** Assembles a demo's full script. Generated lines, which aren't in the Markdown file, get the line number 1. */
export function linesOf({ managers, workers, setup, beats }: Demo): ScriptLine[] {
  const implied = (...texts: string[]) => texts.map((text) => ({ text, line: 1 }));
  const lines = [
    ...implied(`swarm ${managers} managers ${workers} workers`),
    ...setup,
    ...beats.flatMap(({ script, caption }) => [
      ...implied('', 'beat'),
      ...script,
      ...implied(`# ${caption}`),
    ]),
  ];
  const hasTraffic = lines.some(({ text }) => text.startsWith('chaos traffic'));
  return hasTraffic ? [...lines, ...implied('chaos traffic stop', 'chaos traffic reset')] : lines;
}

export const scriptOf = (demo: Demo): string =>
  linesOf(demo)
    .map(({ text }) => text)
    .join('\n');

/** The `chaos` arguments that play only a demo's setup, leaving any `chaos traffic` that it starts running. */
export function setupCommand({ managers, workers, setup }: Demo): string {
  const lines = [`swarm ${managers} managers ${workers} workers`, ...setup.map(({ text }) => text)];
  return `demo play ${encodeURIComponent(lines.join('\n'))}`;
}

/**
 * The `chaos` arguments that play a demo that isn't built in. They include the whole script, so a saved run can
 * replay the demo without its Markdown file.
 */
export const playCommand = (demo: Demo): string =>
  `demo play ${encodeURIComponent(scriptOf(demo))}`;

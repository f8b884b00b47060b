/** A failure demo, as compiled from its Markdown file (labs/demos/read-demo.ts). */

/** A line of the language in script.ts, and the line of the Markdown file that it came from. */
export interface ScriptLine {
  readonly text: string;
  readonly line: number;
}

/** One pause of a demo, and what leads up to it. */
export interface Beat {
  /** One sentence about the instant of the pause. */
  readonly caption: string;
  /** Speaker notes, in Markdown. */
  readonly notes: string;
  readonly view: 'raft' | 'overview';
  /** The object to look at, as `KIND:NAME`, or ''. */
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
  /** The nodes that the demo needs. Missing ones are added before it starts. */
  readonly managers: number;
  readonly workers: number;
  readonly setup: readonly ScriptLine[];
  readonly beats: readonly Beat[];
  /** The text of a what-if that starts from the end of the setup, or ''. */
  readonly whatIf: string;
}

/** The lines that the simulator plays. Those that aren't in the Markdown file have the line number 1. */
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

/** Plays only the setup, and leaves its traffic running. */
export function setupCommand({ managers, workers, setup }: Demo): string {
  const lines = [`swarm ${managers} managers ${workers} workers`, ...setup.map(({ text }) => text)];
  return `demo play ${encodeURIComponent(lines.join('\n'))}`;
}

/** The `chaos` arguments that play a demo that isn't built in. They become an input, so saved runs contain it. */
export const playCommand = (demo: Demo): string =>
  `demo play ${encodeURIComponent(scriptOf(demo))}`;

/** The moments of one slide. Its position, the number of moments played, decides its clusters and its caption. */
import { isStrict, linesBeforeCaption } from '../../../labs/format/talk-script.ts';
import { Playhead, type Cue } from '../../kit/playhead.ts';
import type { ClusterEvents, DrydockCluster } from '../embed-api.ts';
import type { ClusterElement } from '../protocol.ts';
import type { Moment } from './read-talk.ts';

/** A moment with the cluster that it belongs to. */
export interface Step extends Moment {
  readonly cluster: ClusterElement;
  readonly format: number;
}

export interface Mistake {
  readonly line: number;
  readonly text: string;
  /** False for a failed command that its format allows. */
  readonly isError?: boolean;
}

/** `waiting`: the caption isn't true yet. `playing`: its moment hasn't ended. */
export type Caption =
  | { readonly state: 'none' | 'waiting' | 'playing' | 'done'; readonly text: string }
  | ({ readonly state: 'failed' } & Mistake);

interface Played {
  /** The cluster's time before and after the step, in seconds. */
  readonly before: number;
  after: number;
  caption: Caption;
}

/** The speed for finishing a moment that the speaker has moved past. */
const QUICK = 20;
const LOOK_MS = 50;
const CATCHING_UP: Cue = { isHurried: () => true, isDropped: () => false };

const speedOf = (cluster: DrydockCluster) => Number(cluster.getAttribute('speed') ?? 1);

export class SlideScript {
  readonly clusters: readonly ClusterElement[];
  readonly steps: readonly Step[];
  private readonly changed: () => void;
  private readonly report: (mistake: Mistake) => void;
  readonly playhead: Playhead;
  /** The steps whose commands the clusters have had. */
  private readonly played: Played[] = [];
  /** The time of the speaker's first own input in each cluster. */
  private readonly touched = new Map<DrydockCluster, number>();
  private mustReset = false;
  /** A cluster was unloaded, and may have missed some of the script's calls. */
  private isUnloaded = false;

  constructor(
    clusters: readonly ClusterElement[],
    steps: readonly Step[],
    changed: () => void,
    report: (mistake: Mistake) => void,
  ) {
    this.clusters = clusters;
    this.steps = steps;
    this.changed = changed;
    this.report = report;
    this.playhead = new Playhead(
      {
        play: (position, cue) => this.play(position - 1, cue),
        restore: (position) => this.restore(position),
        changed,
        failed: ({ message }) => {
          if (!this.isUnloaded) this.fail(this.playhead.at - 1, message);
        },
      },
      0,
    );
    for (const cluster of steps.length > 0 ? clusters : [])
      cluster.addEventListener('interact', ({ detail }) => this.noteInput(cluster, detail));
  }

  get caption(): Caption {
    const { at, isOffScript } = this.playhead;
    if (at === 0 || isOffScript) return { state: 'none', text: '' };
    return this.played[at - 1]?.caption ?? { state: 'waiting', text: '' };
  }

  goTo(moment: number, isJump: boolean): void {
    this.playhead.goTo(Math.min(moment, this.steps.length), isJump);
    if (!this.isUnloaded) return;
    this.isUnloaded = false;
    this.mustReset = true;
    this.playhead.restore();
  }

  /** The clusters of slides that the speaker only flips past would hold up the one that they are looking for. */
  cancelStarts(): void {
    for (const cluster of this.clusters)
      if (cluster.cancelStart() && this.steps.length > 0) this.isUnloaded = true;
  }

  /** Returns to the start of the slide, with its clusters in their initial state. */
  restart(): void {
    this.mustReset = true;
    this.playhead.goTo(0);
    this.playhead.restore();
  }

  private noteInput(cluster: DrydockCluster, { kind, seconds }: ClusterEvents['interact']): void {
    if (kind === 'reset') return this.restart();
    this.touched.set(cluster, Math.min(seconds, this.touched.get(cluster) ?? Infinity));
    if (kind === 'change') this.playhead.improvise(() => Promise.resolve());
  }

  private async restore(position: number): Promise<void> {
    const { mustReset } = this;
    const times = new Map(this.touched);
    this.mustReset = false;
    this.touched.clear();
    // Input in the middle of a step can't be undone without the rest of that step.
    const spoiled = this.played.findIndex(
      ({ after }, i) => (times.get(this.steps[i]!.cluster) ?? Infinity) < after,
    );
    const kept = mustReset ? 0 : spoiled < 0 ? position : Math.min(spoiled, position);
    for (const [i, { before }] of this.played.splice(kept).entries()) {
      const { cluster } = this.steps[kept + i]!;
      times.set(cluster, Math.min(before, times.get(cluster) ?? Infinity));
    }
    const live = this.clusters.filter((cluster) => !cluster.hasAttribute('puzzle'));
    if (mustReset) await Promise.all(this.clusters.map((cluster) => cluster.reset()));
    else
      await Promise.all(live.flatMap((one) => (times.has(one) ? one.seek(times.get(one)!) : [])));
    for (let index = kept; index < position; index++) await this.play(index, CATCHING_UP);
  }

  private async play(index: number, cue: Cue): Promise<void> {
    const step = this.steps[index]!;
    const { cluster, caption: text, commands, mistake, format } = step;
    await this.restore(index);
    const { seconds: before } = await cluster.state();
    const played: Played = (this.played[index] = {
      before,
      after: before,
      caption: { state: 'waiting', text: '' },
    });
    const show = (caption: Caption) => {
      played.caption = caption;
      this.changed();
    };
    if (mistake) return show({ state: 'failed', ...mistake });
    const lines = commands.split('\n');
    const count = linesBeforeCaption(commands, format);
    await this.follow(cluster, cue, async () => {
      if (count > 0) await this.type(step, lines.slice(0, count));
      if (cue.isDropped()) return;
      show({ state: 'playing', text });
      // Blank lines keep the numbers of the others.
      await this.type(step, lines.fill('', 0, count));
      show({ state: 'done', text });
    }).catch(({ message }: Error) => this.fail(index, message));
    played.after = (await cluster.state()).seconds;
  }

  private async type({ cluster, format, line }: Step, lines: readonly string[]): Promise<void> {
    if (isStrict(format)) return cluster.play(lines.join('\n'));
    for (const message of await cluster.playOn(lines.join('\n'), format))
      this.report({ ...mistakeOf(message, line), isError: false });
  }

  /** Runs a script on the cluster. It speeds up when the speaker hurries, and ends when the speaker leaves. */
  private async follow(cluster: DrydockCluster, cue: Cue, script: () => Promise<void>) {
    let speed = speedOf(cluster);
    await cluster.resume(speed);
    if (cue.isDropped()) return;
    const running = script().then(() => true);
    const pause = () => new Promise<false>((resolve) => setTimeout(resolve, LOOK_MS, false));
    try {
      while (!(await Promise.race([running, pause()]))) {
        if (cue.isDropped()) return await cancelScript(cluster);
        if (cue.isHurried() && speed < QUICK) await cluster.resume((speed = QUICK));
      }
    } finally {
      if (speed !== speedOf(cluster)) await cluster.resume(speedOf(cluster));
    }
  }

  private fail(index: number, message: string): void {
    const mistake = mistakeOf(message, this.steps[index]?.line ?? 0);
    if (this.played[index]) this.played[index].caption = { state: 'failed', ...mistake };
    this.report(mistake);
    this.changed();
  }
}

/** The message of a script whose first line follows line `above` of the talk. */
export function mistakeOf(message: string, above: number): Mistake {
  const [, line = 0, text = message] = /^line (\d+): ([^]*)$/.exec(message) ?? [];
  return { line: above + Number(line), text };
}

/** Any seek ends a script, and one to the present changes nothing else. */
async function cancelScript(cluster: DrydockCluster): Promise<void> {
  await cluster.pause();
  await cluster.seek((await cluster.state()).seconds);
}

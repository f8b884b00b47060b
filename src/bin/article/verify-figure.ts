/** Verification of a figure: its claims must hold, and its controls must work in any order. */
import { parseContainerStart } from '../../api/index.ts';
import { IMPLIED, versionNamed } from '../../api/versions/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { scriptCommand } from '../../labs/checks/script.ts';
import { playControl, playSetup } from '../../labs/demos/play-figure.ts';
import type { FigureCluster } from '../../labs/demos/play-figure.ts';
import type { Problems } from '../../labs/markdown.ts';
import { RandomStream, SECOND_US } from '../../lib/base/index.ts';
import {
  filled,
  initialPositions,
  positionsAtStart,
  powerLine,
  restarts,
  type Figure,
  type Positions,
} from '../../ui/embed/figure/figure.ts';
import { movesOf, type Claim, type FigureBlock } from '../../ui/embed/figure/read-figure.ts';
import type { Move, Trial } from '../../ui/embed/figure/read-figure.ts';
import { checkFigure, testOf } from './check-figure.ts';

const POLL_US = SECOND_US / 4;
const RANDOM_MOVES = 8;
const MAX_PAUSE_S = 6;

/** The cluster that a `cluster` block with these attributes starts. */
export function clusterWith(attributes: Figure['attributes']): InlineCluster {
  const { nodes = 3, seed = 1, engine = IMPLIED, managers } = attributes;
  const containerStartUs = parseContainerStart(attributes['container-start']);
  return new InlineCluster({
    nodes: Number(nodes),
    seed: Number(seed),
    hub: 'real',
    engineVersion: versionNamed(engine)!,
    ...(managers && { managers: Math.min(Number(managers), Number(nodes)) }),
    ...(containerStartUs && { containerStartUs }),
  });
}

/** A figure, as a reader has left it. */
class Run {
  private readonly figure: Figure;
  private cluster: InlineCluster;
  private positions: Positions;
  /** Once a node has been off, a command may rightly fail. */
  hasCrashed = false;
  /** Claims about commands see only those of the latest move. */
  private movedAt: number;

  private constructor(figure: Figure, cluster: InlineCluster, positions: Positions) {
    this.figure = figure;
    this.cluster = cluster;
    this.positions = positions;
    this.movedAt = cluster.now;
  }

  /** Throws if the setup fails. */
  static async start(figure: Figure, positions = initialPositions(figure)): Promise<Run> {
    const run = new Run(figure, clusterWith(figure.attributes), positions);
    const error = await playSetup(filled(figure.setup, figure, positions), run.adapter);
    if (error !== undefined) throw new Error(`the setup fails: ${error}`);
    return run.clone(run.cluster);
  }

  clone = (cluster = this.cluster.clone()): Run => new Run(this.figure, cluster, this.positions);

  private readonly adapter: FigureCluster = {
    now: () => this.cluster.now,
    nodes: () => this.cluster.nodes,
    view: () => this.view(),
    exec: (node, command, timeoutUs) => this.cluster.exec(node, command, { timeoutUs }),
    chaos: (line) => this.cluster.chaos(line),
    pass: (us) => this.cluster.runFor(us),
  };

  private view() {
    const commands = this.cluster.commands().filter(({ events }) => events[0]!.at >= this.movedAt);
    return { ...this.cluster.report(), commands, printed: {} };
  }

  /** Resolves to the error of a command that fails. */
  async make(move: Move): Promise<string | undefined> {
    const { figure, cluster } = this;
    if (move.kind === 'wait') return void cluster.runFor(move.seconds * SECOND_US);
    this.movedAt = cluster.now;
    if (move.kind === 'power') {
      this.hasCrashed = true;
      return void cluster.chaos(powerLine(move.node, cluster.screen(move.node).power !== 'off'));
    }
    const control = figure.controls[move.index]!;
    const positions = this.positions.with(move.index, move.position);
    if (restarts(control)) {
      const fresh = await Run.start(figure, positionsAtStart(figure, positions));
      [this.cluster, this.positions] = [fresh.cluster, fresh.positions];
      [this.movedAt, this.hasCrashed] = [fresh.movedAt, false];
      return undefined;
    }
    // A page reports no change for the position that a control already has.
    if (control.kind !== 'button' && this.positions[move.index] === move.position) return undefined;
    const script = filled(control.script, figure, positions);
    const error = await playControl(script, this.adapter);
    if (error === undefined) this.positions = positions;
    return error;
  }

  isTrue(sentence: string): boolean {
    const check = testOf(sentence)!;
    const { script } = check;
    if (!script) return check.evaluate(this.view()).done;
    return this.cluster.clone().exec(script.node, scriptCommand(script.text)).exitCode === 0;
  }

  upholds({ sentence, timing, seconds }: Claim): boolean {
    const end = this.cluster.now + seconds * SECOND_US;
    // A script needs a copy of the cluster each time.
    const stepUs = testOf(sentence)!.script ? 8 * POLL_US : POLL_US;
    const isLasting = timing === 'for';
    while (this.isTrue(sentence) === isLasting) {
      if (this.cluster.now >= end) return isLasting;
      this.cluster.runFor(Math.min(stepUs, end - this.cluster.now));
    }
    return !isLasting;
  }
}

/** Adds the controls that fail as a part of the trial to `failing`. */
async function playTrial(start: Run, trial: Trial, failing: Set<number>, problems: Problems) {
  const claims = trial.filter((step) => step.kind === 'claim');
  const [first] = trial;
  if (first!.kind !== 'claim' && claims.every(({ sentence }) => start.isTrue(sentence)))
    return problems.error(first!.line, 'add a claim that is false before this move');
  const run = start.clone();
  let error = '';
  for (const step of trial) {
    if (step.kind !== 'claim') {
      error = (await run.make(step)) ?? '';
      if (error && step.kind === 'control' && !run.hasCrashed) failing.add(step.index);
    } else if (!run.upholds(step)) {
      const wrong = step.timing === 'for' ? 'doesn’t stay true for' : 'isn’t true within';
      const cause = error && ` (the last command failed: ${error})`;
      return problems.error(step.line, `"${step.sentence}" ${wrong} ${step.seconds} s${cause}`);
    }
  }
}

async function playAtRandom(start: Run, figure: Figure, failing: Set<number>, seed: number) {
  const random = new RandomStream(seed, 'moves');
  const moves = [...movesOf(figure)];
  // Each control is as likely as the next, however many positions it has.
  const groupOf = ([, move]: (typeof moves)[number]) => (move.kind === 'control' ? move.index : -1);
  const groups = [...new Set(moves.map(groupOf))];
  const run = start.clone();
  const made: string[] = [];
  while (groups.length > 0 && made.length < RANDOM_MOVES) {
    const group = random.pick(groups);
    const [name, move] = random.pick(moves.filter((each) => groupOf(each) === group));
    made.push(name);
    const error = await run.make(move);
    const isExpected = run.hasCrashed || failing.has(group);
    if (error !== undefined && !isExpected) return `"${made.join('", "')}" fails: ${error}`;
    await run.make({ kind: 'wait', seconds: random.below(MAX_PAUSE_S) });
  }
  return undefined;
}

/** Each seed adds one sequence of random moves. */
export async function verifyFigure(
  block: FigureBlock,
  problems: Problems,
  seeds: readonly number[] = [1],
): Promise<void> {
  const { figure, trials, line } = block;
  const known = problems.all.length;
  checkFigure(block, problems);
  if (problems.all.length > known) return;
  try {
    const start = await Run.start(figure);
    const failing = new Set<number>();
    for (const trial of trials) await playTrial(start, trial, failing, problems);
    for (const seed of seeds) {
      // An author may want to show that error.
      const failure = await playAtRandom(start, figure, failing, seed);
      if (failure) problems.advise(line, failure);
    }
  } catch (error) {
    problems.error(line, (error as Error).message);
  }
}

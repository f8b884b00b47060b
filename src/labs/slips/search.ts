/**
 * The search behind `drydock labs --slips`. It plays a lab once, and keeps a fork of each step's start. Each slip
 * runs on a copy of that fork, until the cluster is back on the intended path or the lab is over.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { leaderOf } from '../../sim/conditions/index.ts';
import { callsIn, type Call } from '../commands/command-calls.ts';
import { rehearse } from '../effects/rehearse.ts';
import { objectOf } from '../effects/object-id.ts';
import { expectedOf } from '../guide/expected.ts';
import { textOf, type Lab, type LabStep } from '../lab/lab.ts';
import { CarelessLearner, type ForkableCluster, type Verdict } from './careless-learner.ts';
import { falseStatements } from './false-statements.ts';
import type { Finding } from './findings.ts';
import { missingVerdicts } from './missing-verdicts.ts';
import { slipsIn, undoingsOf, type Slip } from './slips.ts';
import { fingerprintOf } from './states.ts';
import { unnoticedMixUps } from './unnoticed.ts';
import { weakGoals } from './weak-goals.ts';

/** What it took to get past a slip. `reset` is the step's Reset button. */
export type Ending = 'harmless' | 'retried' | 'undone' | 'repaired' | 'reset' | 'stuck';

export interface StepReport {
  readonly title: string;
  /** One for each slip. */
  readonly endings: readonly Ending[];
  readonly findings: readonly Finding[];
}

/** A step as it went without slips. */
interface Intended {
  /** The learner before and after opening the step. */
  readonly before: CarelessLearner;
  readonly start: CarelessLearner;
  /** The cluster at the end of the step. */
  readonly fingerprint: string;
  readonly verdicts: ReadonlyMap<number, Verdict>;
  readonly slow: CarelessLearner['slow'];
  readonly patienceUs: number;
  readonly findings: readonly Finding[];
  /** The ways in which slips have arrived at this step. A second slip that arrives alike would go on alike. */
  readonly arrivals: Set<string>;
  /** The commands whose damage the guide didn't notice in this step. */
  readonly unnoticed: Set<string>;
}

/** A learner waits as long as the step should take, and then this much more. */
const MARGIN_US = 20 * SECOND_US;

/** Yields a report for each step. */
export async function* findSlips(lab: Lab, cluster: ForkableCluster): AsyncGenerator<StepReport> {
  const path = await playIntended(lab, cluster);
  // Slips prove nothing in a lab that goes wrong by itself.
  const isSound = path.every(({ findings }) => findings.length === 0);
  for (const [i, { start, findings: own }] of path.entries()) {
    const { title } = start.step;
    if (own.length > 0) yield { title, endings: [], findings: own };
    if (!isSound) continue;
    const findings: Finding[] = [];
    const endings: Ending[] = [];
    for await (const finding of weakGoals(start)) findings.push(finding);
    for await (const finding of unnoticedMixUps(start, path[i]!.patienceUs)) findings.push(finding);
    const slips = slipsAt(lab, path, i);
    for await (const finding of falseStatements(start, slips)) findings.push(finding);
    for (const slip of slips)
      if (!isCovered(slip, path[i]!)) endings.push(await trySlip(slip, path.slice(i), findings));
    yield { title, endings, findings };
  }
}

async function playIntended(lab: Lab, cluster: ForkableCluster): Promise<Intended[]> {
  const learner = new CarelessLearner(lab, cluster, await rehearse(lab, cluster.fork()));
  learner.watchesClosely = true;
  await learner.begin();
  const path: Intended[] = [];
  for (const { solution, line } of lab.steps) {
    const before = learner.fork();
    await learner.open();
    const start = learner.fork();
    await learner.follow(solution);
    await learner.inspect();
    const isSolved = await learner.finish();
    const { alarm, unmet, verdicts, slow } = learner;
    const findings: Finding[] = alarm
      ? [{ kind: 'false-alarm', line, alarm }]
      : unmet.map((goal) => ({ kind: 'unsolved', line: goal.line ?? line, goal: goal.sentence }));
    const fingerprint = fingerprintOf(learner.view());
    const patienceUs = cluster.now - start.cluster.now + MARGIN_US;
    path.push({
      before,
      start,
      fingerprint,
      verdicts,
      slow,
      patienceUs,
      findings,
      arrivals: new Set(),
      unnoticed: new Set(),
    });
    if (!isSolved) break;
    learner.next();
  }
  return path;
}

function slipsAt(lab: Lab, path: readonly Intended[], index: number): Slip[] {
  const { before, start, slow } = path[index]!;
  const { step, rehearsal } = start;
  const view = before.view();
  const manager = leaderOf(view.screens)?.name ?? start.cluster.nodes[0]!;
  const lines =
    index === 0
      ? []
      : undoingsOf(view, expectedOf(lab, rehearsal, index).existing.map(objectOf), manager);
  const undoings = lines.flatMap((line): Slip[] => {
    const early = {
      kind: 'undo',
      isEarly: true,
      isChange: true,
      line,
      moves: step.solution,
    } as const;
    const late = { ...early, isEarly: false, moves: [line, ...step.solution] };
    return [early, late];
  });
  const running = start.cluster.nodes.filter((node) => view.screens[node]?.power === 'on');
  const slips = slipsIn(step, rehearsal[index]!.lines, running).filter(
    ({ kind, line }) => kind !== 'interrupt' || slow.has(line),
  );
  return [...slips, ...undoings];
}

/** Commands whose whole effect is in a fingerprint. */
const VISIBLE =
  /^(service |node |stack |swarm (init|join)|chaos traffic|container (rm|stop|start)$)/;
/** Commands that fail or change nothing the second time, unless they add an object. */
const REPEATABLE =
  /^(image |network |volume |secret |config |compose (up|down)|container run|chaos )/;

function mayHide({ kind, line, isChange }: Slip): boolean {
  const isPlain = ({ name }: Call) =>
    VISIBLE.test(name) || (kind === 'twice' && REPEATABLE.test(name));
  return line.kind === 'write' || (isChange && !callsIn(textOf(line)).every(isPlain));
}

const keyOf = ({ line }: Slip) => JSON.stringify(line);

/** Whether the same damage, done earlier, has already been carried into this step. */
const isCovered = (slip: Slip, { arrivals, unnoticed }: Intended) =>
  slip.kind === 'undo' && (slip.isEarly ? arrivals : unnoticed).has(keyOf(slip));

/** Plays a slip in the first step of `path`, and the solutions after it. */
async function trySlip(
  slip: Slip,
  path: readonly Intended[],
  findings: Finding[],
): Promise<Ending> {
  const isEarly = slip.kind === 'undo' && slip.isEarly;
  const learner = path[0]![isEarly ? 'before' : 'start'].fork();
  if (isEarly) {
    await learner.move(slip.line);
    // Docker refuses to remove an object that is in use.
    if (learner.hasFailed()) return 'harmless';
  }
  let ending: Ending = 'harmless';
  let hasDiffered = false;
  for (const [i, intended] of path.entries()) {
    const { step } = learner;
    const place = { slip, step: step.title };
    const isInside = i === 0 && !isEarly;
    learner.patienceUs = intended.patienceUs;
    // If a setup fails, the guide offers to replay the lab.
    if (!isInside && !(await learner.open())) return 'repaired';
    if (isEarly && ending === 'harmless') {
      intended.arrivals.add(keyOf(slip));
      if (!learner.trouble) intended.unnoticed.add(keyOf(slip));
    }
    const result = await attempt(learner, i === 0 ? slip.moves : step.solution, isInside);
    if (learner.hasLostText) findings.push({ kind: 'lost-text', ...place, line: step.line });
    for (const [at, verdict] of learner.verdicts) {
      const line = unfoundedLine(step, at, verdict, intended.verdicts.get(at), slip);
      if (line) findings.push({ kind: 'unfounded', ...place, line });
    }
    if (result === 'rewound') return 'repaired';
    if (result === 'undone') {
      // If an earlier step is the cause, the same command would go wrong again.
      if (isInside && (await undoes(learner, intended.start))) return 'undone';
      findings.push({ kind: 'no-undo', ...place, line: step.line });
      return 'stuck';
    }
    if (result === 'stuck') {
      if (isInside) return 'reset';
      const { sentence, line = step.line } = learner.unmet[0]!;
      findings.push({ kind: 'dead-end', ...place, line, goal: sentence });
      return 'stuck';
    }
    for (const at of await missingVerdicts(learner, [...intended.verdicts.keys()], isInside))
      findings.push({ kind: 'no-verdict', ...place, line: lineOf(step, at) });
    if (result !== 'harmless' && ending !== 'repaired') ending = result;
    const fingerprint = fingerprintOf(learner.view());
    const isSame = fingerprint === intended.fingerprint;
    // A slip that leaves no visible difference may have left a hidden one, such as a missing file.
    const isUndone = ending !== 'harmless' || hasDiffered || !mayHide(slip);
    if ((isSame && isUndone) || (isInside && slip.kind === 'undo')) break;
    const arrivals = isSame ? undefined : path[i + 1]?.arrivals;
    if (arrivals?.has(fingerprint)) break;
    arrivals?.add(fingerprint);
    hasDiffered ||= !isSame;
    learner.next();
  }
  return ending;
}

/** Clicks Undo until the trouble is gone. Like a rewind, that plays the step's earlier moves again. */
async function undoes(learner: CarelessLearner, start: CarelessLearner): Promise<boolean> {
  if (!learner.blame) return !learner.trouble;
  const earlier = start.fork();
  await earlier.follow([...learner.movesBeforeBlame, { kind: 'pause', seconds: 3 }]);
  await earlier.inspect();
  return undoes(earlier, start);
}

/** The number of times that a learner goes through a step: with the slip, without it, and after a repair. */
const ROUNDS = 3;

async function attempt(
  learner: CarelessLearner,
  moves: Slip['moves'],
  isInside: boolean,
): Promise<Ending | 'rewound'> {
  let ending: Ending = 'harmless';
  // Another setting is repaired only if the goals can't be met with it.
  const needsRepair = (round: number) => learner.trouble ?? (round > 1 && learner.differences[0]);
  for (let round = 0; round < ROUNDS || (round < 2 * ROUNDS && needsRepair(round)); round++) {
    if (learner.blame || (isInside && learner.trouble)) return 'undone';
    if (needsRepair(round)) {
      if (await learner.repair()) return 'rewound';
      ending = 'repaired';
    } else if (round === ROUNDS - 1) break;
    else if (round > 0 && ending === 'harmless') ending = 'retried';
    await learner.follow(round === 0 ? moves : learner.step.solution, round > 0);
    await learner.tidy();
    if ((await learner.finish()) && !learner.trouble) return ending;
    await learner.inspect();
  }
  return learner.unmet.length === 0 ? ending : 'stuck';
}

/**
 * The line of a prediction whose verdict rests on something false; otherwise undefined. To be a test of the guide,
 * this compares the two runs, and doesn't use the step's assumptions.
 */
function unfoundedLine(
  step: LabStep,
  at: number,
  actual: Verdict,
  intended: Verdict | undefined,
  slip: Slip,
): number | undefined {
  const part = step.parts[at]!;
  if (!intended || !('question' in part)) return undefined;
  const { ask } = part.question;
  const texts = [
    ...(ask.match(/`[^`]+`/g) ?? []),
    ...step.solution.filter((each) => intended.played.has(each)).map(textOf),
  ];
  const isMissing = (name: string) =>
    intended.states.get(name) === 'running' && actual.states.get(name) !== 'running';
  const hasFailed = [...intended.played].some(
    ([move, isOk]) => isOk && actual.played.get(move) === false,
  );
  const isLeftOut =
    slip.kind === 'skip' &&
    slip.isChange &&
    intended.played.has(slip.line) &&
    !actual.played.has(slip.line);
  const isUnfounded =
    hasFailed ||
    isLeftOut ||
    texts
      .join(' ')
      .split(/[^\w.-]+/)
      .some(isMissing);
  return isUnfounded ? lineOf(step, at) : undefined;
}

/** The line of a prediction's `expect`, or else of its step. */
function lineOf({ parts, line }: LabStep, at: number): number {
  const part = parts[at]!;
  return ('question' in part ? part.question.expect?.line : undefined) ?? line;
}

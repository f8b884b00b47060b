/** A scripted student for tests and benchmarks, who types each lab's solution and hands in the run. */
import { inlineMachines } from '../../bin/labs/inline-machines.ts';
import { onCurrentBuild, serializeRun } from '../../host/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import {
  errorMessage,
  stepAt,
  shortened,
  partsOf,
  recordWork,
  scenarioOf,
  variantOf,
  writeSubmission,
} from '../../labs/class/index.ts';
import type {
  Assignment,
  FileList,
  Part,
  SubmittedPart,
  WorkByStep,
} from '../../labs/class/index.ts';
import { isGradable } from '../../labs/class/assignment.ts';
import { returnsIn } from '../../labs/class/run-checks.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { openQuestionIn, type Lab, type LabStep } from '../../labs/lab/lab.ts';
import { noteAnswer, type LabProgress } from '../../labs/progress/progress.ts';
import { scriptCommand } from '../../labs/checks/script.ts';
import { verifyLab, type LabCluster } from '../../labs/authoring/verify.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts, failureOf } from '../../model/index.ts';
import { puzzleNamed } from '../../sim/experiments/puzzles/catalog.ts';

export interface Habits {
  /** The minutes that the student spends on each lab, simulated as pauses between the steps. */
  readonly minutes?: number;
  /** The time between two keys; without it, each command is pasted. */
  readonly keyUs?: number;
  /** Changes a command before it is typed. */
  readonly mistype?: (command: string) => string;
}

/** Creates an assignment in which every step counts. */
export function assignmentOf(labs: readonly FileList[]): Assignment {
  return {
    drydock: 'assignment',
    version: 1,
    id: 'homework1',
    title: 'Homework',
    allowsHints: true,
    allowsSolutions: true,
    labs: labs.map((files) => {
      const { steps } = parseLab('', new Map(files).get('lab.md')!, new Map(files));
      const counted = steps.flatMap((step, i) => (isGradable(step) ? i : []));
      return { files: files.map((file) => [...file]), counted };
    }),
  };
}

export async function doAssignment(assignment: Assignment, name: string, habits: Habits = {}) {
  const parts: SubmittedPart[] = [];
  for (const part of partsOf({ ...assignment, allowsSolutions: true }, variantOf(assignment, name)))
    parts.push(await doLab(part, habits));
  return parts;
}

export const handIn = (assignment: Assignment, name: string, parts: readonly SubmittedPart[]) =>
  writeSubmission(assignment, name, parts, new Date(0));

async function doLab({ lab }: Part, habits: Habits): Promise<SubmittedPart> {
  const { minutes = 0, keyUs, mistype = (command) => command } = habits;
  const cluster = new InlineCluster(scenarioOf(lab));
  const plain = inlineMachines(cluster);
  const typed: string[] = [];
  const type: LabCluster['type'] = (terminal, intended) => {
    const data = mistype(intended);
    for (const keys of keyUs ? [...data] : [data]) {
      if (keyUs) cluster.runFor(keyUs);
      plain.type(terminal, keys);
      if (keys.includes('\r')) typed.push(data.split('\r')[0]!);
    }
  };
  let steps: WorkByStep = {};
  const visited: Record<number, LabProgress> = {};
  const look = (progress: LabProgress) => {
    visited[progress.step] = progress;
    steps = recordWork(steps, { progress, visited, assisted: [] }, cluster.now);
  };
  let step = 0;
  for await (const _ of verifyLab(lab, Object.create(plain, { type: { value: type } }), look)) {
    look(answered(lab.steps[step]!, visited[step]!, cluster));
    if (openQuestionIn(lab.steps[step]))
      steps = { ...steps, [step]: { ...steps[step]!, written: { text: 'Because.', at: 0 } } };
    cluster.runTo(
      Math.max(cluster.now, Math.round((++step / lab.steps.length) * minutes * 60 * SECOND_US)),
    );
  }
  steps = withReports(lab, steps, visited, cluster);
  const run = cluster.save();
  const lines = returnsIn(run).map(({ id }, i): [number, string] => [id, typed[i]!]);
  return { run: onCurrentBuild(serializeRun(run)), lines, steps };
}

function answered(step: LabStep, before: LabProgress, cluster: InlineCluster): LabProgress {
  let progress = before;
  for (const [i, part] of step.parts.entries()) {
    if (!('question' in part)) continue;
    const { choices, answers, asks, puzzle = '' } = part.question;
    const text = asks
      ? cluster.clone().exec(asks.node, scriptCommand(asks.text)).stdout
      : (puzzleNamed(puzzle)?.solution ?? answers[0]);
    const answer = text ?? choices.flatMap(({ isRight }, choice) => (isRight ? choice : []));
    progress = noteAnswer(step, progress, i, { answer, isRight: true });
  }
  return progress;
}

/**
 * Adds the details that a real student's page reports along with the check results: each step's duration, and
 * the error message that a command printed during the step, if any.
 */
function withReports(
  lab: Lab,
  steps: WorkByStep,
  visited: Record<number, LabProgress>,
  cluster: InlineCluster,
): WorkByStep {
  const { now } = cluster;
  const failures = cluster
    .commands()
    .map(commandFacts)
    .flatMap((facts) => (facts.isTyped && failureOf(facts)) || []);
  const reported = Object.values(visited).map(({ step }) => {
    const work = steps[step]!;
    const seconds = Math.round(((steps[step + 1]?.startedAt ?? now) - work.startedAt) / SECOND_US);
    const [error] = failures.flatMap((failure) => {
      const message = stepAt(steps, failure.at) === step && errorMessage(failure, lab.steps[step]);
      return message ? { command: shortened(failure.text), message, at: now } : [];
    });
    return [step, { ...work, seconds, error }] as const;
  });
  return Object.fromEntries(reported);
}

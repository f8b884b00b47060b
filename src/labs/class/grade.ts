/**
 * Grading: replays submissions in parallel workers, and turns each into a row of the teacher's table of
 * students and steps.
 */
import { english } from '../../i18n/index.ts';
import { buildOf, onCurrentBuild, parseRun } from '../../host/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import type { HostKind } from '../../host/create.ts';
import { openQuestionIn } from '../lab/lab.ts';
import { partsOf, variantOf, type Assignment, type Part } from './assignment.ts';
import { NEEDS_TEACHER_COPY } from './exam.ts';
import { variationFor } from './exam-paper.ts';
import { Examination } from './examination.ts';
import { restating } from './given-answers.ts';
import type { Accepted, RefusedFile } from './intake.ts';
import { OutOfTime, Replayer } from './replayer.ts';
import { beginningOf, setupTime, signatureOf } from './run-checks.ts';
import { cellOf, NO_CELL, UNGRADED, type Cell, type Row } from './sheet.ts';
import { isComplete } from './shortfall.ts';
import { partsIn, type SubmittedPart } from './submission.ts';
import { trailOf } from './trail.ts';
import { stampOf } from '../variants/terms.ts';
import { stepAt, writtenIn } from './work.ts';
import { bestCells, runsIn, withShared } from './work-runs.ts';

/** The default wall-clock limit for the replay of one lab. Steps that it cuts off are ungraded, never failed. */
export const REPLAY_LIMIT_SECONDS = 120;

export interface Graded extends Row {
  readonly source: Accepted;
  /** The simulator builds that the submission names, but that aren't available. */
  readonly missingBuilds: readonly string[];
  /** Whether a replay reached the time limit. */
  readonly isOutOfTime: boolean;
  /** Hashes of the times at which the student entered commands. If two submissions share one, a run was copied. */
  readonly signatures: readonly string[];
  /** The marks of `trailOf`, separated by spaces. A submission continues one whose marks it has. */
  readonly trail?: string | undefined;
}

export interface GradeOptions {
  readonly workers: number;
  /** Replays a run on the current simulator if its own build is missing. */
  readonly usesToday?: boolean;
  readonly limitSeconds?: number;
  readonly host?: HostKind;
  readonly onResult: (result: Graded | (RefusedFile & Pick<Graded, 'id'>)) => void;
  readonly signal?: AbortSignal;
}

export async function grade(
  assignment: Assignment,
  files: readonly Accepted[],
  options: GradeOptions,
): Promise<void> {
  const queue = [...files];
  const work = async () => {
    const grader = new Grader(assignment, options);
    const stop = () => grader.stop();
    options.signal?.addEventListener('abort', stop);
    try {
      for (let next = queue.shift(); next && !options.signal?.aborted; next = queue.shift()) {
        const { file, submission } = next;
        const refuse = ({ message }: Error) => ({ id: submission.checksum, file, cause: message });
        options.onResult(await grader.grade(next).catch(refuse));
      }
    } finally {
      // If a result can't be saved, the other workers stop too.
      queue.length = 0;
      options.signal?.removeEventListener('abort', stop);
      stop();
    }
  };
  await Promise.all(Array.from({ length: Math.min(options.workers, queue.length) }, work));
}

interface Findings {
  readonly notes: string[];
  readonly missingBuilds: string[];
  readonly signatures: string[];
  readonly trail: string[];
  isOutOfTime: boolean;
}

/**
 * Notes what reveals a copied run. It ignores the inputs that all students share: the saved run that the lab
 * starts from, and commands typed by "Do it for me".
 */
function addFingerprints(
  part: Part,
  submitted: SubmittedPart,
  run: SavedRun,
  sharedInputs: number,
  found: Findings,
): void {
  const authored = run.inputs[sharedInputs - 1]?.at ?? -1;
  const isOwn = (at: number) =>
    at > authored && !submitted.steps[stepAt(submitted.steps, at)]?.isAssisted;
  const signature = signatureOf(run, isOwn);
  if (signature !== undefined) found.signatures.push(signature);
  found.trail.push(...trailOf(part, submitted.steps, run, authored));
}

class Grader {
  private readonly assignment: Assignment;
  private readonly options: GradeOptions;
  private replayer: Replayer | undefined;

  constructor(assignment: Assignment, options: GradeOptions) {
    this.assignment = assignment;
    this.options = options;
  }

  async grade(source: Accepted): Promise<Graded> {
    const { name, startedAs, checksum } = source.submission;
    if (this.assignment.exam === 'student') throw new Error(NEEDS_TEACHER_COPY);
    const submitted = partsIn(source.submission);
    const found: Findings = {
      notes: [],
      missingBuilds: [],
      signatures: [],
      trail: [],
      isOutOfTime: false,
    };
    if (startedAs) found.notes.push(english`The work was started under the name “${startedAs}”.`);
    const cells: Cell[] = [];
    // The teacher may have accepted work that was made under another ID, which chose its
    // variant and is in its runs.
    const taken = { ...this.assignment, id: source.submission.assignment };
    for (const [i, part] of partsOf(taken, variantOf(taken, name, startedAs)).entries()) {
      this.options.signal?.throwIfAborted();
      const own = submitted[i];
      const replayed = own ? await this.gradeRuns(part, own, found) : [];
      cells.push(
        ...part.counted.map((step, k) => this.openCell(part, step, own) ?? replayed[k] ?? NO_CELL),
      );
    }
    const trail = [...new Set(found.trail)].join(' ');
    const notes = [...new Set(found.notes)];
    const signatures = [...new Set(found.signatures)];
    return { id: checksum, name, cells, source, ...found, trail, notes, signatures };
  }

  stop(): void {
    this.replayer?.stop();
  }

  /** The teacher judges a written answer, whatever has become of the run. */
  private openCell({ lab, terms }: Part, step: number, submitted: SubmittedPart | null = null) {
    const runs = runsIn(submitted);
    const work = withShared(runs.find(({ steps }) => steps[step])?.steps ?? {}, runs)[step];
    const text = writtenIn(work);
    if (!openQuestionIn(lab.steps[step]) || text === '') return undefined;
    const { exam, labs } = this.assignment;
    const variation = exam ? variationFor(labs[terms.part]!.files, terms.variant) : 1;
    return { ...cellOf(lab.steps[step]!, work), written: { text, variation } };
  }

  /** A step counts if any of the student's runs confirms it. No replay starts after the lab's time limit. */
  private async gradeRuns(part: Part, submitted: SubmittedPart, found: Findings): Promise<Cell[]> {
    const { limitSeconds = REPLAY_LIMIT_SECONDS } = this.options;
    const end = performance.now() + limitSeconds * 1000;
    const runs = runsIn(submitted);
    const graded: Cell[][] = [];
    for (const run of runs) {
      this.options.signal?.throwIfAborted();
      const isLate = graded.length > 0 && performance.now() > end;
      found.isOutOfTime ||= isLate;
      const steps = withShared(run.steps, runs, part.lab.isExam);
      graded.push(
        isLate
          ? part.counted.map(() => UNGRADED)
          : await this.gradeTexts(part, { ...run, steps }, found),
      );
    }
    return bestCells(graded);
  }

  /** The student may have worked before a correction, so a step passes if it passes under any text of its lab. */
  private async gradeTexts(part: Part, submitted: SubmittedPart, found: Findings): Promise<Cell[]> {
    const { lab, counted, terms } = part;
    const { labs } = this.assignment;
    const isDisputed = ({ state }: Cell, i: number) => {
      const work = submitted.steps[counted[i]!];
      return (
        (state === 'failed' || state === 'unconfirmed') &&
        work &&
        isComplete(lab.steps[counted[i]!]!, work)
      );
    };
    let cells = await this.gradePart(part, submitted, found);
    for (const files of labs[terms.part]!.earlier ?? []) {
      if (!cells.some(isDisputed)) break;
      this.options.signal?.throwIfAborted();
      const before = {
        ...this.assignment,
        id: terms.id,
        labs: labs.with(terms.part, { ...labs[terms.part]!, files }),
      };
      const again = await this.gradePart(
        partsOf(before, terms.variant)[terms.part]!,
        submitted,
        found,
      );
      cells = cells.map((cell, i) =>
        isDisputed(cell, i) && !isDisputed(again[i]!, i) ? again[i]! : cell,
      );
    }
    return cells;
  }

  private async gradePart(part: Part, submitted: SubmittedPart, found: Findings): Promise<Cell[]> {
    const { title } = part.lab;
    const note = (text: string) => found.notes.push(text);
    const reject = (why: string): Cell[] => {
      note(why);
      return part.counted.map((step) => {
        const cell = cellOf(part.lab.steps[step]!, submitted.steps[step]);
        return {
          ...NO_CELL,
          state: /passed|assisted/.test(cell.state) ? 'unconfirmed' : cell.state,
        };
      });
    };
    const skip = (why: string): Cell[] => reject(why).map(() => UNGRADED);
    const run = parseRun(submitted.run);
    if (!run) return skip(english`${title}: the run is damaged.`);
    const { beginning } = this.assignment.labs[part.terms.part]!;
    addFingerprints(part, submitted, run, beginning?.inputs ?? 0, found);
    if (setupTime(run, [stampOf(part.terms)]) === undefined)
      return reject(english`${title}: the run was made for another student or assignment.`);
    const { nodes, seed, containerStartUs } = run.scenario;
    const isLabs = beginning
      ? beginningOf(run, beginning.inputs).digest === beginning.digest
      : nodes === part.lab.nodes &&
        seed === part.lab.seed &&
        containerStartUs === part.lab.containerStartUs;
    if (!isLabs) return reject(english`${title}: the run doesn’t use this lab’s cluster.`);

    const replayer = (this.replayer ??= new Replayer(this.options.host));
    const examination = new Examination(part, submitted, run, replayer);
    const build = buildOf(submitted.run)!;
    let pack: string | undefined;
    let isLoadingOlder = build !== buildOf(onCurrentBuild(submitted.run));
    const replay = async () => {
      if (!(await replayer.load(submitted.run))) {
        if (!this.options.usesToday) return false;
        note(english`${title}: replayed on today’s simulator, because build ${build} is missing.`);
        await replayer.load(onCurrentBuild(submitted.run));
      }
      isLoadingOlder = false;
      await examination.replay();
      pack = await replayer.missingPack();
      return true;
    };
    try {
      const { limitSeconds = REPLAY_LIMIT_SECONDS } = this.options;
      if (!(await replayer.within(limitSeconds * 1000, replay))) {
        found.missingBuilds.push(build);
        return skip(english`${title}: not replayed, because simulator build ${build} is missing.`);
      }
      if (pack !== undefined)
        return skip(
          english`${title}: not graded, because the pack ${pack} couldn’t be downloaded. See “Missing packs” in the manual.`,
        );
      if (replayer.strayedAt !== undefined)
        note(english`${title}: the replay’s output differs from what the student saw.`);
    } catch (error) {
      this.replayer = undefined;
      found.isOutOfTime ||= error instanceof OutOfTime;
      const stopped = english`${title}: the replay was stopped, because ${(error as Error).message}.`;
      // An earlier build that doesn't load, as from a damaged archive, must not cost the student points.
      if (isLoadingOlder && !(error instanceof OutOfTime)) {
        found.missingBuilds.push(build);
        return skip(stopped);
      }
      note(stopped);
    }
    return examination.cells(restating(this.assignment, part));
  }
}

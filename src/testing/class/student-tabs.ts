/** A student with two tabs on the page's own storage, and the work that a hand-in must contain. */
import { expect } from 'vitest';
import {
  attemptsAt,
  cellsOfRuns,
  partsIn,
  readSubmission,
  recordWork,
} from '../../labs/class/index.ts';
import { runsIn, scenarioOf, withShared } from '../../labs/class/index.ts';
import type { Assignment, Submission } from '../../labs/class/index.ts';
import { goToStep, noteAnswer, type LabProgress } from '../../labs/progress/progress.ts';
import { forgetAssignment, keptWork, ownAssignment } from '../../ui/class/student/records.ts';
import { TabWork } from '../../ui/class/student/tab-work.ts';
import { writeWork } from '../../ui/class/student/work-file.ts';
import { newKeptRun } from '../../ui/runs/autosave.ts';
import { newId } from '../../ui/runs/kept-run.ts';
import { openRunStore } from '../../ui/runs/open-store.ts';

export const GOALS = [0, 1, 2];
export const QUESTIONS = [3, 4];
const RIGHT_CHOICE = 0;

export const TWO_TABS_LAB = [
  '---\nformat: 2\ntitle: Two tabs\nnodes: 1\n---',
  ...GOALS.map(
    (i) =>
      `## Goal ${i}\n~~~task\nRun it.\n~~~\n~~~check\ncontainer web${i} is running on node1\n~~~`,
  ),
  ...QUESTIONS.map((i) => `## Question ${i}\n~~~question\nWhich?\n- [x] A\n- [ ] B\n- [ ] C\n~~~`),
].join('\n');

/** A tab's saved run: the times of its commands, and the guide's state. */
interface Run {
  readonly id: string;
  readonly commands: number[];
  readonly seen: Record<number, LabProgress>;
}

export class StudentTabs {
  private readonly assignment: Assignment;
  private readonly own;
  private readonly part;
  private readonly runs = new Map<string | undefined, Run>();
  private readonly tabs: { work: TabWork; run: Run }[] = [];
  private readonly passed = new Set<number>();
  /** The choices for each question's step, in the order in which they were made. */
  private readonly chosen = new Map<number, number[]>();
  private now = 0;

  constructor(assignment: Assignment) {
    this.assignment = assignment;
    this.own = ownAssignment(assignment, 'Ann');
    this.part = this.own.parts[0]!;
  }

  pass(tab: number, step: number): void {
    this.open(tab).run.commands.push(++this.now);
    this.change(tab, step, (each) => ({
      ...each,
      results: each.results.map(() => ({ done: true, begun: true })),
    }));
    this.passed.add(step);
  }

  answer(tab: number, step: number, choice: number): void {
    // The tab shows an answer that it has accepted as final. In an exam, it accepts any.
    if (this.open(tab).run.seen[step]?.answered.length) return;
    const isRight = !!this.assignment.exam || choice === RIGHT_CHOICE;
    this.change(tab, step, (each) =>
      noteAnswer(this.part.lab.steps[step]!, each, this.questionIn(step), {
        answer: [choice],
        isRight,
      }),
    );
    this.chosen.set(step, [...(this.chosen.get(step) ?? []), choice]);
  }

  reload(tab: number): void {
    const { run } = this.open(tab);
    this.tabs[tab] = { run, work: new TabWork(this.part.terms, run.id) };
  }

  /** Closes the tab. The next action opens another one. */
  close(tab: number): void {
    Reflect.deleteProperty(this.tabs, tab);
  }

  /** Returns the file that the page writes, which must have everything that the student has done. */
  async handIn(): Promise<Submission> {
    for (const run of this.runs.values()) await this.store(run);
    const submission = readSubmission((await writeWork(this.own)).text);
    const runs = runsIn(partsIn(submission)[0]);
    const cells = cellsOfRuns(this.part, runs);
    expect(GOALS.filter((step) => cells[step]!.state === 'passed')).toEqual(
      [...this.passed].sort((a, b) => a - b),
    );
    for (const [step, choices] of this.chosen) {
      const isExam = !!this.assignment.exam;
      const works = runs.flatMap(({ steps }) => withShared(steps, runs, isExam)[step] ?? []);
      expect(works, `step ${step}`).not.toEqual([]);
      for (const work of works) {
        const attempts = attemptsAt(work, this.questionIn(step)).flat();
        expect(new Set(attempts), `step ${step}`).toEqual(
          new Set(isExam ? choices.slice(0, 1) : choices),
        );
      }
    }
    return submission;
  }

  forget = (): Promise<void> => forgetAssignment(this.assignment.id);

  private questionIn(step: number): number {
    return this.part.lab.steps[step]!.parts.findIndex(({ kind }) => kind === 'question');
  }

  /** A new tab gets a copy of the run that has got furthest. */
  private open(tab: number) {
    if (this.tabs[tab]) return this.tabs[tab];
    const { commands = [], seen = {} } = this.runs.get(keptWork(this.part.terms)?.run) ?? {};
    const run = { id: newId(), commands: [...commands], seen: { ...seen } };
    this.runs.set(run.id, run);
    return (this.tabs[tab] = { run, work: new TabWork(this.part.terms, run.id) });
  }

  private change(tab: number, step: number, edit: (progress: LabProgress) => LabProgress): void {
    const { work, run } = this.open(tab);
    const { lab } = this.part;
    const progress = (run.seen[step] = edit(run.seen[step] ?? goToStep(lab, step)));
    const guide = { lab, progress, visited: run.seen, assisted: [] };
    work.steps = recordWork(work.steps, guide, ++this.now);
    work.save(run.id);
  }

  private async store({ id, commands }: Run): Promise<void> {
    const input = { kind: 'terminal-data', terminal: 'node1', data: '\r' } as const;
    const action = { kind: 'input', node: 'node1', input } as const;
    const inputs = commands.map((at, i) => ({ id: i + 1, at, action }));
    const head = { version: 1, scenario: scenarioOf(this.part.lab), until: this.now } as const;
    await (await openRunStore()).write(newKeptRun(id, head), { from: 0, inputs, lines: [] });
  }
}

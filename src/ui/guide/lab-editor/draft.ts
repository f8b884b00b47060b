/** The lab being written: its text, its problems and its verification state. */
import { create } from 'zustand';
import type { Lab } from '../../../labs/index.ts';
import { LAB_FILE, readLab, type LabProblem } from '../../../labs/texts.ts';
import { failedCommands, verifyLab, type StepResult } from '../../../labs/writing.ts';
import { commandFacts } from '../../../model/index.ts';
import { showDraft } from '../setup/lab-loading.ts';
import { DRAFT, useLab } from '../../lab-state/lab-store.ts';
import { readRun } from '../../state/run/read-run.ts';
import { PageMachines } from './page-machines.ts';
import { readDraft, storeDraft } from './stored-drafts.ts';

interface Draft {
  readonly text: string;
  readonly lab: Lab | undefined;
  readonly problems: readonly LabProblem[];
  readonly proof: Verification | undefined;
}
interface Verification {
  readonly steps: readonly StepResult[];
  /** The commands that failed although they aren't meant to. */
  readonly warnings: readonly LabProblem[];
  readonly state: 'runs' | 'ended' | 'stopped';
  /** Why the cluster failed to start, or ''. */
  readonly trouble: string;
}

export const useDraft = create<Draft>(() => ({
  text: '',
  lab: undefined,
  problems: [],
  proof: undefined,
}));

export function openDraft(): string {
  const text = readDraft();
  setDraft(text);
  return text;
}

/** Changing the text discards the verification result. */
export function setDraft(text: string): void {
  if (text !== useDraft.getState().text) {
    stopMachines();
    useDraft.setState({ proof: undefined });
  }
  const { lab, problems } = readLab(DRAFT, text);
  useDraft.setState({ text, lab, problems });
  if (lab) showDraft(lab, [[LAB_FILE, text]]);
  storeDraft(text);
}

/** The guide shows the step that is being written. */
export function showStepAt(line: number): void {
  const { lab, text } = useDraft.getState();
  if (!lab) return;
  const step = Math.max(
    0,
    lab.steps.findLastIndex((each) => each.line <= line),
  );
  if (step !== useLab.getState().progress.step) showDraft(lab, [[LAB_FILE, text]], step);
}

let machines: PageMachines | undefined;

/** Runs the lab's solution on a separate cluster, step by step. */
export async function verifyDraft(text: string): Promise<void> {
  setDraft(text);
  const { lab } = useDraft.getState();
  if (!lab) return;
  stopVerification();
  const own = (machines = new PageMachines(lab));
  const tell = (change: Partial<Verification>) => {
    if (machines === own)
      useDraft.setState(({ proof }) => ({ proof: { ...(proof ?? BEGUN), ...change } }));
  };
  tell(BEGUN);
  try {
    const run = lab.run === undefined ? undefined : readRun(lab.run);
    if (typeof run === 'string') throw new Error(run);
    await own.start(run?.run);
    const steps: StepResult[] = [];
    const warnings: LabProblem[] = [];
    let lastRun = 0;
    for await (const step of verifyLab(lab, own)) {
      const runs = own
        .commands()
        .map(commandFacts)
        .filter(({ id, isTyped }) => id > lastRun && isTyped);
      lastRun = runs.at(-1)?.id ?? lastRun;
      warnings.push(
        ...failedCommands({ ...lab, steps: [lab.steps[steps.length]!] }, text, runs, 'start'),
      );
      steps.push(step);
      tell({ steps: [...steps], warnings: [...warnings] });
      if (machines !== own) return;
    }
    tell({ state: 'ended' });
  } catch (error) {
    tell({ state: 'ended', trouble: error instanceof Error ? error.message : String(error) });
  }
  if (machines === own) stopMachines();
}
const BEGUN: Verification = { steps: [], warnings: [], state: 'runs', trouble: '' };

export function stopVerification(): void {
  stopMachines();
  useDraft.setState(({ proof }) =>
    proof?.state === 'runs' ? { proof: { ...proof, state: 'stopped' } } : {},
  );
}

function stopMachines(): void {
  void machines?.stop();
  machines = undefined;
}

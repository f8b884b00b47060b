/** Records a student's work while a lab of an assignment is open: when each check passed, hints, time and errors. */
import { NOT_YET, type LabProgress } from '../../../labs';
import {
  errorIn,
  failingText,
  isComplete,
  recordWork,
  termsIn,
  TEXT_MAX,
} from '../../../labs/class';
import type { StepWork, Terms, WorkByStep } from '../../../labs/class';
import { useShownHints } from '../../guide/Hints';
import { isBusy, useLab } from '../../guide/lab-store';
import { currentRun } from '../../runs/go-on';
import { useCluster } from '../../state/cluster-store';
import { onEntered, onPrinted } from '../../terminal/terminal-session';
import { takeAssignment, useDesk } from './desk-store';
import { keepWork, keptAssignment, keptWork } from './records';

const TICK_MS = 2000;
const OUTPUT_MAX = 4000;

/** The open lab's record. Each tab has its own, because each has its own run. */
let open: { files: unknown; terms: Terms | undefined; steps: WorkByStep; kept: string } | undefined;
/** The last command on each node, and its output. */
const commands = new Map<string, { text: string; output: string }>();

export function followWork(): void {
  useLab.subscribe(() => record());
  useShownHints.subscribe(({ step, count }) => {
    const { lab, progress } = useLab.getState();
    if (step === lab.steps[progress.step])
      record(({ hints }) => ({ hints: Math.max(hints, count) }));
  });
  useCluster.subscribe(({ clock, knownUntil }, before) => {
    if (knownUntil === undefined && before.knownUntil !== undefined) undoPassesAfter(clock.now);
  });
  onEntered((node, text) => {
    noteErrors();
    commands.set(node, { text: text.split('\n')[0]!.slice(0, TEXT_MAX), output: '' });
  });
  onPrinted((node, text) => {
    const command = commands.get(node);
    if (command) command.output = (command.output + text).slice(-OUTPUT_MAX);
  });
  setInterval(tick, TICK_MS);
  record();
}

function tick(): void {
  noteErrors();
  const { lab, progress } = useLab.getState();
  record((work) => {
    const isWorking = !document.hidden && !isComplete(lab.steps[progress.step]!, work);
    return isWorking ? { seconds: work.seconds + TICK_MS / 1000 } : {};
  });
}

function noteErrors(): void {
  const { lab, progress } = useLab.getState();
  for (const [node, { text, output }] of commands) {
    const message = errorIn(output, lab.steps[progress.step]);
    if (message === undefined) continue;
    commands.delete(node);
    record(() => ({ error: { command: text, message, at: useCluster.getState().clock.now } }));
  }
}

/** Updates the record. `change` applies to the step on the screen. */
function record(change?: (work: StepWork) => Partial<StepWork>): void {
  const state = useLab.getState();
  const { files, lab, progress } = state;
  if (state.awaitsRun || state.isLoading) return;
  if (!open || open.files !== files) open = begin(files);
  if (!open.terms) return;
  const steps = { ...recordWork(open.steps, state, useCluster.getState().clock.now) };
  const work = steps[progress.step];
  if (work && !progress.finished) {
    const first = progress.results.findIndex(({ done }) => !done);
    const check = lab.steps[progress.step]!.checks[first];
    const failing = check && failingText(check, progress.results[first]!.progress);
    steps[progress.step] = { ...work, failing, ...change?.(work) };
  }
  open.steps = steps;
  const next = { run: currentRun() ?? keptWork(open.terms)?.run, steps };
  const text = JSON.stringify(next);
  if (text === open.kept) return;
  open.kept = text;
  keepWork(open.terms, next);
  useDesk.setState(({ revision }) => ({ revision: revision + 1 }));
}

function begin(files: ReturnType<typeof useLab.getState>['files']): NonNullable<typeof open> {
  commands.clear();
  const found = termsIn(files);
  const assignment = found && keptAssignment(found.id);
  const terms = assignment && found;
  if (assignment && !useDesk.getState().assignment) takeAssignment(assignment);
  return { files, terms, steps: (terms && keptWork(terms)?.steps) ?? {}, kept: '' };
}

/** New input after a rewind discards the run's later part, which was the proof of the checks that passed in it. */
function undoPassesAfter(now: number): void {
  const { progress, visited, done } = useLab.getState();
  if (!open?.terms || isBusy()) return;
  const { steps } = open;
  const isLater = (step: number, check: number) => (steps[step]?.passedAt[check] ?? 0) > now;
  const isUndone = (step: number) => steps[step]?.passedAt.some((_, i) => isLater(step, i));
  const undo = (each: LabProgress): LabProgress => {
    const results = each.results.map((result, i) => (isLater(each.step, i) ? NOT_YET : result));
    return isUndone(each.step) ? { ...each, results, printed: {} } : each;
  };
  useLab.setState({
    progress: undo(progress),
    visited: Object.fromEntries(Object.values(visited).map((each) => [each.step, undo(each)])),
    done: done.filter((step) => !isUndone(step)),
  });
}

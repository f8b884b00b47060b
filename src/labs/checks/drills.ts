/** The verdicts of drills. The page, `drydock labs` and grading each supply a copy of the cluster. */
import type {
  DrillAction,
  DrillAnswer,
  DrillDoubt,
  DrillOrder,
  Sandbox,
} from '../../host/index.ts';
import { parseSubject } from '../../model/why/subject.ts';
import type { Subject } from '../../model/index.ts';
import type { CheckResult } from '../../sim/conditions/index.ts';
import { stripControls } from '../../sim/script/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { DrillLine } from '../lab/lab.ts';

/** Resolves to undefined if the copy can't play drills. */
export type DrillCopy = (order: DrillOrder) => Promise<DrillAnswer | undefined>;

export interface DrillFailure {
  readonly kind: 'failed';
  /** What a user would have seen; '' if the check doesn't say. */
  readonly seen: string;
  readonly hint: string | undefined;
  /** What Why? should explain. */
  readonly subject: Subject | undefined;
  /** The drill up to its failure. Pauses take the place of its checks. */
  readonly played: readonly DrillAction[];
}

/** `at` is the virtual time at which the copy was made. */
export type DrillVerdict = { readonly at: number } & (
  | { readonly kind: 'passed' }
  | DrillFailure
  | { readonly kind: 'unknown'; readonly doubt: DrillDoubt | { readonly kind: 'unplayable' } }
);

const MAX_LENGTH = 400;

export const inSandbox =
  (sandbox: Sandbox): DrillCopy =>
  async (drill) =>
    (await sandbox.step({ drill, isQuick: true })).drill;

type Drill = readonly DrillLine[];

/** A hint doesn't affect the copy. */
const keyOf = (line: DrillLine) => JSON.stringify({ ...line, hint: undefined });

function sharedLength(a: Drill, b: Drill): number {
  const index = a.findIndex((line, i) => !b[i] || keyOf(line) !== keyOf(b[i]));
  return index < 0 ? a.length : index;
}

/**
 * Plays drills on one copy, each from the instant at which the copy was made. Most of them first start the app.
 * The copy is deterministic, so lines that open several drills are played only once, and the copy is kept there.
 */
export class DrillSeries {
  private readonly copy: DrillCopy;
  private readonly drills: readonly Drill[];
  private readonly starts: { readonly lines: Drill; readonly played: readonly DrillAction[] }[] =
    [];
  private at: number | undefined;

  constructor(copy: DrillCopy, drills: readonly Drill[]) {
    this.copy = copy;
    this.drills = drills;
  }

  async play(lines: Drill, onLine?: (index: number) => void): Promise<DrillVerdict> {
    const { copy, drills, starts } = this;
    const [start] = starts
      .filter((each) => sharedLength(each.lines, lines) === each.lines.length)
      .sort((a, b) => b.lines.length - a.lines.length);
    const forks = drills.slice(drills.indexOf(lines) + 1).map((next) => sharedLength(lines, next));
    let answer = await copy({ kind: 'begin', from: start && starts.indexOf(start) });
    const at = (this.at ??= answer?.now ?? 0);
    const played = [...(start?.played ?? [])];
    for (let index = start?.lines.length ?? 0; answer && index < lines.length; index++) {
      const line = lines[index]!;
      const since = answer.now;
      onLine?.(index);
      answer = await copy(line.kind === 'check' ? line : { kind: 'act', action: line });
      if (answer?.doubt) return { kind: 'unknown', at, doubt: answer.doubt };
      if (line.kind !== 'check') played.push(line);
      else if (answer) {
        played.push({ kind: 'pause', seconds: (answer.now - since) / SECOND_US });
        if (!answer.check!.isOk)
          return { kind: 'failed', at, played, hint: line.hint, ...told(answer) };
      }
      if (!answer || !forks.includes(index + 1)) continue;
      await copy({ kind: 'keep', as: starts.length });
      starts.push({ lines: lines.slice(0, index + 1), played: [...played] });
    }
    return answer ? { kind: 'passed', at } : { kind: 'unknown', at, doubt: { kind: 'unplayable' } };
  }
}

export const playDrill = (lines: Drill, copy: DrillCopy): Promise<DrillVerdict> =>
  new DrillSeries(copy, []).play(lines);

function told({ check, failedCommand }: DrillAnswer) {
  const output = stripControls(check!.output);
  const seen = /^unmet: *(\S.*)/m.exec(output)?.[1]?.trim() ?? '';
  const named = /^why: *(\S.*)/m.exec(output)?.[1];
  const command = failedCommand && ({ type: 'command', name: String(failedCommand) } as const);
  return {
    seen: seen.length > MAX_LENGTH ? `${seen.slice(0, MAX_LENGTH - 1)}…` : seen,
    subject: named === undefined ? command || undefined : parseSubject(named),
  };
}

export function resultOf(verdict: DrillVerdict): CheckResult {
  const { at } = verdict;
  if (verdict.kind === 'passed') return { done: true, begun: true, at };
  if (verdict.kind === 'unknown') return { done: false, begun: false };
  return { done: false, begun: true, at, reason: { kind: 'script-said', text: verdict.seen } };
}

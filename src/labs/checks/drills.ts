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

/** Each drill starts from the instant at which the copy was made. */
export async function playDrill(
  lines: readonly DrillLine[],
  copy: DrillCopy,
  onLine?: (line: DrillLine, index: number) => void,
): Promise<DrillVerdict> {
  let answer = await copy({ kind: 'begin' });
  const at = answer?.now ?? 0;
  const played: DrillAction[] = [];
  for (const [index, line] of lines.entries()) {
    if (!answer) break;
    const since = answer.now;
    onLine?.(line, index);
    answer = await copy(line.kind === 'check' ? line : { kind: 'act', action: line });
    if (answer?.doubt) return { kind: 'unknown', at, doubt: answer.doubt };
    if (line.kind !== 'check') played.push(line);
    else if (answer) {
      played.push({ kind: 'pause', seconds: (answer.now - since) / SECOND_US });
      if (!answer.check!.isOk)
        return { kind: 'failed', at, played, hint: line.hint, ...told(answer) };
    }
  }
  return answer ? { kind: 'passed', at } : { kind: 'unknown', at, doubt: { kind: 'unplayable' } };
}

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

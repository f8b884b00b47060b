/**
 * The `trial` block: a stored trial for the step's checks about a store.
 * Untranslated: its messages are for lab authors.
 */
import type { Trial, TrialEvent } from '../../api/index.ts';
import { storeCheck } from '../checks/store-sentence.ts';
import type { Check, LabPart } from '../lab/lab.ts';
import { nodesOf, parseEvent } from '../search/trial-text.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';
import { isKnown } from './vocabulary.ts';

export interface StoredTrial extends Trial {
  readonly line: number;
}

export function readTrial(
  block: Block,
  { nodes: nodeCount, format }: { readonly nodes: number; readonly format: number },
  problems: Problems,
): StoredTrial {
  const events: TrialEvent[] = [];
  for (const [i, line] of block.lines.entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const event = parseEvent(line, events);
    if (typeof event === 'string') {
      problems.error(block.line + 1 + i, event);
      return { line: block.line, events };
    }
    const cue = 'after' in event && event.after?.kind;
    if (cue && !isKnown('trialCue', cue, format))
      problems.error(block.line + 1 + i, 'this line needs "format: 3" in the front matter');
    events.push(event);
    // Only a warning, since the lab may add nodes.
    const missing = nodesOf(event).find((node) => Number(node.slice('node'.length)) > nodeCount);
    if (missing) problems.advise(block.line + 1 + i, `the lab starts without ${missing}`);
  }
  if (!events.some(({ kind }) => kind === 'write'))
    problems.error(block.line, 'a trial needs a write, such as "0s write apple to node1"');
  return { line: block.line, title: block.rest, events };
}

export function withTrials(
  checks: Check[],
  stored: readonly StoredTrial[],
  problems: Problems,
): Check[] {
  const [first] = stored;
  if (!first) return checks;
  // A check with an error may have been meant for the store.
  if (!checks.some(({ store }) => store) && !problems.hasError)
    problems.error(first.line, 'a trial needs a check about a store in the same step');
  const trials = stored.map(({ line: _, ...trial }) => trial);
  return checks.map((check) =>
    check.store ? { ...check, ...storeCheck(check.store, trials) } : check,
  );
}

/** Only goals play trials, so a claim about a store shares the result of the goal that has its sentence. */
export function withStoreClaims(
  parts: readonly LabPart[],
  checks: readonly Check[],
  problems: Problems,
): LabPart[] {
  return parts.map((part) => {
    if (!('question' in part) || !part.question.expect?.store) return part;
    const { sentence, line = 1 } = part.question.expect;
    const goal = checks.find((check) => check.sentence === sentence);
    if (goal) return { ...part, question: { ...part.question, expect: { ...goal, line } } };
    problems.error(line, 'an expect line about a store needs the same check in its step');
    return part;
  });
}

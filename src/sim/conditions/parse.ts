/** Parser for the conditions that lab checks and failure demos state about a cluster. */
import { DEMO_SENTENCES } from './demo-sentences';
import { SENTENCES } from './sentences';
import type { CheckResult, LabView } from './view';
import { CONDITIONS } from './wait-conditions';

/** Maximum length of a check sentence, because some of the regular expressions take quadratic time. */
const SENTENCE_MAX = 4000;

export const ALL_CONDITIONS: typeof SENTENCES = [...SENTENCES, ...CONDITIONS, ...DEMO_SENTENCES];

export function parseCondition(
  sentence: string,
  table = ALL_CONDITIONS,
): ((view: LabView) => CheckResult) | undefined {
  if (sentence.length > SENTENCE_MAX) return undefined;
  for (const [, pattern, evaluate] of table) {
    const words = pattern.exec(sentence)?.slice(1);
    if (words) return (view) => evaluate(words, view);
  }
  return undefined;
}

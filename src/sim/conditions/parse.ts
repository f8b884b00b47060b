/** Parser for the conditions that lab checks and failure demos state about a cluster. */
import { DEMO_SENTENCES } from './demo-sentences.ts';
import { GOSSIP_SENTENCES } from './gossip-sentences.ts';
import { LOAD_SENTENCES } from './load-sentences.ts';
import type { Statement } from './reason.ts';
import { SENTENCES } from './sentences.ts';
import type { CheckResult, LabView } from './view.ts';
import { CONDITIONS } from './wait-conditions.ts';

/** Maximum length of a check sentence, because some of the regular expressions take quadratic time. */
const SENTENCE_MAX = 4000;

export const ALL_CONDITIONS: typeof SENTENCES = [...SENTENCES, ...CONDITIONS, ...DEMO_SENTENCES];
const FOR_DEMOS: typeof SENTENCES = [...ALL_CONDITIONS, ...GOSSIP_SENTENCES, ...LOAD_SENTENCES];

export function parseStatement(
  sentence: string,
  table = FOR_DEMOS,
): { statement: Statement; evaluate: (view: LabView) => CheckResult } | undefined {
  if (sentence.length > SENTENCE_MAX) return undefined;
  for (const [kind, pattern, evaluate] of table) {
    const values = pattern.exec(sentence)?.slice(1);
    if (values) return { statement: { kind, values }, evaluate: (view) => evaluate(values, view) };
  }
  return undefined;
}

export const parseCondition = (sentence: string, table = FOR_DEMOS) =>
  parseStatement(sentence, table)?.evaluate;

/** Parser for checks: short, natural English sentences about the cluster. */
import {
  ALL_CONDITIONS,
  DEMO_SENTENCES,
  LOAD_SENTENCES,
  parseStatement,
  SENTENCES,
} from '../../sim/conditions/index.ts';
import { commandCondition } from '../../sim/script/index.ts';
import { withNodeOn } from '../checks/absence.ts';
import { COMMAND_SENTENCES } from '../checks/command-sentences.ts';
import { REQUEST_SENTENCES } from '../checks/request-sentences.ts';
import { STATE_SENTENCES } from '../checks/state-sentences.ts';
import { STORE_SENTENCES, storeCheck, storeGoalOf } from '../checks/store-sentence.ts';
import { SURVIVAL_SENTENCE, survivalCheck } from '../checks/survival-sentence.ts';
import { SWARM_SENTENCES } from '../checks/swarm-sentences.ts';
import { WORK_SENTENCES } from '../checks/work-sentences.ts';
import { LATEST_FORMAT } from './vocabulary.ts';
import type { Check } from '../lab/lab.ts';
import { commandCheck } from '../checks/script.ts';

export { plainSentence } from '../../sim/script/index.ts';

export const FORMAT_2_SENTENCES = [
  ...COMMAND_SENTENCES,
  ...WORK_SENTENCES,
  ...REQUEST_SENTENCES,
  ...STATE_SENTENCES,
  ...SWARM_SENTENCES,
  SURVIVAL_SENTENCE,
  ...STORE_SENTENCES,
];

/** Parses a check sentence or a wait condition; undefined if the text is neither. */
export function parseCheck(text: string, format = LATEST_FORMAT): Check | undefined {
  const pair = format > 1 ? parsePair(text, format) : undefined;
  if (pair) return pair;
  const command = commandCondition(text);
  const state = parseWith(ALL_CONDITIONS, text);
  if (state) return format > 1 ? withNodeOn(state) : state;
  return (
    (format > 1 ? parseWith(FORMAT_2_SENTENCES, text, format) : undefined) ??
    (command && { ...commandCheck(command.script, text, command.statement), ...command })
  );
}

/** "A while B". As two checks, they could pass at different times, since a passed check stays passed. */
function parsePair(sentence: string, format: number): Check | undefined {
  const halves = sentence.split(' while ');
  const [main, proviso] = halves.length === 2 ? halves.map((half) => parseCheck(half, format)) : [];
  if (!main || !proviso || main.script || proviso.script) return undefined;
  if (main.store || proviso.store) return undefined;
  return {
    ...main,
    sentence,
    proviso,
    evaluate(view) {
      const result = main.evaluate(view);
      // The proviso's reason would read as if it were about the main sentence's object.
      const reason = {
        kind: 'proviso',
        sentence: proviso.sentence,
        statement: proviso.statement!,
      } as const;
      return result.done && !proviso.evaluate(view).done
        ? { done: false, begun: true, reason }
        : result;
    },
  };
}

/** Parses a sentence that a program can wait for: one that needs no lab step, script or copy of the cluster. */
export const parseSentence = (text: string): Check | undefined =>
  parseWith([...SENTENCES, ...DEMO_SENTENCES, ...STATE_SENTENCES, ...SWARM_SENTENCES], text);

/** Whether a check is about the requests that were made in its step, from any node. */
export const isAboutRequests = ({ statement }: Check): boolean =>
  REQUEST_SENTENCES.some(([kind]) => kind === statement?.kind);

/** Whether a check is about what was typed, sent or printed in its step, and not about the cluster's state. */
export const isAboutTerminal = (check: Check): boolean =>
  /^node\d (printed|ran|tried|sent|got) /.test(check.statement?.kind ?? '') ||
  WORK_SENTENCES.some(([kind]) => kind === check.statement?.kind) ||
  isAboutRequests(check);

function parseWith(
  table: typeof SENTENCES,
  sentence: string,
  format = LATEST_FORMAT,
): Check | undefined {
  const parsed = parseStatement(sentence, table);
  if (parsed?.statement.kind === SURVIVAL_SENTENCE[0])
    return { sentence, ...parsed, ...survivalCheck(parsed.statement.values, format) };
  const store = parsed && storeGoalOf(parsed.statement);
  return parsed && { sentence, ...parsed, ...(store && storeCheck(store)) };
}

/** Returns the example sentence that shares the most words with the input. */
export function similarSentence(sentence: string): string | undefined {
  // Any number matches an example's, and what Docker calls replicas, most sentences call tasks.
  const wordsOf = (text: string) => text.replace(/\b\d+\b/g, '0').split(' ');
  const all = wordsOf(sentence.toLowerCase());
  const own = new Set(all.flatMap((word) => (/^replicas?$/.test(word) ? [word, 'tasks'] : word)));
  // If few words match, fall back to an example that starts with the same word, and so is about the same kind
  // of object.
  let best = SENTENCES.find(([example]) => example.startsWith(`${all[0]} `))?.[0];
  let most = 1;
  for (const [example] of [
    ...SENTENCES,
    ...DEMO_SENTENCES,
    ...LOAD_SENTENCES,
    ...STORE_SENTENCES,
  ]) {
    const words = wordsOf(example);
    const common = words.filter((word) => own.has(word)).length;
    const score = common / Math.sqrt(words.length);
    if (score > most) [best, most] = [example, score];
  }
  return best;
}

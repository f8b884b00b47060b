/**
 * The search for goals that pass without the work: by waiting, with `echo`, or through a crash.
 * Untranslated: its messages are for lab authors.
 */
import { SECOND_US, singleQuote } from '../../lib/base/index.ts';
import { isAboutTerminal } from '../format/check.ts';
import { callsIn } from '../commands/command-calls.ts';
import { textOf, type Check } from '../lab/lab.ts';
import type { CarelessLearner } from './careless-learner.ts';
import type { Finding } from './findings.ts';
import { typed, type Move } from './slips.ts';

/** Together, long enough for an election, and for a failed node's tasks to move. */
const PAUSES_US = [2, 18, 40].map((seconds) => seconds * SECOND_US);
/** In a larger cluster, only the first nodes and those that the goals name are tried. */
const FIRST_NODES = 3;

const needsCommand = (check: Check) =>
  isAboutTerminal(check) && !check.statement!.kind.startsWith('node1 printed');

/** `start` has just opened the step. */
export async function* weakGoals(start: CarelessLearner): AsyncGenerator<Finding> {
  const { checks, solution, line: heading } = start.step;
  // A step that only asks the learner to watch is meant to pass by itself.
  if (!solution.some((line) => line.kind !== 'wait' && line.kind !== 'pause')) return;
  const open = new Set(checks);
  const passing = async (moves: readonly Move[], pauses: readonly number[]) => {
    // Time and crashes don't type commands.
    const canPass = (check: Check) => pauses.length === 0 || !needsCommand(check);
    if (![...open].some(canPass)) return [];
    const learner = start.fork();
    await learner.follow(moves);
    for (const pause of pauses) {
      await learner.wait(pause);
      await learner.look(true);
    }
    const passed = [...open].filter((check) => !learner.unmet.includes(check));
    for (const check of passed) open.delete(check);
    return passed.map(({ line = heading, sentence }) => ({ line, goal: sentence }));
  };
  const named = new Set(checks.flatMap(({ sentence }) => sentence.split(/\W/)));
  const nodes = start.cluster.nodes.filter((node, i) => i < FIRST_NODES || named.has(node));
  for (const goal of await passing([], PAUSES_US)) yield { kind: 'by-waiting', ...goal };
  const echo = [...checks.flatMap(quotesIn), ...nodes].map((text) => `echo ${singleQuote(text)}`);
  const echoes = nodes
    .filter((node) => named.has(node))
    .map((node) => typed(node, echo.join('; ')));
  for (const goal of await passing(echoes, [])) yield { kind: 'by-echo', ...goal };
  const calls = solution.flatMap((line) => callsIn(textOf(line)));
  // If the step is about a failure, a crash is a fair way to cause it.
  if (calls.some(({ name }) => /^chaos (crash|kill|stop|freeze|partition|cut|isolate)$/.test(name)))
    return;
  for (const node of nodes)
    for (const goal of await passing([{ kind: 'chaos', line: `crash ${node}` }], PAUSES_US))
      yield { kind: 'by-crash', node, ...goal };
}

/** The text in a goal's quotes, both split at every quote and as a whole, since it may contain quotes itself. */
function quotesIn({ sentence }: Check): string[] {
  const pieces = sentence.split('"').slice(1, -1);
  return pieces.length > 1 ? [...pieces, pieces.join('"')] : pieces;
}

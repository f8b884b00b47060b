/**
 * The search for false statements. It listens to the guide after each slip, and after what a learner does next:
 * a second try, or a clean-up.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { leaderOf } from '../../sim/conditions/index.ts';
import { entriesIn, isKind, objectOf } from '../effects/object-id.ts';
import { listed } from '../effects/state.ts';
import { textOf, type SolutionLine } from '../lab/lab.ts';
import type { CarelessLearner } from './careless-learner.ts';
import type { Finding, Sequel } from './findings.ts';
import { typosIn, undoingsOf, type Move, type Slip } from './slips.ts';
import { falseSentences } from './statements.ts';

/** The guide gives an engine two seconds to finish what a command has begun. */
const PAUSE_US = 3 * SECOND_US;
/** A learner waits as long as the right command takes, and then this much more before pressing Ctrl-C. */
const MARGIN_US = 6 * SECOND_US;

/** What the learner does in place of one line. After a skipped line, that is the next one. */
function movesOf({ kind, line, moves }: Slip, solution: readonly SolutionLine[]): readonly Move[] {
  if (kind === 'undo') return [line];
  const at = solution.indexOf(line);
  const own = moves.slice(at, moves.length - (solution.length - at - 1));
  return own.length > 0
    ? own
    : moves
        .slice(at)
        .filter((move) => move.kind === 'command')
        .slice(0, 1);
}

/** The commands that remove what a slip has made. An image that it only pulled stays. */
function cleanUpsOf(before: CarelessLearner, after: CarelessLearner, { line }: Slip): Move[] {
  const old = before.view();
  const view = after.view();
  const known = listed(old);
  const made = entriesIn(listed(view))
    .filter(([id, facts]) => !(id in known) || known[id]?.['member'] !== facts?.['member'])
    .filter(([id]) => !isKind(id, 'image') || / (build|tag|commit) /.test(textOf(line)))
    .map(([id]) => objectOf(id));
  const manager = leaderOf(view.screens)?.name ?? after.cluster.nodes[0]!;
  const earlier = undoingsOf(old, [], manager).map((each) => JSON.stringify(each));
  return undoingsOf(view, made, manager).filter(
    (each) => !earlier.includes(JSON.stringify(each)) && !each.command.text.includes(' stop '),
  );
}

/** Plays one slip and its sequels from `before`, and yields the false sentences after each. */
async function* listenTo(slip: Slip, before: CarelessLearner, triedFixes: Set<string>) {
  const { solution } = before.step;
  const play = async (learner: CarelessLearner, moves: readonly Move[], sequel: Sequel) => {
    await learner.follow(moves);
    await learner.wait(PAUSE_US);
    await learner.inspect();
    return (await falseSentences(learner, before, triedFixes)).map((text) => ({ text, sequel }));
  };
  const moves = movesOf(slip, solution);
  if (moves.length === 0) return;
  const learner = before.fork();
  yield* await play(learner, moves, 'none');
  const cleanUps = cleanUpsOf(before, learner, slip);
  if (cleanUps.length > 0) yield* await play(learner.fork(), cleanUps, 'clean-up');
  if (slip.kind === 'twice') return;
  yield* await play(learner, [slip.kind === 'undo' ? solution[0]! : slip.line], 'retry');
  if (cleanUps.length > 0 && learner.hasFailed()) yield* await play(learner, cleanUps, 'both');
}

/** `start` has just opened the step. Each false sentence is reported once. */
export async function* falseStatements(
  start: CarelessLearner,
  slips: readonly Slip[],
): AsyncGenerator<Finding> {
  const { solution, title: step, line: heading } = start.step;
  const all = [...slips, ...typosIn(start.step)];
  const reported = new Set<string>();
  const triedFixes = new Set<string>();
  const learner = start.fork();
  for (const [i, line] of solution.entries()) {
    const own = all.filter((slip) =>
      slip.kind === 'undo' ? i === 0 && !slip.isEarly : slip.line === line,
    );
    const before = learner.fork();
    await learner.follow([line]);
    before.patienceUs = learner.cluster.now - before.cluster.now + MARGIN_US;
    for (const slip of own)
      for await (const { text, sequel } of listenTo(slip, before, triedFixes)) {
        if (!reported.has(text))
          yield { kind: 'false-statement', line: heading, slip, sequel, step, text };
        reported.add(text);
      }
  }
}

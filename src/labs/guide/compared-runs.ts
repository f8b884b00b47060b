/** The learner's commands and the lab's that led to a difference, for playing them side by side. */
import { joinLines } from '../../lib/base/index.ts';
import { commandFacts, type CommandFacts } from '../../model/commands/facts.ts';
import { objectOf } from '../effects/object-id.ts';
import type { Difference } from './difference.ts';
import { expectedOf } from './expected.ts';
import type { GuideState, Situation } from './observation.ts';

/** Leaves out the commands that were refused, and the work on a new object that the learner then made again. */
function lastAttempt(commands: readonly CommandFacts[], kind: string, existedBefore: boolean) {
  // A refused `docker run` may still have pulled its image.
  const firstWrite = ({ writes }: CommandFacts) => writes.find(({ object }) => object !== 'image');
  const effective = commands.filter((each) => !each.status || firstWrite(each));
  const last = effective
    .map(firstWrite)
    .findLastIndex((write) => write?.object === kind && write.action === 'create');
  return existedBefore ? effective : effective.slice(Math.max(0, last));
}

/** Undefined if the difference is older than the step, or comes from a file. */
export function runsBehind(
  { id, version }: Difference,
  { reached }: GuideState,
  situation: Situation,
) {
  const { lab, rehearsal, progress, view } = situation;
  const index = version?.line ?? -1;
  const { lines: expected, existing } = expectedOf(lab, rehearsal, progress.step);
  const { line } = expected[index] ?? {};
  const earlier = Object.entries(reached).flatMap(([i, { at }]) => (Number(i) < index ? at : []));
  const changes = (view.commands ?? [])
    .map(commandFacts)
    .filter(
      ({ at, changeCount, isTyped }) => isTyped && changeCount > 0 && at > Math.max(-1, ...earlier),
    );
  const { kind, name } = objectOf(id);
  const naming = changes.filter(({ docker }) =>
    docker.some(({ words }) => words.join('=').split('=').includes(name)),
  );
  const own = naming.length > 0 ? naming : changes.slice(-1);
  if (line?.kind !== 'command' || !own[0]) return undefined;
  return {
    at: own[0].at - 1,
    own: lastAttempt(own, kind, existing.includes(id)).flatMap(({ lines }) =>
      lines.map(({ node, text }) => ({ node, text: joinLines(text) })),
    ),
    lab: [{ node: line.command.node, text: joinLines(line.command.text) }],
  };
}

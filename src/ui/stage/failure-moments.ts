/** Splits a played failure scenario into moments. Each starts with an action and includes its effects. */
import { SECOND_US } from '../../lib/base';
import type { Demonstration } from '../../host';
import { linesOf, type Play } from '../state/play';
import type { CaptionLine, ShowMoment, Span } from './show';

export interface FailureMoment extends ShowMoment, Span {}

/** Actions closer together than this share a moment. */
const TOGETHER_US = 1000;
/** Time for the last action's effects. */
const AFTERMATH_US = 3 * SECOND_US;
const WHOLE = 'The swarm is healthy. Nothing is broken yet.';

export function failureMoments({ script }: Demonstration, play: Play): FailureMoment[] {
  const all = play.parts.flatMap((part) =>
    linesOf({ parts: [part] }).map((line) => ({ ...line, at: part.at })),
  );
  // The script's own lines follow those that set up its swarm, and precede the final "ended" line.
  const own = script.split('\n').filter((line) => !/^\s*(wait |machine |$)/.test(line)).length;
  const first = all.filter(({ kind }) => kind !== 'answer').at(-own)!;
  const groups: { readonly at: number; readonly lines: CaptionLine[] }[] = [];
  for (const line of all.slice(all.indexOf(first), -1)) {
    const { at } = line;
    const waits = line.kind === 'typed' && line.until !== '';
    const last = groups.at(-1);
    const isAction = line.kind === 'typed' && !waits;
    if (!last || (isAction && at - last.at > TOGETHER_US)) {
      // Narration between two actions may describe either, so both moments show it.
      const between = last?.lines.slice(-1).filter(({ kind }) => kind === 'said');
      groups.push({ at, lines: between ?? [] });
    }
    // Narration at the start of the next action is shown during the pause just before it.
    groups
      .at(-1)!
      .lines.push(waits ? { kind: 'until', text: line.until, at } : { ...line, at: at - 1 });
  }
  const end = all.at(-1)!.at + AFTERMATH_US;
  const actions = groups.map(({ at, lines }, i) => ({
    lines,
    from: at - 1,
    to: (groups[i + 1]?.at ?? end) - 1,
  }));
  const { from } = actions[0]!;
  return [{ lines: [{ kind: 'said', text: WHOLE }], from, to: from }, ...actions];
}

/** Cuts a ready-made failure that has been played into moments: each begins with a deed, and holds what came of it. */
import { SECOND_US } from '../../lib/base';
import type { Demonstration } from '../../host';
import { linesOf, type Play } from '../state/play';
import type { CaptionLine, ShowMoment, Span } from './show';

export interface FailureMoment extends ShowMoment, Span {}

/** Between deeds that follow each other more closely there is nothing to be seen. */
const TOGETHER_US = 1000;
/** For what the last one sets going. */
const AFTERMATH_US = 3 * SECOND_US;
const WHOLE = 'The swarm is whole: nothing is broken yet.';

export function failureMoments({ script }: Demonstration, play: Play): FailureMoment[] {
  const all = play.parts.flatMap((part) =>
    linesOf({ parts: [part] }).map((line) => ({ ...line, at: part.at })),
  );
  // Before the script's own lines stand those that make its swarm; behind them, that it has ended.
  const own = script.split('\n').filter((line) => !/^\s*(wait |machine |$)/.test(line)).length;
  const first = all.filter(({ kind }) => kind !== 'answer').at(-own)!;
  const groups: { readonly at: number; readonly lines: CaptionLine[] }[] = [];
  for (const line of all.slice(all.indexOf(first), -1)) {
    const { at } = line;
    const waits = line.kind === 'typed' && line.until !== '';
    const last = groups.at(-1);
    const isAction = line.kind === 'typed' && !waits;
    if (!last || (isAction && at - last.at > TOGETHER_US)) {
      // What is said between two deeds may tell of either: it stays.
      const between = last?.lines.slice(-1).filter(({ kind }) => kind === 'said');
      groups.push({ at, lines: between ?? [] });
    }
    // What is said as the next deed begins is read while time stands just before that.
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

/** Conditions about gossip, for failure demos and figures. A lab's checks don't get the nodes' member lists. */
import { yes, type SENTENCES } from './sentences.ts';

export const GOSSIP_SENTENCES: typeof SENTENCES = [
  [
    'node1 lists node4 as suspect',
    /^(\w+|every node) lists (\w+) as (alive|suspect|dead)$/,
    ([who, other, state], { screens }) => {
      const subject = screens[other!];
      const viewers =
        who === 'every node'
          ? Object.values(screens).filter((each) => each.power === 'on' && each !== subject)
          : [screens[who!]];
      const beliefs = viewers.map(
        (each) =>
          each?.gossip?.members.findLast(({ address }) => address === subject?.address)?.state,
      );
      return yes(beliefs.length > 0 && beliefs.every((belief) => belief === state));
    },
  ],
  [
    'the indirect probe from node2 to node4 is answered',
    /^the indirect probe from (\w+) to (\w+) is (answered|unanswered)$/,
    ([name, other, state], { screens }) => {
      const probe = screens[name!]?.gossip?.probe;
      if (!probe?.helpers.length || probe.target !== screens[other!]?.address) return yes(false);
      return yes((probe.ackedBy !== undefined) === (state === 'answered'));
    },
  ],
];

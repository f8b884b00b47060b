/**
 * Check sentences that decide when a failure demo pauses. Most of them read internal Raft state, which real
 * Docker engines don't expose.
 */
import { sumOfCounts, type RaftScreen } from '../../api/index.ts';
import { count, unless, type Evaluate, type SENTENCES } from './sentences.ts';
import { leaderOf, type CheckResult, type LabView } from './view.ts';

const raftsOf = ({ screens }: LabView): RaftScreen[] =>
  Object.values(screens).flatMap(({ power, raft }) => (power === 'on' && raft) || []);

const uncommittedWrite = (raft: RaftScreen | undefined) =>
  raft?.log.findLast(({ index, kind }) => kind === 'command' && index > (raft.commit ?? 0));

/** Wraps a check of the Raft state of the node that the sentence names first. */
const aboutManager =
  (
    evaluate: (raft: RaftScreen, words: readonly string[], view: LabView) => CheckResult,
  ): Evaluate =>
  (words, view) => {
    const raft = view.screens[words[0]!]?.raft;
    return raft
      ? evaluate(raft, words, view)
      : unless(false, { kind: 'not-manager', name: words[0]! });
  };

export const DEMO_SENTENCES: typeof SENTENCES = [
  [
    '2 managers are leaders',
    /^(\d+) managers? (?:is the leader|are leaders)$/,
    ([n], view) => count(raftsOf(view).filter(({ role }) => role === 'leader').length, Number(n)),
  ],
  [
    'node2 is a candidate',
    /^(\w+) is a (candidate|follower)$/,
    aboutManager(({ role }, [, wanted]) => unless(role === wanted, { kind: 'state', value: role })),
  ],
  [
    '2 candidates have 2 votes each',
    /^(\d+) candidates have (\d+) votes? each$/,
    ([n, wanted], view) => {
      const candidates = raftsOf(view).filter(
        ({ role, votes }) =>
          role === 'candidate' && votes.filter(({ granted }) => granted).length === Number(wanted),
      );
      return count(candidates.length, Number(n));
    },
  ],
  [
    'node3 is 2 terms ahead of node1',
    /^(\w+) is (\d+) terms? ahead of (\w+)$/,
    aboutManager(({ term }, [, n, other], { screens }) => {
      const others = screens[other!]?.raft;
      if (!others) return unless(false, { kind: 'not-manager', name: other! });
      return unless(term >= others.term + Number(n), { kind: 'term', value: `${term}` });
    }),
  ],
  [
    'node3 is 500 entries behind',
    /^(\w+) is (\d+) entr(?:y|ies) behind$/,
    ([name, n], view) => {
      const { members, progress, lastIndex = 0 } = leaderOf(view.screens)?.raft ?? {};
      const id = members?.find((member) => member.name === name)?.raftId;
      const match = progress?.find(({ raftId }) => raftId === id)?.match ?? lastIndex;
      return unless(lastIndex - match >= Number(n), {
        kind: 'behind',
        value: `${lastIndex - match}`,
      });
    },
  ],
  [
    'the election timer of node1 is at 5',
    /^the election timer of (\w+) is at (\d+)$/,
    aboutManager(({ electionElapsed }, [, n]) =>
      unless(electionElapsed === Number(n), { kind: 'timer', value: `${electionElapsed}` }),
    ),
  ],
  [
    'the uncommitted write of node1 is on 2 managers',
    /^the uncommitted write of (\w+) is on (\d+) managers?$/,
    ([name, n], view) => {
      const write = uncommittedWrite(view.screens[name!]?.raft);
      const holders = raftsOf(view).filter(({ log }) =>
        log.some(({ index, term }) => index === write?.index && term === write.term),
      );
      return count(holders.length, Number(n));
    },
  ],
  [
    '3 managers have committed the label color=blue',
    /^(\d+) managers? ha(?:s|ve) committed the label ([^\s=]+)=(\S*)$/,
    ([n, key, value], { screens }) => {
      const managers = Object.values(screens).filter(({ cluster }) =>
        cluster?.nodes.some(({ Spec }) => Spec.Labels[key!] === value),
      );
      return count(managers.length, Number(n));
    },
  ],
  [
    'the logs of 3 managers match',
    /^the logs of (\d+) managers match$/,
    ([n], view) => {
      const endOf = (raft?: RaftScreen) => [raft?.lastIndex, raft?.commit, raft?.term].join();
      const end = endOf(leaderOf(view.screens)?.raft);
      return count(raftsOf(view).filter((raft) => endOf(raft) === end).length, Number(n));
    },
  ],
  [
    'the last 10 requests were answered',
    /^the last (\d+) requests (were answered|failed)$/,
    ([n, how], { requests }) => {
      const failures =
        requests?.latest?.map(({ timeUs }) => timeUs === undefined) ??
        requests?.recent?.map(({ failure }) => failure !== undefined) ??
        [];
      const matching = failures
        .slice(-Number(n))
        .filter((isFailed) => isFailed === (how === 'failed'));
      return count(matching.length, Number(n));
    },
  ],
  [
    'no request failed',
    /^no request failed$/,
    (_, { requests }) => {
      if (!requests) return unless(false, { kind: 'no-traffic' });
      const failed = sumOfCounts(requests.failed);
      return unless(failed === 0, { kind: 'requests-failed', count: failed });
    },
  ],
];

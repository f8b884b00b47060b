/**
 * Check sentences that decide when a failure demo pauses. Most of them read internal Raft state, which real
 * Docker engines don't expose.
 */
import { sumOfCounts, type RaftScreen } from '../../api';
import { count, yes, type SENTENCES } from './sentences';
import { leaderOf, type LabView } from './view';

const raftsOf = ({ screens }: LabView): RaftScreen[] =>
  Object.values(screens).flatMap(({ power, raft }) => (power === 'on' && raft) || []);

const uncommittedWrite = (raft: RaftScreen | undefined) =>
  raft?.log.findLast(({ index, kind }) => kind === 'command' && index > (raft.commit ?? 0));

export const DEMO_SENTENCES: typeof SENTENCES = [
  [
    '2 managers are leaders',
    /^(\d+) managers? (?:is the leader|are leaders)$/,
    ([n], view) => count(raftsOf(view).filter(({ role }) => role === 'leader').length, Number(n)),
  ],
  [
    'node2 is a candidate',
    /^(\w+) is a (candidate|follower)$/,
    ([name, role], view) => yes(view.screens[name!]?.raft?.role === role),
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
    ([name, n, other], { screens }) => {
      const [own, others] = [screens[name!]?.raft, screens[other!]?.raft];
      return yes(!!own && !!others && own.term >= others.term + Number(n));
    },
  ],
  [
    'node3 is 500 entries behind',
    /^(\w+) is (\d+) entr(?:y|ies) behind$/,
    ([name, n], view) => {
      const { members, progress, lastIndex = 0 } = leaderOf(view.screens)?.raft ?? {};
      const id = members?.find((member) => member.name === name)?.raftId;
      const match = progress?.find(({ raftId }) => raftId === id)?.match ?? lastIndex;
      return yes(lastIndex - match >= Number(n));
    },
  ],
  [
    'the election timer of node1 is at 5',
    /^the election timer of (\w+) is at (\d+)$/,
    ([name, n], view) => yes(view.screens[name!]?.raft?.electionElapsed === Number(n)),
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
      const last = requests?.recent?.slice(-Number(n)) ?? [];
      const matching = last.filter(({ failure }) => (failure !== undefined) === (how === 'failed'));
      return count(matching.length, Number(n));
    },
  ],
  [
    'no request failed',
    /^no request failed$/,
    (_, { requests }) => yes(requests !== undefined && sumOfCounts(requests.failed) === 0),
  ],
];

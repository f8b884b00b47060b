/** The puzzles' titles, introductions, goals and lessons. */
import type { Protocol } from '../../api/index.ts';
import { t } from '../../i18n/index.ts';
import type { Goal, Puzzle, PuzzleName } from '../../sim/experiments/puzzles/index.ts';

interface LevelWords {
  readonly title: string;
  readonly intro: string;
  /** The rule that is off, or the defense that is missing. */
  readonly rule?: string;
  /** What the rule prevents. */
  readonly lesson: string;
  /** A real system that broke the rule. */
  readonly bug?: { readonly text: string; readonly url: string };
}

const LEVELS: Record<PuzzleName, () => LevelWords> = {
  'elect-a-leader': () => ({
    title: t`Elect a leader`,
    intro: t`Managers are the nodes that store a swarm’s state, and these three have no leader yet. A manager that times out starts a new term, which is a numbered round of voting. It votes for itself, and asks the others for their votes.`,
    lesson: t`A candidate needs votes from a majority: two of three, including its own. Any two majorities share a manager, so a term has at most one leader. The winner first adds an empty entry to its log, shown as “new leader”.`,
  }),
  'commit-a-write': () => ({
    title: t`Commit a write`,
    intro: t`node1 is the leader. It appends each write to its log, the list of all changes, and asks the followers to store the entry. Once a majority has the entry, node1 commits it and tells the followers.`,
    lesson: t`A write is committed once a majority has stored it, and only then does the client get an answer. Raft guarantees that every later leader has that write.`,
  }),
  'no-majority': () => ({
    title: t`Commit without a majority`,
    intro: t`This leader commits a write immediately, before any follower has it. The two followers can still hold an election on their own.`,
    rule: t`A leader commits a write only after a majority has stored it.`,
    lesson: t`The rule prevents a confirmed write from disappearing with its leader. If a majority has the write, every later election needs the vote of a manager that has it. An uncommitted write can still disappear, but its client was never told that it succeeded.`,
  }),
  'any-candidate': () => ({
    title: t`Any candidate will do`,
    intro: t`These voters don’t look at a candidate’s log. A write needs only two of three managers, so the third can fall behind. A log is older if it ends in an earlier term, or in the same term with fewer entries.`,
    rule: t`A voter refuses a candidate whose log is older than its own.`,
    lesson: t`The rule prevents a manager that missed a committed write from becoming the leader and overwriting it. A majority has the write, and none of them votes for that candidate.`,
  }),
  'double-vote': () => ({
    title: t`Vote twice`,
    intro: t`These managers can vote again after they have voted. Two followers that time out before they hear from each other become candidates in the same term.`,
    rule: t`A manager votes for at most one candidate per term.`,
    lesson: t`The rule prevents two leaders in one term, which could commit different writes at the same place in the log. Three votes can’t give two candidates a majority each.`,
    bug: {
      text: t`In 2020, Camunda’s Zeebe elected two leaders in one term, because a node cleared its vote too early and voted again.`,
      url: 'https://github.com/camunda/camunda/issues/5356',
    },
  }),
  'old-leader': () => ({
    title: t`Obey the old leader`,
    intro: t`If node1 hears nothing about an election, it keeps accepting writes. These followers still store its entries, even after they have elected its successor.`,
    rule: t`A follower refuses entries from the leader of an earlier term.`,
    lesson: t`The rule prevents a replaced leader from committing writes that the new leader lacks. An election moves a majority to the new term, so the old leader can’t find a majority anymore.`,
  }),
  'unsaved-log': () => ({
    title: t`Reply before saving`,
    intro: t`These managers keep new entries only in memory, so a restart erases them. The leader still counts their replies.`,
    rule: t`A manager saves an entry to disk before it confirms the entry.`,
    lesson: t`The rule prevents a restart from undoing a commit. A manager that still has the write refuses every candidate that lacks it.`,
    bug: {
      text: t`In 2025, Jepsen found that NATS 2.12.1 could lose committed writes in a power failure. By default, it flushed writes to disk every two minutes instead of before acknowledging them.`,
      url: 'https://jepsen.io/analyses/nats-2.12.1',
    },
  }),
  'unsaved-vote': () => ({
    title: t`Forget a vote`,
    intro: t`These managers vote once per term, but they keep their vote only in memory. A restart erases it.`,
    rule: t`A manager saves its vote to disk before it replies.`,
    lesson: t`The rule prevents a manager from voting again after a restart, which would give two candidates a majority in the same term.`,
  }),
  'late-vote': () => ({
    title: t`Count a late vote`,
    intro: t`A candidate that times out again starts another term, while its earlier requests are still in the network. These candidates count the answers to those requests too.`,
    rule: t`A candidate ignores votes from earlier terms.`,
    lesson: t`The rule prevents two leaders in one term. A manager that voted in an earlier term still has its vote for this term, and can give it to another candidate.`,
    bug: {
      text: t`A 2025 bug report shows that the Rust library little-raft counted votes from earlier terms, which could elect two leaders in one term.`,
      url: 'https://github.com/andreev-io/little-raft/issues/44',
    },
  }),
  'figure-8': () => ({
    title: t`Figure 8`,
    intro: t`This case is Figure 8 of the Raft paper. Only node1 has a write from term 1, and node2 has a different entry from term 2. When voters compare logs, the term of the last entry counts first. Start by making node1 the leader again.`,
    rule: t`A leader commits an entry from an earlier term only together with an entry from its own term.`,
    lesson: t`The rule prevents a leader from committing an entry that can still be overwritten. Even if a majority has an old entry, a candidate whose log ends in a later term can win. Once a majority also has an entry from the leader’s own term, that candidate loses.`,
    bug: {
      text: t`Until a fix in 2026, a new NATS leader could commit entries from earlier terms by counting replies, which could leave replicas out of sync.`,
      url: 'https://github.com/nats-io/nats-server/pull/7955',
    },
  }),
  'every-rule': () => ({
    title: t`Every rule on`,
    intro: t`This is correct Raft, and there is no goal. Try your earlier solutions, and watch which rule stops each one.`,
    lesson: t`The network can stop Raft from making progress, but it can’t make Raft lose a committed write or elect two leaders in one term.`,
  }),
  'ping-only': () => ({
    title: t`Beat a single ping`,
    intro: t`node1 pings node2 once per second. If no ack arrives within that second, node1 declares node2 dead.`,
    rule: t`Indirect probes: a node that gets no ack asks other nodes to ping for it.`,
    lesson: t`Indirect probes prevent one lost packet or one bad link from removing a healthy node, because they take other paths through the network.`,
  }),
  'indirect-probes': () => ({
    title: t`Beat indirect probes`,
    intro: t`After half a second without an ack, node1 now asks node3 and node4 to ping node2. One forwarded ack is enough.`,
    rule: t`TCP fallback: a node that gets no ack over UDP also pings over TCP.`,
    lesson: t`The TCP fallback prevents a network that drops UDP, such as one with a wrong firewall rule, from removing a healthy node.`,
  }),
  'tcp-fallback': () => ({
    title: t`Beat the TCP fallback`,
    intro: t`node1 now also tries TCP while it asks the others. It still declares node2 dead after one failed probe.`,
    rule: t`Suspicion: a failed probe only makes a node a suspect, and the node gets time to refute that.`,
    lesson: t`Suspicion prevents a short outage from removing a healthy node. The suspect hears the rumor, and gossips that it is alive.`,
  }),
  'old-news': () => ({
    title: t`Old news`,
    intro: t`A suspect can now refute a suspicion, and node2 has just done so. But these nodes believe every “alive” message, however old it is. You can hold back one message at a time.`,
    rule: t`Incarnation numbers: an “alive” message counts only if its number is higher than the last one seen.`,
    lesson: t`Incarnation numbers prevent a delayed message from bringing back a crashed node. Only a node itself can raise its number, so each new suspicion needs a new refutation.`,
  }),
  'silent-suspect': () => ({
    title: t`Silence a suspect`,
    intro: t`Incarnation numbers now work. node1 suspects node2, and declares it dead in 3 seconds unless a refutation arrives. Pings and acks carry news too, so read a message before you let it through.`,
    rule: t`Lifeguard: a suspicion lasts up to six times as long until other nodes confirm it.`,
    lesson: t`Lifeguard prevents one node with a bad connection from quickly removing a healthy node. A long enough outage still fools it, because no failure detector can tell a silent node from a dead one. Swarm extends a suspicion only with four or more nodes, so a swarm of three lacks this protection.`,
  }),
};

/** The differences from Swarm. */
const SETTINGS: Record<Protocol, () => string[]> = {
  raft: () => [
    t`Timers fire only when you say so. In Swarm, a leader sends heartbeats every second, and a follower times out after 10 to 20 seconds.`,
    t`CheckQuorum is off. In Swarm, a follower ignores candidates while it hears from a leader, and a leader without a majority steps down.`,
    t`A leader sends one entry at a time. Swarm sends entries in batches.`,
    t`A reply arrives together with its request. At most two messages wait between two nodes in each direction, and newer messages replace older ones.`,
  ],
  gossip: () => [
    t`Only node1 starts probes, and it always probes node2. In Swarm, every node probes all the others in turn.`,
    t`Nodes gossip every 0.5 seconds, and send each update twice. A small swarm gossips every 0.2 seconds, and sends each update four times.`,
    t`Where suspicion is on, it lasts 3 seconds. In Swarm, it lasts 4 seconds with up to three nodes, and 4 to 24 seconds with four to ten.`,
    t`Swarm has all five defenses: indirect probes, the TCP fallback, suspicion, incarnation numbers and Lifeguard. But it extends a suspicion only with four or more nodes. Here, three are enough.`,
  ],
};

const GOALS: Record<Goal, () => string> = {
  candidate: () => t`Time out a manager`,
  leader: () => t`Get the candidate a second vote`,
  written: () => t`Send a write to the leader`,
  committed: () => t`Get a write committed`,
  'known-to-all': () => t`Let both followers learn that it is committed`,
  'lost-write': () => t`End with a new leader that lacks a committed write`,
  'new-leader': () => t`Elect a new leader`,
  'two-leaders': () => t`Elect a second leader in the same term`,
  unanswered: () => t`Leave a ping unanswered for half a second`,
  'false-death': () => t`Get node2 declared dead while it is running`,
  held: () => t`Hold back a message that says node2 is alive`,
  detected: () => t`Crash node2, and wait until it is suspected`,
  revived: () => t`Clear the suspicion with the old message`,
};

export const goalText = (goal: Goal) => GOALS[goal]();

export function puzzleWords({ name, protocol }: Puzzle) {
  return { ...LEVELS[name](), settings: SETTINGS[protocol]() };
}

export function seriesWords(protocol: Protocol) {
  return protocol === 'raft'
    ? {
        title: t`Break Raft`,
        howToPlay: t`You are the network and the clock. A message waits until you select it and deliver it, and its reply returns at once. Newer messages can replace older ones.`,
      }
    : {
        title: t`Fool the failure detector`,
        howToPlay: t`You are the network. Select a message to decide its fate. When you wait, the remaining messages and their replies arrive.`,
      };
}

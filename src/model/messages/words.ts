/** Raft and gossip messages in words. */
import type { MemberUpdate, MessageContent } from '../../api/index.ts';
import { t } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';

type Words = readonly [label: string, detail: string];
interface Ends {
  readonly from: string;
  readonly to: string;
}

const UPDATES: Wording<MemberUpdate> = {
  alive: ({ node }) => t`${node} is alive`,
  suspect: ({ node }) => t`${node} is suspect`,
  dead: ({ node }) => t`${node} is dead`,
  left: ({ node }) => t`${node} has left`,
};

const WORDS: Wording<MessageContent & Ends, Words> = {
  vote: ({ from, to, term, lastIndex, lastTerm }) => [
    t`Vote for me`,
    lastIndex === 0
      ? t`${from} asks ${to} for its vote in term ${term}. The candidate’s log is empty.`
      : t`${from} asks ${to} for its vote in term ${term}. The candidate’s log ends with entry ${lastIndex}, from term ${lastTerm}.`,
  ],
  'vote-granted': ({ from, to, term }) => [
    t`You have my vote`,
    t`${from} votes for ${to} in term ${term}.`,
  ],
  'vote-refused': ({ from, to, term }) => [
    t`Vote refused`,
    t`${from} refuses to vote for ${to} in term ${term}.`,
  ],
  append: ({ from, to, term, first, last }) =>
    first === last
      ? [
          t`Store entry ${last}`,
          t`${from}, the leader of term ${term}, asks ${to} to append entry ${last} to its log.`,
        ]
      : [
          t`Store entries ${first}–${last}`,
          t`${from}, the leader of term ${term}, asks ${to} to append entries ${first} to ${last} to its log.`,
        ],
  commit: ({ from, to, term, index }) => [
    t`Entry ${index} is committed`,
    t`${from}, the leader of term ${term}, tells ${to} that the log is committed up to entry ${index}.`,
  ],
  'log-check': ({ from, to, term, index }) => [
    t`Do you have entry ${index}?`,
    t`${from}, the leader of term ${term}, checks that the log of ${to} matches its own up to entry ${index}.`,
  ],
  stored: ({ from, to, index }) => [
    t`I have entry ${index}`,
    t`${from} tells ${to} that their logs match up to entry ${index}.`,
  ],
  mismatch: ({ from, to, index }) => [
    t`My log doesn’t match`,
    t`${from} rejects an append from ${to}, because its entry ${index} is missing or from another term. A leader then retries from an earlier entry.`,
  ],
  'newer-term': ({ from, to, term }) => [
    t`Your term is over`,
    t`${from} tells ${to} that term ${term} has started. A leader of an earlier term must step down.`,
  ],
  heartbeat: ({ from, to, term }) => [
    t`I’m still the leader`,
    t`${from}, the leader of term ${term}, sends ${to} a heartbeat. A follower that accepts it resets its election timer.`,
  ],
  'heartbeat-answer': ({ from, to, term }) => [
    t`I follow you`,
    t`${from} answers a heartbeat from ${to} in term ${term}.`,
  ],
  snapshot: ({ from, to, index }) => [
    t`Load this snapshot`,
    t`${from} has compacted the entries that ${to} needs, so it sends its whole state up to entry ${index}.`,
  ],
  'timeout-now': ({ from, to }) => [
    t`Take over from me`,
    t`${from} transfers the leadership by asking ${to} to start an election now.`,
  ],
  ping: ({ from, to }) => [t`Ping: are you there?`, t`${from} pings ${to} and waits for an ack.`],
  ack: ({ from, to }) => [t`Ack: I’m here`, t`${from} answers a ping from ${to}.`],
  'indirect-ping': ({ from, to, target }) => [
    t`Ping ${target} for me`,
    t`${from} got no ack from ${target}, so it asks ${to} for an indirect probe.`,
  ],
  'forwarded-ack': ({ from, to }) => [
    t`Ack: it answered me`,
    t`${from} reached the node that ${to} asked about, and forwards its ack.`,
  ],
  nack: ({ from, to }) => [
    t`Nack: no answer`,
    t`${from} got no ack from the node that ${to} asked about.`,
  ],
  'stream-ping': ({ from, to }) => [
    t`Ping over TCP`,
    t`${from} got no ack from ${to} over UDP, so it tries TCP.`,
  ],
  'stream-ack': ({ from, to }) => [t`Ack over TCP`, t`${from} answers a TCP ping from ${to}.`],
  rumor: ({ from, to, updates }) => [word(UPDATES, updates[0]!), t`${from} gossips to ${to}.`],
  'push-pull': ({ from, to }) => [
    t`Here’s my member list`,
    t`${from} sends ${to} the state of every member that it knows, in a push/pull sync.`,
  ],
};

function updateText(update: MemberUpdate): string {
  const claim = word(UPDATES, update);
  const { incarnation } = update;
  return t`${claim} (incarnation ${incarnation})`;
}

/** What a message says: a label of a few words, and the same in one or two sentences. */
export function messageWords(content: MessageContent, { from, to }: Ends) {
  const [label, sentence] = word(WORDS, { ...content, from, to });
  const updates = 'updates' in content ? content.updates.map(updateText).join(', ') : '';
  const carried = updates && t`The message carries this news: ${updates}.`;
  return { label, detail: carried ? `${sentence} ${carried}` : sentence };
}

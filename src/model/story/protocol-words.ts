/** The sentences of the steps of Raft and gossip. */
import type { ProtocolStep } from '../../api/index.ts';
import { form, formatList, plural, t } from '../../i18n/index.ts';
import type { Wording } from '../../lib/base/index.ts';

type Values = ProtocolStep & Readonly<{ who: string; n: number }>;

export const PROTOCOL_WORDING: Omit<Wording<Values>, 'wins'> = {
  'heartbeat-fired': ({ who }) => t`The heartbeat timer of ${who} fires`,
  'entry-appended': ({ who, index }) => t`Leader ${who} appends entry ${index} to its log`,
  'entry-stored': ({ who, index }) => t`Entry ${index} is replicated to ${who}`,
  'entry-committed': ({ who, index }) => t`${who} commits entry ${index}: a majority has it`,
  'election-started': ({ who, term, n }) =>
    plural(
      n,
      form`${who} asks for votes in term ${term}`,
      form`${who} ask for votes in term ${term}`,
    ),
  deposed: ({ who, term }) => t`Leader ${who} sees term ${term} and steps down`,
  'quorum-lost': ({ who }) => t`Leader ${who} steps down: no quorum`,
  'vote-granted': ({ who, peer, n }) =>
    plural(n, form`${who} votes for ${peer}`, form`${who} vote for ${peer}`),
  'vote-refused': ({ who, peer, reason }) =>
    ({
      'already-voted': t`No vote for ${peer} from ${who}: already voted in this term`,
      'older-log': t`No vote for ${peer} from ${who}: the candidate’s log is older`,
      'older-term': t`No vote for ${peer} from ${who}: the candidate’s term is older`,
      'has-leader': t`No vote for ${peer} from ${who}: a leader was heard recently`,
    })[reason],
  pings: ({ who, peer }) => t`${who} pings ${peer}`,
  'asks-others': ({ who, peer, helpers }) => {
    const others = formatList(helpers.toSorted());
    return helpers.length > 0
      ? t`${who} pings ${peer}, gets no ack, and asks ${others} to try`
      : t`${who} pings ${peer}, gets no ack, and has nobody to ask`;
  },
  acked: ({ who, peer }) => t`${who} gets an ack from ${peer}`,
  'acked-indirectly': ({ who, peer }) => t`${who} gets an ack from ${peer} through another node`,
  'acked-by-tcp': ({ who, peer }) => t`${who} reaches ${peer} only over TCP`,
  'lists-suspect': ({ who, peer, n }) =>
    plural(n, form`${who} suspects ${peer}`, form`${who} suspect ${peer}`),
  'lists-dead': ({ who, peer, n }) =>
    plural(n, form`${who} declares ${peer} dead`, form`${who} declare ${peer} dead`),
  refutes: ({ who }) => t`${who} refutes the rumor with a higher incarnation number`,
  'lists-alive': ({ who, peer, n }) =>
    plural(n, form`${who} lists ${peer} as alive`, form`${who} list ${peer} as alive`),
};

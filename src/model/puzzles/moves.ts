/** A puzzle's moves and their results in words. */
import { form, inContext, plural, t } from '../../i18n/index.ts';
import { word, type Wording } from '../../lib/base/index.ts';
import type {
  Debrief,
  Ending,
  Hint,
  Move,
  MoveError,
  PuzzleEvent,
  PuzzleMessage,
  Step,
} from '../../sim/experiments/puzzles/index.ts';
import { messageWords } from '../messages/words.ts';

/** The report is left out if the move's events always say it. */
type MoveWords = readonly [button: string, instruction: string, report?: string];

function partsOf(message: PuzzleMessage) {
  const { content, from, to } = message;
  const { label } = messageWords(content, message);
  if (!('term' in content)) return { from, to, label: t`“${label}”` };
  const { term } = content;
  return { from, to, label: t`“${label}” (term ${term})` };
}

const MOVES: Wording<Move, MoveWords> = {
  timeout: ({ node }) => [t`Time out`, t`Time out ${node}, so that it starts an election.`],
  write: ({ node }) => [t`Write`, t`Send a write to ${node}.`],
  heartbeat: ({ node }) => [
    t`Send heartbeats`,
    t`Have ${node} send heartbeats.`,
    t`${node} sends heartbeats.`,
  ],
  restart: ({ node }) => [
    t`Restart`,
    inContext('instruction')`Restart ${node}.`,
    t`${node} restarts as a follower.`,
  ],
  crash: ({ node }) => [t`Crash`, t`Crash ${node}.`, t`${node} crashes.`],
  wait: () => [t`Wait 0.5 s`, t`Wait half a second.`, t`Half a second passes.`],
  deliver({ message }) {
    const { label, from, to } = partsOf(message);
    const report = 'term' in message.content ? '' : t`You deliver ${label} from ${from} to ${to}.`;
    return [t`Deliver`, t`Deliver ${label} from ${from} to ${to}.`, report];
  },
  drop({ message }) {
    const { label, from, to } = partsOf(message);
    return [
      t`Drop`,
      t`Drop ${label} from ${from} to ${to}.`,
      t`You drop ${label} from ${from} to ${to}.`,
    ];
  },
  hold({ message }) {
    const { label, from, to } = partsOf(message);
    return [
      t`Hold back`,
      t`Hold back ${label} from ${from} to ${to}.`,
      t`You hold back ${label} from ${from} to ${to}.`,
    ];
  },
};

const EVENTS: Wording<PuzzleEvent> = {
  campaigned: ({ node, term }) => t`${node} times out and asks for votes in term ${term}.`,
  elected: ({ node, term }) => t`${node} becomes the leader of term ${term}.`,
  deposed: ({ node, term }) => t`${node} sees term ${term} and steps down.`,
  voted: ({ node, peer }) => t`${node} votes for ${peer}.`,
  'voted-again': ({ node, peer }) => t`${node} casts a second vote in the same term, for ${peer}.`,
  'log-behind': ({ node, peer }) =>
    t`${node} refuses to vote for ${peer}, because the candidate’s log is older than its own.`,
  'has-leader': ({ node, peer }) =>
    t`${node} refuses to vote, because it already follows ${peer} in this term.`,
  'vote-taken': ({ node, peer, votedFor }) =>
    votedFor === node
      ? t`${node} refuses to vote for ${peer}, because it already voted for itself in this term.`
      : t`${node} refuses to vote for ${peer}, because it already voted for ${votedFor} in this term.`,
  'old-request': ({ node, term, current }) =>
    t`${node} ignores the request from term ${term}, because it is already in term ${current}.`,
  'old-vote': ({ node, term, current }) =>
    t`${node} ignores this vote from term ${term}, because it is now a candidate in term ${current}.`,
  'old-vote-counted': ({ node, term, current }) =>
    t`${node} counts this vote from term ${term} for term ${current}.`,
  appended: ({ node, entry: { write, index } }) =>
    t`${node} appends “${write!}” as entry ${index}.`,
  stored: ({ node, entry: { write, index } }) =>
    write
      ? t`${node} stores “${write}” and replies.`
      : t`${node} stores entry ${index} and replies.`,
  committed: ({ node, entry: { write, index } }) =>
    write ? t`${node} commits “${write}”.` : t`${node} commits entry ${index}.`,
  'no-majority': () => t`The entry isn’t committed until a majority has it.`,
  'earlier-term': ({ node, entry: { index, term } }) =>
    t`A majority has entry ${index}, but ${node} doesn’t commit it yet, because the entry is from the earlier term ${term}.`,
  'kept-entry': ({ node, entry: { index } }) =>
    t`${node} still has entry ${index}, which it saved to disk.`,
  'lost-entry': ({ node, entry: { index } }) =>
    t`${node} loses entry ${index}, which was only in memory.`,
  'lost-vote': ({ node, peer }) =>
    peer === node
      ? t`${node} forgets that it voted for itself.`
      : t`${node} forgets its vote for ${peer}.`,
  'kept-committed': ({ node, index }) =>
    t`${node} keeps its own entry ${index}, which it knows is committed.`,
  mismatch: ({ node, index }) =>
    t`${node} rejects the append, because it lacks the leader’s entry ${index}.`,
  learned: ({ node, index }) => t`${node} learns that entry ${index} is committed.`,
  followed: ({ node, peer }) => t`${node} confirms that it follows ${peer}.`,
  ack: ({ node, peer }) => t`${node} gets an ack from ${peer}, so the probe succeeds.`,
  'forwarded-ack': ({ node, peer }) =>
    t`${peer} gets an ack and forwards it to ${node}, so the probe succeeds.`,
  'stream-ack': ({ node, peer }) => t`${node} reaches ${peer} over TCP, so the probe succeeds.`,
  'bare-ack': ({ node }) => t`${node} gets an ack, but only a refutation ends a suspicion.`,
  'no-ack': ({ node, peer }) => t`${node} has no ack from ${peer} yet.`,
  asked: ({ node, peer }) => t`${node} asks ${peer} for an indirect probe.`,
  'tried-tcp': ({ node, peer }) => t`${node} also pings ${peer} over TCP.`,
  alive: ({ node, peer }) => t`${node} believes that ${peer} is alive again.`,
  suspect: ({ node, peer }) => t`${node} suspects ${peer}, and gives it time to refute that.`,
  dead: ({ node, peer }) => t`${node} declares ${peer} dead.`,
  left: ({ node, peer }) => t`${node} believes that ${peer} has left.`,
  unconfirmed: ({ node, peer }) =>
    t`${node} keeps waiting for ${peer}, because no second node has confirmed the suspicion.`,
  refuted: ({ node, incarnation }) =>
    t`${node} refutes the suspicion with incarnation ${incarnation}.`,
  'old-news': ({ node, peer, incarnation }) =>
    t`${node} ignores the claim that ${peer} is alive, because it has already seen incarnation ${incarnation}.`,
  'old-news-accepted': ({ node }) => t`${node} takes the old message for a new one.`,
};

const ENDINGS: Wording<Ending> = {
  leader: ({ node }) => t`${node} is the leader, with two of three votes.`,
  'known-to-all': () => t`All three managers know that the write is committed.`,
  'lost-write': ({ node, entry: { write } }) =>
    t`“${write!}” was committed, but ${node} lacks it. The new leader’s log will overwrite every other copy, so the write is lost.`,
  'lost-entry': ({ node, entry: { index } }) =>
    t`Entry ${index} was committed, but ${node} goes on without it. That breaks Raft, but the entry held no write.`,
  'two-leaders': ({ node, peer, term }) =>
    t`${peer} and ${node} were both elected in term ${term}.`,
  'false-death': ({ node, peer }) => t`${node} declared ${peer} dead, but ${peer} is running.`,
  revived: ({ node, peer }) =>
    t`${node} believes that ${peer} is alive again, but ${peer} has crashed.`,
  'out-of-time': () => t`The time is up.`,
  'out-of-moves': () => t`This game has reached the limit on moves.`,
};

const ERRORS: Wording<MoveError> = {
  damaged: ({ number }) => t`Move ${number} can’t be read. The link may be damaged or cut off.`,
  illegal: ({ number }) => t`Move ${number} isn’t possible in the position that it starts from.`,
  'after-end': ({ number }) => t`Move ${number} comes after the end of the game.`,
  'too-many': ({ limit }) => t`A game can have at most ${limit} moves.`,
};

export const moveLabel = (move: Move) => word(MOVES, move)[0];
export const endingText = (ending: Ending) => word(ENDINGS, ending);
export const errorText = (error: MoveError) => word(ERRORS, error);

const sentencesOf = ({ events }: Step) => events.map((event) => word(EVENTS, event));

export function stepText(step: Step): string {
  const [, instruction, report = ''] = word(MOVES, step.move);
  if (step.isSkipped) return t`This move is no longer possible: ${instruction}`;
  return [report, ...sentencesOf(step)].join(' ').trim();
}

export function hintText(hint: Hint): string {
  if (hint.kind === 'move') return word(MOVES, hint.move)[1];
  const { count } = hint;
  return plural(
    count,
    form`No short way to the goal was found from here. Undo ${count} move.`,
    form`No short way to the goal was found from here. Undo ${count} moves.`,
  );
}

export function debriefText({ steps, without }: Debrief): string {
  const number = steps.length;
  const saved = stepText(steps.at(-1)!);
  const broken = sentencesOf(without)
    .filter((sentence) => !saved.includes(sentence))
    .join(' ');
  const withRule = t`Move ${number}, with the rule on: ${saved}`;
  return broken ? `${withRule}\n\n${t`Without the rule: ${broken}`}` : withRule;
}

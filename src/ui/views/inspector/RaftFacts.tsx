/** One manager's Raft state in full: its vote, indexes, replication progress and recent log. */
import { inContext, localized, t } from '../../../i18n/index.ts';
import { commandById, useCommands } from '../../state/command-store.ts';
import { useModel } from '../../state/cluster-store.ts';
import { select, usePage } from '../../state/page-store.ts';
import { entryChange, entryNames } from '../../../model/index.ts';
import { ROLES, STATE_TEXT } from '../board/words.ts';
import { divergesAt, stateOf } from '../raft/logs.ts';
import { partitionsOf, type Member } from '../raft/model.ts';
import { Facts } from '../parts/Facts.tsx';

interface Peers {
  readonly member: Member;
  readonly members: readonly Member[];
  readonly leader: Member | undefined;
}

const REPLICATION = localized(() => ({
  probe: t`probe: the leader sends one message at a time to find where the logs match`,
  replicate: t`replicate: the leader sends entries as they arrive`,
  snapshot: t`snapshot: the leader no longer has the missing entries, so it sends its whole state`,
}));

export function RaftFacts({ name }: { readonly name: string }) {
  const commands = useCommands((s) => s.commands);
  const isInView = usePage((s) => s.view === 'raft');
  const partitions = partitionsOf(useModel((model) => model));
  const members = partitions.flatMap((partition) => partition.members);
  const member = members.find((each) => each.name === name);
  if (!member) return null;
  const { raft } = member;
  const { leader } = partitions.find((partition) => partition.members.includes(member))!;
  const divergence = divergesAt(raft, leader?.raft);
  return (
    <details className="inspector-raft" open={isInView}>
      <summary>{t`Raft`}</summary>
      <Facts
        facts={factsOf({ member, members, leader }).map(([term, value]) => [term, `${value}`])}
      />
      {raft.log.length > 0 && <h3>{t`Log, newest first`}</h3>}
      <ol className="inspector-list">
        {raft.log.toReversed().map((entry) => {
          const command = commandById(commands, entry.cause);
          const state = stateOf(entry.index, raft, divergence);
          const [text] = entryNames(entryChange(entry));
          return (
            <li key={entry.index} data-state={state}>
              <span>{t`${entry.index}, term ${entry.term}`}</span>{' '}
              <span>
                {command ? (
                  <button type="button" onClick={() => select({ kind: 'cause', id: command.id })}>
                    {text}
                  </button>
                ) : (
                  text
                )}
                {state !== 'committed' && ` (${STATE_TEXT[state]})`}
              </span>
            </li>
          );
        })}
      </ol>
    </details>
  );
}

/** Leaves out the values that a real engine doesn't report. */
function factsOf({ member, members, leader }: Peers) {
  const { raft, state } = member;
  const nameOf = (id: string) =>
    raft.members.find(({ raftId }) => raftId === id)?.name ??
    members.find((other) => other.raft.raftId === id)?.name ??
    (id.slice(0, 6) || t`none`);
  const facts: (readonly [string, string | number])[] = [[t`Role`, ROLES[state]]];
  if (raft.term > 0)
    facts.push([inContext('Raft')`Term`, raft.term], [t`Voted for`, nameOf(raft.votedFor)]);
  facts.push([t`Known leader`, nameOf(raft.leader)]);
  if (raft.electionTimeout && raft.role !== 'leader' && state !== 'off' && state !== 'stopped')
    facts.push([t`Election timer`, t`${raft.electionElapsed} of ${raft.electionTimeout} s`]);
  if (raft.lastIndex && raft.commit !== undefined)
    facts.push([t`Commit index`, raft.commit], [t`Last index`, raft.lastIndex]);
  const progress = leader?.raft.progress.find(({ raftId }) => raftId === raft.raftId);
  if (progress && leader !== member) {
    facts.push([t`Match index`, progress.match], [t`Next index`, progress.next]);
    facts.push([t`Replication`, REPLICATION[progress.state]]);
  }
  return facts;
}

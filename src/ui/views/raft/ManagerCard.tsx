/** One manager's role, term, vote and election timer. */
import { Crown } from 'lucide-react';
import { useCluster } from '../../state/cluster-store';
import type { Manager } from '../../state/sides';
import { TimerRing } from './TimerRing';

interface Props {
  readonly manager: Manager;
  readonly all: readonly Manager[];
  readonly leader: Manager | undefined;
  /** Seconds until it notices that it leads nobody; undefined unless it is such a leader. */
  readonly stepsDown: number | undefined;
  /** Which side of a partition it is on, from 0. */
  readonly side: number;
}

const ROLES = {
  leader: 'Leader',
  follower: 'Follower',
  candidate: 'Candidate',
  'pre-candidate': 'Pre-candidate',
} as const;

export function ManagerCard({ manager, leader, all, stepsDown, side }: Props) {
  const { screen, raft } = manager;
  const nameOf = (id: string) =>
    id === '' ? 'nobody' : (raft.members.find((m) => m.raftId === id)?.name ?? nameById(all, id));
  const off = screen.power === 'off';
  const frozen = useCluster((s) => s.nodes.some((n) => n.name === screen.name && n.frozen));
  return (
    <article
      className="raft-card"
      data-role={off ? 'off' : frozen ? 'frozen' : raft.role}
      data-cut={stepsDown !== undefined}
      data-side={side}
    >
      <header>
        <strong>
          {screen.name} {raft.role === 'leader' && !off && <Crown size={13} aria-hidden />}
        </strong>
        {raft.term > 0 && <code>term {raft.term}</code>}
      </header>
      <p>
        {off
          ? 'Off: keeps its log on disk'
          : frozen
            ? `Frozen as ${ROLES[raft.role].toLowerCase()}`
            : stepsDown === undefined
              ? ROLES[raft.role]
              : `Leader, cut off: steps down in ${stepsDown} s`}
      </p>
      <dl>
        {raft.term > 0 && (
          <div>
            <dt>voted for</dt>
            <dd>{nameOf(raft.votedFor)}</dd>
          </div>
        )}
        <div>
          <dt>its leader</dt>
          <dd>{nameOf(raft.leader)}</dd>
        </div>
        {raft.lastIndex > 0 && (
          <div>
            <dt>commit</dt>
            <dd title="Up to this entry its log is committed, as far as this manager knows; then the last entry that it has.">
              {raft.commit} of {raft.lastIndex}
            </dd>
          </div>
        )}
        <Progress of={raft.raftId} leader={leader} />
      </dl>
      {!off && raft.role !== 'leader' && raft.electionTimeout > 0 && (
        <TimerRing elapsed={raft.electionElapsed} timeout={raft.electionTimeout} />
      )}
    </article>
  );
}

const STATES = {
  probe: 'It asks with one message at a time where the logs agree.',
  replicate: 'It sends entries as they come.',
  snapshot: 'It sends the whole store, as the entries that are missing are gone from its log.',
} as const;

/** What the leader knows of a follower's log. */
function Progress({ of, leader }: { readonly of: string; readonly leader: Manager | undefined }) {
  const known = leader?.raft.progress.find((p) => p.raftId === of);
  if (!known || leader?.raft.raftId === of) return null;
  return (
    <div
      title={`${leader!.screen.name} counts ${known.match} as held here. ${STATES[known.state]}`}
    >
      <dt>{known.state}</dt>
      <dd>
        has {known.match}, next {known.next}
      </dd>
    </div>
  );
}

function nameById(all: readonly Manager[], raftId: string): string {
  return all.find((m) => m.raft.raftId === raftId)?.screen.name ?? raftId.slice(0, 6);
}

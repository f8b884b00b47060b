/** Timelines of the three failure detectors that react to a lost node: gossip, the dispatcher and Raft. */
import { formatNumber, t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { BELIEFS } from '../board/words.ts';
import { describeLoss, type Loss } from './loss.ts';

interface Lane {
  readonly title: string;
  /** The typical detection time, in seconds; undefined if this detector doesn't react. */
  readonly typical: readonly [number, number] | undefined;
  readonly events: readonly (readonly [kind: string, text: string, at: number | undefined])[];
  readonly note: string;
}

export function Detectors({
  loss,
  now,
}: {
  readonly loss: Loss | undefined;
  readonly now: number;
}) {
  const span = loss?.role === 'leader' ? 60 : 20;
  const origin = loss?.at ?? loss?.suspectedAt;
  const secondsTo = (at: number) => Math.max(0, at - (origin ?? at)) / SECOND_US;
  const percent = (seconds: number) => `${Math.min(100, (100 * seconds) / span)}%`;
  const hasTypical = !loss || loss.at !== undefined;
  return (
    <section className="gossip-detectors" aria-label={t`Failure detectors`}>
      <p>
        <strong>{loss ? describeLoss(loss, now) : t`Three independent failure detectors`}</strong>
      </p>
      <ol>
        {[gossipLane(loss), dispatcherLane(loss), raftLane(loss)].map(
          ({ title, typical, events, note }) => {
            const past = events.flatMap(([kind, text, at]) =>
              at === undefined || origin === undefined
                ? []
                : [{ kind, text, seconds: secondsTo(at) }],
            );
            return (
              <li key={title}>
                <strong>{title}</strong>{' '}
                {past
                  .map(
                    ({ text: event, seconds }) => t`${event} after ${formatNumber(seconds, 1)} s`,
                  )
                  .join(', ')}
                <div className="gossip-track" aria-hidden>
                  {typical && hasTypical && (
                    <span
                      style={{ left: percent(typical[0]), width: percent(typical[1] - typical[0]) }}
                    />
                  )}
                  <b style={{ width: percent(secondsTo(loss?.backAt ?? now)) }} />
                  {past.map(({ kind, seconds }) => (
                    <i key={kind} data-event={kind} style={{ left: percent(seconds) }} />
                  ))}
                </div>
                <p>{note}</p>
              </li>
            );
          },
        )}
      </ol>
      <p>
        {t`Each bar spans ${span} s.`}
        {hasTypical && ' ' + t`Shading marks the typical detection time.`}
      </p>
    </section>
  );
}

function gossipLane(loss: Loss | undefined): Lane {
  const suspicionTimeout = 4 * Math.max(1, Math.log10(loss?.members ?? 1));
  return {
    title: t`Gossip`,
    // It takes one to four seconds until a probe of the lost node has failed.
    typical: [suspicionTimeout + 1, suspicionTimeout + 4],
    events: [
      ['suspect', BELIEFS.suspect, loss?.suspectedAt],
      ['dead', BELIEFS.dead, loss?.deadAt],
    ],
    note: t`Probes every second. DNS and the routing mesh skip the tasks of a dead node.`,
  };
}

function dispatcherLane(loss: Loss | undefined): Lane {
  const wasLeader = loss?.role === 'leader';
  return {
    title: t`Dispatcher`,
    typical: wasLeader ? [36, 54] : [10, 16.5],
    // untranslated: the status that Docker prints
    events: [['down', 'Down', loss?.downAt]],
    note: wasLeader
      ? t`A new leader waits twice as long for heartbeats. Tasks on a Down node are rescheduled.`
      : t`Expects a heartbeat every 5 s. Tasks on a Down node are rescheduled.`,
  };
}

function raftLane(loss: Loss | undefined): Lane {
  const isElecting = !loss || loss.role === 'leader';
  return {
    title: t`Raft`,
    typical: isElecting ? [10, 20] : undefined,
    events: [['elected', t`new leader`, loss?.electedAt]],
    note: raftNote(loss),
  };
}

function raftNote(loss: Loss | undefined): string {
  const timeout = t`Managers start an election after 10 to 19 s without a leader.`;
  if (!loss) return timeout;
  const [remaining, all] = loss.managers;
  if (loss.role === 'worker') return t`Not affected: a worker has no vote.`;
  if (loss.newLeader !== undefined) return t`${loss.newLeader} was elected leader.`;
  if (remaining * 2 <= all) return t`No quorum: ${remaining} of ${all} managers remain.`;
  return loss.role === 'leader'
    ? timeout
    : t`No election: ${remaining} of ${all} managers remain, including the leader.`;
}

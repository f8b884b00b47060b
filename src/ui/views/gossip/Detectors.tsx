/** Three clocks that start when a machine is lost: gossip, the dispatcher, Raft. */
import { SECOND_US } from '../../../lib/base';
import type { Loss } from './loss';

interface Mark {
  readonly at: number;
  readonly text: string;
}
interface Lane {
  readonly kind: 'gossip' | 'dispatcher' | 'raft';
  readonly title: string;
  /** Seconds in which it usually decides; undefined when it never will. */
  readonly usual: readonly [number, number] | undefined;
  readonly marks: readonly Mark[];
  readonly told: string;
}

export function Detectors({
  loss,
  now,
}: {
  readonly loss: Loss | undefined;
  readonly now: number;
}) {
  const lanes = lanesOf(loss);
  const span = loss?.rank === 'leader' ? 60 : 20;
  const end = loss?.backAt ?? now;
  const passed = loss ? (end - loss.at) / SECOND_US : undefined;
  const step = span / 4;
  return (
    <section className="detectors" aria-label="Three detectors">
      <h2>
        Three detectors, three delays{' '}
        <small>{loss ? wordsOf(loss, passed!) : 'none of them asks the others'}</small>
      </h2>
      <ol>
        {lanes.map(({ kind, title, usual, marks, told }) => (
          <li key={kind} data-kind={kind}>
            <strong>{title}</strong>
            <div className="lane-track" aria-hidden>
              {usual && (
                <span
                  className="lane-usual"
                  style={{
                    left: `${(100 * usual[0]) / span}%`,
                    width: `${(100 * (usual[1] - usual[0])) / span}%`,
                  }}
                />
              )}
              {passed !== undefined && (
                <span className="lane-passed" style={{ width: `${percent(passed, span)}%` }} />
              )}
              {marks.map(({ at, text }, i) => (
                <span
                  key={text}
                  className="lane-mark"
                  data-late={at > span * 0.8}
                  style={{ left: `${percent(at, span)}%` }}
                >
                  <em data-row={i}>
                    {text} {at.toFixed(1)} s
                  </em>
                </span>
              ))}
            </div>
            <p className="lane-told">
              {marks.length > 0 && (
                <span className="visually-hidden">
                  {marks.map(({ at, text }) => `${text} after ${at.toFixed(1)} s`).join(', ')}:{' '}
                </span>
              )}
              {told}
            </p>
          </li>
        ))}
      </ol>
      <p className="lane-axis" aria-hidden>
        {[0, 1, 2, 3, 4].map((i) => (
          <span key={i} style={{ left: `${25 * i}%` }}>
            {i * step} s
          </span>
        ))}
      </p>
    </section>
  );
}

function wordsOf({ node, backAt }: Loss, seconds: number): string {
  const time = `${seconds.toFixed(1)} s`;
  return backAt === undefined ? `${node} was lost ${time} ago` : `${node} was away for ${time}`;
}

function percent(seconds: number, span: number): number {
  return Math.min(100, Math.max(0, (100 * seconds) / span));
}

function lanesOf(loss: Loss | undefined): readonly Lane[] {
  const marks = (...found: readonly (readonly [number | undefined, string])[]): Mark[] =>
    found.flatMap(([at, text]) =>
      at === undefined || !loss ? [] : [{ at: (at - loss.at) / SECOND_US, text }],
    );
  return [
    gossipLane(loss, marks([loss?.suspectedAt, 'suspected'], [loss?.deadAt, 'dead'])),
    dispatcherLane(loss, marks([loss?.downAt, 'Down'])),
    raftLane(loss, marks([loss?.electedAt, 'new leader'])),
  ];
}

/** A probe a second, half a second to two until it has failed, and the wait for a denial. */
function gossipLane(loss: Loss | undefined, marks: readonly Mark[]): Lane {
  const wait = 4 * Math.max(1, Math.log10(loss?.members ?? 1));
  return {
    kind: 'gossip',
    title: 'Gossip',
    usual: [wait + 1, wait + 4],
    marks,
    told:
      loss?.deadAt === undefined
        ? 'every engine pings another each second; decides where requests may go'
        : 'its containers get no more requests: names and the mesh skip them',
  };
}

function dispatcherLane(loss: Loss | undefined, marks: readonly Mark[]): Lane {
  const led = loss?.rank === 'leader';
  const waiting = led
    ? 'a new leader gives everybody twice the time'
    : 'nodes report to the leader every 5 s; decides where tasks run';
  return {
    kind: 'dispatcher',
    title: 'Dispatcher',
    usual: led ? [36, 54] : [10, 16.5],
    marks,
    told:
      loss?.downAt === undefined ? waiting : 'docker node ls says Down; its tasks start elsewhere',
  };
}

function raftLane(loss: Loss | undefined, marks: readonly Mark[]): Lane {
  const lane = { kind: 'raft', title: 'Raft' } as const;
  const idle = 'managers hear their leader each second; decides who leads';
  if (!loss) return { ...lane, usual: [10, 20], marks, told: idle };
  const [there, all] = loss.managers;
  if (loss.rank === 'worker')
    return { ...lane, usual: undefined, marks, told: 'does not notice: a worker has no vote' };
  if (loss.rank === 'manager') {
    const told = `no election: the leader is there, with ${there} of ${all} votes`;
    return { ...lane, usual: undefined, marks, told };
  }
  const told =
    there * 2 <= all
      ? `no majority: ${there} of ${all} cannot elect a leader`
      : loss.newLeader === undefined
        ? 'waits 10 to 19 s in silence, then elects'
        : `${loss.newLeader} leads; in between nothing could be changed`;
  return { ...lane, usual: [10, 20], marks, told };
}

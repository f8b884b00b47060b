/** One failure and three orchestrators on one axis of time; the failure and each one's patience can be pulled. */
import { useMemo, useState, type CSSProperties } from 'react';
import { ORCHESTRATORS, UNTIL_MS, meetFailure, type Failure } from '../../../sim/experiments';
import { Choice, Stepper } from './Controls';
import { LoopLane, placeOf, spanText } from './LoopLane';

const FAILURES = [
  ['power', 'Power off'],
  ['cable', 'Cable out'],
] as const;
const MINUTES = Array.from({ length: UNTIL_MS / 60_000 }, (_, i) => i);

export function ControlLoops() {
  const [failure, setFailure] = useState<Failure>({ kind: 'power', healsAtMs: 60_000 });
  const [patience, setPatience] = useState(() => ORCHESTRATORS.map((each) => each.patience.usual));
  const [nowMs, setNow] = useState(0);
  const courses = useMemo(
    () => ORCHESTRATORS.map((each, i) => meetFailure(each, failure, patience[i])),
    [failure, patience],
  );
  const moments = courses
    .flatMap(({ events }) => events.map(({ atMs }) => atMs))
    .sort((a, b) => a - b);
  const goTo = (atMs: number | undefined) => (atMs === undefined ? undefined : () => setNow(atMs));
  return (
    <div className="loops" style={{ '--now': placeOf(nowMs) } as CSSProperties}>
      <div className="beyond-controls">
        <Choice
          label="What happens to node2"
          choices={FAILURES}
          chosen={failure.kind}
          choose={(kind) => setFailure({ ...failure, kind })}
        />
        {failure.kind === 'cable' && (
          <label className="loop-cable">
            <input
              type="range"
              min={5000}
              max={360_000}
              step={5000}
              value={failure.healsAtMs}
              aria-label="How long the cable is out"
              aria-valuetext={spanText(failure.healsAtMs)}
              onChange={({ target }) => setFailure({ ...failure, healsAtMs: Number(target.value) })}
            />
            for {spanText(failure.healsAtMs)}
          </label>
        )}
        <Stepper
          back={goTo(moments.findLast((at) => at < nowMs))}
          next={goTo(moments.find((at) => at > nowMs))}
        >
          {spanText(nowMs)}
        </Stepper>
      </div>
      <Axis nowMs={nowMs} setNow={setNow} />
      {ORCHESTRATORS.map((orchestrator, i) => (
        <LoopLane
          key={orchestrator.name}
          {...{ orchestrator, failure, nowMs }}
          course={courses[i]!}
          patience={patience[i]!}
          setPatience={(value) => setPatience(patience.with(i, value))}
        />
      ))}
      <Timers />
    </div>
  );
}

function Axis({
  nowMs,
  setNow,
}: {
  readonly nowMs: number;
  readonly setNow: (atMs: number) => void;
}) {
  return (
    <div className="loop-axis">
      {MINUTES.map((minute) => (
        <span key={minute} style={{ left: placeOf(minute * 60_000) }}>
          {minute === 0 ? '0' : `${minute} min`}
        </span>
      ))}
      <input
        type="range"
        min={0}
        max={UNTIL_MS}
        step={1000}
        value={nowMs}
        style={{ '--zero': placeOf(0) } as CSSProperties}
        aria-label="Time since the failure"
        aria-valuetext={spanText(nowMs)}
        onChange={({ target }) => setNow(Number(target.value))}
      />
    </div>
  );
}

function Timers() {
  return (
    <details className="loop-timers">
      <summary>Models of one service with one copy. Their timers, and where they are set</summary>
      <table>
        {ORCHESTRATORS.map(({ name, timers }) => (
          <tbody key={name}>
            {timers.map((timer, i) => (
              <tr key={timer.name}>
                {i === 0 && (
                  <th scope="rowgroup" rowSpan={timers.length}>
                    {name}
                  </th>
                )}
                <td>
                  <code>{timer.name}</code>
                </td>
                <td>{timer.usual}</td>
                <td>{timer.origin}</td>
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </details>
  );
}

/** Three orchestrators handle the same failure on one timeline, each with an adjustable timeout. */
import { useMemo, useState, type CSSProperties } from 'react';
import { inContext, localized, t, translated } from '../../../i18n/index.ts';
import {
  ORCHESTRATORS,
  UNTIL_MS,
  simulateFailure,
  type Failure,
} from '../../../sim/experiments/index.ts';
import { Choice, Stepper } from './Controls.tsx';
import { LoopLane, placeOf, spanText } from './LoopLane.tsx';

const FAILURES = localized(
  () =>
    [
      ['power', t`Power off`],
      ['cable', t`Disconnect`],
    ] as const,
);
const MINUTES = Array.from({ length: UNTIL_MS / 60_000 }, (_, i) => i);

export function ControlLoops() {
  const [failure, setFailure] = useState<Failure>({ kind: 'power', healsAtMs: 60_000 });
  const [settings, setSettings] = useState(() =>
    ORCHESTRATORS.map((each) => each.setting.defaultValue),
  );
  const [nowMs, setNow] = useState(0);
  const courses = useMemo(
    () => ORCHESTRATORS.map((each, i) => simulateFailure(each, failure, settings[i])),
    [failure, settings],
  );
  const moments = courses
    .flatMap(({ events }) => events.map(({ atMs }) => atMs))
    .sort((a, b) => a - b);
  const goTo = (atMs: number | undefined) => (atMs === undefined ? undefined : () => setNow(atMs));
  return (
    <div className="loops" style={{ '--now': placeOf(nowMs) } as CSSProperties}>
      <div className="beyond-controls">
        <Choice
          label={t`What happens to node2`}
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
              aria-label={t`How long node2 is disconnected`}
              aria-valuetext={spanText(failure.healsAtMs)}
              onChange={({ target }) => setFailure({ ...failure, healsAtMs: Number(target.value) })}
            />
            {inContext('duration')`for ${spanText(failure.healsAtMs)}`}
          </label>
        )}
        <Timers />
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
          orchestrator={orchestrator}
          failure={failure}
          nowMs={nowMs}
          course={courses[i]!}
          setting={settings[i]!}
          setSetting={(value) => setSettings(settings.with(i, value))}
        />
      ))}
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
          {minute === 0 ? '0' : t`${minute} min`}
        </span>
      ))}
      <input
        type="range"
        min={0}
        max={UNTIL_MS}
        step={1000}
        value={nowMs}
        style={{ '--zero': placeOf(0) } as CSSProperties}
        aria-label={t`Time since the failure`}
        aria-valuetext={spanText(nowMs)}
        onChange={({ target }) => setNow(Number(target.value))}
      />
    </div>
  );
}

function Timers() {
  return (
    <>
      <button
        type="button"
        className="loop-timers-button"
        popoverTarget="loop-timers"
      >{t`Default timers`}</button>
      <div id="loop-timers" className="loop-timers" popover="auto">
        <table>
          <caption>{t`Default timers of the three models, and where they are set`}</caption>
          {ORCHESTRATORS.map(({ name, timers }) => (
            <tbody key={name}>
              {timers.map((timer, i) => (
                <tr key={timer.name}>
                  {i === 0 && (
                    <th scope="rowgroup" translate="no" rowSpan={timers.length}>
                      {name}
                    </th>
                  )}
                  <td>
                    <code>{translated(timer.name)}</code>
                  </td>
                  <td>{timer.defaultValue}</td>
                  <td>{translated(timer.origin)}</td>
                </tr>
              ))}
            </tbody>
          ))}
        </table>
      </div>
    </>
  );
}

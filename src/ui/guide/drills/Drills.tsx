/** A step's drills: their verdicts, the failure that stopped them, and the button that runs them. */
import { Circle, CircleCheck, CircleHelp, CircleX, LoaderCircle } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { localized, t } from '../../../i18n/index.ts';
import { labText, langOf, type LabProgress, type LabStep } from '../../../labs/index.ts';
import { drillText } from '../../../labs/translation/check-words.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { currentMode } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useEditor } from '../../terminal/editor/editor-store.ts';
import { useProjectStamp } from '../project/follow-project.ts';
import { DrillFailure, WayBack } from './DrillFailure.tsx';
import { cancelDrills, runDrills, useDrills } from './run-drills.ts';
import './drills.css';

const ICONS = {
  open: Circle,
  running: LoaderCircle,
  passed: CircleCheck,
  failed: CircleX,
  unknown: CircleHelp,
};

const STATES: Readonly<Record<keyof typeof ICONS, string>> = localized(() => ({
  open: t`not run`,
  running: t`running`,
  passed: t`passed`,
  failed: t`failed`,
  unknown: t`no verdict`,
}));

function staleText(stamp: string | undefined, now: string): string | undefined {
  if (stamp === undefined || now === '' || stamp === now) return undefined;
  return stamp.split(' ')[0] === now.split(' ')[0]
    ? t`Your deployment has changed since these drills ran.`
    : t`Your files have changed since these drills ran.`;
}

function Unsaved() {
  const [key] = Object.keys(useEditor((s) => s.drafts));
  const name = key?.split('/').at(-1);
  return name && <p>{t`${name} has unsaved changes, which the drills don’t see.`}</p>;
}

interface Props {
  readonly step: LabStep;
  readonly progress: LabProgress;
}

export function Drills({ step, progress: { results } }: Props) {
  const { running, stop } = useDrills();
  const isHappening = useLab((s) => s.happening !== undefined);
  const isWaiting = useLab((s) => isBusy(s) || s.preparation !== undefined);
  const isPast = useCluster((s) => s.knownUntil !== undefined);
  const drills = step.checks.flatMap((check, i) => (check.drill ? { ...check, i } : []));
  const stamp = stop?.stamp ?? results[drills[0]!.i]?.stamp;
  const stale = staleText(stamp, useProjectStamp());
  const isStale = stale !== undefined && !running && !isHappening;
  const stateOf = (i: number): keyof typeof ICONS => {
    if (running && i >= running.index) return i === running.index ? 'running' : 'open';
    if (stop?.index === i) return stop.verdict.kind;
    return results[i]?.done ? 'passed' : results[i]?.begun ? 'failed' : 'open';
  };
  const focus = useRef<HTMLLIElement>(null);
  useEffect(() => void focus.current?.scrollIntoView({ block: 'nearest' }), [stop]);
  const isOff = isWaiting || isPast;
  return (
    <section className="drills" aria-label={t`Drills`} data-stale={isStale}>
      <ol aria-live="polite">
        {drills.map(({ sentence, i }) => {
          const Icon = ICONS[stateOf(i)];
          return (
            <li key={i} data-state={stateOf(i)} ref={stop?.index === i ? focus : undefined}>
              <Icon size={20} aria-hidden />
              <span lang={langOf(sentence)}>{labText(sentence)}</span>
              <span className="visually-hidden">, {STATES[stateOf(i)]}</span>
              {running?.index === i && (
                <div className="drill-progress" aria-hidden>
                  <progress value={running.share} />
                  <code>{running.line}</code>
                </div>
              )}
              {stop?.index === i && <DrillFailure stop={stop} isCurrent={!stale} />}
            </li>
          );
        })}
      </ol>
      <div className="drill-actions">
        {!running && !isHappening && <Unsaved />}
        {isStale && <p role="status">{stale}</p>}
        {currentMode() === 'real' ? (
          <p>{drillText({ kind: 'unknown', at: 0, doubt: { kind: 'unplayable' } })}</p>
        ) : isHappening ? (
          <WayBack />
        ) : (
          <button
            type="button"
            className={
              running || (!isStale && stateOf(drills.at(-1)!.i) === 'passed') ? '' : 'primary'
            }
            aria-disabled={isOff && !running}
            title={isPast ? t`Go back to now first` : undefined}
            // The second click of a double click would cancel the run.
            onClick={({ detail }) => {
              if (detail > 1) return;
              if (running) cancelDrills();
              else if (!isOff) void runDrills();
            }}
          >
            {running ? t`Cancel` : t`Run the drills`}
          </button>
        )}
      </div>
    </section>
  );
}

/** A challenge's score: commands used so far, the best result in this browser, and the solution's count. */
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { MAX_TRACES } from '../../../api/index.ts';
import type { Lab, LabProgress } from '../../../labs/index.ts';
import { countChanges } from '../../../model/index.ts';
import { isLabFault } from '../../lab-state/lab-faults.ts';
import { noteLab, readRecords } from '../../lab-state/lab-records.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { currentMode } from '../../state/cluster.ts';
import { currentModel } from '../../state/cluster-store.ts';
import { linesTyped, pendingLines, typedFacts, useCommands } from '../../state/command-store.ts';
import './challenge.css';
import { useSolutionCount } from './solution-count.ts';

interface Props {
  readonly lab: Lab;
  readonly progress: LabProgress;
}

/** Real nodes aren't reset between labs, so there is no starting point to count from. */
export const Score = (props: Props) =>
  currentMode() === 'simulated' ? <Counts {...props} /> : null;

/** Undefined on an earlier simulator build, and once the first commands have been discarded. */
function countOf(lab: Lab): number | undefined {
  const { commands, traces } = useCommands.getState();
  if (!traces || traces.length >= MAX_TRACES) return undefined;
  const byMouse = commands.filter((each) => each.did === 'chaos' && !isLabFault(lab, each));
  return countChanges([...typedFacts(), ...byMouse.flatMap(({ facts }) => facts ?? [])]);
}

/**
 * Reports the count until the line that solved the challenge has ended. A check runs on a copy of the cluster,
 * so it can pass before that line has made its changes.
 */
function followCount(lab: Lab, report: (count: number) => void): void {
  const typed = linesTyped();
  const look = () => {
    if (linesTyped() !== typed || useLab.getState().lab !== lab) return stop();
    if (currentModel().nodes.some(({ name }) => pendingLines(name).length > 0)) return;
    const count = countOf(lab);
    const last = typedFacts().at(-1);
    if (count) report(count);
    if (!last || last.status !== undefined) stop();
  };
  const stop: () => void = useCommands.subscribe(look);
  look();
}

function Counts({ lab, progress }: Props) {
  const count = useCommands(() => countOf(lab));
  const isForeign = useLab((s) => s.isForeign);
  const isAssisted = useLab((s) => s.assisted.length > 0);
  const [fewest, setFewest] = useState(() =>
    isForeign ? undefined : readRecords()[lab.id]?.fewest,
  );
  const isDone = progress.results.every(({ done }) => done);
  const wasDone = useRef(isDone);
  useEffect(() => {
    const isJustDone = isDone && !wasDone.current;
    wasDone.current = isDone;
    // The guide's commands aren't the learner's.
    if (!isJustDone || isAssisted) return;
    followCount(lab, (total) => {
      const best = Math.min(total, fewest ?? Infinity);
      setFewest(best);
      if (!isForeign) noteLab(lab.id, { fewest: best });
    });
  }, [isDone, isAssisted, fewest, isForeign, lab]);
  const usual = useSolutionCount(lab, isForeign);
  return (
    <section className="score" aria-label={t`Commands`}>
      <dl>
        <div>
          <dt>{t`so far`}</dt>
          <dd>{count ?? '–'}</dd>
        </div>
        <div data-reached={fewest !== undefined && fewest <= (usual ?? 0)}>
          <dt>{t`your best`}</dt>
          <dd>{fewest ?? '–'}</dd>
        </div>
        <div>
          <dt>{t`our solution`}</dt>
          <dd>{usual ?? '–'}</dd>
        </div>
      </dl>
      <small>{t`Only commands that change something count.`}</small>
    </section>
  );
}

/** The note that says where the learner's work is, after the guide has rewound the cluster past it. */
import { create } from 'zustand';
import { t } from '../../../i18n/index.ts';
import { isCatchingUp, useLab } from '../../lab-state/lab-store.ts';
import { linesTyped, useCommands } from '../../state/command-store.ts';
import { setRuns } from '../../state/page-store.ts';
import { useRuns } from '../../state/run/runs-state.ts';

/** `place` is set once the guide has finished. The note lasts until the learner's next command or step. */
const useLeftRun = create<{ readonly isLeft: boolean; readonly place?: string }>(() => ({
  isLeft: false,
}));

function currentPlace(): string {
  const { lab, progress } = useLab.getState();
  return `${lab.id} ${progress.step} ${linesTyped()}`;
}

export const noteLeftRun = (): void => useLeftRun.setState({ isLeft: true });

useLab.subscribe((state, before) => {
  if (isCatchingUp(state) === isCatchingUp(before)) return;
  const hasEnded = useLeftRun.getState().isLeft && !isCatchingUp(state);
  useLeftRun.setState({ isLeft: false, ...(hasEnded && { place: currentPlace() }) }, true);
});

export const whereRunStays = (): string =>
  useRuns.getState().refusal
    ? t`Your old run is kept under Branches, on the timeline, until you close the tab.`
    : t`Your old run is kept in My runs.`;

export function LeftRun() {
  const place = useLeftRun((s) => s.place);
  const isSaved = useRuns((s) => s.refusal === undefined);
  useLab((s) => s.progress.step);
  useCommands(linesTyped);
  if (place !== currentPlace()) return null;
  return (
    <p className="step-note" role="status">
      {whereRunStays()}{' '}
      {isSaved && <button type="button" onClick={() => setRuns(true)}>{t`Show my runs`}</button>}
    </p>
  );
}

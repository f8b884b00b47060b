/** The state of the step's assumptions. The code that watches them loads later (watcher.ts). */
import { create } from 'zustand';
import type { LabProgress } from '../../../labs';
import type { Situation, Watch } from '../../../labs/assumptions';
import { useLab } from '../../lesson/lab-store';

interface TroubleState {
  /** The watch over the furthest step. Undefined until its first look. */
  readonly watch?: Watch | undefined;
  /** Looks at the assumptions, and returns the progress with its verdicts withheld or allowed. */
  readonly watcher?: (progress: LabProgress) => LabProgress;
  readonly situation?: () => Situation;
  /** Resolves once the results of the running scripts are part of the progress. */
  readonly settled?: () => Promise<unknown>;
  /** Makes the repairs that only take commands, before the guide plays a solution. */
  readonly repairGently?: () => Promise<void>;
}

export const useTrouble = create<TroubleState>(() => ({}));

export const recordWatch = (watch: Watch | undefined): void => useTrouble.setState({ watch });

export const installWatcher = (
  means: Pick<TroubleState, 'watcher' | 'situation' | 'settled'>,
): void => useTrouble.setState(means);

export const installRepair = (repairGently: () => Promise<void>): void =>
  useTrouble.setState({ repairGently });

export const watched = (progress: LabProgress): LabProgress =>
  useTrouble.getState().watcher?.(progress) ?? progress;

/** Whether the step's text may be false, because one of its assumptions is. */
export function useIsOffTrack(): boolean {
  const isFurthest = useLab(({ progress, reached }) => progress.step === reached);
  return useTrouble(({ watch }) => isFurthest && watch?.trouble?.kind === 'false');
}

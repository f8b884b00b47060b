/** State for the notices about autosave. */
import { create } from 'zustand';

interface RunsState {
  /** Why the run isn't being saved. Shown once. */
  readonly refusal: 'full' | 'failed' | 'forbidden' | undefined;
  readonly refusalRead: boolean;
  /** When the restored run was last used. Cleared on new input, or when the notice is dismissed. */
  readonly wentOn: string | undefined;
  /** Another tab has the restored run open, so new input goes to a copy. */
  readonly isCopy: boolean;
}

export const useRuns = create<RunsState>(() => ({
  refusal: undefined,
  refusalRead: false,
  wentOn: undefined,
  isCopy: false,
}));

export const noteResumed = (wentOn: string): void => useRuns.setState({ wentOn });
export const noteCopy = (): void => useRuns.setState({ isCopy: true });
export const dismissResumed = (): void => useRuns.setState({ wentOn: undefined });
export const noteSaved = (): void => useRuns.setState({ refusal: undefined, refusalRead: false });
export const noteNotSaved = (refusal: RunsState['refusal']): void => useRuns.setState({ refusal });
export const dismissRefusal = (): void => useRuns.setState({ refusalRead: true });

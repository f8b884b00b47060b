/** What the page says of the keeping of its run. */
import { create } from 'zustand';

interface RunsState {
  /** Why nothing is kept, told once. */
  readonly refusal: 'full' | 'failed' | 'forbidden' | undefined;
  readonly refusalRead: boolean;
  /** When the run was left with which this page goes on, until somebody does something or closes the line. */
  readonly wentOn: string | undefined;
}

export const useRuns = create<RunsState>(() => ({
  refusal: undefined,
  refusalRead: false,
  wentOn: undefined,
}));

/** The file that a lab's step is about, and what the guide says about it in the editor. */
import { create } from 'zustand';
import type { OpenFile } from './editor-store.ts';
import type { LineError } from './line-errors.ts';

export interface StepFile extends OpenFile {
  /** The start of the line to open at. */
  readonly at: string;
}

interface StepFileState {
  readonly file?: StepFile | undefined;
  /** The error that the last deployment reported in it. */
  readonly error?: LineError | undefined;
  /** Whether it's saved and deployed. */
  readonly note?: string | undefined;
}

export const useStepFile = create<StepFileState>(() => ({}));

export const directEditor = (file: StepFile | undefined): void => useStepFile.setState({ file });
export const markError = (error: LineError | undefined): void => useStepFile.setState({ error });
export const noteOnFile = (note: string | undefined): void => useStepFile.setState({ note });

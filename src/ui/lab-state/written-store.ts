/**
 * The learner's answers to open questions. They are stored at each keystroke and apart from the run, so a reset
 * or a rewind can't change them, and a shared link doesn't contain them.
 */
import { create } from 'zustand';
import { store, stored, WRITTEN } from './lab-records.ts';
import type { LabState } from './lab-store.ts';

/** Where the answer to one question is kept. */
export interface AnswerPlace {
  readonly text: string;
  /** `handed-in`: with an assignment that counts it. `unsaved`: the browser refused to store it. */
  readonly status: 'saved' | 'handed-in' | 'not-counted' | 'unsaved';
  readonly save: (text: string) => void;
}

interface Written {
  /** The answers that this page couldn't store, by key. */
  readonly unsaved: Readonly<Record<string, string | undefined>>;
  /** Finds the place of a step's answer in the open assignment. The student's part of the page sets it. */
  readonly inAssignment?: (step: number) => AnswerPlace | undefined;
}

export const useWritten = create<Written>(() => ({ unsaved: {} }));

/** Call this again whenever the assignment's stored work has changed. */
export const keepInAssignment = (find: NonNullable<Written['inAssignment']>): void =>
  useWritten.setState({ inAssignment: find });

window.addEventListener('storage', ({ key }) => {
  if (key?.startsWith(WRITTEN)) useWritten.setState({});
});

/** The place of an answer outside an assignment. */
export function ownPlace(
  { lab, isForeign }: Pick<LabState, 'lab' | 'isForeign'>,
  step: number,
): AnswerPlace {
  const { id } = lab.steps[step]!;
  const namesakes = lab.steps.slice(0, step).filter((each) => each.id === id).length;
  // All labs from links share one ID.
  const key = WRITTEN + JSON.stringify([isForeign ? lab.title : lab.id, id, namesakes]);
  const pending = useWritten.getState().unsaved[key];
  return {
    text: pending ?? stored(key) ?? '',
    status: pending === undefined ? 'saved' : 'unsaved',
    save(text) {
      store(key, text);
      const left = stored(key) === text ? undefined : text;
      useWritten.setState(({ unsaved }) => ({ unsaved: { ...unsaved, [key]: left } }));
    },
  };
}

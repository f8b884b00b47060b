/** The verdicts on the open lesson's commands, from a cluster of its own in a worker. */
import { create } from 'zustand';
import type { Lab, LabCommand } from '../../../labs/index.ts';
import type { Played } from '../../../labs/verdicts/index.ts';
import { isEqual } from '../../../model/index.ts';
import { currentLab, useLab } from '../../lab-state/lab-store.ts';
import { currentAction } from '../steps/current-action.ts';

/** The learner's own cluster gets a head start, to show its prompt or finish its clone. */
const DELAY_MS = 500;

/** The learner's choices that can change a verdict. */
interface Allowed {
  readonly placeholders: boolean;
  readonly downloads: number;
}

interface Verdicts {
  readonly lab?: Lab;
  readonly allowed?: Allowed;
  readonly version: string;
  readonly results: readonly Played[];
  /** The background cluster failed before the lesson's end. */
  readonly isBroken?: boolean;
  /** The command whose verdict the learner has asked about. */
  readonly chosen?: LabCommand | undefined;
  readonly dismissed: readonly LabCommand[];
}

const NONE: Verdicts = { version: '', results: [], dismissed: [] };
export const useVerdicts = create<Verdicts>(() => NONE);

export const chooseVerdict = (chosen: LabCommand): void => useVerdicts.setState({ chosen });

export function dismissVerdict(command: LabCommand): void {
  useVerdicts.setState((s) => ({ chosen: undefined, dismissed: [...s.dismissed, command] }));
}

/** The verdict that the adviser explains: the one asked for, or else a failure that the learner has reached. */
export function useExplainedVerdict() {
  const { results, chosen, dismissed } = useVerdicts();
  const step = useLab((s) => s.lab.steps[s.progress.step]);
  const reached = useLab((s) => step && currentAction(step, s.progress)) ?? Infinity;
  const own = step?.parts.map((part) =>
    results.find(({ command }) => part.kind === 'command' && part.command === command),
  );
  const played =
    own?.find((each) => chosen && each?.command === chosen) ??
    own
      ?.slice(0, reached + 1)
      .findLast((each) => each?.verdict.kind === 'fails' && !dismissed.includes(each.command));
  return played && { ...played, isChosen: played.command === chosen };
}

/** Plays a lesson, and again whenever `allowed` changes. Stops if the learner leaves the lesson. */
export async function judgeLesson(lab: Lab, version: string, allowed: Allowed): Promise<void> {
  const before = useVerdicts.getState();
  if (before.lab === lab && isEqual(before.allowed, allowed)) return;
  const { dismissed } = before.lab === lab ? before : NONE;
  useVerdicts.setState({ ...NONE, lab, version, allowed, dismissed }, true);
  const isCurrent = () => currentLab() === lab && useVerdicts.getState().allowed === allowed;
  try {
    await new Promise((resolve) => setTimeout(resolve, DELAY_MS));
    const { playInBackground } = await import('./background-play.ts');
    if (!isCurrent()) return;
    for await (const results of playInBackground(lab, version, allowed.placeholders)) {
      if (!isCurrent()) return;
      useVerdicts.setState({ results });
    }
  } catch (error) {
    console.warn(error);
    if (isCurrent()) useVerdicts.setState({ isBroken: true });
  }
}

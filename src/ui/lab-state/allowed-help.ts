/** The help that the open lab allows now, from the table in `labs/progress/help.ts`. */
import { allows, type Help, type Standing } from '../../labs/index.ts';
import { termsIn } from '../../labs/variants/terms.ts';
import { usePage } from '../state/page-store.ts';
import { DRAFT, isResolved, useLab, type LabState } from './lab-store.ts';

function standingOf(state: LabState, isSetAside: boolean): Standing | undefined {
  const { lab, progress, isHinted, isStarted, trouble, files } = state;
  if (!isStarted || trouble !== '') return undefined;
  const terms = termsIn(files);
  return {
    lab,
    progress,
    isHinted,
    isSolved: isResolved(state),
    // An assignment that was made without this setting treats Why? like its other hints.
    isWhyOff: terms !== undefined && !(terms.allowsWhy ?? terms.allowsHints),
    isSetAside: isSetAside || lab.steps.length === 0,
    isTeacher: lab.id === DRAFT,
  };
}

export const allowsHelp = (help: Help): boolean =>
  allows(help, standingOf(useLab.getState(), usePage.getState().guide !== 'lab'));

export function useHelp(help: Help): boolean {
  const isSetAside = usePage((s) => s.guide !== 'lab');
  return useLab((s) => allows(help, standingOf(s, isSetAside)));
}

/** The choice of caption before the user's first action. */
import { t } from '../../i18n/index.ts';
import type { LabCommand } from '../../labs/index.ts';

export interface Situation {
  /** The cluster is someone else's, as when a teacher visits a student. */
  readonly isVisit: boolean;
  readonly isPreparing: boolean;
  /** The guide's tab, or undefined if no guide is shown. */
  readonly guide: 'lab' | 'failures' | undefined;
  readonly isStepDone: boolean;
  /** The step's next command, if it is ready to be typed. */
  readonly next: LabCommand | undefined;
}

/** A longer command doesn't fit on the line. */
const MAX_COMMAND = 44;

/** Returns a sentence, or the lab command to suggest. */
export function firstHint(situation: Situation): string | LabCommand {
  const { isVisit, isPreparing, guide, isStepDone, next } = situation;
  if (isVisit)
    return t`This cluster runs elsewhere. Type docker node ls in a terminal to list its nodes.`;
  if (isPreparing) return t`Preparing the lab… What you type is sent when the nodes are ready.`;
  if (guide === undefined)
    return t`Type a Docker command in a terminal, or chaos to list the faults that you can inject.`;
  if (guide === 'failures') return t`Choose a failure in the guide, or type a Docker command.`;
  const fits = next !== undefined && next.text.length <= MAX_COMMAND && !next.text.includes('\n');
  return fits && !next.isTemplate && !isStepDone
    ? next
    : t`Follow the guide, or type a Docker command.`;
}

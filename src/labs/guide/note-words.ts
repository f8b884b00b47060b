/** The wording of the note that says what a step's open card is waiting for. */
import { t } from '../../i18n/index.ts';
import type { Wording } from '../../lib/base/index.ts';
import type { CardNote } from '../progress/cards.ts';

/** A question and a running command speak for themselves. */
export type Note = { readonly kind: Exclude<CardNote, 'unanswered' | 'running'> };

export const NOTE_WORDS: Wording<Note> = {
  untried: () => t`The step continues after you run this.`,
  unwritten: () =>
    t`You ran a command before writing the file above it. Write the file, and run the command again.`,
  pending: () => t`The step continues when its goals are met.`,
  unjudged: () => t`The step continues when the prediction has its verdict.`,
  failed: () =>
    t`The command failed, so the text that follows may not apply. Read its output, and try again.`,
  succeeded: () =>
    t`This step expects the command to fail, but it succeeded. The text that follows may not apply.`,
};

/** The texts of a what-if in the page's language. */
import { translated } from '../../../i18n/index.ts';
import { demoOrLabText } from '../../../labs/index.ts';
import { fillParameter, type WhatIf } from '../../../labs/texts.ts';

/** A title or one of the what-if's `words`, with the parameter's value filled in. */
export const shownText = (whatIf: WhatIf, text: string, value: number): string =>
  translated(fillParameter(whatIf, demoOrLabText(text), value));

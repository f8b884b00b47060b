/** The wording of a check inside a sentence, such as "Wait until…". */
import { language } from '../../i18n';
import type { Check } from '../../labs';
import { goalOf } from '../../labs/translation/check-words';

/** A check's own sentence is lab syntax, which reads well only in English. */
export const conditionOf = (check: Check): string =>
  language() === 'en' ? check.sentence : goalOf(check);

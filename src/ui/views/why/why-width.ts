/** The space that a layout leaves for a "Why?" button. */
import { t } from '../../../i18n/index.ts';
import { textWidth } from '../../kit/measure-text.ts';

export const whyWidth = (): number => Math.max(52, textWidth(t`Why?`) + 16);

/**
 * The text of a show in the active language. A show itself holds English, so the language can
 * change while it runs.
 */
import { t } from '../../../i18n/index.ts';
import { demoOrLabText, labText } from '../../../labs/index.ts';

// untranslated: see `showText`
export const YOUR_TURN = '**Your turn:** ';

/** Translates a title, caption or paragraph of a demo or lab. */
export function showText(text = ''): string {
  if (text.startsWith(YOUR_TURN))
    return `**${t`Your turn:`}** ${labText(text.slice(YOUR_TURN.length))}`;
  // Each item of a list is a passage of its own.
  const parts = text.split(/((?:^|\n)(?:-|\d+\.) )/);
  return parts.map((part, i) => (i % 2 === 1 ? part : demoOrLabText(part))).join('');
}

/** Characters per row at the largest size. */
const ROW = 85;

/** Whether a caption needs a smaller size to fit in `rows`. A Chinese character is as wide as two Latin ones. */
export const isLongCaption = (text: string, rows: number): boolean =>
  text.replace(/[\u3000-\u9fff\uff00-\uff60]/g, '..').length > ROW * rows;

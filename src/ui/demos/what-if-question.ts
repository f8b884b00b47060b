/** The question with which a demo ends. */
import type { Demo } from '../../host/index.ts';
import { t } from '../../i18n/index.ts';
import { readWhatIf } from '../../labs/texts.ts';
import { shownText } from '../views/what-if/words.ts';

/** Undefined if the demo has no what-if. */
export function whatIfQuestion(demo: Demo): string | undefined {
  const whatIf = readWhatIf(demo.whatIf.split('\n'));
  if (!whatIf) return undefined;
  const shown = (text: string) => shownText(whatIf, text, whatIf.parameter?.value ?? 0);
  const [first, second] = whatIf.titles.map(shown);
  const { ask } = whatIf.words;
  return ask ? shown(ask) : t`What if it were “${second}” instead of “${first}”?`;
}

/** The button on anything that is broken or surprising. It opens the explanation. */
import { t } from '../../../i18n/index.ts';
import type { Subject } from '../../../model/index.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { askWhy, type Shown } from '../../lab-state/why-store.ts';
import './why-button.css';

interface Props extends Shown {
  /** Without a subject, the button explains the latest failure. */
  readonly subject?: Subject | undefined;
}

export function WhyButton({ subject, ...shown }: Props) {
  const isAllowed = useHelp('why');
  const isHint = !useHelp('diagnosis');
  if (!isAllowed) return null;
  return (
    <button
      type="button"
      className="why-button nodrag nopan"
      data-why={subject && `${subject.type}:${subject.name ?? ''}`}
      title={isHint ? t`Explain the cause (counts as a hint)` : t`Explain the cause`}
      onClick={(event) => {
        // The object behind the button would open the inspector.
        event.stopPropagation();
        askWhy(subject, shown);
      }}
    >{t`Why?`}</button>
  );
}

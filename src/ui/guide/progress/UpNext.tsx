/** The button that opens the next lab. */
import { ArrowRight } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import { labText } from '../../../labs/index.ts';
import type { LabCard } from '../../../labs/built-in/catalog-index.ts';
import { hasSavedRun, openLab } from '../setup/open-lab.ts';
import { formatMinutes } from './next-lab.ts';
import { Onward } from './Onward.tsx';

interface Props {
  readonly heading: string;
  readonly lab: LabCard;
  readonly isSequel?: boolean;
}

export function UpNext({ heading, lab, isSequel = false }: Props) {
  return (
    <Onward>
      <h2>{hasSavedRun(lab.id) ? t`Continue where you left off` : heading}</h2>
      <button type="button" className="guide-on" onClick={() => void openLab(lab.id, { isSequel })}>
        <strong>{labText(lab.title)}</strong> <span>{formatMinutes(lab.minutes)}</span>
        <ArrowRight size={16} aria-hidden />
      </button>
    </Onward>
  );
}

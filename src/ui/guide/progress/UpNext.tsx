/** The button that opens the next lab. */
import { ArrowRight } from 'lucide-react';
import { labText } from '../../../labs';
import type { LabCard } from '../../../labs/built-in/catalog-index';
import { formatMinutes } from './next-lab';
import { Onward } from './Onward';

interface Props {
  readonly heading: string;
  readonly lab: LabCard;
  readonly open: (id: string) => void;
}

export function UpNext({ heading, lab, open }: Props) {
  return (
    <Onward>
      <h2>{heading}</h2>
      <button type="button" className="guide-on" onClick={() => open(lab.id)}>
        <strong>{labText(lab.title)}</strong> <span>{formatMinutes(lab.minutes)}</span>
        <ArrowRight size={16} aria-hidden />
      </button>
    </Onward>
  );
}

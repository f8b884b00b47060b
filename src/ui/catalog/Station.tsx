/** One lab on the map: a progress disc, its title and its duration. */
import type { LabEntry } from '../../labs';
import type { LabRecord } from '../guide/lab-records';
import { openLab } from './open-lab';
import type { LabStatus } from './next-lab';

interface Props {
  readonly lab: LabEntry;
  readonly record: LabRecord | undefined;
  readonly standing: LabStatus;
  readonly isHere: boolean;
  readonly isNext: boolean;
}

const WORDS: Readonly<Record<LabStatus, string>> = { open: '', begun: 'in progress', done: 'done' };

export function Station({ lab, record, standing, isHere, isNext }: Props) {
  const share = standing === 'begun' && record ? record.step / Math.max(record.steps, 2) : 0;
  const state = isHere ? 'you are here' : isNext ? 'next' : '';
  return (
    <li data-standing={standing} data-next={isNext} data-here={isHere}>
      <button type="button" onClick={() => void openLab(lab.id)}>
        <Disc standing={standing} share={share} />
        <span>
          {lab.title}{' '}
          <small>
            {record?.fewest === undefined ? `${lab.minutes} min` : `best: ${record.fewest}`}
          </small>
          {state !== '' && <em>{state}</em>}
          <span className="visually-hidden">{WORDS[standing]}</span>
        </span>
      </button>
    </li>
  );
}

const R = 7;
const ROUND = 2 * Math.PI * R;

function Disc({ standing, share }: { readonly standing: LabStatus; readonly share: number }) {
  return (
    <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden>
      <circle cx="10" cy="10" r={R} />
      {share > 0 && (
        <circle
          className="map-share"
          cx="10"
          cy="10"
          r={R}
          strokeDasharray={`${share * ROUND} ${ROUND}`}
          transform="rotate(-90 10 10)"
        />
      )}
      {standing === 'done' && <path d="M6.6 10.2l2.4 2.4 4.4-5" />}
    </svg>
  );
}

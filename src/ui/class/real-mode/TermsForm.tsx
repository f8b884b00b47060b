/** The form for a link's expiry date and a student's quotas. An empty field means the class default. */
import { useState, type FormEvent, type ReactNode } from 'react';
import { formatNumber, t } from '../../../i18n/index.ts';
import type { ClassRoster, StudentTerms } from '../../../host/index.ts';
import { GB, HOUR_MS, localTime } from './lists.ts';

const WEEK_MS = 7 * 24 * HOUR_MS;

interface Props {
  readonly terms?: StudentTerms;
  readonly most: ClassRoster['most'];
  readonly action: string;
  readonly submit: (terms: StudentTerms, fields: FormData) => void;
  readonly cancel: () => void;
  /** Extra fields, shown first. */
  readonly children?: ReactNode;
}

export function TermsForm({ terms, most, action, submit, cancel, children }: Props) {
  const [until] = useState(() => terms?.until ?? Date.now() + WEEK_MS);
  const send = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const text = (name: string) => (fields.get(name) ?? '') as string;
    const scaled = (name: string, unit: number) =>
      text(name) === '' ? undefined : Math.round(Number(text(name)) * unit);
    const limits = { machines: scaled('machines', 1), diskBytes: scaled('disk', GB) };
    const ends = new Date(text('until')).getTime();
    submit({ until: ends, timeMs: scaled('hours', HOUR_MS), ...limits }, fields);
  };
  return (
    <form className="classroom-terms" onSubmit={send}>
      {children}
      <label>
        {t`Links expire`}
        <input
          name="until"
          type="datetime-local"
          required
          max="9999-12-31T23:59"
          defaultValue={localTime(until).replace(' ', 'T')}
        />
      </label>
      <label>
        {t`Total hours`}
        <input
          name="hours"
          type="number"
          min={0.01}
          step="any"
          placeholder={t`no limit`}
          defaultValue={shown(terms?.timeMs, HOUR_MS)}
        />
      </label>
      <label>
        {t`Nodes`}
        <input
          name="machines"
          type="number"
          min={1}
          max={most.machines}
          placeholder={`${most.machines}`}
          defaultValue={terms?.machines}
        />
      </label>
      {most.diskBytes !== undefined && (
        <label>
          {t`Disk in GB`}
          <input
            name="disk"
            type="number"
            min={1}
            step="any"
            placeholder={t`up to ${formatNumber(most.diskBytes / GB, 1)}`}
            defaultValue={shown(terms?.diskBytes, GB)}
          />
        </label>
      )}
      <div className="classroom-actions">
        <button type="submit">{action}</button>
        <button type="button" onClick={cancel}>{t`Cancel`}</button>
      </div>
    </form>
  );
}

function shown(value: number | undefined, unit: number): number | '' {
  return value === undefined ? '' : Number((value / unit).toFixed(2));
}

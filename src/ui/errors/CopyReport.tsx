/** The button that copies a bug report with all recorded faults, and the link to the form that takes it. */
import { useState } from 'react';
import { localized, t } from '../../i18n/index.ts';
import { copyText } from '../kit/clipboard.ts';
import { useFaults } from '../state/fault-store.ts';
import { reportOf } from './report.ts';

const WORDS = localized(
  () =>
    ({
      ready: t`Copy bug report`,
      copied: t`Copied`,
      refused: t`The browser blocked copying`,
    }) as const,
);

export function CopyReport() {
  const [state, setState] = useState<keyof typeof WORDS>('ready');
  const copy = async () => {
    setState((await copyText(await reportOf(useFaults.getState().faults))) ? 'copied' : 'refused');
  };
  return (
    <>
      <button
        type="button"
        title={t`Copies the version, the error message and a link to this run`}
        onClick={() => void copy()}
      >
        {WORDS[state]}
      </button>
      {DRYDOCK_BUG_FORM !== '' && (
        <a
          className="bug-form"
          href={DRYDOCK_BUG_FORM}
          target="_blank"
          rel="noreferrer"
        >{t`Report a bug`}</a>
      )}
    </>
  );
}

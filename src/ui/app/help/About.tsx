/** The last section of Help: the version, the trademark notice, and how to report a bug. */
import { t } from '../../../i18n/index.ts';
import { CopyReport } from '../../errors/CopyReport.tsx';

export function About() {
  return (
    <>
      <h3 translate="no">Drydock {DRYDOCK_VERSION}</h3>
      <p>{t`Drydock is an independent project, and isn’t affiliated with Docker, Inc.`}</p>
      <p className="help-report">
        <CopyReport />
      </p>
    </>
  );
}

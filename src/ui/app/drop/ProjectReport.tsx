/** The report on a dropped project: how each of its services will run. */
import { rich } from '../../kit/language.ts';
import { t, translated } from '../../../i18n/index.ts';
import { VERDICTS, type ServiceReport } from '../../../api/index.ts';
import { AllowPlaceholders } from '../../terminal/AllowPlaceholders.tsx';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';
import './project-report.css';

/** A reason may start with its file and line. */
const reasonText = (reason: string) =>
  reason
    .split(/^(\S+:\d+: )/)
    .map(translated)
    .join('');

export function ProjectReport({ services }: { readonly services: readonly ServiceReport[] }) {
  const has = (...verdicts: string[]) => services.some(({ verdict }) => verdicts.includes(verdict));
  return (
    <section className="project-report" aria-label={t`Project report`}>
      <ul>
        {services.map(({ name, verdict, reasons }) => {
          const title = (
            <>
              <b translate="no">{name}</b> {translated(VERDICTS[verdict])}
            </>
          );
          return (
            <li key={name} data-verdict={verdict}>
              {reasons.length === 0 ? (
                title
              ) : (
                <details open={verdict !== 'real' && verdict !== 'placeholder'}>
                  <summary>{title}</summary>
                  {reasons.map((reason) => (
                    <p key={reason}>{reasonText(reason)}</p>
                  ))}
                </details>
              )}
            </li>
          );
        })}
      </ul>
      {has('placeholder', 'offer') && (
        <p>
          {t`A placeholder uses the app’s ports, databases and volumes, but doesn’t run its code.`}{' '}
          <ManualLink to="placeholders">{t`About placeholders`}</ManualLink>
        </p>
      )}
      {has('offer') && <AllowPlaceholders />}
      {has('placeholder', 'offer', 'unsupported') && (
        <details>
          <summary>{t`Run the real app in real mode`}</summary>
          <p>{rich`Real mode uses real Docker engines. Start it on a Linux host with ${<code>sudo drydock real</code>}, export your images with ${<code>docker save</code>}, and drop the archive onto its page.`}</p>
        </details>
      )}
    </section>
  );
}

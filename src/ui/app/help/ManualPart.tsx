/** The help panel's links into the manual. */
import { localized, t } from '../../../i18n/index.ts';
import { hasManual } from '../../kit/manual/links.ts';
import { ManualLink } from '../../kit/manual/ManualLink.tsx';

const LINKS = localized(
  () =>
    [
      ['tour', t`Tour`],
      ['teach', t`Teacher’s guide`],
      ['writeLab', t`Write a lab`],
      ['present', t`Present`],
      ['troubleshooting', t`Troubleshooting`],
      ['accessibility', t`Accessibility`],
      ['search', t`Search the manual`],
    ] as const,
);

export function ManualPart() {
  if (!hasManual()) return null;
  return (
    <>
      <h3>{t`Manual`}</h3>
      <ul className="help-manual">
        {LINKS.map(([section, label]) => (
          <li key={section}>
            <ManualLink to={section}>{label}</ManualLink>
          </li>
        ))}
      </ul>
    </>
  );
}

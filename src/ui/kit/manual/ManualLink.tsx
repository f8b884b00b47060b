/** A link to a section of the manual. It opens a new tab, so that the cluster in this one keeps running. */
import type { ReactNode } from 'react';
import { t } from '../../../i18n/index.ts';
import { hasManual, manualUrl, type ManualSection } from './links.ts';
import './manual-link.css';

interface Props {
  readonly to: ManualSection;
  readonly children: ReactNode;
}

export function ManualLink({ to, children }: Props) {
  if (!hasManual()) return null;
  return (
    <a className="manual-link" href={manualUrl(to)} target="_blank" title={t`Opens in a new tab`}>
      {children}
    </a>
  );
}

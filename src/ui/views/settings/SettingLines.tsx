/** The settings that are the subject, inside a container or task. */
import { Check, X } from 'lucide-react';
import type { Setting } from '../../../model/host/index.ts';
import { linesOf } from './setting-lines.ts';
import './settings.css';

export function SettingLines({ settings }: { readonly settings: readonly Setting[] | undefined }) {
  if (!settings?.length) return null;
  return (
    <div className="setting-lines">
      {linesOf(settings).map(({ label, code, isSet, results = [] }, i) => (
        <div key={i} data-set={isSet}>
          {label && `${label} `}
          {code && <code>{code}</code>}
          {results.map((hasPassed, at) => {
            const Mark = hasPassed ? Check : X;
            return <Mark key={at} size={14} strokeWidth={3} data-passed={hasPassed} aria-hidden />;
          })}
        </div>
      ))}
    </div>
  );
}

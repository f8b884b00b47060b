/** The line above an incident's report: whether it is resolved, and a link to the same variation. */
import { CircleCheck, Siren } from 'lucide-react';
import { useState } from 'react';
import { inContext, t } from '../../../i18n/index.ts';
import { isResolved, urlOption, useLab } from '../../lab-state/lab-store.ts';
import { copyText } from '../../kit/clipboard.ts';
import './incident.css';

export function IncidentLine() {
  const results = useLab((s) => s.progress.results);
  const hasPassed = useLab(isResolved) && results.every(({ done }) => done);
  const isDone = hasPassed && !results.some(({ hasLapsed }) => hasLapsed);
  const open = hasPassed
    ? t`Open again. Your pass still counts.`
    : inContext('status')`Open incident`;
  const id = useLab((s) => s.lab.id);
  const resolved = useLab((s) => (s.lab.recap ? t`Resolved. The debrief is next.` : t`Resolved`));
  const [isCopied, setCopied] = useState(false);
  const isOnCall = urlOption('oncall') !== null && urlOption('lab') === id;
  const copy = async () => {
    const page = new URL(location.href.split('#')[0]!);
    if (page.searchParams.has('lang')) page.searchParams.delete('lang');
    setCopied(await copyText(page.href));
  };
  const Icon = isDone ? CircleCheck : Siren;
  return (
    <div className="incident-line" data-resolved={isDone}>
      <Icon size={16} aria-hidden />
      <b>{isDone ? resolved : open}</b>
      {isOnCall && (
        <button type="button" title={t`Copy a link to this incident`} onClick={() => void copy()}>
          {isCopied ? t`Copied` : t`Copy link`}
        </button>
      )}
    </div>
  );
}

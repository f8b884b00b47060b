/** A strip above the terminal that reports settings whose effect isn't simulated, one at a time. */
import { X } from 'lucide-react';
import { useState } from 'react';
import { create } from 'zustand';
import { t, translated } from '../../i18n';
import { notesInNotice, PLACEHOLDER_OFFER, type RaisedNotice } from '../../api';
import { useCluster } from '../state/cluster-store';
import { frontTerminal } from './terminal-session';
import { AllowPlaceholders } from './AllowPlaceholders';
import { ManualLink } from '../kit/manual/ManualLink';

/** Kept outside the component, so that a change of layout doesn't bring dismissed notices back. */
const useDismissed = create<ReadonlySet<string>>(() => new Set<string>());
const keyOf = ({ subject, text }: RaisedNotice) => `${subject}\n${text}`;

function noticeText(notice: RaisedNotice): string {
  const notes = notesInNotice(notice);
  return notes ? `${notes.map(translated).join('; ')}.` : translated(notice.text);
}

export function Notices() {
  const all = useCluster((s) => s.notices) ?? [];
  const dismissed = useDismissed();
  const [paging, setPaging] = useState({ count: 0, at: 0 });
  const open = all.filter((notice) => !dismissed.has(keyOf(notice))).reverse();
  const count = open.length;
  const at = paging.count === count ? paging.at : 0;
  const shown = open[at];
  const dismiss = () => {
    useDismissed.setState(new Set([...dismissed, ...all.map(keyOf)]), true);
    setPaging({ count: 0, at: 0 });
    frontTerminal().terminal.focus();
  };
  // Screen readers announce changes only in a live region that already exists.
  return (
    <div aria-live="polite">
      {shown && (
        <div className="terminal-notice" role="note" aria-label={t`Simulation notice`}>
          <p aria-atomic>
            <strong>{t`Not simulated`}</strong> <code>{shown.subject}</code> {noticeText(shown)}{' '}
            {shown.text.endsWith(PLACEHOLDER_OFFER) && <AllowPlaceholders key={keyOf(shown)} />}{' '}
            <ManualLink
              to={/placeholder/i.test(shown.text) ? 'placeholders' : 'notices'}
            >{t`Learn more`}</ManualLink>
          </p>
          {count > 1 && (
            <button
              type="button"
              onClick={() => setPaging({ count, at: (at + 1) % count })}
            >{t`Next (${at + 1}/${count})`}</button>
          )}
          <button
            type="button"
            aria-label={t`Dismiss notices`}
            title={t`Dismiss (chaos limits lists them again)`}
            onClick={dismiss}
          >
            <X size={14} aria-hidden />
          </button>
        </div>
      )}
    </div>
  );
}

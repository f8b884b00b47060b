/**
 * Notices about an opened run's simulator build: it is older, it is missing, or its output differs. They overlay
 * the page, because resizing the terminals would add an input to the run.
 */
import { History, X } from 'lucide-react';
import { useState } from 'react';
import { rich } from '../kit/language';
import { t } from '../../i18n';
import { ManualLink } from '../kit/manual/ManualLink';
import { takeTodaysMachines, useSeek } from '../state/seek';
import { formatClock } from '../state/virtual-time';
import './run-machines.css';

export function RunMachines() {
  const { isOlder, homeless, strayedAt, missingPack, underway } = useSeek();
  const isNews = homeless !== undefined || strayedAt !== undefined;
  // A new warning opens the panel. The user's choice holds until the next one.
  const news = `${isOlder} ${strayedAt} ${homeless?.machines}`;
  const [chosen, choose] = useState({ news: '', isOpen: false });
  const isOpen = chosen.news === news ? chosen.isOpen : isNews;
  const setOpen = (open: boolean) => choose({ news, isOpen: open });
  if (underway || !(isOlder || isOpen)) return null;
  if (!isOpen) {
    return (
      <div className="run-machines" role="status">
        <button
          type="button"
          aria-label={t`Earlier simulator version`}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => setOpen(true)}
        >
          <History size={14} aria-hidden /> <span>{t`Earlier simulator version`}</span>
        </button>
      </div>
    );
  }
  return (
    <section className="run-machines" aria-label={t`Simulator version of this run`}>
      <button
        type="button"
        className="run-machines-close"
        aria-label={t`Close`}
        onClick={() => setOpen(false)}
      >
        <X size={16} aria-hidden />
      </button>
      {strayedAt !== undefined && (
        <p role="alert">
          <strong>{t`This replay differs from the saved run.`}</strong>{' '}
          {missingPack
            ? t`The pack ${missingPack} couldn’t be downloaded. See “Missing packs” in the manual.`
            : t`From about ${formatClock(strayedAt).slice(0, 8)} on, the terminal output is different.`}
        </p>
      )}
      {homeless && (
        <p role="alert">
          <strong>{t`This run needs a simulator version that isn’t available here`}</strong> (
          {homeless.machines}). {t`Open it on the site where it was saved.`}
        </p>
      )}
      {isOlder && !isNews && (
        <p>
          {rich`${<strong>{t`This run uses the simulator version it was saved with,`}</strong>} so it replays exactly.`}
        </p>
      )}
      {(isOlder || homeless) && <Today />}
    </section>
  );
}

function Today() {
  return (
    <>
      <p>
        {t`You can also replay it on the current version. IDs, tokens, timing and anything fixed since then may differ.`}{' '}
        <ManualLink to="compatibility">{t`About simulator versions`}</ManualLink>
      </p>
      <button
        type="button"
        className="run-machines-go"
        // A click must not take focus from the terminal.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => void takeTodaysMachines()}
      >{t`Replay on the current version`}</button>
    </>
  );
}

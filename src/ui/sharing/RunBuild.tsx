/**
 * Notices about an opened run's simulator build: it is older, it is missing, or its output differs. They overlay
 * the page, because resizing the terminals would add an input to the run.
 */
import { History, X } from 'lucide-react';
import { useState } from 'react';
import { rich } from '../kit/language.ts';
import { t } from '../../i18n/index.ts';
import { ManualLink } from '../kit/manual/ManualLink.tsx';
import { takeCurrentBuild, useSeek } from '../state/seek.ts';
import { formatClock } from '../state/virtual-time.ts';
import './run-build.css';

export function RunBuild() {
  const { isOlder, homeless, strayedAt, missingPack, underway } = useSeek();
  const isNews = homeless !== undefined || strayedAt !== undefined;
  // A new warning opens the panel. The user's choice holds until the next one.
  const news = `${isOlder} ${strayedAt} ${homeless?.build}`;
  const [chosen, choose] = useState({ news: '', isOpen: false });
  const isOpen = chosen.news === news ? chosen.isOpen : isNews;
  const setOpen = (open: boolean) => choose({ news, isOpen: open });
  if (underway || !(isOlder || isOpen)) return null;
  if (!isOpen) {
    return (
      <div className="run-build" role="status">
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
    <section className="run-build" aria-label={t`Simulator version of this run`}>
      <button
        type="button"
        className="run-build-close"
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
          {homeless.build}). {t`Open it on the site where it was saved.`}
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
        className="run-build-go"
        // A click must not take focus from the terminal.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => void takeCurrentBuild()}
      >{t`Replay on the current version`}</button>
    </>
  );
}

/**
 * What there is to say of the machines that an opened run has: that they are of another release, that there are
 * none for it here, or that they show something else. It lies over the page, since terminals of another size
 * would be something new in the run.
 */
import { History, X } from 'lucide-react';
import { useState } from 'react';
import { takeTodaysMachines, useSeek } from '../state/seek';
import { formatClock } from '../state/virtual-time';
import './run-machines.css';

const EARLIER = 'Machines of an earlier release';

export function RunMachines() {
  const { isOlder, homeless, strayedAt, underway } = useSeek();
  const isNews = homeless !== undefined || strayedAt !== undefined;
  // News open it by themselves; what the reader closed or opened counts until there are others.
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
          aria-label={EARLIER}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => setOpen(true)}
        >
          <History size={14} aria-hidden /> <span>{EARLIER}</span>
        </button>
      </div>
    );
  }
  return (
    <section className="run-machines" aria-label="Machines of this run">
      <button type="button" aria-label="Close" onClick={() => setOpen(false)}>
        <X size={16} aria-hidden />
      </button>
      {strayedAt !== undefined && (
        <p role="alert">
          <strong>This is not quite the saved run.</strong> Since{' '}
          {formatClock(strayedAt).slice(0, 8)} or shortly before, its terminals show something else
          than they did.
        </p>
      )}
      {homeless && (
        <p role="alert">
          <strong>This run needs machines that are not here</strong> ({homeless.machines}). The page
          that it comes from has them.
        </p>
      )}
      {isOlder && !isNews && (
        <p>
          <strong>This run has the machines of its time,</strong> an earlier release, so it shows
          what it showed.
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
        Today’s machines can repeat it too. Ids, tokens, times and whatever was corrected since may
        then come out differently.
      </p>
      <button
        type="button"
        className="run-machines-go"
        // A click leaves the focus in the terminal.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => void takeTodaysMachines()}
      >
        Go on with today’s machines
      </button>
    </>
  );
}

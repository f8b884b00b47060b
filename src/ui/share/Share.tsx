/** The run as a link or a file: what a question, a hand-in or a talk needs to begin at the same instant. */
import { Clapperboard, Copy, Download, X } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { saveFilm } from '../stage/filming';
import { presentMoment } from '../stage/present-moment';
import { useCluster } from '../state/cluster-store';
import { setShare } from '../state/page-store';
import { wholeRun } from '../state/travel';
import { formatClock, formatSpan } from '../state/virtual-time';
import { copyText } from './clipboard';
import { canFilm } from './film';
import { MAX_CAPTION, type SharedMoment } from './moment';
import { addressOf, type SharedRun } from './run-link';
import './share.css';

/** The shortest message of a common chat program; browsers take far longer addresses. */
const LONG_ADDRESS = 2000;

export function Share() {
  const [run, setRun] = useState<SharedRun>();
  const [moment, setMoment] = useState(presentMoment);
  const address = useMemo(() => run && linkTo(run, moment), [run, moment]);
  const [told, setTold] = useState('');
  const [at] = useState(() => formatClock(useCluster.getState().clock.now).slice(0, 8));
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    panel.current?.focus();
    void wholeRun().then(setRun);
  }, []);
  const copy = async () => {
    const isCopied = await copyText(address!);
    setTold(
      isCopied ? 'Copied.' : 'The browser does not let the page copy: take it from the field.',
    );
  };
  return (
    <section
      className="bar-panel share"
      role="dialog"
      aria-label="Share this run"
      tabIndex={-1}
      ref={panel}
      onKeyDown={(event) => event.key === 'Escape' && setShare(false)}
    >
      <header>
        <h2>Share this run</h2>
        <button type="button" aria-label="Close" onClick={() => setShare(false)}>
          <X size={16} aria-hidden />
        </button>
      </header>
      <p>
        The link holds the whole run: its seed and everything you typed, up to {at}. Whoever opens
        it stands before the same cluster, can go back in time, and can go on from here.
      </p>
      <input
        readOnly
        aria-label="Link to this run"
        value={address ?? ''}
        onFocus={(event) => event.target.select()}
      />
      {(address?.length ?? 0) > LONG_ADDRESS && (
        <p className="share-note">
          It has {address!.length.toLocaleString()} letters: some chat programs cut it. The file
          always works.
        </p>
      )}
      <div className="share-actions">
        <button type="button" disabled={!address} onClick={() => void copy()}>
          <Copy size={14} aria-hidden /> Copy the link
        </button>
        <a
          href={address && `data:text/plain;charset=utf-8,${encodeURIComponent(address)}`}
          download={`drydock-${at.replaceAll(':', '-')}.txt`}
        >
          <Download size={14} aria-hidden /> Save as a file
        </a>
        <span role="status">{told}</span>
      </div>
      <Moment moment={moment} change={setMoment} />
    </section>
  );
}

/** Without a caption it is the run alone, and opens the page as it is at a desk. */
function linkTo(run: SharedRun, moment: SharedMoment): string {
  const page = new URL(location.href);
  page.searchParams.delete('stage');
  return addressOf(page.href, moment.caption.trim() === '' ? run : { ...run, moment });
}

interface MomentProps {
  readonly moment: SharedMoment;
  readonly change: (moment: SharedMoment) => void;
}

function Moment({ moment, change }: MomentProps) {
  return (
    <div className="share-moment">
      <h3>This moment</h3>
      <p>
        With a caption, the link plays these {formatSpan(moment.to - moment.from)} in this view, in
        large type.
      </p>
      <input
        aria-label="Caption"
        placeholder="Watch node2: it asks for votes"
        maxLength={MAX_CAPTION}
        value={moment.caption}
        onChange={(event) => change({ ...moment, caption: event.target.value })}
      />
      <div className="share-actions">
        <button type="button" disabled={!canFilm()} onClick={() => void saveFilm(moment)}>
          <Clapperboard size={14} aria-hidden /> Save as a film
        </button>
        {!canFilm() && <span>This browser makes no films.</span>}
      </div>
    </div>
  );
}

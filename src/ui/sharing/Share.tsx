/** The Share panel: exports the run as a link, a file or a video. */
import { Clapperboard, Copy, Download, Image } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { formatNumber, t, translated } from '../../i18n';
import { Dialog } from '../kit/controls/Dialog';
import { labToSave } from '../guide/setup/lab-loading';
import { labToShare } from '../lab-state/saved-lab';
import { saveDemoVideo, saveImage, saveVideo } from '../demos/video/record-video';
import { presentMoment } from '../demos/stage/present-moment';
import { useStage } from '../lab-state/stage-store';
import { videoRefusal } from '../demos/video/video-frames';
import { syncState } from '../state/cluster-waits';
import { setShare, usePage } from '../state/page-store';
import { runSoFar, seeksFinished } from '../state/seek';
import { formatClock, formatSpan } from '../state/virtual-time';
import { copyText } from '../kit/clipboard';
import { download } from '../kit/download';
import { MAX_CAPTION, type SharedMoment } from '../state/run/moment';
import { addressOf, type SharedRun } from '../state/run/run-link';
import { maskRun } from '../state/run/mask-run';
import { IncludedFiles } from './IncludedFiles';
import { MaskChoice } from './MaskChoice';
import './share.css';
import { LINK_MAX_LENGTH } from '../../labs/files';

/** The lowest message limit among common chat apps. Browsers accept far longer URLs. */
const LONG_ADDRESS = 2000;
/** The link is rebuilt on every keystroke in the caption, so larger runs are only offered as a file. */
const LINKED_RUN_MAX = 10_000_000;

/** The run, the time at which it opens, and its latest moment, all read after any rewind has finished. */
async function takeSnapshot() {
  await seeksFinished();
  // The page's clock lags behind a rewind.
  await syncState();
  const moment = presentMoment();
  // A moment on the stage may still be playing, and its link needs all of it.
  const { shared, until, files } = await runSoFar(usePage.getState().stageOpen ? moment.to : 0);
  return { shared, until, files, moment };
}

type Snapshot = Awaited<ReturnType<typeof takeSnapshot>>;

function useSnapshot(onError: (message: string) => void): Snapshot | undefined {
  const [snapshot, setSnapshot] = useState<Snapshot>();
  useEffect(() => {
    takeSnapshot().then(setSnapshot, (error: Error) => onError(error.message));
  }, [onError]);
  return snapshot;
}

/** The run to share. It is undefined until it matches `isMasked`. */
function useRun(
  snapshot: Snapshot | undefined,
  lab: unknown,
  isMasked: boolean,
  onError: (message: string) => void,
) {
  const [made, setMade] = useState<SharedRun & { isMasked: boolean; contents?: string }>();
  useEffect(() => {
    if (!snapshot) return;
    const { run, lines } = snapshot.shared;
    maskRun(run, isMasked ? 'values' : 'nothing').then(
      (masked) => setMade({ ...masked, lines, lab, isMasked }),
      (error: Error) => onError(error.message),
    );
  }, [snapshot, lab, isMasked, onError]);
  return { run: made?.isMasked === isMasked ? made : undefined, contents: made?.contents };
}

export function Share() {
  const [lab] = useState(() => labToShare(labToSave()));
  const [refusal, setRefusal] = useState('');
  const [isMasked, setMasked] = useState(true);
  const snapshot = useSnapshot(setRefusal);
  const { run, contents } = useRun(snapshot, lab, isMasked, setRefusal);
  const [firstMoment] = useState(presentMoment);
  const [caption, setCaption] = useState(firstMoment.caption);
  const moment = useMemo(
    () => ({ ...(snapshot?.moment ?? firstMoment), caption }),
    [snapshot, firstMoment, caption],
  );
  const address = useMemo(() => run && linkOf(run, moment), [run, moment]);
  const [told, setTold] = useState('');
  const at = snapshot ? formatClock(snapshot.until).slice(0, 8) : '…';
  const copy = async () => {
    const isCopied = await copyText(address!);
    setTold(isCopied ? t`Copied.` : t`The browser blocked copying. Copy the link from the field.`);
  };
  const save = () => {
    try {
      download(`drydock-${at.replaceAll(':', '-')}.txt`, textOf(run!, moment));
    } catch (error) {
      setRefusal((error as Error).message);
    }
  };
  return (
    <Dialog title={t`Share this run`} className="bar-panel share" onClose={() => setShare(false)}>
      <p>
        {t`The link contains the whole run: its seed and everything you typed, up to ${at}. Anyone who opens it gets the same cluster, and can rewind it or continue from here.`}
        {lab !== null && (
          <> {t`The link also opens this lab at your step, with your checks and answers.`}</>
        )}
      </p>
      {snapshot && <IncludedFiles files={snapshot.files} />}
      {contents && <MaskChoice isMasked={isMasked} onChange={setMasked} contents={contents} />}
      {refusal === '' ? (
        <LinkField address={address} isReady={run !== undefined} />
      ) : (
        <p role="alert">{translated(refusal)}</p>
      )}
      <div className="share-actions">
        <button
          type="button"
          className="share-main"
          disabled={!address}
          onClick={() => void copy()}
        >
          <Copy size={14} aria-hidden /> {t`Copy the link`}
        </button>
        <button type="button" disabled={!run || refusal !== ''} onClick={save}>
          <Download size={14} aria-hidden /> {t`Save as a file`}
        </button>
        <span role="status">{told}</span>
      </div>
      <Moment moment={moment} onCaption={setCaption} />
    </Dialog>
  );
}

interface LinkFieldProps {
  readonly address: string | undefined;
  readonly isReady: boolean;
}

function LinkField({ address = '', isReady }: LinkFieldProps) {
  if (isReady && address === '')
    return (
      <p>{t`This run is too large for a link. Save it as a file. To open the file, drop it onto the page.`}</p>
    );
  return (
    <>
      <input
        readOnly
        aria-label={t`Link to this run`}
        value={address}
        onFocus={(event) => event.target.select()}
      />
      {address.length > LONG_ADDRESS && (
        <p className="share-note">{t`The link has ${formatNumber(address.length)} characters, and some chat apps truncate long links. A file is safer.`}</p>
      )}
    </>
  );
}

function linkOf(run: SharedRun, moment: SharedMoment): string | undefined {
  if (run.run.length + JSON.stringify(run.lab).length > LINKED_RUN_MAX) return undefined;
  const address = textOf(run, moment);
  return address.length > LINK_MAX_LENGTH ? undefined : address;
}

/** Without a caption the link holds only the run, and opens the normal page instead of the stage. */
function textOf(run: SharedRun, moment: SharedMoment): string {
  const page = new URL(location.href);
  page.searchParams.delete('stage');
  page.searchParams.delete('beat');
  // Whoever opens the link reads it in their own language.
  page.searchParams.delete('lang');
  return addressOf(page.href, moment.caption.trim() === '' ? run : { ...run, moment });
}

interface MomentProps {
  readonly moment: SharedMoment;
  readonly onCaption: (caption: string) => void;
}

function Moment({ moment, onCaption }: MomentProps) {
  const isOnStage = usePage((s) => s.stageOpen);
  const isDemo = useStage((s) => s.show?.demo !== undefined) && isOnStage;
  const duration = formatSpan(moment.to - moment.from);
  const refusal = videoRefusal();
  return (
    <div className="share-moment">
      <h3>{t`This moment`}</h3>
      <p>{t`Add a caption, and the link plays these ${duration} on the stage, in the current view.`}</p>
      <input
        aria-label={t`Caption`}
        placeholder={t`Watch node2: it requests votes`}
        maxLength={MAX_CAPTION}
        value={moment.caption}
        onChange={(event) => onCaption(event.target.value)}
      />
      <div className="share-actions">
        <button type="button" disabled={!!refusal} onClick={() => void saveVideo(moment)}>
          <Clapperboard size={14} aria-hidden /> {t`Export video`}
        </button>
        {isDemo && (
          <button type="button" disabled={!!refusal} onClick={() => void saveDemoVideo()}>
            <Clapperboard size={14} aria-hidden /> {t`Export the whole demo`}
          </button>
        )}
        {isOnStage && (
          <button type="button" onClick={() => void saveImage()}>
            <Image size={14} aria-hidden /> {t`Export image`}
          </button>
        )}
      </div>
      {refusal && <p className="share-note">{refusal}</p>}
    </div>
  );
}

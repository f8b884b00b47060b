/** The Share panel: exports the run as a link, a file or a video. */
import { Clapperboard, Copy, Download, Image } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import type { RunPart } from '../../host/index.ts';
import { formatNumber, t, translated } from '../../i18n/index.ts';
import { Dialog } from '../kit/controls/Dialog.tsx';
import { labToSave } from '../guide/setup/lab-loading.ts';
import { labToShare } from '../lab-state/saved-lab.ts';
import { saveDemoVideo, saveImage, saveVideo } from '../demos/video/record-video.ts';
import { presentMoment } from '../demos/stage/present-moment.ts';
import { useStage } from '../lab-state/stage-store.ts';
import { videoRefusal } from '../demos/video/video-frames.ts';
import { syncState } from '../state/cluster-waits.ts';
import { setShare, usePage } from '../state/page-store.ts';
import { inputsSoFar, seeksFinished } from '../state/seek.ts';
import { formatClock, formatSpan } from '../state/virtual-time.ts';
import { copyText } from '../kit/clipboard.ts';
import { download } from '../kit/download.ts';
import { MAX_CAPTION, type SharedMoment } from '../state/run/moment.ts';
import { maskInputs } from '../state/run/mask-run.ts';
import { additionsIn } from '../state/run/private-additions.ts';
import type { Wrapping } from '../state/run/run-jobs.ts';
import { fileOfRun, linkOfRun } from '../state/run/large-runs.ts';
import { IncludedFiles } from './IncludedFiles.tsx';
import { MaskChoice } from './MaskChoice.tsx';
import { PrivateAdditions } from './PrivateAdditions.tsx';
import './share.css';

/** The lowest message limit among common chat apps. Browsers accept far longer URLs. */
const LONG_ADDRESS = 2000;

/** The run, the time at which it opens, and its latest moment, all read after any rewind has finished. */
async function takeSnapshot() {
  await seeksFinished();
  // The page's clock lags behind a rewind.
  await syncState();
  const moment = presentMoment();
  // A moment on the stage may still be playing, and its link needs all of it.
  const inputs = await inputsSoFar(usePage.getState().stageOpen ? moment.to : 0);
  return { ...inputs, moment, additions: additionsIn(inputs.run) };
}

type Snapshot = Awaited<ReturnType<typeof takeSnapshot>>;
type Run = RunPart['run'];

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
  isMasked: boolean,
  onError: (message: string) => void,
) {
  const [made, setMade] = useState<{ run: Run; isMasked: boolean; contents?: string }>();
  useEffect(() => {
    if (!snapshot) return;
    maskInputs(snapshot.run, isMasked ? 'values' : 'nothing').then(
      (masked) => setMade({ ...masked, isMasked }),
      (error: Error) => onError(error.message),
    );
  }, [snapshot, isMasked, onError]);
  return { run: made?.isMasked === isMasked ? made.run : undefined, contents: made?.contents };
}

/** The link to `run`. After a change of the caption, it is the previous link until `isCurrent` is set. */
function useLink(run: Run | undefined, wrapping: Wrapping, onError: (message: string) => void) {
  const [made, setMade] = useState<{ run: Run; wrapping: Wrapping; address: string }>();
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    if (run)
      linkOfRun(run, wrapping, signal).then(
        (address) => signal.aborted || setMade({ run, wrapping, address }),
        (error: Error) => signal.aborted || onError(error.message),
      );
    return () => stop.abort();
  }, [run, wrapping, onError]);
  const link = made?.run === run ? made : undefined;
  return { address: link?.address, isCurrent: link?.wrapping === wrapping };
}

export function Share() {
  const [lab] = useState(() => labToShare(labToSave()));
  const [refusal, setRefusal] = useState('');
  const [isMasked, setMasked] = useState(true);
  const snapshot = useSnapshot(setRefusal);
  const { run, contents } = useRun(snapshot, isMasked, setRefusal);
  const [firstMoment] = useState(presentMoment);
  const [caption, setCaption] = useState(firstMoment.caption);
  const moment = useMemo(
    () => ({ ...(snapshot?.moment ?? firstMoment), caption }),
    [snapshot, firstMoment, caption],
  );
  const wrapping = useMemo(
    () => wrappingOf(snapshot?.lines ?? [], lab, moment),
    [snapshot, lab, moment],
  );
  const { address, isCurrent } = useLink(run, wrapping, setRefusal);
  const [isSaving, setSaving] = useState(false);
  const [told, setTold] = useState('');
  const at = snapshot ? formatClock(snapshot.run.until).slice(0, 8) : '…';
  const copy = async () => {
    const isCopied = await copyText(address!);
    setTold(isCopied ? t`Copied.` : t`The browser blocked copying. Copy the link from the field.`);
  };
  const save = () => {
    setSaving(true);
    fileOfRun(run!, wrapping)
      .then((file) => download(`drydock-${at.replaceAll(':', '-')}.txt`, file))
      .catch((error: Error) => setRefusal(error.message))
      .finally(() => setSaving(false));
  };
  return (
    <Dialog title={t`Share this run`} className="bar-panel share" onClose={() => setShare(false)}>
      <p>
        {t`The link contains the whole run: its seed and everything you typed, up to ${at}. Anyone who opens it gets the same cluster, and can rewind it or continue from here.`}
        {lab !== null && (
          <> {t`The link also opens this lab at your step, with your checks and answers.`}</>
        )}
      </p>
      {snapshot && <PrivateAdditions names={snapshot.additions} />}
      {snapshot && <IncludedFiles files={snapshot.files} />}
      {contents && <MaskChoice isMasked={isMasked} onChange={setMasked} contents={contents} />}
      {refusal === '' ? <LinkField address={address} /> : <p role="alert">{translated(refusal)}</p>}
      <div className="share-actions">
        <button
          type="button"
          className="share-main"
          disabled={!address || !isCurrent}
          onClick={() => void copy()}
        >
          <Copy size={14} aria-hidden /> {t`Copy the link`}
        </button>
        <button type="button" disabled={!run || refusal !== '' || isSaving} onClick={save}>
          <Download size={14} aria-hidden /> {t`Save as a file`}
        </button>
        <span role="status">{told}</span>
      </div>
      <Moment moment={moment} onCaption={setCaption} />
    </Dialog>
  );
}

function LinkField({ address }: { readonly address: string | undefined }) {
  if (address === '')
    return (
      <p>{t`This run is too large for a link. Save it as a file. To open the file, drop it onto the page.`}</p>
    );
  return (
    <>
      <input
        readOnly
        aria-label={t`Link to this run`}
        value={address ?? ''}
        onFocus={(event) => event.target.select()}
      />
      {address && address.length > LONG_ADDRESS && (
        <p className="share-note">{t`The link has ${formatNumber(address.length)} characters, and some chat apps truncate long links. A file is safer.`}</p>
      )}
    </>
  );
}

/** Without a caption the link holds only the run, and opens the normal page instead of the stage. */
function wrappingOf(lines: Snapshot['lines'], lab: unknown, moment: SharedMoment): Wrapping {
  const page = new URL(location.href);
  page.searchParams.delete('stage');
  page.searchParams.delete('beat');
  // Whoever opens the link reads it in their own language.
  page.searchParams.delete('lang');
  return { page: page.href, lines, lab, moment: moment.caption.trim() === '' ? undefined : moment };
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
      <p>{t`Add a caption, and the link plays this moment (${duration}) on the stage, in the current view.`}</p>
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
          <button type="button" onClick={() => void saveImage(moment.caption)}>
            <Image size={14} aria-hidden /> {t`Export image`}
          </button>
        )}
      </div>
      {refusal && <p className="share-note">{refusal}</p>}
    </div>
  );
}

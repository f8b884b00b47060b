/** The adviser: one message and one main action at a time. Notices wait behind a count. */
import { X } from 'lucide-react';
import { useEffect, useState, useSyncExternalStore, type ReactNode } from 'react';
import { noticeKind } from '../../../api/index.ts';
import { t } from '../../../i18n/index.ts';
import { blameOf, troubleOf } from '../../../labs/guide/index.ts';
import { lazyPart } from '../../errors/lazy-part.tsx';
import { useTurn } from '../../kit/Note.tsx';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { observeSize } from '../../kit/use-size.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { useWhy } from '../../lab-state/why-store.ts';
import { currentMode } from '../../state/cluster.ts';
import { followLines, linesTyped } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useIsEditing } from '../../terminal/editor/EditorPlace.tsx';
import { dismissOffer, usePreview } from '../../terminal/editor/preview-store.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';
import { useClearance } from '../../terminal/use-clearance.ts';
import { useGuide } from '../checks/guide-store.ts';
import { scrollWithin } from '../steps/scroll-within.ts';
import { dismissVerdict, useExplainedVerdict } from '../verdicts/verdict-store.ts';
import { dismissAdvice, labSituation, useAdvice } from './advice-store.ts';
import './adviser.css';
import { BuiltInNotice, Notice } from './Notice.tsx';
import { dismissNotices, isFromLastCommand, noticeKey, useNotices } from './notice-store.ts';
import { useCallout } from './use-callout.ts';

const Diagnosis = lazyPart(() => import('./Diagnosis.tsx').then((m) => m.Diagnosis));
const BuildOffer = lazyPart(() => import('./BuildOffer.tsx').then((m) => m.BuildOffer));
const Difference = lazyPart(() => import('./Difference.tsx').then((m) => m.Difference));
const Trouble = lazyPart(() => import('./Trouble.tsx').then((m) => m.Trouble));
const VerdictCard = lazyPart(() =>
  import('../verdicts/VerdictCard.tsx').then((m) => m.VerdictCard),
);

interface Message {
  readonly key: string;
  readonly kind: 'trouble' | 'difference' | 'advice' | 'notice' | 'verdict';
  readonly label: string;
  readonly body: ReactNode;
  /** The objects in the picture that it may stand beside, best first. */
  readonly objects?: readonly string[];
  readonly dismiss?: { readonly label: string; readonly run: () => void };
}

/** Trouble concerns the whole step, so only a blocked terminal comes before it. */
function useDiagnosis(): Message | undefined {
  const spoken = useAdvice((s) => (s.spoken?.key === s.dismissed ? undefined : s.spoken));
  const isGuided = usePage((s) => s.guide === 'lab');
  const isAtWork = useLab(
    (s) => s.isStarted && s.progress.step === s.reached && !s.progress.finished && !isBusy(s),
  );
  const isSolved = useLab(({ progress }) => progress.results.every(({ done }) => done));
  const isInLab = useLab((s) => s.isStarted) && isGuided;
  const guide = useGuide();
  const maySpeak = isGuided && isAtWork && !spoken?.isUrgent;
  const trouble = troubleOf(guide);
  // If the step's own command has just gone wrong, its cause says more than the trouble that followed.
  const isOwn =
    trouble &&
    'aspect' in trouble &&
    (trouble.version?.line ?? -1) >= 0 &&
    !blameOf(guide, trouble)?.did;
  if (maySpeak && trouble && !(isOwn && spoken?.advice.kind === 'finding'))
    return { key: 'trouble', kind: 'trouble', label: t`Problem with this step`, body: <Trouble /> };
  // While a goal is unmet, a cause with its fix says more than a list of settings.
  const isCurable = !isSolved && spoken?.fix !== undefined;
  // A typo is newer than the difference, and says nothing about it.
  const isTypo = spoken?.advice.kind === 'tip' && !spoken.advice.remark.needsFix;
  if (maySpeak && guide.consequence && !isTypo && !isCurable) {
    const diagnosis = spoken && <Diagnosis spoken={spoken} isBrief />;
    const body = <Difference>{diagnosis}</Difference>;
    return { key: 'difference', kind: 'difference', label: t`Difference from the lab`, body };
  }
  return (
    spoken && {
      key: spoken.key,
      kind: 'advice',
      label: t`Tip`,
      body: <Diagnosis spoken={spoken} isBrief={isInLab} offersUndo={isInLab} />,
      objects: isInLab ? spoken.objects : [],
      dismiss: { label: t`Dismiss the tip`, run: () => dismissAdvice(spoken) },
    }
  );
}

function useOffers(): Message[] {
  const offer = usePreview((s) => (s.help === 'offers' ? s.offer : undefined));
  if (!offer) return [];
  const dismiss = { label: t`Dismiss the tip`, run: () => dismissOffer(offer) };
  return [
    { key: 'offer', kind: 'advice', label: t`Tip`, body: <BuildOffer offer={offer} />, dismiss },
  ];
}

function useMessages(): Message[] {
  const diagnosis = useDiagnosis();
  const offers = useOffers();
  const notices = useNotices();
  const hasFix = useAdvice(
    ({ spoken }) => spoken?.advice.kind === 'tip' || typeof spoken?.fix === 'object',
  );
  // A lab offers one way out at a time, so a placeholder waits until the fix is dismissed.
  const isFixFirst = hasFix && diagnosis?.kind === 'advice' && labSituation();
  const due = notices.filter((notice) => !isFixFirst || noticeKind(notice) !== 'offer');
  const isReal = due.length > 0 && currentMode() === 'real';
  const messages = due.map((notice): Message => ({
    key: noticeKey(notice),
    kind: 'notice',
    label: isReal ? t`Built-in image` : t`Simulation notice`,
    body: isReal ? <BuiltInNotice notice={notice} /> : <Notice notice={notice} />,
    dismiss: { label: t`Dismiss notices`, run: () => dismissNotices() },
  }));
  if (!diagnosis) return [...offers, ...messages];
  // In free play, a limit of the simulator may be the very reason for the failure.
  const isCause = notices[0] && isFromLastCommand(notices[0]) && !hasFix && !labSituation();
  return isCause ? [...messages, diagnosis, ...offers] : [diagnosis, ...offers, ...messages];
}

/**
 * A lesson's verdict waits behind other messages, unless it was asked for, or has the same cause as the advice.
 */
function useWithVerdict(messages: Message[]): Message[] {
  const played = useExplainedVerdict();
  const spoken = useAdvice((s) => s.spoken);
  const isGuided = usePage((s) => s.guide === 'lab');
  if (!played || !isGuided) return messages;
  const { command, verdict, isChosen } = played;
  const cause = verdict.kind === 'fails' && verdict.reason?.kind === 'fact' && verdict.reason.fact;
  const links = spoken?.advice.kind === 'finding' ? spoken.advice.chain.links : [];
  const same = cause && links.some(({ fact }) => fact.kind === cause.kind) ? spoken : undefined;
  const run = () => {
    dismissVerdict(command);
    if (same) dismissAdvice(same);
  };
  const own: Message = {
    key: `verdict ${command.text}`,
    kind: 'verdict',
    label: t`About this lesson`,
    body: <VerdictCard verdict={verdict} />,
    dismiss: { label: t`Dismiss the tip`, run },
  };
  const others = messages.filter(({ key }) => key !== same?.key);
  return isChosen || same ? [own, ...others] : [...others, own];
}

/** In the guide's column, a new or longer message may be below the fold. */
function useInView(message: HTMLElement | null, key: string | undefined): void {
  useEffect(() => {
    const pane = message?.closest('.guide-body');
    return message && pane ? observeSize(message, () => scrollWithin(message, pane)) : undefined;
  }, [message, key]);
}

/** Whether the user has entered a command since the message appeared, and is now reading its output. */
function useIsPassed(messages: readonly Message[], shown: Message | undefined): boolean {
  const typed = useSyncExternalStore(followLines, linesTyped);
  const [since, setSince] = useState<ReadonlyMap<string, number>>(new Map());
  const current = new Map(messages.map(({ key }) => [key, since.get(key) ?? typed]));
  if (current.size !== since.size || messages.some(({ key }) => !since.has(key))) setSince(current);
  return shown !== undefined && typed > current.get(shown.key)!;
}

function useIsPictureCovered(): boolean {
  const isPhone = useIsPhone();
  // A message beside an object would be wider than the pane.
  const isEditing = useIsEditing();
  return usePage(
    (s) =>
      isEditing ||
      s.web !== undefined ||
      s.selection !== undefined ||
      s.isTerminalLarge ||
      s.workshopOpen ||
      s.brokenRunOpen ||
      (isPhone && s.card === 'terminal'),
  );
}

/** `isFloating`: it lies over the terminal, and takes turns with the page's other notes. */
export function Adviser({ isFloating = false }: { readonly isFloating?: boolean }) {
  const messages = useWithVerdict(useMessages());
  const isExplaining = useWhy((s) => s.question !== undefined);
  const isTrying = useAdvice((s) => s.spoken?.fix === 'trying');
  const [paging, setPaging] = useState({ keys: '', at: 0 });
  const keys = messages.map(({ key }) => key).join();
  const count = messages.length;
  const at = paging.keys === keys ? paging.at : 0;
  const hasTurn = useTurn(isFloating && count > 0 && !isExplaining ? messages[0]!.key : undefined);
  const shown = hasTurn || !isFloating || isExplaining ? messages[at] : undefined;
  const isPassed = useIsPassed(messages, shown);
  const isCovered = useIsPictureCovered();
  const { message, setMessage, setPointer, place } = useCallout(
    (!isCovered && shown?.objects) || [],
  );
  useInView(place || shown?.kind === 'verdict' ? null : message, shown?.key);
  useClearance(isFloating && !place && !isPassed ? message?.parentElement : null);
  // Screen readers announce changes only in a live region that already exists.
  return (
    <div className="adviser-place" aria-live="polite" data-covered={isExplaining}>
      {shown && (
        <section
          className="adviser"
          role="note"
          aria-label={shown.label}
          aria-busy={isTrying}
          data-kind={shown.kind}
          data-passed={isPassed}
          data-side={place?.side}
          style={place?.style}
          ref={setMessage}
          tabIndex={0}
        >
          {place && <i className="adviser-pointer" ref={setPointer} style={place.pointer} />}
          {shown.dismiss && (
            <button
              type="button"
              className="adviser-close"
              aria-label={shown.dismiss.label}
              onClick={() => {
                shown.dismiss!.run();
                frontTerminal().terminal.focus();
              }}
            >
              <X size={14} aria-hidden />
            </button>
          )}
          <div key={shown.key} className="adviser-message">
            {shown.body}
          </div>
          {count > 1 && (
            <button
              type="button"
              className="adviser-next"
              onClick={() => setPaging({ keys, at: (at + 1) % count })}
            >{t`Next (${at + 1}/${count})`}</button>
          )}
        </section>
      )}
    </div>
  );
}

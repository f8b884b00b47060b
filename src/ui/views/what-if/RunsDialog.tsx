/** The what-if that shows the learner's run beside the lab's. */
import { X } from 'lucide-react';
import { useCallback } from 'react';
import { FRAME_US } from '../../../host/index.ts';
import { t, translated } from '../../../i18n/index.ts';
import { damageOf } from '../../../labs/texts.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { Fork } from '../../../model/index.ts';
import { Dialog } from '../../kit/controls/Dialog.tsx';
import { playRuns, secondsToSettle, type Runs } from './play-runs.ts';
import { PlaybackControls } from './PlaybackControls.tsx';
import { isShortOfCpu } from '../../../model/scene/fork.ts';
import { reasonOf } from './reason.ts';
import { Side } from './Side.tsx';
import type { Source } from './sources.ts';
import { useForks, type Play } from './use-forks.ts';
import { usePlayback } from './use-playback.ts';
import './what-if.css';

interface Props {
  readonly source: Source;
  readonly runs: Runs;
  readonly close: () => void;
}

/** The length isn't known until both sides have settled. */
const ASSUMED_FRAMES = (30 * SECOND_US) / FRAME_US;

export function RunsDialog({ source, runs, close }: Props) {
  const play = useCallback<Play>((host, watch) => playRuns(host, runs, watch), [runs]);
  const { forks, isComplete = false, error } = useForks(source, play);
  const length = forks?.[0]!.frames.length ?? 0;
  const last = isComplete ? length - 1 : Math.max(length, ASSUMED_FRAMES);
  const playback = usePlayback(last, forks);
  const { frame, shown } = playback;
  const isOver = isComplete && frame === last;
  const title = t`Compare both runs`;
  const names = [t`Your run`, t`The lab’s run`];
  return (
    <Dialog title={title} className="what-if" isModal isBare onClose={close}>
      <header>
        <h1>{title}</h1>
        <button type="button" aria-label={t`Close`} title={t`Close`} onClick={close}>
          <X aria-hidden />
        </button>
      </header>
      <div className="what-if-sides" data-started={shown !== undefined}>
        {error ? (
          <p role="alert">{translated(error.message)}</p>
        ) : (
          names.map((name, i) => (
            <Side
              key={i}
              fork={shown?.[i]}
              hasLoad={isShortOfCpu(shown)}
              title={name}
              label={i === 0 ? runs.ownLabel : runs.labLabel}
              frame={frame}
              last={last}
              speed={playback.speed}
              from={0}
              progress={undefined}
            >
              {shown && <Commands fork={shown[i]!} now={frame * FRAME_US} isOver={isOver} />}
            </Side>
          ))
        )}
      </div>
      <div className="what-if-caption">
        <p className="what-if-result" aria-live="polite">
          {shown && !isComplete && <span>{t`Simulating…`}</span>}
          {isOver && outcomeOf(forks!)}
        </p>
        <p className="what-if-reason" aria-live="polite">
          {isOver && forks && outcomeOf(forks) !== '' && reasonOf(forks, names)}
        </p>
      </div>
      <footer>
        <PlaybackControls playback={playback} last={last} />
      </footer>
    </Dialog>
  );
}

/** Without requests, equal numbers say nothing about the two runs. */
function outcomeOf(forks: readonly Fork[]): string {
  const own = damageOf(forks[0]!);
  const lab = damageOf(forks[1]!);
  if (own.value === lab.value && !forks[0]!.frames.at(-1)!.requests) return '';
  if (own.unit !== lab.unit) return '';
  return t`${translated(own.unit)}: ${own.value} in your run, ${lab.value} in the lab’s.`;
}

interface CommandsProps {
  readonly fork: Fork;
  readonly now: number;
  readonly isOver: boolean;
}

/** A side's latest command and the start of its output. A failed one stays, because it explains the rest. */
function Commands({ fork, now, isOver }: CommandsProps) {
  const hasFailed = ({ end }: Fork['commands'][number]) => end?.isOk === false && end.at <= now;
  const failed = fork.commands.find(hasFailed);
  const command = failed ?? fork.commands.findLast(({ at }, i) => i === 0 || at <= now);
  if (!command) return null;
  const { node, text, output, end } = command;
  const hasEnded = end !== undefined && end.at <= now;
  const line = `${node}$ ${text}`;
  return (
    <div className="what-if-command">
      <code title={line}>{line}</code>
      <pre>
        {hasEnded &&
          output
            .trim()
            .split(/[\r\n]+/, 2)
            .join('\n')}
      </pre>
      <b data-ok={failed && false}>
        {failed ? t`Command failed` : isOver && settledText(fork, hasEnded)}
      </b>
    </div>
  );
}

function settledText(fork: Fork, hasEnded: boolean): string {
  const exact = secondsToSettle(fork);
  if (exact === undefined) return hasEnded ? t`Still changing` : t`Command still running`;
  const seconds = Math.ceil(exact);
  return t`Done after ${seconds}s`;
}

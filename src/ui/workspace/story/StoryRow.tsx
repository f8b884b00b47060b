/** The story of one command, as a row of beats. A click on a beat shows its moment. */
import { Check, X } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Beat } from '../../../model/index.ts';
import { statementText, timeText, withoutReason } from '../../../model/story/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { fitText, textEms, unbreakable } from '../../kit/measure-text.ts';
import { observeSize } from '../../kit/use-size.ts';
import { useHelp } from '../../lab-state/allowed-help.ts';
import { useAstray } from '../../lab-state/astray-store.ts';
import { isLabFault } from '../../lab-state/lab-faults.ts';
import { isBusy, useLab } from '../../lab-state/lab-store.ts';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import type { CommandRecord } from '../../state/command-store.ts';
import { select } from '../../state/page-store.ts';
import { seekTo, seekToPresent, usePastTime, useSeek, type Present } from '../../state/seek.ts';
import { percentOf, type TimeRange } from '../../state/time-range.ts';
import { useBeats } from '../../state/use-beats.ts';
import { shortLine } from '../../state/words.ts';
import { useFocus } from '../../views/focus/use-focus.ts';
import { WhyButton } from '../../views/why/WhyButton.tsx';
import './story.css';
import { PastNote } from '../timeline/PastNote.tsx';

const FOLDED_EM = 2;
const GAP_EM = 1;

interface Props {
  readonly command: CommandRecord;
  /** The timeline's range, on which each beat gets a dot. */
  readonly range?: TimeRange | undefined;
  /** The state before a rewind, whose story stays. */
  readonly present: Present | undefined;
}

export function StoryRow({ command, range, present }: Props) {
  // A command can succeed and still be a slip in the lab's step.
  const isAstray = useAstray((id) => id === command.id);
  const hasReasons = useHelp('reasons');
  const told = useBeats(command, present);
  const beats = (hasReasons ? told : told.map(withoutReason)).map((beat): Beat =>
    isAstray && beat.tone === 'good' ? { ...beat, tone: 'plain' } : beat,
  );
  const pastTime = usePastTime();
  const now = present && pastTime;
  const [chosen, setChosen] = useChoice();
  useFocus(beats[chosen ?? -1]?.objects);
  const leave = () => {
    setChosen(undefined);
    if (useSeek.getState().underway || pastTime !== undefined) void seekToPresent();
  };
  const choose = (index: number) => {
    const { at, isOutcome } = beats[index]!;
    if (index === chosen || (present && isOutcome)) return leave();
    if (!isOutcome && at !== undefined && host().can.rewind && !isBusy()) void seekTo(at);
    setChosen(index);
  };
  return (
    <section
      className="story"
      aria-label={t`What happened`}
      onKeyDown={(event) => (event.key === 'Escape' ? leave() : moveFocus(event, 'a, .story-beat'))}
    >
      {/* Without a timeline, as on the stage, nothing else offers the way back. */}
      {!range && present ? (
        <div className="story-source">
          <PastNote />
        </div>
      ) : (
        <Source command={command} />
      )}
      {range && (
        <div className="story-dots" aria-hidden>
          {beats.map(
            ({ at, tone }, i) =>
              at !== undefined && (
                <i key={i} data-tone={tone} style={{ left: percentOf(range, at) }} />
              ),
          )}
        </div>
      )}
      <Beats beats={beats} start={command.at} chosen={chosen} now={now} choose={choose} />
    </section>
  );
}

/** The index of the beat that the user chose. It lasts until the time moves on from that moment. */
function useChoice() {
  const [chosen, setChosen] = useState<number>();
  useEffect(() => {
    const stops = [
      useSeek.subscribe((s, before) => s.target === before.target || setChosen(undefined)),
      useCluster.subscribe(({ clock }, before) => {
        if (before.clock.paused && !clock.paused) setChosen(undefined);
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  return [chosen, setChosen] as const;
}

interface BeatsProps {
  readonly beats: readonly Beat[];
  readonly start: number;
  readonly chosen: number | undefined;
  /** After a rewind, the time that the page shows. */
  readonly now: number | undefined;
  readonly choose: (index: number) => void;
}

/** The least width in em at which a beat's words fit. */
function widthOf(beat: Beat, start: number, maxLines: number): number {
  const time = textEms(timeText(beat, start)) + 1.8;
  const words = [time, ...unbreakable(statementText(beat)).map((word) => textEms(word))];
  const fits = (width: number) => {
    let lines = 1;
    let used = 0;
    for (const word of words)
      [lines, used] = used + word > width ? [lines + 1, word] : [lines, used + word];
    return lines <= maxLines;
  };
  let width = Math.max(...words);
  while (!fits(width)) width += 0.5;
  return width + (beat.why ? 6 : 1);
}

function Beats({ beats, start, chosen, now, choose }: BeatsProps) {
  const [list, room, lines] = useRoom<HTMLOListElement>();
  const widths = beats.map((beat) => widthOf(beat, start, lines));
  const open = chosen ?? beats.length - 1;
  const folded = foldedOf(widths, open, room);
  return (
    <ol ref={list} className="story-beats">
      {beats.map((beat, i) => {
        const text = statementText(beat);
        const className = folded[i] ? 'visually-hidden' : undefined;
        return (
          <li
            key={i}
            data-tone={beat.tone}
            data-outcome={beat.isOutcome}
            data-later={now !== undefined && (beat.at ?? Infinity) > now}
            data-folded={folded[i]}
            style={
              folded[i]
                ? { flex: `0 0 ${FOLDED_EM}em` }
                : { flex: `${widths[i]} 1 ${widths[i]}em`, maxWidth: `${3 * widths[i]!}em` }
            }
          >
            <button
              type="button"
              className="story-beat"
              aria-pressed={i === chosen}
              tabIndex={i === open ? 0 : -1}
              title={text}
              onClick={() => choose(i)}
            >
              <span className={className}>
                <small>
                  {beat.tone === 'broken' && <X aria-hidden />}
                  {beat.tone === 'good' && <Check aria-hidden />}
                  {timeText(beat, start)}
                </small>{' '}
                {text}
              </span>
            </button>
            {beat.why && now === undefined && !folded[i] && <WhyButton subject={beat.why} />}
          </li>
        );
      })}
    </ol>
  );
}

function Source({ command: { id, text, node, did, by } }: Pick<Props, 'command'>) {
  const isLabs = useLab(({ lab }) => isLabFault(lab, { did, text }));
  const [ref, room] = useRoom<HTMLDivElement>();
  const origin =
    by !== undefined
      ? t`by the demo`
      : isLabs
        ? t`by the lab`
        : did === 'type'
          ? t`on ${node}`
          : '';
  const line = fitText(shortLine(text), room - textEms(origin) - 1, (part) =>
    textEms(part, 'code'),
  );
  return (
    <div ref={ref} className="story-source">
      <a
        href="#cause"
        tabIndex={-1}
        title={t`Show all effects of ${text}`}
        onClick={(event) => {
          event.preventDefault();
          select({ kind: 'cause', id });
        }}
      >
        <code>{line}</code>
      </a>
      <span>{origin}</span>
    </div>
  );
}

/** Without room for all sentences, as on a phone, the earliest beats fold into dots. */
function foldedOf(widths: readonly number[], open: number, room: number): boolean[] {
  let excess = widths.reduce((sum, width) => sum + width + GAP_EM, -room - GAP_EM);
  return widths.map((width, i) => {
    if (excess <= 0 || i === open) return false;
    excess -= width - FOLDED_EM;
    return true;
  });
}

/** A ref, its element's width in em, and the lines that the style gives a beat. */
function useRoom<T extends Element>() {
  const ref = useRef<T>(null);
  const [room, setRoom] = useState(Infinity);
  const [lines, setLines] = useState(3);
  useEffect(() => {
    const element = ref.current!;
    return observeSize(element, ({ width }) => {
      const style = getComputedStyle(element);
      setRoom(width / parseFloat(style.fontSize));
      setLines(Number(style.getPropertyValue('--story-lines')) || 3);
    });
  }, []);
  return [ref, room, lines] as const;
}

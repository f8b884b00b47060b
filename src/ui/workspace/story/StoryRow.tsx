/** The story of one command as a row of beats, on the stage and in embeds. A click on a beat shows its moment. */
import { t } from '../../../i18n/index.ts';
import type { Beat } from '../../../model/index.ts';
import { statementText, timeText } from '../../../model/story/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { textEms, unbreakable } from '../../kit/measure-text.ts';
import { percentOf } from '../../state/time-range.ts';
import { WhyButton } from '../../views/why/WhyButton.tsx';
import { PastNote } from '../timeline/PastNote.tsx';
import { BeatTime } from './BeatTime.tsx';
import { Source } from './Source.tsx';
import './story.css';
import { useRoom } from './use-room.ts';
import { useStory, type StoryProps } from './use-story.ts';

const FOLDED_EM = 2;
const GAP_EM = 1;

export function StoryRow(props: StoryProps) {
  const { command, range, present } = props;
  const { beats, chosen, now, choose, leave } = useStory(props);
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
                <BeatTime beat={beat} start={start} /> {text}
              </span>
            </button>
            {beat.why && now === undefined && !folded[i] && <WhyButton subject={beat.why} />}
          </li>
        );
      })}
    </ol>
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

/** The story of one command in the timeline: a mark for each event, one sentence, and the list of them all. */
import { useState } from 'react';
import { t } from '../../../i18n/index.ts';
import type { Beat } from '../../../model/index.ts';
import { statementText, timeText } from '../../../model/story/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { openStory, usePage } from '../../state/page-store.ts';
import type { TimeRange } from '../../state/time-range.ts';
import { WhyButton } from '../../views/why/WhyButton.tsx';
import { BeatTime } from './BeatTime.tsx';
import { currentBeat, marksOf } from './line.ts';
import { Source } from './Source.tsx';
import './story.css';
import './story-line.css';
import { useStory, type StoryProps } from './use-story.ts';

type Story = ReturnType<typeof useStory> & { readonly start: number };

const isLater = ({ at = Infinity }: Beat, now: number | undefined) => now !== undefined && at > now;

export function StoryLine(props: StoryProps) {
  const story = { ...useStory(props), start: props.command.at };
  const { beats, chosen, now, start } = story;
  const [pointed, point] = useState<number>();
  const isOpen = usePage((s) => s.isStoryOpen);
  const picked = beats[pointed ?? chosen ?? -1];
  const beat = picked ?? currentBeat(beats, now);
  return (
    <section
      className="story"
      aria-label={t`What happened`}
      onKeyDown={({ key }) => key === 'Escape' && story.leave()}
    >
      {props.range && <Marks {...story} range={props.range} point={point} />}
      {beat && (
        <p className="story-sentence" data-tone={beat.tone}>
          <span>
            {(picked || beat.tone === 'broken') && <BeatTime beat={beat} start={start} />}{' '}
            {statementText(beat)}
          </span>
          {beat.why && now === undefined && !isOpen && <WhyButton subject={beat.why} />}
        </p>
      )}
      <button
        type="button"
        className="story-toggle"
        aria-expanded={isOpen}
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => openStory(!isOpen)}
      >{t`Story`}</button>
      <div className="story-list" hidden={!isOpen} data-scrolls>
        <div>
          <Source command={props.command} />
          <List {...story} hasWhy={isOpen && now === undefined} />
        </div>
      </div>
    </section>
  );
}

interface MarksProps extends Story {
  readonly range: TimeRange;
  readonly point: (index: number | undefined) => void;
}

function Marks({ beats, chosen, now, start, range, choose, point }: MarksProps) {
  const marks = marksOf(beats, range);
  const tabStop = marks.find(({ index }) => index === chosen) ?? marks.at(-1);
  return (
    <div className="story-marks" onKeyDown={(event) => moveFocus(event)}>
      {marks.map((mark) => {
        const { beat, index, left } = mark;
        return (
          <button
            key={index}
            type="button"
            style={{ left }}
            data-tone={beat.tone}
            data-later={isLater(beat, now)}
            aria-label={`${timeText(beat, start)} ${statementText(beat)}`}
            aria-pressed={index === chosen}
            tabIndex={mark === tabStop ? 0 : -1}
            onPointerEnter={() => point(index)}
            onPointerLeave={() => point(undefined)}
            // A click leaves the focus on the mark, whose sentence mustn't outlast the rewind.
            onFocus={({ target }) => target.matches(':focus-visible') && point(index)}
            onBlur={() => point(undefined)}
            onClick={() => choose(index)}
          />
        );
      })}
    </div>
  );
}

function List({ beats, chosen, now, start, choose, hasWhy }: Story & { readonly hasWhy: boolean }) {
  return (
    <ol onKeyDown={(event) => moveFocus(event, '.story-entry', 'vertical')}>
      {beats.map((beat, i) => (
        <li
          key={i}
          data-tone={beat.tone}
          data-outcome={beat.isOutcome}
          data-later={isLater(beat, now)}
        >
          <button
            type="button"
            className="story-entry"
            aria-pressed={i === chosen}
            tabIndex={i === (chosen ?? beats.length - 1) ? 0 : -1}
            onClick={() => choose(i)}
          >
            <BeatTime beat={beat} start={start} /> <span>{statementText(beat)}</span>
          </button>
          {beat.why && hasWhy && <WhyButton subject={beat.why} />}
        </li>
      ))}
    </ol>
  );
}

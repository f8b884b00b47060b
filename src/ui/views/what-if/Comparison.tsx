/** Both sides of a what-if under one clock, with the parameter to drag. */
import { demoOrLabText } from '../../../labs/index.ts';
import { Dices } from 'lucide-react';
import { useCallback, useMemo, useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { FRAME_US } from '../../../host/index.ts';
import { playBoth, timelineOf, type WhatIf } from '../../../labs/texts.ts';
import { Outcome } from './Outcome.tsx';
import { PlaybackControls } from './PlaybackControls.tsx';
import { isShortOfCpu } from '../../../model/scene/fork.ts';
import { Side } from './Side.tsx';
import type { Source } from './sources.ts';
import { SEEDS, Spread } from './Spread.tsx';
import { useForks, type Play } from './use-forks.ts';
import { usePlayback } from './use-playback.ts';
import { shownText } from './words.ts';

interface Props {
  readonly source: Source;
  readonly whatIf: WhatIf;
  readonly fault: string | undefined;
  /** The parameter's value. */
  readonly value: number;
  readonly setValue: (value: number) => void;
}

export function Comparison({ source, whatIf, fault, value, setValue }: Props) {
  const [hasSpread, setSpread] = useState(false);
  const play = useCallback<Play>(
    (host, watch) => playBoth(host, whatIf, value, watch),
    [whatIf, value],
  );
  const { forks, progress, isComplete = false, error } = useForks(source, play);
  const timeline = useMemo(() => timelineOf(whatIf, value), [whatIf, value]);
  const { from, to } = timeline;
  const last = Math.floor((to - from) / FRAME_US);
  const playback = usePlayback(last, forks);
  const { frame, shown } = playback;
  const titles = whatIf.titles.map((title) => shownText(whatIf, title, value));
  const { caption, why } = whatIf.words;
  return (
    <>
      <div className="what-if-sides" data-started={shown !== undefined}>
        {error ? (
          <p role="alert">{translated(error.message)}</p>
        ) : hasSpread && isComplete ? (
          <Spread key={value} source={source} whatIf={whatIf} value={value} titles={titles} />
        ) : (
          titles.map((title, i) => (
            <Side
              key={i}
              fork={shown?.[i]}
              hasLoad={isShortOfCpu(shown)}
              title={title}
              frame={frame}
              last={last}
              speed={playback.speed}
              from={from}
              progress={progress}
            />
          ))
        )}
      </div>
      <Outcome
        timeline={timeline}
        fault={fault}
        titles={titles}
        caption={caption && shownText(whatIf, caption, value)}
        why={why && shownText(whatIf, why, value)}
        forks={isComplete && frame === last && !hasSpread ? forks : undefined}
        isSimulating={shown !== undefined && !isComplete}
      />
      <footer>
        <PlaybackControls playback={playback} last={last} />
        <Parameter whatIf={whatIf} value={value} setValue={setValue} />
        {source.hasSeeds && (
          <button
            type="button"
            aria-pressed={hasSpread}
            title={t`Each run has different random timing`}
            onClick={() => setSpread(!hasSpread)}
          >
            <Dices aria-hidden /> {t`Repeat ${SEEDS} times`}
          </button>
        )}
      </footer>
    </>
  );
}

function Parameter({ whatIf, value, setValue }: Omit<Props, 'source' | 'fault'>) {
  const { parameter, words } = whatIf;
  if (!parameter) return null;
  const label = words.slider
    ? shownText(whatIf, words.slider, value)
    : parameterText(parameter.name);
  return (
    <label className="what-if-parameter">
      {label}: {value}
      <input
        aria-label={label}
        type="range"
        min={parameter.min}
        max={parameter.max}
        value={value}
        onChange={(event) => setValue(event.target.valueAsNumber)}
      />
    </label>
  );
}

/** The parameters of the changes that the page offers. A lab or demo translates its own. */
function parameterText(name: string): string {
  if (name === 'replicas') return t`Replicas`;
  return name === 'timeout' ? t`Timeout in seconds` : demoOrLabText(name);
}

/** Both sides of a what-if under one clock, with the parameter to drag. */
import { demoOrLabText } from '../../../labs';
import { Dices, Pause, Play } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { inContext, t, translated } from '../../../i18n';
import { SECOND_US } from '../../../lib/base';
import { FRAME_US } from '../../../host';
import { fillParameter, timelineOf, type WhatIf } from '../../../labs/texts';
import { Outcome } from './Outcome';
import { Side } from './Side';
import type { Source } from './sources';
import { Spread } from './Spread';
import { useForks } from './use-forks';

/** Playback takes at most this long. */
const PLAY_MS = 12_000;

interface Props {
  readonly source: Source;
  readonly whatIf: WhatIf;
  readonly fault: string | undefined;
  /** The parameter's value. */
  readonly value: number;
  readonly setValue: (value: number) => void;
}

export function Comparison({ source, whatIf, fault, value, setValue }: Props) {
  const { parameter } = whatIf;
  const [hasSpread, setSpread] = useState(false);
  const { forks, progress } = useForks(source, whatIf, value);
  const timeline = useMemo(() => timelineOf(whatIf, value), [whatIf, value]);
  const { from, to } = timeline;
  const last = Math.floor((to - from) / FRAME_US);
  const { frame, isPlaying, toggle, seek } = usePlayback(last, Array.isArray(forks));
  const titles = titlesOf(whatIf, value);
  return (
    <>
      <div className="what-if-sides">
        {forks instanceof Error ? (
          <p role="alert">{translated(forks.message)}</p>
        ) : hasSpread && forks ? (
          <Spread key={value} source={source} whatIf={whatIf} value={value} titles={titles} />
        ) : (
          titles.map((title, i) => (
            <Side
              key={i}
              fork={forks?.[i]}
              title={title}
              frame={frame}
              from={from}
              progress={progress}
            />
          ))
        )}
      </div>
      <Outcome
        timeline={timeline}
        fault={fault}
        forks={Array.isArray(forks) && frame === last && !hasSpread ? forks : undefined}
      />
      <footer>
        <button type="button" aria-label={isPlaying ? t`Pause` : t`Play`} onClick={toggle}>
          {isPlaying ? <Pause aria-hidden /> : <Play aria-hidden />}
        </button>
        <label>
          <span>{Math.floor((frame * FRAME_US) / SECOND_US)}s</span>
          <input
            type="range"
            aria-label={t`Time`}
            max={last}
            value={frame}
            onChange={(event) => seek(event.target.valueAsNumber)}
          />
        </label>
        {parameter && (
          <label className="what-if-parameter">
            {parameterText(parameter.name)}: {value}
            <input
              aria-label={parameterText(parameter.name)}
              type="range"
              min={parameter.min}
              max={parameter.max}
              value={value}
              onChange={(event) => setValue(event.target.valueAsNumber)}
            />
          </label>
        )}
        {source.hasSeeds && (
          <button type="button" aria-pressed={hasSpread} onClick={() => setSpread(!hasSpread)}>
            <Dices aria-hidden /> {t`Many seeds`}
          </button>
        )}
      </footer>
    </>
  );
}

/** The frame that both sides show. With reduced motion, playback starts at the end. */
function usePlayback(last: number, isReady: boolean) {
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const [wanted, setFrame] = useState(isStill ? Infinity : 0);
  // The parameter can change the length.
  const frame = Math.min(wanted, last);
  const [wantsToPlay, setPlaying] = useState(true);
  const isPlaying = wantsToPlay && frame < last;
  useEffect(() => {
    if (!isPlaying || !isReady) return undefined;
    const ms = Math.min(FRAME_US / 1000, PLAY_MS / last);
    const timer = setInterval(() => setFrame((at) => Math.min(last, at + 1)), ms);
    return () => clearInterval(timer);
  }, [isPlaying, isReady, last]);
  const toggle = () => {
    setPlaying(!isPlaying);
    if (frame === last) setFrame(0);
  };
  const seek = (to: number) => {
    setPlaying(false);
    setFrame(to);
  };
  return { frame, isPlaying, toggle, seek };
}

/** The parameters of the changes that the page offers. A lab or demo translates its own. */
function parameterText(name: string): string {
  if (name === 'replicas') return t`replicas`;
  return name === 'timeout' ? inContext('setting')`timeout` : demoOrLabText(name);
}

const titlesOf = (whatIf: WhatIf, value: number) =>
  whatIf.titles.map((title) => translated(fillParameter(whatIf, demoOrLabText(title), value)));

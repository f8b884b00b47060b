/** The play button and the time slider of a what-if. */
import { Pause, Play } from 'lucide-react';
import { FRAME_US } from '../../../host/index.ts';
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { usePlayback } from './use-playback.ts';

interface Props {
  readonly playback: ReturnType<typeof usePlayback>;
  readonly last: number;
}

export function PlaybackControls({ playback: { frame, isPlaying, toggle, seek }, last }: Props) {
  return (
    <>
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
    </>
  );
}

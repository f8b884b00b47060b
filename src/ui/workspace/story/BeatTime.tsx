/** A beat's time, with a symbol for its tone. */
import { Check, X } from 'lucide-react';
import type { Beat } from '../../../model/index.ts';
import { timeText } from '../../../model/story/index.ts';

export function BeatTime({ beat, start }: { readonly beat: Beat; readonly start: number }) {
  return (
    <small className="story-time">
      {beat.tone === 'broken' && <X aria-hidden />}
      {beat.tone === 'good' && <Check aria-hidden />}
      {timeText(beat, start)}
    </small>
  );
}

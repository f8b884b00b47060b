/** The caption of a what-if: what happens to the two sides and, at the end, how each one did and why. */
import { rich } from '../../kit/language.ts';
import { formatNumber, t, translated } from '../../../i18n/index.ts';
import { damageOf, secondsWithoutLeader, type timelineOf } from '../../../labs/texts.ts';
import type { Fork } from '../../../model/index.ts';
import { shorten } from '../../kit/measure-text.ts';
import { reasonOf } from './reason.ts';

interface Props {
  readonly timeline: ReturnType<typeof timelineOf>;
  /** The fault's label, if it was picked from the choices. */
  readonly fault: string | undefined;
  readonly titles: readonly string[];
  /** The author's words for what happens, and for the reason of the result. */
  readonly caption: string | undefined;
  readonly why: string | undefined;
  /** Undefined until the playback has ended. */
  readonly forks: readonly Fork[] | undefined;
  /** The sides are playing, but their later frames are still missing. */
  readonly isSimulating: boolean;
}

const MAX_LENGTH = 150;
/** A smaller difference between two times to answer isn't worth a sentence. */
const NOTICEABLE_US = 100_000;
const NOTICEABLE_RATIO = 1.25;

function timeText(forks: readonly Fork[]): string | undefined {
  const [a, b] = forks.map(({ time }) => time?.p95Us);
  if (a === undefined || b === undefined || Math.abs(a - b) < NOTICEABLE_US) return undefined;
  if (Math.max(a, b) < NOTICEABLE_RATIO * Math.min(a, b)) return undefined;
  const [first, second] = [a, b].map((us) => formatNumber(Math.ceil(us / 10_000) / 100));
  return t`Most answers (95%) took up to ${first} s without it, and ${second} s with it.`;
}

/** What happens to the two sides, for a what-if without a caption. */
function Faults({ timeline: { actions, from }, fault }: Pick<Props, 'timeline' | 'fault'>) {
  const shown = actions.filter(({ node, text }) => node !== '' || !/^(traffic\b|$)/.test(text));
  const shared = shown.filter(({ at, isChange }) => at >= from && !isChange);
  const faults = shared.length > 0 ? shared : shown.filter(({ isChange }) => isChange);
  const code = fault ?? (
    <code>
      {shorten(
        faults.map(({ node, text }) => (node === '' ? `chaos ${text}` : text)).join('; '),
        MAX_LENGTH,
      )}
    </code>
  );
  if (faults.length === 0) return null;
  return (
    <p>
      {shared.length > 0 ? rich`On both sides: ${code}` : rich`Only on the second side: ${code}`}
    </p>
  );
}

export function Outcome({ timeline, fault, titles, caption, why, forks, isSimulating }: Props) {
  const [first, second] = forks?.map(damageOf) ?? [];
  // Containers outlive their leader, so a change to the managers may show only in this number.
  const [before, after] = forks?.map(({ frames }) => secondsWithoutLeader(frames)) ?? [];
  const isLeaderNews = before !== after && (before !== first?.value || after !== second?.value);
  const timeNews = forks && timeText(forks);
  return (
    <div className="what-if-caption">
      {caption ? <p>{caption}</p> : <Faults timeline={timeline} fault={fault} />}
      <p className="what-if-result" aria-live="polite">
        {isSimulating && <span>{t`Simulating…`}</span>}
        {first &&
          second?.unit === first.unit &&
          t`${translated(first.unit)}: ${first.value} without the change, ${second.value} with it.`}
        {timeNews && ` ${timeNews}`}
        {isLeaderNews && ` ${t`Seconds without a leader: ${before} without it, ${after} with it.`}`}
      </p>
      {/* An author's reason keeps its room while it is hidden, so that the pictures don't jump at the end. */}
      <p className="what-if-reason" aria-live="polite">
        <span data-hidden={!forks}>{why ?? (forks && reasonOf(forks, titles))}</span>
      </p>
    </div>
  );
}

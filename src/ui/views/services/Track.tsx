/** A task's progress through its states, from new to running. */
import { stateWord } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
const STATES = [
  'new',
  'pending',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
  'running',
] as const;

export function Track({ state }: { readonly state: string }) {
  const at = STATES.indexOf(state as (typeof STATES)[number]);
  if (at < 0) return null;
  const rest = STATES.slice(at + 1).map(stateWord);
  const text = rest.length === 0 ? t`Running.` : t`Next states: ${rest.join(', ')}.`;
  return (
    <span className="track" title={text} aria-hidden>
      {STATES.map((name, i) => (
        <i key={name} data-state={i < at ? 'past' : i === at ? 'now' : 'later'} />
      ))}
    </span>
  );
}

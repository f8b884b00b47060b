/** A service's replicas as a row of squares, and its update in words. */
import { t } from '../../../i18n/index.ts';
import type { ServiceModel } from './model.ts';

interface Props {
  readonly service: Pick<ServiceModel, 'desired' | 'running' | 'current'>;
  /** With more replicas than this, each square stands for several. */
  readonly most: number;
}

export function Replicas({ service: { desired, running, current }, most }: Props) {
  const squares = Math.min(desired, most);
  const stateOf = (i: number) => {
    const replica = ((i + 1) * desired) / squares;
    return replica <= current
      ? 'current'
      : desired - replica < running - current
        ? 'old'
        : 'missing';
  };
  return (
    <span className="replicas" aria-hidden>
      {Array.from({ length: squares }, (_, i) => (
        <i key={i} data-state={stateOf(i)} />
      ))}
    </span>
  );
}

export function updateText({ update, current, desired }: ServiceModel): string | undefined {
  const done = Math.min(current, desired);
  const texts = {
    updating: t`updating · ${done} of ${desired}`,
    paused: t`update paused · ${done} of ${desired}`,
    completed: undefined,
    rollback_started: t`rolling back · ${done} of ${desired}`,
    rollback_paused: t`rollback paused · ${done} of ${desired}`,
    rollback_completed: t`rolled back`,
  };
  return update && texts[update];
}

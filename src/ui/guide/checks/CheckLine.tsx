/** One check: an empty, half or full disc, its goal, and what was observed instead. */
import { inContext, t } from '../../../i18n/index.ts';
import type { CheckResult } from '../../../labs/index.ts';
import { reasonText } from '../../../labs/translation/check-words.ts';

interface Props {
  readonly goal: string;
  readonly result: CheckResult;
  /** What to tell of the result's observation. */
  readonly reason?: CheckResult['reason'];
  readonly isHidden?: boolean;
}

export function CheckLine({ goal, result, reason, isHidden }: Props) {
  const isMet = result.done && !result.hasLapsed;
  const state = isMet ? 'done' : result.begun && !result.done ? 'partly' : 'open';
  const observed = reason
    ? reasonText({ ...result, reason })
    : result.hasLapsed && t`no longer true`;
  return (
    <li className="check" data-state={state} hidden={isHidden}>
      <svg width="20" height="20" viewBox="0 0 14 14" aria-hidden>
        <circle cx="7" cy="7" r="5.5" fill="none" stroke="currentColor" strokeWidth="1.2" />
        {state === 'partly' && <path d="M7 1.5a5.5 5.5 0 0 1 0 11z" fill="currentColor" />}
        {state === 'done' && (
          <>
            <circle cx="7" cy="7" r="6" fill="currentColor" />
            <path d="M4.2 7.2l2 2 3.6-4" fill="none" stroke="var(--ground)" strokeWidth="1.6" />
          </>
        )}
      </svg>
      <span>
        {goal}
        {observed && (
          <em className="check-reason">
            <span className="visually-hidden">: </span>
            {observed}
          </em>
        )}
        <span className="visually-hidden">
          , {isMet ? inContext('goal')`done` : inContext('goal')`not yet`}
        </span>
      </span>
    </li>
  );
}

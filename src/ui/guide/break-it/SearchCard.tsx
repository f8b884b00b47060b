/** The status of a search, with the button that starts, stops or repeats it. */
import type { ReactNode } from 'react';
import type { Violation } from '../../../api/index.ts';
import { form, formatList, plural, t, translated } from '../../../i18n/index.ts';
import {
  noFailureText,
  problemText,
  syncUntestedText,
  type Failure,
} from '../../../labs/search/index.ts';
import { fileName, type DeployFailure } from './deploy.ts';
import { isRunning, stopSearch, type SearchStatus } from './search-store.ts';
import './break-it.css';

function failureTitle(kind: Violation['kind'], number: number): string {
  switch (kind) {
    case 'lost':
      return t`Trial ${number} lost a write`;
    case 'disagree':
      return t`Trial ${number} left different values`;
    case 'outdated':
      return t`Trial ${number} read an outdated value`;
    case 'invented':
      return t`Trial ${number} read an unknown value`;
    case 'refused':
    case 'not-recovered':
      return t`Trial ${number} got no answer`;
  }
}

function countText(kind: string, n: number): string {
  switch (kind) {
    case 'write':
      return plural(n, form`${n} write`, form`${n} writes`);
    case 'read':
      return plural(n, form`${n} read`, form`${n} reads`);
    case 'crash':
      return plural(n, form`${n} crash`, form`${n} crashes`);
    case 'freeze':
      return plural(n, form`${n} frozen node`, form`${n} frozen nodes`);
    case 'cut':
      return plural(n, form`${n} network cut`, form`${n} network cuts`);
    case 'delay':
      return plural(n, form`${n} slow link`, form`${n} slow links`);
    default:
      return plural(n, form`${n} wrong clock`, form`${n} wrong clocks`);
  }
}

const COUNTED = ['write', 'read', 'crash', 'freeze', 'cut', 'delay', 'skew'];

/** The requests and faults that are left after shrinking, by kind. */
export function shrinkingText({ events }: Failure): string {
  const kinds = events.map(({ kind }): string => (kind === 'isolate' ? 'cut' : kind));
  const counts = COUNTED.flatMap((kind) => {
    const count = kinds.filter((each) => each === kind).length;
    return count > 0 ? countText(kind, count) : [];
  });
  if (counts.length === 0) return t`It fails without any fault.`;
  // translators: A list such as "2 writes and 1 crash".
  return t`It takes only ${formatList(counts)}.`;
}

function deployWords({ program, error }: DeployFailure) {
  if (!error)
    return { title: t`${program.command} failed`, detail: t`The terminal has its output.` };
  return { title: t`${fileName(program)} fails on line ${error.line}`, detail: error.text };
}

function wordsOf(
  status: SearchStatus | DeployFailure,
  isFixed: boolean,
): { readonly title: string; readonly detail?: string } {
  switch (status.kind) {
    case 'starting':
      return { title: t`Searching…`, detail: t`Copying your cluster.` };
    case 'deploying':
      return { title: t`Deploying…` };
    case 'not-deployed':
      return deployWords(status);
    case 'updating':
      return { title: t`Searching…`, detail: t`Waiting for the store's update to finish.` };
    case 'building':
      return { title: t`Searching…`, detail: t`Building the image on a separate cluster.` };
    case 'launching':
      return { title: t`Searching…`, detail: t`Starting the replicas.` };
    case 'playing':
      return { title: t`Searching…`, detail: t`Playing trial ${status.number} of ${status.of}.` };
    case 'shrinking':
      return {
        title: t`Trial ${status.number} failed`,
        detail: t`Removing requests and faults that it doesn't need: ${status.left} of ${status.from} left.`,
      };
    case 'stopped':
      return { title: t`Search stopped` };
    case 'error':
      return { title: t`The search failed`, detail: translated(status.message) };
    case 'not-ready':
      return { title: t`The store can't be tested`, detail: problemText(status.problem) };
    case 'no-failure': {
      const [doubt] = status.doubts;
      const title = status.count > 0 ? noFailureText(status.count) : t`No verdict`;
      if (doubt) return { title, detail: problemText(doubt) };
      const caveats = status.isSyncUntested ? [syncUntestedText()] : [];
      return { title, detail: [t`Other trials may still find one.`, ...caveats].join(' ') };
    }
    case 'failed':
      return {
        title: isFixed
          ? t`Your fix works, but this failure is new`
          : failureTitle(status.violation.kind, status.number),
        detail: shrinkingText(status),
      };
  }
}

interface Props {
  /** Undefined before the first search. */
  readonly status: SearchStatus | DeployFailure | undefined;
  /** The button's name, if it does more than search. */
  readonly action?: string | undefined;
  /** Whether the store passes the step's own trials, so that a failure is a further one. */
  readonly isFixed?: boolean;
  readonly onStart: () => void;
  readonly children?: ReactNode;
}

/** The button stays the same element in every state, so it keeps the focus. */
export function SearchCard({ status, action, isFixed = false, onStart, children }: Props) {
  const { title, detail } = status ? wordsOf(status, isFixed) : { title: '', detail: '' };
  const isBusy = status !== undefined && status.kind !== 'not-deployed' && isRunning(status);
  return (
    <div className="break-it" data-status={status?.kind ?? 'idle'} data-busy={isBusy}>
      <div>
        <strong role="status">{title}</strong>
        {detail && <p>{detail}</p>}
        {status?.kind === 'not-ready' && status.output && (
          <pre className="break-it-output" translate="no">
            {status.output}
          </pre>
        )}
        {isBusy && (
          <progress
            aria-label={t`Progress of the search`}
            {...(status.kind === 'playing' && { value: status.number - 1, max: status.of })}
          />
        )}
        {children}
      </div>
      <button type="button" onClick={isBusy ? stopSearch : onStart}>
        {isBusy ? t`Stop` : (action ?? (status ? t`Try again` : t`Break it`))}
      </button>
    </div>
  );
}

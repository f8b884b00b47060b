/** The rows of a waterfall: a bar for each call, which opens its hops. */
import { useMemo, useState, type CSSProperties } from 'react';
import { form, plural, t } from '../../../i18n/index.ts';
import type { CallRow, NestedRow, Waterfall } from '../../../model/waterfall/index.ts';
import {
  calleeOf,
  callerOf,
  failureOf,
  labelOf,
  placeOf,
  resultOfCall,
  statusOfCall,
} from './call-words.ts';
import { useShownPath, type ChosenRequest } from './chosen.ts';
import type { Way } from './follower.ts';
import { Hops } from './Hops.tsx';

const MAX_ROWS = 60;
/** The scale ends this far beyond the request, so that a call that outlasts it shows as such. */
const OVERHANG = 1.12;

interface Props {
  readonly waterfall: Waterfall;
  readonly ways: ReadonlyMap<string, Way>;
  readonly now: number;
}

/** A call can wait or fail on a connection whose hops all went well. */
function withResult(
  path: ChosenRequest | undefined,
  label: string | undefined,
  isOpen: boolean,
): ChosenRequest | undefined {
  if (!path || path.failure) return path;
  // untranslated: an identifier
  if (!label) return isOpen ? { ...path, outcome: 'under way' } : path;
  const node = path.nodes.at(-1)!;
  return { ...path, failure: { hop: -1, node, lostTo: undefined, label } };
}

export function Calls({ waterfall: { rows, during, isPartial }, ways, now }: Props) {
  const [root] = rows;
  const all = [...rows, ...during];
  // A lone call has nothing to show but its hops.
  const [opened = all.length === 1 ? root.id : '', open] = useState<string>();
  const chosen = all.find(({ id }) => id === opened) ?? root;
  const path = ways.get(chosen.id)?.path;
  const failure = failureOf(chosen);
  const isWaiting = statusOfCall(chosen) === 'pending';
  useShownPath(useMemo(() => withResult(path, failure, isWaiting), [path, failure, isWaiting]));

  const sinceStart = ({ endedAt = now }: CallRow) => endedAt - root.startedAt;
  const length = Math.max(1, sinceStart(root));
  const scale = all.some((row) => sinceStart(row) > 1.01 * length) ? OVERHANG * length : length;
  const percent = (us: number) => `${(100 * Math.min(us, scale)) / scale}%`;
  const list = (some: readonly NestedRow[], label: string) => (
    <ol aria-label={label}>
      {some.slice(0, MAX_ROWS).map((row) => (
        <Call
          key={row.id}
          row={row}
          now={now}
          bar={
            {
              '--from': percent(row.startedAt - root.startedAt),
              '--to': percent(sinceStart(row)),
            } as CSSProperties
          }
          way={ways.get(row.id)}
          isOpen={row.id === opened}
          toggle={() => open(row.id === opened ? '' : row.id)}
        />
      ))}
      {some.length > MAX_ROWS && <More count={some.length - MAX_ROWS} />}
    </ol>
  );
  return (
    <div
      className="calls"
      data-scrolls
      data-overhangs={scale > length}
      style={{ '--end': percent(length) } as CSSProperties}
    >
      {list(rows, t`Calls`)}
      {during.length > 0 && (
        <>
          <p className="calls-note">{t`During this request, but perhaps for another:`}</p>
          {list(during, t`During this request`)}
        </>
      )}
      {isPartial && (
        <p className="calls-note">{t`Calls may be missing, because nodes keep only their latest.`}</p>
      )}
    </div>
  );
}

const More = ({ count }: { readonly count: number }) => (
  <li className="calls-note">
    {plural(count, form`${count} more call`, form`${count} more calls`)}
  </li>
);

interface CallProps {
  readonly row: NestedRow;
  readonly now: number;
  readonly bar: CSSProperties;
  readonly way: Way | undefined;
  readonly isOpen: boolean;
  readonly toggle: () => void;
}

function Call({ row, now, bar, way, isOpen, toggle }: CallProps) {
  const label = labelOf(row);
  return (
    <li aria-level={row.depth + 1}>
      <button
        type="button"
        className="call"
        data-object={`call:${row.id}`}
        data-status={statusOfCall(row)}
        aria-expanded={isOpen}
        onClick={toggle}
        style={{ '--depth': Math.min(row.depth, 6) } as CSSProperties}
      >
        <b translate="no">
          {callerOf(row)} → {calleeOf(row)}
        </b>{' '}
        <small>{placeOf(row)}</small>{' '}
        <span className="call-track" aria-hidden>
          <i style={bar} />
        </span>
        <span className="call-result">
          {label && <code>{label}</code>} {resultOfCall(row, now)}
        </span>
      </button>
      {isOpen &&
        (way ? (
          <Hops {...way} />
        ) : (
          <p className="calls-note">{t`The hops of this connection are no longer on record.`}</p>
        ))}
    </li>
  );
}

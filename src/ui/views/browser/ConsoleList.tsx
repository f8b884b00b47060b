/** The list of a page's requests and console messages. It opens by itself after an error. */
import { ChevronDown, ChevronRight, TriangleAlert, X } from 'lucide-react';
import { memo, useCallback, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { form, formatNumber, plural, t } from '../../../i18n/index.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import './console-list.css';
import type { PageLog, Row } from './page-log.ts';

interface Props {
  readonly log: PageLog;
  /** The page's origin, which the list leaves out of URLs. */
  readonly origin: string;
}

const SLACK_PX = 8;
const DRAW_EVERY_MS = 100;

/** A page's next request waits while this thread draws, so a burst of rows is drawn in batches. */
function useRows({ rows }: PageLog): readonly Row[] {
  const subscribe = useCallback(
    (draw: () => void) => {
      let timer: ReturnType<typeof setTimeout> | undefined;
      return rows.subscribe(() => {
        timer ??= setTimeout(() => {
          timer = undefined;
          draw();
        }, DRAW_EVERY_MS);
      });
    },
    [rows],
  );
  return useSyncExternalStore(subscribe, rows.getState);
}

export function ConsoleList({ log, origin }: Props) {
  const rows = useRows(log);
  // The user's opening lasts, but a closing only until the next page.
  const [choice, choose] = useState<'open' | PageLog>();
  const count = rows.reduce((sum, row) => sum + (row.level === 'error' ? row.count : 0), 0);
  const isOpen = choice === 'open' || (count > 0 && choice !== log);
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <div className="web-console">
      <button type="button" aria-expanded={isOpen} onClick={() => choose(isOpen ? log : 'open')}>
        <Chevron size={14} aria-hidden />
        {t`Console and requests`}
        <span role="status">
          {count > 0 &&
            plural(count, form`${formatNumber(count)} error`, form`${formatNumber(count)} errors`)}
        </span>
      </button>
      {isOpen && <Rows rows={rows} origin={origin} />}
    </div>
  );
}

/** Scrolls to the newest row. Errors often cause further ones, so it stops at the first of the latest errors. */
function scrollToNews(list: HTMLElement): void {
  const rows = [...list.children] as HTMLElement[];
  const isError = (row: HTMLElement | undefined) => row?.dataset['level'] === 'error';
  const first = rows.findLast((row, i) => isError(row) && !isError(rows[i - 1]));
  const end = list.scrollHeight - list.clientHeight;
  list.scrollTop = isError(rows.at(-1)) ? Math.min(first!.offsetTop, end) : end;
}

function Rows({ rows, origin }: { readonly rows: readonly Row[]; readonly origin: string }) {
  const list = useRef<HTMLOListElement>(null);
  const scrolledTo = useRef(0);
  useLayoutEffect(() => {
    const element = list.current!;
    // Measuring forces a layout, so a burst of requests is measured only once per frame.
    const frame = requestAnimationFrame(() => {
      const end = element.scrollHeight - element.clientHeight;
      // The user has scrolled back to read.
      if (element.scrollTop < Math.min(scrolledTo.current, end) - SLACK_PX) return;
      scrollToNews(element);
      scrolledTo.current = element.scrollTop;
    });
    return () => cancelAnimationFrame(frame);
  }, [rows]);
  return (
    <ol ref={list} tabIndex={0} aria-label={t`Console and requests`}>
      {rows.map((row) => (
        <Entry key={row.id} row={row} origin={origin} />
      ))}
    </ol>
  );
}

const Entry = memo(function Entry({ row, origin }: { readonly row: Row; readonly origin: string }) {
  const { level, text, method, isPreflight, error, place, count, question } = row;
  const url = text.startsWith(`${origin}/`) ? text.slice(origin.length) : text;
  return (
    <li data-level={level}>
      <b>
        <Mark row={row} />
      </b>
      <div>
        <code data-request={method !== undefined}>{method ? `${method} ${url}` : text}</code>
        {isPreflight && <small> {t`preflight`}</small>}
        {place && <small translate="no"> {place}</small>}
        {count > 1 && <small> ×{count}</small>}
        {error && <p translate="no">{error}</p>}
      </div>
      {question && <WhyButton subject={{ type: 'request', name: text }} browsed={question} />}
    </li>
  );
});

function Mark({ row: { level, method, status, error, isPreflight } }: { readonly row: Row }) {
  if (status && !error) return <span data-ok={status < 400}>{status}</span>;
  if (level === 'error' || (isPreflight && status === 0))
    return <X size={15} role="img" aria-label={t`Error`} />;
  if (level === 'warn') return <TriangleAlert size={13} role="img" aria-label={t`Warning`} />;
  return method ? '…' : undefined;
}

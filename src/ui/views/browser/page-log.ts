/** The requests and console messages of one page load, in order. */
import { createStore } from 'zustand';
import type { BrowserRequest } from '../../../model/why/index.ts';

export type Level = 'log' | 'warn' | 'error';

interface Outcome {
  /** 0 if there is no response. */
  readonly status?: number;
  readonly error?: string;
  readonly question?: BrowserRequest;
}

export interface Row extends Outcome {
  readonly id: number;
  readonly level: Level;
  /** The console message, or the request's URL. */
  readonly text: string;
  /** Set for a request. Its `status` is undefined while it is pending. */
  readonly method?: string;
  readonly isPreflight?: boolean;
  /** The file and line of a message. */
  readonly place?: string | undefined;
  /** The number of times that it was repeated without another row between. */
  readonly count: number;
}

const MAX_ROWS = 200;
const MAX_TEXT = 1000;

const isAlike = (a: Row, b: Row) =>
  (['level', 'text', 'method', 'status', 'error', 'place'] as const).every(
    (key) => a[key] === b[key],
  );

function makeRows() {
  const rows = createStore<readonly Row[]>(() => []);
  return rows;
}

export class PageLog {
  readonly rows = makeRows();
  private lastId = 0;

  message(level: Level, text: string, place?: string): void {
    this.put({ id: ++this.lastId, level, text: text.slice(0, MAX_TEXT), place, count: 1 });
  }

  /** Adds a pending request, and returns the function that ends it. */
  request(method: string, { href }: URL, isPreflight = false): (outcome: Outcome) => void {
    const text = href.slice(0, MAX_TEXT);
    const row = { id: ++this.lastId, level: 'log', text, method, isPreflight, count: 1 } as const;
    this.put(row);
    return (outcome) =>
      this.put({
        ...row,
        status: 0,
        ...outcome,
        level: outcome.error === undefined ? 'log' : 'error',
      });
  }

  private put(row: Row): void {
    const rows = [...this.rows.getState()];
    const known = rows.findIndex(({ id }) => id === row.id);
    const at = known < 0 ? rows.length : known;
    rows[at] = row;
    const before = rows[at - 1];
    const isPending = row.method !== undefined && row.status === undefined;
    if (before && !isPending && isAlike(before, row))
      rows.splice(at - 1, 2, { ...row, id: before.id, count: before.count + 1 });
    // A page that polls mustn't push out its first error.
    if (rows.length > MAX_ROWS) {
      const first = rows.find(({ level }) => level === 'error');
      rows.splice(rows[0] === first ? 1 : 0, 1);
    }
    this.rows.setState(rows, true);
  }
}

/** What Compose reports while it works (docker/compose: pkg/progress/event.go). */

export type Status = 'working' | 'done' | 'warning' | 'error';

export interface Event {
  /** What it is about: `Container shop-web-1`. */
  readonly id: string;
  /** The event below which it stands: the service of a layer. */
  readonly parent?: string;
  readonly text?: string;
  readonly status: Status;
  readonly statusText?: string;
  readonly current?: number;
  readonly total?: number;
  readonly percent?: number;
}

export const working = (id: string, statusText: string): Event => ({
  id,
  status: 'working',
  statusText,
});
export const done = (id: string, statusText: string): Event => ({ id, status: 'done', statusText });
export const warning = (id: string, statusText: string): Event => ({
  id,
  status: 'warning',
  statusText,
});
export const failed = (id: string, statusText = 'Error'): Event => ({
  id,
  status: 'error',
  statusText,
});

/** The page's mode (simulated nodes or real engines) and switching between the two. */

import type { OnlineLevel, RealBackend } from '../../host/index.ts';

export type Mode = 'simulated' | 'real';

/** The backend (`npm run real`) marks the page that it serves with what it offers. */
export function backendKind(): RealBackend | undefined {
  return document.documentElement.dataset['backend'] as RealBackend | undefined;
}

export function hasBackend(): boolean {
  return backendKind() !== undefined;
}

/** What this page's real cluster reaches outside the server; undefined if it is offline. */
export function onlineLevel(): OnlineLevel | undefined {
  return document.documentElement.dataset['online'] as OnlineLevel | undefined;
}

/** Whether this is a teacher's page in real mode. */
export function hasClass(): boolean {
  return document.documentElement.dataset['class'] === 'yes';
}

/** A backend URL for this page's cluster, which for a teacher may be a student's. */
export function aboutCluster(path: string): string {
  const other = new URLSearchParams(location.search).get('of');
  return other === null ? path : `${path}?of=${encodeURIComponent(other)}`;
}

/** Reloads the page in the other mode. The lab step is remembered. */
export function changeMode(mode: Mode): void {
  const address = new URL(location.href);
  if (mode === 'real') address.searchParams.delete('host');
  else address.searchParams.set('host', 'simulated');
  location.assign(address);
}

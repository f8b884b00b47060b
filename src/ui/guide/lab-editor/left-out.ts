/**
 * The message about the files that a lab doesn't use. Opening a dropped lab reloads the page, so the tab
 * keeps them.
 */
import { t } from '../../../i18n/index.ts';

const KEY = 'drydock.left-out';
const LISTED_MAX = 10;

export function leftOutText(files: readonly string[]): string {
  const names = files.slice(0, LISTED_MAX).join(', ') + (files.length > LISTED_MAX ? ', …' : '');
  return t`Left out, because the lab doesn’t use them: ${names}`;
}

export function noteLeftOut(files: readonly string[]): void {
  try {
    if (files.length > 0) sessionStorage.setItem(KEY, leftOutText(files));
  } catch {
    // The lab must open without storage too.
  }
}

/** The message for the lab that was just dropped, once. */
export function takeLeftOut(): string | undefined {
  try {
    const text = sessionStorage.getItem(KEY) ?? undefined;
    sessionStorage.removeItem(KEY);
    return text;
  } catch {
    return undefined;
  }
}

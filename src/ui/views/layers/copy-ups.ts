/** A container's copy-ups, newest first. */
import { formatNumber, t } from '../../../i18n/index.ts';
import type { XrayEvent } from '../../../host/index.ts';

export interface CopyUp {
  readonly at: number;
  readonly path: string;
  readonly type: 'file' | 'dir' | 'other';
  readonly bytes: number;
  readonly us: number;
}

export function copyUpsOf(
  events: readonly XrayEvent[],
  node: string,
  container: string,
): readonly CopyUp[] {
  const found: CopyUp[] = [];
  for (const { at, node: on, record } of events) {
    if (record.kind !== 'copy-up' || on !== node || record.container !== container) continue;
    const { path, type, bytes, us } = record;
    found.push({ at, path, type, bytes, us });
  }
  return found.reverse();
}

export function durationText(us: number): string {
  const milliseconds = formatNumber(us / 1000, us < 10_000 ? 2 : 0);
  return t`${milliseconds} ms`;
}

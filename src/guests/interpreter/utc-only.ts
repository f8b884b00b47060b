/** The notice of a program that keeps to UTC, while the real one follows TZ or /etc/localtime. */
import { english } from '../../lib/base/index.ts';
import { sys, zoneRule, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';

export const isUtc = (zone: string): boolean =>
  /^(?:TZif2|:?(?:Etc\/)?(?:UTC|GMT)0?|\+0?0:00|)$/i.test(zone);

export const reportUtcOnly = (subject: string): Sys<boolean> =>
  sys.notice(subject, english`The time zone has no effect. This program's times are in UTC.`);

export function* reportLocalZone(subject: string, env: ProcessStart['env']): Sys<void> {
  if (!isUtc((yield* zoneRule(env['TZ'])) ?? '')) yield* reportUtcOnly(subject);
}

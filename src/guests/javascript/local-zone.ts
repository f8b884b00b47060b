/**
 * Node's time zone. Like ICU, it has its own zone data, so TZ works in an image without zone files.
 * `zone-names.json` has ICU's English names (standard|summer), for a zone or for all zones with one rule.
 */
import { SysError, sys, zoneOf, zoneRule, type Sys } from '../../linux/kernel/index.ts';
import { ZONE_RULES } from '../interpreter/named-zones.ts';
import NAMES from './zone-names.json' with { type: 'json' };
import { JsObject } from './values.ts';
import type { Vm } from './vm.ts';

export interface NamedZone {
  /** Undefined for a zone that ICU knows only by its offset. */
  readonly name: string | undefined;
  readonly rule: string;
}
const UTC: NamedZone = Object.freeze({ name: 'UTC', rule: 'UTC0' });

/** The zone of /etc/localtime. */
export function* systemZone(): Sys<NamedZone> {
  const rule = yield* zoneRule(undefined);
  if (rule === undefined || rule === 'TZif2' || rule === UTC.rule) return UTC;
  const link = yield* sys.attempt(sys.readlink('/etc/localtime'));
  const name = link instanceof SysError ? '' : link.replace(/.*zoneinfo\//, '');
  return { name: ZONE_RULES.get(name) === rule ? name : undefined, rule };
}

/** It follows `process.env.TZ`, which a program may change. */
export function localZone(vm: Vm): NamedZone {
  const env = vm.held.get('env');
  const tz = env instanceof JsObject ? env.props.get('TZ') : undefined;
  const system = (vm.held.get('zone') as NamedZone | undefined) ?? UTC;
  if (typeof tz !== 'string') return system;
  const name = tz.replace(/^:?(?:\/usr\/share\/zoneinfo\/)?/, '');
  const rule = ZONE_RULES.get(name);
  if (rule !== undefined) return { name, rule };
  // ICU takes only a fixed offset from the POSIX form.
  if (/^[A-Z]+[-+]?\d+$/.test(name)) return { name: undefined, rule: name };
  return name === '/etc/localtime' || /\d/.test(name)
    ? system
    : { name: undefined, rule: UTC.rule };
}

export function namedZone(wanted: string): NamedZone | undefined {
  for (const [name, rule] of ZONE_RULES)
    if (name.toLowerCase() === wanted.toLowerCase()) return { name, rule };
  return undefined;
}

/** Milliseconds east of UTC. */
export const offsetAt = ({ rule }: NamedZone, time: number): number =>
  rule === UTC.rule || Number.isNaN(time) ? 0 : zoneOf(rule, time * 1000).seconds * 1000;

const LONG_NAMES = new Map(
  Object.entries(NAMES).flatMap(([names, keys]) => keys.split(' ').map((key) => [key, names])),
);

/** Such as `GMT+0900 (Japan Standard Time)`. */
export function zoneText(zone: NamedZone, time: number): string {
  const minutes = offsetAt(zone, time) / 60_000;
  const [h, m] = [Math.trunc(minutes / 60), minutes % 60].map((n) =>
    String(Math.abs(n)).padStart(2, '0'),
  );
  const hours = `GMT${minutes < 0 ? '-' : '+'}${h!}`;
  const names = zone.name && (LONG_NAMES.get(zone.name) ?? LONG_NAMES.get(zone.rule));
  const [standard, summer = standard] = (names ?? '').split('|');
  const winter = Math.min(offsetAt(zone, 0), offsetAt(zone, Date.UTC(1970, 6)));
  return `${hours}${m!} (${(minutes * 60_000 > winter ? summer : standard) || `${hours}:${m!}`})`;
}

/** The native half of local time and of zoneinfo: time zones as rules in POSIX form. */
import { sys, zoneOf, zoneOfLocal, zoneRule, type LocalZone } from '../../../linux/kernel/index.ts';
import { ZONE_RULES } from '../../interpreter/named-zones.ts';
import { natives } from '../builtins.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { PyList, tuple, type Native, type Value } from '../values.ts';
import { environmentOf } from './environ.ts';
import { text } from './system.ts';

const fields = ({ seconds, name, dstSeconds }: LocalZone) => tuple(seconds, name, dstSeconds);

/** `at` and `at_local` return the offset in seconds, the abbreviation, and the seconds of DST. */
const QUICK: Record<string, Native> = {
  at: (_vm, [rule, seconds]) => fields(zoneOf(text(rule), Number(seconds) * 1e6)),
  at_local: (_vm, [rule, seconds, fold]) =>
    fields(zoneOfLocal(text(rule), Number(seconds) * 1e6, Boolean(fold))),
  named: (_vm, [name]) => ZONE_RULES.get(text(name)) ?? null,
  names: () => new PyList([...ZONE_RULES.keys()]),
};

/** The process's own rule. The C library needs the image's zone files for it. */
const own: Native = function* (vm) {
  const tz = environmentOf(vm)['TZ'];
  const rule = (yield* zoneRule(tz)) ?? 'UTC0';
  const named = ZONE_RULES.get(rule.replace(/^:/, ''));
  return named !== undefined && (yield* sys.exists('/usr/share/zoneinfo/UTC')) ? named : rule;
};

NATIVE_MODULES.set('_zones', () => new Map<string, Value>(natives(QUICK, { own })));

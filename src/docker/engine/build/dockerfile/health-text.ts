/** `%q` formatting of a `*HealthConfig`, used in the builders' messages and cache keys. */
import type { HealthConfig } from '../../../../api/index.ts';
import {
  formatDuration,
  goQuote,
  goQuoteList,
  goQuoteRune,
} from '../../../../lib/go-compat/index.ts';

export function goQuoteHealth(health: HealthConfig): string {
  const time = (value: number | undefined) => goQuote(formatDuration(value ?? 0));
  const times = [health.Interval, health.Timeout, health.StartPeriod].map(time).join(' ');
  return `&{${goQuoteList(health.Test ?? [])} ${times} ${goQuoteRune(health.Retries ?? 0)}}`;
}

/** `%+v` formatting, which newer frontends use in an image's history. */
export function goHealthFields(health: HealthConfig): string {
  const times = (['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const).map(
    (name) => `${name}:${formatDuration(health[name] ?? 0)}`,
  );
  return `{Test:[${(health.Test ?? []).join(' ')}] ${times.join(' ')} Retries:${health.Retries ?? 0}}`;
}

/**
 * Timestamps for swarm records. Real Docker uses the leader's wall clock; the simulator uses virtual time
 * plus the Unix time at which the run started. The format is Go's: RFC 3339 with nanoseconds and no trailing
 * zeros.
 */
import { MILLISECOND_US, type Runtime, type RandomStream } from '../../../lib/base/index.ts';

/** Go's zero time, which the API shows for unset times. */
export const ZERO_TIME = '0001-01-01T00:00:00Z';

export class SwarmClock {
  private readonly runtime: Runtime;
  /** The Unix time, in microseconds, that corresponds to virtual time 0. */
  readonly epochUs: number;
  private readonly wallClock: { now(): number } | undefined;

  constructor(runtime: Runtime, epochUs: number, wallClock?: { now(): number }) {
    this.runtime = runtime;
    this.epochUs = epochUs;
    this.wallClock = wallClock;
  }

  /** The time on this node's own clock, which may be wrong. Certificates are issued and verified with it. */
  localUs(): number {
    return this.wallClock?.now() ?? this.unixUs();
  }

  /** The current time in RFC 3339. */
  timestamp(): string {
    return formatTimestamp(this.unixUs());
  }

  unixUs(): number {
    return this.epochUs + this.runtime.now;
  }

  /** Microseconds of virtual time since a timestamp. */
  since(timestamp: string): number {
    return this.unixUs() - parseTimestamp(timestamp);
  }
}

export function formatTimestamp(unixUs: number): string {
  const ms = Math.floor(unixUs / MILLISECOND_US);
  const rest = unixUs - ms * MILLISECOND_US;
  const iso = new Date(ms).toISOString();
  const digits = (iso.slice(20, 23) + String(rest).padStart(3, '0')).replace(/0+$/, '');
  return `${iso.slice(0, 19)}${digits === '' ? '' : `.${digits}`}Z`;
}

/** Parses a timestamp into Unix microseconds. Returns 0 for Go's zero time and for invalid input. */
export function parseTimestamp(text: string): number {
  const parts =
    /^(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))?(?:Z|([+-])(\d\d):(\d\d))$/.exec(
      text,
    );
  if (!parts || text === ZERO_TIME) return 0;
  const [year, month, day, hour, minute, second] = parts.slice(1, 7).map(Number);
  const ms = Date.UTC(year!, month! - 1, day!, hour!, minute!, second!);
  const fraction = Math.floor(Number((parts[7] ?? '').padEnd(9, '0')) / 1000);
  const zone = (Number(parts[9] ?? 0) * 60 + Number(parts[10] ?? 0)) * 60_000_000;
  return ms * MILLISECOND_US + fraction + (parts[8] === '-' ? zone : -zone);
}

const BASE36 = '0123456789abcdefghijklmnopqrstuvwxyz';

/** Generates an ID like swarmkit's `identity.NewID`: 25 random base-36 digits. */
export function newId(random: RandomStream): string {
  let id = '';
  for (let i = 0; i < 25; i++) id += BASE36[random.below(36)]!;
  return id;
}

/** The folders that `pip install` writes to (pip's `locations`, and `decide_user_install`). */
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import type { Order } from './requirements.ts';
import { userBase } from './sites.ts';
import { NotInstallable } from './wheels.ts';

export interface Place {
  readonly short: string;
  readonly folder: string;
  /** Where programs go. */
  readonly programs: string;
  readonly isVirtual: boolean;
  readonly cache?: string | undefined;
  readonly env: Readonly<Record<string, string>>;
}

const below = (place: Place, base: string): Place => ({
  ...place,
  folder: `${base}/lib/python${place.short}/site-packages`,
  programs: `${base}/bin`,
});

/** Applies the options `--target`, `--prefix`, `--user` and `--root`, or their environment variables. */
export function* placeFor(place: Place, order: Order): Sys<Place> {
  const option = (name: 'target' | 'prefix' | 'root') =>
    (order[name] ?? (place.env[`PIP_${name.toUpperCase()}`] || undefined))?.replace(/\/$/, '');
  const target = option('target');
  const prefix = option('prefix');
  const root = option('root');
  const isUser = order.user || /^(1|true|yes|on)$/i.test(place.env['PIP_USER'] ?? '');
  if (isUser && prefix !== undefined)
    throw new NotInstallable(
      "ERROR: Can not combine '--user' and '--prefix' as they imply different installation locations",
    );
  if (target !== undefined) return { ...place, folder: target, programs: `${target}/bin` };
  const base = isUser ? userBase(place.env) : prefix;
  const chosen = base === undefined ? place : below(place, base);
  if (root !== undefined)
    return { ...chosen, folder: root + chosen.folder, programs: root + chosen.programs };
  // A virtual environment has no user site to fall back on.
  if (base !== undefined || (yield* isWritable(place.folder)) || place.isVirtual) return chosen;
  if (!order.quiet)
    yield* sys.write(
      1,
      'Defaulting to user installation because normal site-packages is not writeable\n',
    );
  return below(place, userBase(place.env));
}

function* isWritable(folder: string): Sys<boolean> {
  let closed = yield* sys.attempt(sys.access(folder, { write: true }));
  // A distribution's Python has no such folder before the first package.
  if (closed instanceof SysError && closed.errno === 'ENOENT')
    closed = yield* sys.attempt(sys.makeDirectories(folder, 0o755));
  return !(closed instanceof SysError);
}

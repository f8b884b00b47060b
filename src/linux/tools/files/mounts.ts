/** The mount table, as read from /proc. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly type: string;
  readonly options: string;
}

export function* mounts(): Sys<Mount[]> {
  const found = yield* sys.attempt(sys.readText('/proc/mounts'));
  const text = found instanceof SysError ? '' : found;
  return text
    .split('\n')
    .filter((l) => l !== '')
    .map((l) => l.split(' '))
    .map(([source, target, type, options]) => ({
      source: source!,
      target: target!.replaceAll('\\040', ' '),
      type: type!,
      options: options ?? 'rw',
    }));
}

/** A client's connection to a host by its name. Throws ENOTFOUND where nobody has that name. */
import { sys, type Sys } from '../../linux/kernel/index.ts';

export function* dial(name: string, port: number): Sys<number> {
  const { addresses } = yield* sys.resolve(name);
  return yield* sys.connect(addresses[0] ?? name, port);
}

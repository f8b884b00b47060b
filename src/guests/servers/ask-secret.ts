/** A password that is typed, as getpass(3) asks for it. */
import { decodeUtf8 } from '../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';

export function* askSecret(label: string): Sys<string> {
  yield* sys.write(2, label);
  const before = yield* sys.attempt(sys.tcgetattr(0));
  if (!(before instanceof SysError)) yield* sys.tcsetattr(0, { ...before, echo: false });
  const line = decodeUtf8(yield* sys.read(0)).replace(/\n[^]*$/, '');
  if (!(before instanceof SysError)) yield* sys.tcsetattr(0, before);
  yield* sys.write(2, '\n');
  return line;
}

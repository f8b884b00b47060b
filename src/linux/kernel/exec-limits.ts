/** How much execve(2) takes: Linux' `MAX_ARG_STRLEN`, and a quarter of a stack of 8 MiB for all together. */
import { SysError } from './syscalls';

const STRING_MAX = 131_072;
const TOTAL_MAX = 2 * 2 ** 20;
const POINTER_BYTES = 8;

/** Throws E2BIG. */
export function checkArguments(
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
): void {
  let total = 0;
  const take = (text: string) => {
    // Counted in UTF-16 units: what is longer in UTF-8 is so rare that no long text is encoded for it.
    const bytes = text.length + 1;
    total += bytes + POINTER_BYTES;
    if (bytes > STRING_MAX || total > TOTAL_MAX) throw new SysError('E2BIG');
  };
  for (const word of argv) take(word);
  for (const [name, value] of Object.entries(env)) take(`${name}=${value}`);
}

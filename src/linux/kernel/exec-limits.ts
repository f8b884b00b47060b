/**
 * Argument size limits of execve(2): Linux's `MAX_ARG_STRLEN` for each string, and a quarter of an 8 MiB
 * stack in total.
 */
import { SysError } from './syscalls.ts';

const STRING_MAX = 131_072;
const TOTAL_MAX = 2 * 2 ** 20;
const POINTER_BYTES = 8;

/** Throws E2BIG if the arguments exceed these limits. */
export function checkArguments(
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
): void {
  let total = 0;
  const take = (text: string) => {
    // The size is approximated in UTF-16 code units. Few strings are longer in UTF-8, so encoding long text
    // isn't worth the cost.
    const bytes = text.length + 1;
    total += bytes + POINTER_BYTES;
    if (bytes > STRING_MAX || total > TOTAL_MAX) throw new SysError('E2BIG');
  };
  for (const word of argv) take(word);
  for (const [name, value] of Object.entries(env)) take(`${name}=${value}`);
}

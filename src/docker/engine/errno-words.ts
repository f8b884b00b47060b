/** Messages of Go's `syscall.Errno`: the strerror(3) text without the initial capital. */
import { errnoText, type Errno } from '../../linux/kernel/index.ts';

export function errnoWords(errno: Errno): string {
  const text = errnoText(errno);
  return text.charAt(0).toLowerCase() + text.slice(1);
}

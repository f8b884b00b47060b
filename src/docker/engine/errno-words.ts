/** What Go's `syscall.Errno` says: the words of strerror(3) without a capital. */
import { errnoText, type Errno } from '../../linux/kernel';

export function errnoWords(errno: Errno): string {
  const text = errnoText(errno);
  return text.charAt(0).toLowerCase() + text.slice(1);
}

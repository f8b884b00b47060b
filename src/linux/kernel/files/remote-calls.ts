/**
 * Lets a filesystem wait for a remote reply, as FUSE does (`fs/fuse/dev.c`). Filesystem methods cannot block,
 * so a system call that needs a reply is aborted and restarted when the reply arrives. Its earlier requests
 * are then served from a cache.
 */
import type { Kernel } from '../kernel.ts';
import { SysError, type Syscall } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';

/**
 * Thrown to abort a system call that needs a remote reply. The process is already on the reply's wait queue,
 * and retries the call when woken.
 */
export class Unanswered extends Error {}

/** One request from a filesystem to its remote server. */
export class Question<Answer> {
  readonly waitQueue = new WaitQueue();
  answer: Answer | undefined;

  settle(answer: Answer): void {
    this.answer = answer;
    this.waitQueue.wakeAll();
  }
}

/** System calls that have no side effects before they resolve a path. Only these can be restarted. */
const REPEATABLE: ReadonlySet<Syscall['call']> = new Set([
  ...(['open', 'stat', 'statfs', 'readdir', 'mkdir', 'rmdir', 'unlink', 'rename', 'link'] as const),
  ...(['symlink', 'readlink', 'mknod', 'chmod', 'chown', 'utimes', 'access', 'chdir'] as const),
  ...(['getcwd', 'spawn', 'exec'] as const),
]);

/**
 * Returns the reply of a filesystem's remote server (such as the SFTP server of an sshfs volume) to the
 * request that `send` sends. If the reply hasn't arrived yet, aborts the current system call, which restarts
 * when the reply arrives. `key` identifies the request across restarts, so that `send` is called only once
 * per key and system call. Callers that cannot block, such as the daemon, get ENOTSUP.
 */
export function askRemote<Answer>(
  kernel: Kernel,
  key: string,
  send: (question: Question<Answer>) => void,
): Answer {
  const process = kernel.scheduler.current;
  if (!process?.request || !REPEATABLE.has(process.request.call)) throw new SysError('ENOTSUP');
  const asked = (process.progress.asked ??= new Map()) as Map<string, Question<Answer>>;
  let question = asked.get(key);
  if (!question) {
    question = new Question();
    asked.set(key, question);
    send(question);
  }
  if (question.answer !== undefined) return question.answer;
  process.waitOn(question.waitQueue);
  throw new Unanswered();
}

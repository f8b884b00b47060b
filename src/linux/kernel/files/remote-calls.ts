/**
 * Lets a filesystem wait for an answer from elsewhere, as FUSE does (`fs/fuse/dev.c`). Its methods cannot wait,
 * so a system call that needs an answer is broken off and made again when that has come; what it has asked
 * before is then answered from memory.
 */
import type { Kernel } from '../kernel';
import { SysError, type Syscall } from '../syscalls';
import { WaitQueue } from '../wait-queue';

/** Breaks a system call off; its process is in the queue of the answer. */
export class Unanswered extends Error {}

/** One question to the other side. */
export class Question<Answer> {
  readonly waitQueue = new WaitQueue();
  answer: Answer | undefined;

  settle(answer: Answer): void {
    this.answer = answer;
    this.waitQueue.wakeAll();
  }
}

/** Calls that change nothing before their paths are walked: only these can be made again. */
const REPEATABLE: ReadonlySet<Syscall['call']> = new Set([
  ...(['open', 'stat', 'statfs', 'readdir', 'mkdir', 'rmdir', 'unlink', 'rename', 'link'] as const),
  ...(['symlink', 'readlink', 'mknod', 'chmod', 'chown', 'utimes', 'access', 'chdir'] as const),
  ...(['getcwd', 'spawn', 'exec'] as const),
]);

/** `send` is called once for each key and system call. ENOTSUP for who cannot wait, like the daemon. */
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

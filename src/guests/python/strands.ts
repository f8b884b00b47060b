/** The strands of Python's threads and tasks, which tell the kernel the request that a call is for. */
import { NO_STRAND, type Syscall } from '../../linux/kernel/index.ts';
import type { Vm } from './vm.ts';

/** The strand for a system call that the current thread is about to make. */
export function strandFor(vm: Vm, call?: Syscall['call']): number {
  const { thread } = vm;
  if (thread.contextStrand !== 0) return thread.contextStrand;
  if (thread.isLoop && call === 'poll') thread.ownStrand = NO_STRAND;
  if (thread.isLoop && call === 'read') thread.ownStrand = ++vm.strands;
  return (thread.ownStrand ??= ++vm.strands);
}

export function enterStrand({ thread }: Vm, strand: number): void {
  if (!thread.isLoop) thread.ownStrand = NO_STRAND;
  thread.isLoop = true;
  thread.contextStrand = strand;
}

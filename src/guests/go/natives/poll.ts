/**
 * Natives of `internal/poll`. They make the nonblocking calls of the kernel's `polling.ts`, but its retry loop is
 * written in Go: a waiting goroutine must stay plain data, or it would stop the journal from being trimmed.
 */
import { bytesOfText, textOfBytes } from '../../../lib/base/index.ts';
import { NO_STRAND, onStrand, SysError, sys } from '../../../linux/kernel/index.ts';
import type { Native } from '../native.ts';
import type { Vm } from '../vm.ts';
import { patient, sentence } from './system.ts';

export const POLL: Readonly<Record<string, Native>> = {
  'internal/poll.nowUs': {
    *waits() {
      return (yield* sys.clock()).monotonicUs;
    },
  },
  'internal/poll.read': {
    *waits(vm: Vm, fd: number, max: number) {
      const work = vm.accepted.get(fd);
      const strand = work ? ++vm.strands : NO_STRAND;
      const result = yield* patient(vm, () =>
        onStrand(strand, sys.readNow(fd, Math.min(max, 65_536))),
      );
      if (work) vm.current.work = work;
      if (work && !(result instanceof SysError) && result.length > 0) work.strand = strand;
      return result instanceof SysError ? ['', sentence(result)] : [textOfBytes(result), ''];
    },
  },
  'internal/poll.write': {
    *waits(vm: Vm, fd: number, text: string) {
      const data = bytesOfText(text);
      const result = yield* patient(vm, () =>
        onStrand(vm.current.work.strand, sys.writeNow(fd, data)),
      );
      return result instanceof SysError ? [0, sentence(result)] : [result, ''];
    },
  },
  'internal/poll.closeFile': {
    *waits(vm: Vm, fd: number) {
      vm.accepted.delete(fd);
      const result = yield* patient(vm, () => sys.close(fd));
      return result instanceof SysError ? sentence(result) : '';
    },
  },
  'internal/poll.await': {
    parks: (vm: Vm, fd: number, writes: boolean, byUs: number | bigint) => {
      vm.addWatch(fd, writes, Number(byUs) || Infinity);
      vm.park('IO wait');
      return false;
    },
  },
  'internal/poll.interrupt': {
    plain: (vm: Vm, fd: number) => vm.endWatches((watch) => watch.fd === fd),
  },
};

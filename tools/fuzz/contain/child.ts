/** The fuzzer's child process, which feeds fuzzed inputs to simulated nodes. It runs one job and exits. */
import { carryOut, type Order, type Report } from './main.ts';

/** Guest interpreters have deep call stacks, so keep enough frames for the trace to show what threw. */
Error.stackTraceLimit = 60;

process.on('message', (order: Order) => {
  carryOut(order, (told: Report) => process.send?.(told));
  process.disconnect?.();
});

/** The child process that feeds inputs to nodes. It runs one job and exits. */
import { carryOut, type Order, type Report } from './main';

/** Guest interpreters have deep stacks, and the trace must still show what threw. */
Error.stackTraceLimit = 60;

process.on('message', (order: Order) => {
  carryOut(order, (told: Report) => process.send?.(told));
  process.disconnect();
});

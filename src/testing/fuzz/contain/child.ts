/** The process in which texts are given to machines: one order, then its end. */
import { carryOut, type Order, type Report } from './main';

/** Guests' interpreters are deep; who threw is to be seen all the same. */
Error.stackTraceLimit = 60;

process.on('message', (order: Order) => {
  carryOut(order, (told: Report) => process.send?.(told));
  process.disconnect();
});

/**
 * The surcharge that keeps busy loops cheap to simulate. A process that only computes is charged more and more CPU
 * time for the same work. It looks just as busy, but the simulator interprets fewer passes of its loop.
 * Work counts by its *effort*: how much slower than the other interpreters the simulator does it.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { RegularFile } from './files/regular-file.ts';
import type { Process } from './process.ts';
import type { Syscall } from './syscalls.ts';

/** The CPU time without a surcharge, and the further time in which the factor rises to its maximum. */
const FREE_US = SECOND_US;
const RISE_US = 2 * SECOND_US;
/** The part of that time which a process never shares. */
const OWN_FREE_US = FREE_US / 10;
const FACTOR_MAX = 100;
/** A process that gets little of a CPU would take long to use up its free time, so that also ends by the clock. */
const FREE_ELAPSED_US = 3 * SECOND_US;
/** The shells' loops, which report their CPU time with `turn`, take twice the usual effort to simulate. */
const SHELL_EFFORT = 2;
/** A caught signal waits for the current call, so the surcharge makes no call longer than this. */
const CALL_MAX_US = 250_000;
/** A process that moves this much of a file at once is copying data, not spinning. */
const BULK_BYTES = 4096;
/** More readings of a clock in a row are a loop that waits for it, whose length doesn't depend on its speed. */
const READINGS_FREE = 8;
const CPU_READING_US = 2000;
/** Ordinary loops take timestamps too, so the time of day gets many more free readings, once per process. */
const TIMESTAMPS_FREE = 200_000;
const TIMESTAMP_US = 250;

/** A loop that starts programs pauses for each one, so it is charged for its starts beyond the free ones. */
const STARTS_FREE = 2000;
const START_US = 6000;
/** One more start is free after each such time. */
const START_RENEWED_US = 20_000;

export function notePause(process: Process): void {
  process.busyUs = 0;
  process.busySince = undefined;
  process.hasPaused = true;
}

/** Ends the surcharge if a finished call shows real work. An overloaded server, for one, never blocks. */
export function noteProgress(process: Process, request: Syscall, result: unknown): void {
  if (request.call !== 'read' && request.call !== 'write' && request.call !== 'copy') return;
  const file = process.descriptors.find(request.call === 'copy' ? request.to : request.fd)?.file;
  const data = request.call === 'write' ? request.data : result;
  const bytes = data instanceof Uint8Array ? data.length : BULK_BYTES;
  if (file instanceof RegularFile ? bytes >= BULK_BYTES : file?.shutdown && bytes > 0)
    notePause(process);
}

function clockCost(process: Process, request: Syscall): number {
  const { call } = request;
  if (call !== 'clock') {
    if (call !== 'work' && call !== 'turn' && call !== 'checkpoint') process.clockReadings = 0;
    return 0;
  }
  if (++process.clockReadings <= READINGS_FREE) return 0;
  if (request.isCpuTime) return CPU_READING_US;
  return ++process.timestamps > TIMESTAMPS_FREE ? TIMESTAMP_US : 0;
}

function startsCost(process: Process, now: number): number {
  const due = Math.max(now, process.startsPaidAt) + START_RENEWED_US;
  const most = now + STARTS_FREE * START_RENEWED_US;
  process.startsPaidAt = Math.min(due, most);
  return due > most ? START_US : 0;
}

function effortOf(request: Syscall): number {
  if (request.call === 'work') return request.effort;
  return request.call === 'turn' && request.us > 0 ? SHELL_EFFORT : 1;
}

/** Rises from 0 to 1, slowly at first. */
function riseAfter(us: number): number {
  const part = Math.max(0, Math.min(1, us / RISE_US));
  return part * part * part;
}

/** The CPU time to charge for a call that normally costs `costUs`. */
export function withSurcharge(
  process: Process,
  request: Syscall,
  costUs: number,
  now: number,
): number {
  let us = Math.max(costUs, clockCost(process, request));
  if (request.call === 'spawn') us += startsCost(process, now);
  const effort = effortOf(request);
  // Loops that start together share the free time, or eight would stall the page eight times as long.
  const isOneOfMany = !process.hasPaused && process.busyUs > OWN_FREE_US;
  const busyUs = process.busyUs * (isOneOfMany ? Math.max(1, process.cgroup.runnable) : 1);
  const elapsedUs = now - (process.busySince ??= now);
  if (busyUs > FREE_US || elapsedUs > FREE_ELAPSED_US) {
    // By the clock, it is slowed only to the passes per second that are left to a loop with a whole CPU.
    const share = Math.min(effort, process.busyUs / Math.max(1, elapsedUs));
    const factor =
      FACTOR_MAX *
      Math.max(
        effort * riseAfter(busyUs - FREE_US),
        share * riseAfter(elapsedUs - FREE_ELAPSED_US),
      );
    us = Math.max(us, Math.min(CALL_MAX_US, Math.floor(costUs * factor)));
  }
  process.busyUs += us * effort;
  return us;
}

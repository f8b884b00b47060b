/** The host's CPU pressure, from the kernel's pressure stall information (PSI) or else from the load average. */
import { readFileSync } from 'node:fs';
import { availableParallelism, loadavg } from 'node:os';

export interface Cpu {
  readonly cores: number;
  /** The share of time in which processes waited for a core, from 0 to 1. */
  readonly pressure: number;
}

/** The host is overloaded from this pressure up. */
export const PRESSURE_LIMIT = 0.5;

export function readCpu(): Cpu {
  const cores = availableParallelism();
  return { cores, pressure: pressureOf(readPsi(), loadavg()[0]! / cores) };
}

export function pressureOf(psi: string, loadPerCore: number): number {
  const averages = /^some avg10=([\d.]+) avg60=([\d.]+)/.exec(psi);
  if (!averages) return Math.min(1, loadPerCore * PRESSURE_LIMIT);
  // The higher average rises quickly and falls slowly, so a short lull admits nobody.
  return Math.max(Number(averages[1]), Number(averages[2])) / 100;
}

function readPsi(): string {
  try {
    return readFileSync('/proc/pressure/cpu', 'utf8');
  } catch {
    // The kernel was built or booted without PSI.
    return '';
  }
}

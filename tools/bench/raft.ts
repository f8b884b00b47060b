/**
 * Benchmark that compares the Raft module with a minimal replication loop, and returns the results as table
 * rows.
 */
import { benchRaft } from './raft-loop.ts';
import type { Measurement } from './row.ts';

export const measureRaft: Measurement = () =>
  benchRaft().map(({ batch, raft, ratio }) => ({
    what: `Raft, 3 members, 64 B, batch ${batch} (${Math.round(raft).toLocaleString('en')}/s)`,
    value: `${ratio.toFixed(2)} of a bare loop`,
    aim: 'at least 0.4',
  }));

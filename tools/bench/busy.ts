/**
 * Benchmark of programs that write endlessly: the cost of small writes versus large ones, and keystroke
 * latency meanwhile.
 */
import { InlineCluster } from '../../src/host/inline/index.ts';
import { keyRows } from './keys.ts';
import { effort, cpuSeconds, median, type Measurement, type Row } from './row.ts';

const BYTES = effort(2_000_000, 20_000);
/** Number of times that the small-write command is timed against the large-write command. */
const PAIRS = effort(7);
const PULL = 'docker pull -q alpine';
const SECOND_US = 1_000_000;

function ratioRow(cluster: InlineCluster, what: string, small: string, large: string): Row {
  const secondsOf = (command: string) =>
    cpuSeconds(() => {
      const { exitCode, stderr } = cluster.exec('node1', command);
      if (exitCode !== 0) throw new Error(`${command}: ${stderr}`);
    });
  // Run both commands once as a warm-up, to keep JIT compilation out of the measurements.
  for (const command of [small, large]) secondsOf(command);
  const ratios = Array.from({ length: PAIRS }, () => secondsOf(small) / secondsOf(large));
  const value = `${median(ratios).toFixed(1)} times a large write`;
  return { what, value, aim: '3 times or less' };
}

function ratioRows(): Row[] {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.runFor(SECOND_US);
  cluster.exec('node1', PULL);
  const lines = `yes | head -c ${BYTES}`;
  const large = `head -c ${BYTES} /dev/zero`;
  const inContainer = (command: string) => `docker run --rm alpine sh -c '${command}' > /dev/null`;
  // Use `dd` to make 100-byte writes, because `yes` and `head` write large blocks.
  const pieces = `dd bs=100 count=${BYTES / 100} 2>/dev/null`;
  const row = (what: string, small: string, one: string) => ratioRow(cluster, what, small, one);
  return [
    row('2 MB in pieces of 100 bytes', `${pieces} < /dev/zero | wc -c`, `${large} | wc -c`),
    row('2 MB of lines through pipes', `${lines} | cat | wc -l`, `${large} | cat | wc -l`),
    row("2 MB of lines to a container's log", inContainer(lines), inContainer(large)),
    row(
      'the same lines in pieces of 100 bytes',
      inContainer(`yes | ${pieces}`),
      inContainer(lines),
    ),
  ];
}

export const measureBusy: Measurement = async () => [...ratioRows(), ...(await keyRows())];

/** `drydock serve` as a child process that reports its CPU time and peak memory whenever the parent asks. */
import { serve } from '../../../src/bin/serve/main.ts';

const cpuSeconds = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000_000;
};
const loading = cpuSeconds();

// Sample the memory, because on Linux a child's `maxRSS` starts at its parent's size.
let peak = 0;
const notePeak = () => (peak = Math.max(peak, process.memoryUsage.rss()));
setInterval(notePeak, 100).unref();

process.on('message', () =>
  process.send!({ loading, cpu: cpuSeconds(), megabytes: notePeak() / 2 ** 20 }),
);
void serve(process.argv.slice(2), 'serve');

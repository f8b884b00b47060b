/** `drydock serve` as a child process that reports its CPU time and peak memory whenever the parent asks. */
import { serve } from '../../../bin/serve/main';

const cpuSeconds = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000_000;
};
const loading = cpuSeconds();

process.on('message', () =>
  process.send!({ loading, cpu: cpuSeconds(), megabytes: process.resourceUsage().maxRSS / 1024 }),
);
await serve(process.argv.slice(2), 'serve');

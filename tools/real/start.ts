/** `npm run real`: runs the backend in this process, so that signals reach it. */
// A systemd unit starts this file without npm, so it imports the set-up itself, and its dependencies after that.
import '../setup.cjs';
import { root } from '../install.ts';

if (process.env.npm_lifecycle_event === 'real') {
  // npm forwards SIGTERM only to the shell that it started, and dash exits without passing the signal on. So
  // send ourselves SIGTERM once that shell has exited.
  const shell = process.ppid;
  setInterval(() => process.ppid === shell || process.kill(process.pid, 'SIGTERM'), 500).unref();
}
const { launch } = await import('../../src/backend/launch.ts');
const { buildPage } = await import('../../src/backend/page-build.ts');
await launch(process.argv.slice(2), 'npm run real --', () => buildPage(root));

/** The page for `node tools/browsers/main.ts`. It replays the link in its URL in a worker and posts the result. */
import { readRun } from '../../src/ui/state/run/read-run.ts';
import { observe, type Observation } from './observe.ts';

export type Report = Observation | { readonly error: string };

const shared = readRun(location.hash);
const report: Report =
  typeof shared === 'string'
    ? { error: shared }
    : await observe(shared.run, 'worker').catch((error: unknown) => ({ error: String(error) }));
await fetch('/report', { method: 'POST', body: JSON.stringify(report) });

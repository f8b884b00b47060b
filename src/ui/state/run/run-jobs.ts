/** The slow conversions of a run. `large-runs.ts` calls them, in a worker if the run is large. */
import { parseRun, type RunPart } from '../../../host/index.ts';
import { LINK_MAX_LENGTH } from '../../../labs/files/index.ts';
import { readRunFile } from './read-run.ts';
import { addressOf, type SharedRun } from './run-link.ts';
import { writeRun } from './write-run.ts';

type Run = RunPart['run'];
/** The page that opens a shared run, and what comes with the run. */
export type Wrapping = Omit<SharedRun, 'run'> & { readonly page: string };

/** The link is rebuilt on every keystroke in the caption, so larger runs are only offered as a file. */
export const LINKED_RUN_MAX = 10_000_000;

export const RUN_JOBS = {
  /** '' if the run is too large for a link. */
  link(run: Run, { page, ...rest }: Wrapping): string {
    const text = writeRun(run);
    if (text.length + JSON.stringify(rest.lab).length > LINKED_RUN_MAX) return '';
    const address = addressOf(page, { ...rest, run: text });
    return address.length > LINK_MAX_LENGTH ? '' : address;
  },
  file: (run: Run, { page, ...rest }: Wrapping): Blob =>
    new Blob([addressOf(page, { ...rest, run: writeRun(run) })]),
  async read(file: Blob) {
    const shared = await readRunFile(file);
    return typeof shared === 'string' ? shared : { ...shared, parsed: parseRun(shared.run)! };
  },
  parse: parseRun,
};

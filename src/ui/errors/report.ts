/**
 * The text of a bug report: version, browser, error messages, and a link to the run.
 * Untranslated: reports are for Drydock's maintainers.
 */
import { inEnglish } from '../../i18n/index.ts';
import { currentMode, host } from '../state/cluster.ts';
import { additionsIn } from '../state/run/private-additions.ts';
import { wholeRun } from '../state/seek.ts';
import { formatClock } from '../state/virtual-time.ts';
import { faultText, type SeenFault } from '../state/fault-store.ts';

/** Issue trackers reject longer texts. */
const LINK_MAX = 50_000;
/** A busy cluster responds late, and browsers only allow copying shortly after a click. */
const PATIENCE_MS = 3000;

export async function reportOf(faults: readonly SeenFault[]): Promise<string> {
  const lines = faults.map((fault) => {
    const at = fault.at === undefined ? '' : ` at ${formatClock(fault.at)}`;
    return `${inEnglish(() => faultText(fault))}${at}: ${fault.message}`;
  });
  return [
    `Drydock ${DRYDOCK_VERSION}, ${currentMode()} nodes, ${navigator.userAgent}`,
    ...lines,
    `Run: ${await linkToRun()}`,
  ].join('\n');
}

async function linkToRun(): Promise<string> {
  if (!host().can.rewind) return 'real engines, which cannot be replayed';
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, PATIENCE_MS));
  try {
    const run = await Promise.race([wholeRun(), late]);
    if (!run) return 'the cluster did not respond';
    // Reports go to a public tracker.
    if (additionsIn(run.run).length > 0)
      return 'left out, because it contains private files or values that were added after a drop';
    const { addressOf } = await import('../state/run/run-link.ts');
    const { masked } = await import('../state/run/mask-run.ts');
    const link = addressOf(location.href, await masked(run));
    return link.length > LINK_MAX ? 'too long for a report; use Share to save it as a file' : link;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Opens a run from a link, or from a file that contains one. */
import { parseRun, type RunPart } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { whileRunLoads } from '../guide/setup/lab-loading.ts';
import { askWhy } from '../lab-state/why-store.ts';
import { refusalOf } from '../views/large/capacity.ts';
import { changeRun } from '../state/run/change-run.ts';
import { showView } from '../runs/view.ts';
import { host } from '../state/cluster.ts';
import { useCluster } from '../state/cluster-store.ts';
import { syncState } from '../state/cluster-waits.ts';
import { knowLines } from '../state/command-store.ts';
import { setView, showError } from '../state/page-store.ts';
import { repeating, useSeek } from '../state/seek.ts';
import { readRun } from '../state/run/read-run.ts';
import { viewNamed } from '../state/view-names.ts';
import type { SharedRun } from '../state/run/run-link.ts';
import { hasTerminal, promptWhilePaused } from './first-shell.ts';

const MAX_STEPS = 25;

/** `parsed` saves decoding a large run again. */
type OpenedRun = SharedRun & { readonly parsed?: RunPart['run'] };

/**
 * `?at=` is the virtual time to pause at, after a fast-forward that starts at `?from=`. `?why=` is a subject to
 * explain there. `?view=` is the view to open. The
 * link of a what-if also has its text, and forks the run there.
 */
export async function openLink(hash: string): Promise<void> {
  const options = new URLSearchParams(location.search);
  const text = options.get('whatif');
  const at = Number(options.get('at') ?? NaN);
  if (text !== null || options.has('at')) {
    // Otherwise they would end up in every link that is shared from this page.
    const address = new URL(location.href);
    for (const name of ['whatif', 'from', 'at', 'why']) address.searchParams.delete(name);
    // A finding's run has the values of the user's variables, so it must not be copied from the address bar.
    if (options.has('why')) address.hash = '';
    history.replaceState(history.state, '', address);
  }
  const shared = readRun(hash);
  if (typeof shared === 'string') return showError(shared);
  const isInRun = (time: number) =>
    Number.isSafeInteger(time) && time >= 0 && time <= parseRun(shared.run)!.until;
  const from = Number(options.get('from') ?? NaN);
  const plays = isInRun(from) && isInRun(at) && from < at;
  const isLoaded = await loadRun(shared, plays ? from : undefined);
  if (plays) await fastForward(from, at);
  else if (isInRun(at)) await repeating(host().seek(at), at);
  const view = viewNamed(options.get('view') ?? '');
  if (view) setView(view);
  // A link to a certain time must stay at that time.
  const isAtEnd = !isInRun(at) && text === null && !shared.moment;
  if (isLoaded && isAtEnd && !shared.lab && !hasTerminal(shared.run)) await promptWhilePaused();
  const why = options.get('why');
  if (why) askWhy((await import('../../model/why/index.ts')).parseSubject(why));
  if (text !== null) (await import('../views/what-if/open.tsx')).openWhatIf(text);
}

/**
 * Advances in steps, because a story has only the changes that the page has seen. Stops if the user takes over.
 */
async function fastForward(from: number, to: number): Promise<void> {
  const stepUs = Math.max(SECOND_US, Math.ceil((to - from) / MAX_STEPS));
  await syncState();
  for (let now = from; now < to; now += stepUs) {
    const { clock } = useCluster.getState();
    if (!clock.paused || Math.abs(clock.now - now) > stepUs) return;
    await host().seek(Math.min(now + stepUs, to), 'play');
    await syncState();
  }
}

/** `shared`: the run, or the reason why it cannot be read. */
export async function openRun(shared: OpenedRun | string): Promise<void> {
  if (typeof shared === 'string') showError(shared);
  else await loadRun(shared);
}

async function loadRun(shared: OpenedRun, at?: number): Promise<boolean> {
  const refusal = refusalOf((shared.parsed ?? parseRun(shared.run))?.scenario.nodes ?? 0);
  if (refusal) {
    showError(refusal);
    return false;
  }
  const { moment } = shared;
  const start = at ?? moment?.from;
  let isLoaded = false;
  const load = async () => {
    knowLines(shared.lines);
    isLoaded = await repeating(host().loadRun(shared.run, start), start);
    // A run whose simulator build is missing can still be replayed on the current one.
    if (isLoaded || useSeek.getState().homeless) showView({ lab: shared.lab });
  };
  await whileRunLoads(() => changeRun(load));
  if (moment && isLoaded) await (await import('../demos/stage/shared-show.ts')).showShared(moment);
  return isLoaded;
}

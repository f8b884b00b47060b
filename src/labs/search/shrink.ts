/** Shrinking of a failing trial, by delta debugging. */
import type { TrialEvent } from '../../api/index.ts';
import { stepsOf } from './trial-text.ts';

type Events = readonly TrialEvent[];

type Fails = (events: Events) => Promise<boolean>;

/** The result keeps the trial's rule on faults. Its crashes lose unsynced writes only where that matters. */
export async function shrink(events: Events, fails: Fails): Promise<Events> {
  const rules = events.filter(({ kind }) => kind === 'limit');
  const steps = await fewest(stepsOf(events), (fewer) => fails([...rules, ...fewer]));
  let kept = [...rules, ...steps];
  for (const [at, event] of kept.entries()) {
    if (event.kind !== 'crash' || !event.losesWrites) continue;
    const { losesWrites: _, ...crash } = event;
    if (await fails(kept.with(at, crash))) kept = kept.with(at, crash);
  }
  return kept;
}

/** Removes ever smaller runs of events, until the trial passes without any single one. */
async function fewest(events: Events, fails: Fails): Promise<Events> {
  let kept = events;
  for (let size = kept.length >> 1; size > 1; size >>= 1)
    for (let at = 0; at < kept.length;) {
      const fewer = kept.toSpliced(at, size);
      if (fewer.length > 0 && (await fails(fewer))) kept = fewer;
      else at += size;
    }
  // Goes round from the end, until every event in a row has proved necessary.
  for (let needed = 0, at = 0; needed < kept.length;) {
    at = (at + kept.length - 1) % kept.length;
    const fewer = kept.toSpliced(at, 1);
    const isSpare = await fails(fewer);
    if (isSpare) kept = fewer;
    needed = isSpare ? 0 : needed + 1;
  }
  return kept;
}

/** The state of gossip in one sentence. */
import { t } from '../../../i18n/index.ts';
import { isRunningNode } from '../../../model/index.ts';
import { countdownOf, openProbe } from './members.ts';
import type { Model } from './model.ts';
import { isFresh, rumorText } from './rumor.ts';

/** An ordinary probe is over too soon to be told while time runs. */
export function captionOf(
  { nodes, viewers, rumor, nameAt }: Model,
  now: number,
  isPaused: boolean,
) {
  if (nodes.length === 1) return t`Join another node to the swarm.`;
  const suspect = nodes.find(({ entry }) => entry?.suspicion);
  if (suspect)
    return t`${suspect.name} has ${countdownOf(suspect.entry, now)} to refute the suspicion.`;
  const probes = nodes.filter(isRunningNode).flatMap(({ name, entry }) => {
    const probe = openProbe(viewers.find((viewer) => viewer.name === name));
    return probe && entry?.state === 'alive'
      ? { ...probe, name, target: nameAt(probe.address) }
      : [];
  });
  const indirect = probes.find(({ helpers }) => helpers.length > 0);
  if (indirect)
    return t`${indirect.name} gets no answer from ${indirect.target}, and asks the others to try`;
  const [direct] = probes.sort((a, b) => b.startedAt - a.startedAt);
  if (direct && isPaused) return t`${direct.name} pings ${direct.target}, and waits for the answer`;
  // Good news fades, so that a healthy cluster looks quiet.
  if (!rumor || !(isFresh(rumor, now) || ['suspect', 'dead'].includes(rumor.about.state)))
    return t`Each node probes one peer a second`;
  const news = rumorText(rumor, nameAt(rumor.about.address));
  return t`The rumor “${news}” has reached ${rumor.hearers.length} of ${rumor.audience}`;
}

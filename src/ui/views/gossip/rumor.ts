/** The latest membership update, and how far it has spread, derived from the nodes' member lists. */
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { SEVERITY, type Member, type Viewer } from './members.ts';

export interface Hearer {
  readonly name: string;
  readonly address: string;
  /** When the node heard the rumor, if it reports that. */
  readonly at: number | undefined;
  /** The address of the node that told it; '' for the rumor's origin. */
  readonly from: string | undefined;
}

export interface Rumor {
  readonly about: Member;
  /** When the first node knew. */
  readonly startedAt: number | undefined;
  /** The nodes that know, earliest first. */
  readonly hearers: readonly Hearer[];
  /** The number of nodes that should hear the rumor. */
  readonly audience: number;
}

const keyOf = ({ name, state, incarnation }: Member) => `${name} ${state} ${incarnation}`;

export function latestRumor(viewers: readonly Viewer[]): Rumor | undefined {
  const about = viewers.length < 2 ? undefined : (newestEntry(viewers) ?? worstEntry(viewers));
  if (!about) return undefined;
  const audience = viewers.filter((v) => about.state === 'alive' || v.address !== about.address);
  const hearers = audience
    .flatMap(({ name, address, members, xray }): Hearer[] => {
      const entry = members.get(about.address);
      // The short form of a simulated node's member list drops a member some time after its death.
      if (!entry && !xray && about.heardAt !== undefined && about.state === 'dead')
        return [{ name, address, at: undefined, from: undefined }];
      const knows = entry && keyOf(entry) === keyOf(about);
      return knows ? [{ name, address, at: entry.heardAt, from: entry.heardFrom }] : [];
    })
    .sort((a, b) => (a.at ?? Number.MAX_VALUE) - (b.at ?? Number.MAX_VALUE));
  return { about, startedAt: about.heardAt, hearers, audience: audience.length };
}

/** The first copy of the update that started last. */
function newestEntry(viewers: readonly Viewer[]): Member | undefined {
  const firsts = new Map<string, Member>();
  for (const { members, xray } of viewers) {
    if (!xray) continue;
    for (const entry of members.values()) {
      const first = firsts.get(keyOf(entry));
      if (!first || entry.heardAt! < first.heardAt!) firsts.set(keyOf(entry), entry);
    }
  }
  return [...firsts.values()].sort((a, b) => b.heardAt! - a.heardAt!)[0];
}

/** Without timestamps, the rumor is about a node that is not alive. */
function worstEntry(viewers: readonly Viewer[]): Member | undefined {
  const entries = viewers.flatMap(({ members }) => [...members.values()]);
  const failed = entries.filter(({ state }) => state === 'suspect' || state === 'dead');
  return failed.sort((a, b) => SEVERITY[b.state] - SEVERITY[a.state])[0];
}

/** After this long, a rumor is history. */
const FRESH_US = 10 * SECOND_US;

export function isFresh({ startedAt }: Rumor, now: number): boolean {
  return startedAt !== undefined && now - startedAt < FRESH_US;
}

/** "node7 is suspect" */
export function rumorText({ about }: Rumor, name: string): string {
  return {
    alive: t`${name} is alive`,
    suspect: t`${name} is suspect`,
    dead: t`${name} is dead`,
    left: t`${name} has left`,
  }[about.state];
}

/** The seconds after which each hearer knew; undefined if times are missing. */
export function timesOf({ startedAt, hearers }: Rumor): number[] | undefined {
  if (startedAt === undefined || hearers.length === 0) return undefined;
  if (hearers.some(({ at }) => at === undefined)) return undefined;
  return hearers.map(({ at }) => (at! - startedAt) / 1_000_000);
}

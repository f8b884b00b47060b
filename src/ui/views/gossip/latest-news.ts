/** The newest piece of news about a member, and when each engine heard it, out of what they believe now. */
import type { GossipXray } from '../../../api';

export interface News {
  readonly about: string;
  readonly state: 'alive' | 'suspect' | 'dead' | 'left';
  readonly incarnation: number;
  /** Address of each engine with the time at which it heard, soonest first. */
  readonly heard: readonly { readonly by: string; readonly at: number; readonly from: string }[];
}

export function latestNews(views: readonly GossipXray[]): News | undefined {
  const found = new Map<string, News & { heard: News['heard'][number][] }>();
  for (const view of views) {
    for (const { name, address, state, incarnation, heardAt, heardFrom } of view.beliefs) {
      const key = `${name} ${state} ${incarnation}`;
      const news = found.get(key) ?? { about: address, state, incarnation, heard: [] };
      news.heard.push({ by: view.address, at: heardAt, from: heardFrom });
      found.set(key, news);
    }
  }
  let latest: News | undefined;
  for (const news of found.values()) {
    news.heard.sort((a, b) => a.at - b.at);
    // What only one knows is no news yet, or it is long since replaced.
    if (news.heard.length < 2) continue;
    if (!latest || news.heard[0]!.at > latest.heard[0]!.at) latest = news;
  }
  return latest;
}

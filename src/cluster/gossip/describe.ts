/** Descriptions of gossip messages for display. Their type is `MessageContent` in api/. */
import type { GossipMessage, News } from './messages.ts';

interface Names {
  /** The name to show for a member. */
  nameOf(member: string): string;
}

const NO_UPDATES = Object.freeze([]);

/** `label` is the one that the transport was given. Undefined for a message that only concerns NetworkDB. */
export function describeGossip(message: GossipMessage, label: string, names?: Names) {
  const hasNews = 'news' in message && message.news.length > 0;
  const updates = hasNews ? updatesIn(message.news, names) : NO_UPDATES;
  const { kind } = message;
  switch (kind) {
    case 'bulk-sync':
      return undefined;
    case 'news':
      return updates.length > 0 ? ({ kind: 'rumor', updates } as const) : undefined;
    case 'indirect-ping':
      return { kind, target: names?.nameOf(message.node) ?? message.node, updates } as const;
    default:
      return { kind: label === 'ack for' ? 'forwarded-ack' : kind, updates } as const;
  }
}

function updatesIn(all: readonly News[], names: Names | undefined) {
  return all
    .filter((news) => 'incarnation' in news)
    .map((news) => ({
      kind: news.news === 'dead' && news.from === news.node ? ('left' as const) : news.news,
      node: names?.nameOf(news.node) ?? news.node,
      incarnation: news.incarnation,
    }));
}

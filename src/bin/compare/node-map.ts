/** Maps the original run's nodes to this cluster's, where elections and placement may have chosen other nodes. */
import type { Role, Screens } from './state.ts';

const NODE_OR_ADDRESS = /\bnode\d+\b|\b\d+\.\d+\.\d+\.\d+\b/g;

export class NodeMap {
  private readonly nodes: Map<string, string>;
  private readonly addresses: ReadonlyMap<string, string>;

  constructor(screens: Screens) {
    this.nodes = new Map(Object.keys(screens).map((node) => [node, node]));
    this.addresses = new Map(Object.values(screens).map(({ name, address }) => [name, address]));
  }

  /** Rewrites the nodes and addresses in the original run's text. */
  here(text: string): string {
    return this.rewrite(text, [...this.nodes]);
  }

  /** Rewrites this cluster's text back. */
  original(text: string): string {
    return this.rewrite(
      text,
      [...this.nodes].map(([from, to]) => [to, from]),
    );
  }

  /**
   * Gives each node that `text` names a counterpart with its role, so that a crashed leader is a leader here too.
   */
  align(text: string, wanted: Readonly<Record<string, Role>>, actual: typeof wanted): void {
    const placed = new Set<string>();
    for (const node of new Set(text.match(NODE_OR_ADDRESS))) {
      const role = wanted[node];
      if (!role) continue;
      const likeness = (other: string) => {
        const { kind, isLeader, tasks } = actual[this.nodes.get(other)!]!;
        if (kind !== role.kind || placed.has(other)) return 0;
        // A follower isn't exchanged for its tasks, because later commands may need its files.
        const isWorkerLike = !kind.endsWith('true') && tasks === role.tasks;
        return 2 * Number(isLeader === role.isLeader) + Number(isWorkerLike);
      };
      const others = [node, ...this.nodes.keys()];
      const best = others.reduce((a, b) => (likeness(b) > likeness(a) ? b : a));
      const own = this.nodes.get(node)!;
      const other = this.nodes.get(best)!;
      this.nodes.set(node, other).set(best, own);
      placed.add(node);
    }
  }

  private rewrite(text: string, pairs: readonly (readonly [string, string])[]): string {
    const address = (node: string) => this.addresses.get(node)!;
    const words = new Map([...pairs, ...pairs.map(([a, b]) => [address(a), address(b)] as const)]);
    return text.replace(NODE_OR_ADDRESS, (word) => words.get(word) ?? word);
  }
}

/** Which server of an upstream is asked next (`ngx_http_upstream_round_robin.c`, `..._ip_hash_module.c`). */
import type { Peer, Upstream } from './settings.ts';

interface PeerState {
  readonly current: number;
  readonly fails: number;
  /** When it last failed. */
  readonly failedUs: number;
}
/** What a worker remembers, by upstream; plain data that is never changed in place. */
export type Balance = Readonly<Record<string, readonly PeerState[]>>;

const FRESH: PeerState = { current: 0, fails: 0, failedUs: 0 };

function statesOf(balance: Balance, { name, peers }: Upstream): readonly PeerState[] {
  // A name that is looked up again may have more addresses than before.
  return peers.map((_, i) => balance[name]?.[i] ?? FRESH);
}

function isAlive(peer: Peer, state: PeerState, nowUs: number): boolean {
  if (peer.down) return false;
  if (peer.maxFails === 0 || state.fails < peer.maxFails) return true;
  return nowUs - state.failedUs > peer.failTimeoutUs;
}

/** The next peer that was not `tried`; undefined when none is live. */
export function choosePeer(
  balance: Balance,
  upstream: Upstream,
  client: string,
  tried: readonly number[],
  nowUs: number,
): { readonly index: number; readonly balance: Balance } | undefined {
  const { peers, name, method } = upstream;
  const states = statesOf(balance, upstream);
  const isFree = (i: number) =>
    !tried.includes(i) && (peers.length === 1 || isAlive(peers[i]!, states[i]!, nowUs));
  const free = peers.map((_peer, i) => i).filter(isFree);
  const first = free.filter((i) => !peers[i]!.backup);
  const candidates = first.length > 0 ? first : free;
  if (candidates.length === 0) return undefined;
  if (method === 'ip_hash') {
    // The first three numbers of the client's address, as nginx mixes them.
    const hash = client
      .split('.')
      .slice(0, 3)
      .reduce((h, part) => (h * 113 + Number(part)) % 6271, 89);
    return { index: candidates[hash % candidates.length]!, balance };
  }
  const total = candidates.reduce((sum, i) => sum + peers[i]!.weight, 0);
  const raised = states.map((state, i) =>
    candidates.includes(i) ? { ...state, current: state.current + peers[i]!.weight } : state,
  );
  const index = candidates.reduce((a, b) => (raised[b]!.current > raised[a]!.current ? b : a));
  const next = raised.map((state, i) =>
    i === index ? { ...state, current: state.current - total } : state,
  );
  return { index, balance: { ...balance, [name]: next } };
}

/** Notes how it went with a peer. */
export function notePeer(
  balance: Balance,
  upstream: Upstream,
  index: number,
  worked: boolean,
  nowUs: number,
): Balance {
  const next = statesOf(balance, upstream).map((state, i) =>
    i !== index
      ? state
      : worked
        ? { ...state, fails: 0 }
        : { ...state, fails: state.fails + 1, failedUs: nowUs },
  );
  return { ...balance, [upstream.name]: next };
}

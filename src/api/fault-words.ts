/** The kinds of lasting faults with their values, and the labels that both `chaos list` and the page show. */
import { word, type Wording, english } from '../lib/base/index.ts';

/** Values are written as `chaos` accepts them, such as "200ms" and "10mbit". */
export type FaultDetail =
  | { readonly kind: 'off' | 'docker-stopped' | 'frozen' | 'hang' | 'cut' }
  | { readonly kind: 'disk-full' | 'registry-down' | 'registry-limit' | 'placeholder-fail' }
  | { readonly kind: 'slow-disk' | 'skew' | 'election-timeout'; readonly time: string }
  | { readonly kind: 'start-time' | 'placeholder-slow'; readonly time: string }
  | { readonly kind: 'delay'; readonly time: string; readonly jitter?: string }
  | { readonly kind: 'loss' | 'duplicate' | 'reorder'; readonly percent: number }
  | { readonly kind: 'bandwidth'; readonly rate: string }
  | { readonly kind: 'drop'; readonly count: number }
  | { readonly kind: 'fanout'; readonly peers: number }
  | { readonly kind: 'block'; readonly traffic: string }
  | { readonly kind: 'mtu'; readonly bytes: number };

const FAULT_WORDS: Wording<FaultDetail> = {
  off: () => english`powered off`,
  'docker-stopped': () => english`Docker is stopped`,
  frozen: () => english`frozen`,
  hang: () => english`hung`,
  cut: () => english`cut`,
  delay: ({ time }) => english`${time} delay`,
  loss: ({ percent }) => english`${percent}% loss`,
  duplicate: ({ percent }) => english`${percent}% duplicated`,
  reorder: ({ percent }) => english`${percent}% reordered`,
  bandwidth: ({ rate }) => english`limited to ${rate}`,
  drop: ({ count }) => english`messages to drop: ${count}`,
  'slow-disk': ({ time }) => english`writes take ${time}`,
  'disk-full': () => english`the disk is full`,
  skew: ({ time }) => english`the clock is off by ${time}`,
  'election-timeout': ({ time }) => english`the election timeout is ${time}`,
  'start-time': ({ time }) => english`containers take ${time} to start`,
  fanout: ({ peers }) => english`the gossip fan-out is ${peers}`,
  block: ({ traffic }) => english`${traffic} is blocked`,
  mtu: ({ bytes }) => english`the path MTU is ${bytes}`,
  'registry-down': () => english`the registry is unreachable`,
  'registry-limit': () => english`the registry rate-limits pulls`,
  'placeholder-fail': () => english`responds with status 500`,
  'placeholder-slow': ({ time }) => english`responds after ${time}`,
};

/** A fault without details, from an earlier simulator build or an attached swarm, brings its own text. */
export const faultLabel = ({
  detail,
  text = '',
}: {
  detail?: FaultDetail;
  text?: string;
}): string => (detail ? word(FAULT_WORDS, detail) : text);

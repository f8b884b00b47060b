/** Stores with exactly one classic flaw. Each is a correct store with one edit, so undoing the edit fixes it. */
import type { StorePromise } from '../../labs/search/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';

export const DURABLE: StorePromise = { kind: 'durable' };
export const CONVERGENT: StorePromise = { kind: 'convergent', withinUs: 5 * SECOND_US };
export const FRESH: StorePromise = { kind: 'fresh' };

export interface Flaw {
  readonly store: string;
  readonly correct: string;
  readonly flawed: string;
  readonly breaks: StorePromise;
  /** It shows only with plain containers, which restart sooner than tasks. */
  readonly needsContainers?: boolean;
  /** The failure may be a store that never recovers. */
  readonly mayHang?: boolean;
}

export const FLAWS: Readonly<Record<string, Flaw>> = {
  'late-save.py': {
    store: 'majority.py',
    correct: ' or len(copy_to_all(key, entry)) < 2:\n        return 503, "no majority"\n',
    flawed:
      ':\n        return 503, "no majority"\n    threading.Timer(0.2, copy_to_all, [key, entry]).start()\n',
    breaks: DURABLE,
  },
  'stale-read.py': {
    store: 'majority.py',
    correct: 'def read(key):\n',
    flawed: 'def read(key):\n    if load(key)[0]: return 200, load(key)[1]\n',
    breaks: FRESH,
  },
  'send-once.js': {
    store: 'last-writer.js',
    correct: 'setTimeout(deliver, 1000, node, key)',
    flawed: '{}',
    breaks: CONVERGENT,
  },
  'arrival-order.js': {
    store: 'last-writer.js',
    correct: 'newer(entry, known) === known',
    flawed: 'entry === ABSENT',
    breaks: CONVERGENT,
  },
  'split-brain.go': {
    store: 'quorum.go',
    correct: 'return own, false',
    flawed: 'return own, true',
    breaks: DURABLE,
  },
  'no-read-repair.go': {
    store: 'quorum.go',
    correct: '\tif ok {\n\t\t_, ok = majority(key, newest)\n\t}\n',
    flawed: '',
    breaks: FRESH,
  },
  'clock-in-memory.js': {
    store: 'lamport.js',
    correct: 'Math.max(0, ...Object.values(store).map(({ time }) => time))',
    flawed: '0',
    breaks: CONVERGENT,
  },
  'promise-in-memory.py': {
    store: 'paxos.py',
    correct: 'json.dump([promised, accepted]',
    flawed: 'json.dump([{}, accepted]',
    breaks: DURABLE,
  },
  'term-in-memory.go': {
    store: 'raft.go',
    correct: '\t\tTerm     int\n',
    flawed: '\t\tTerm     int `json:"-"`\n',
    breaks: DURABLE,
  },
  'vote-in-memory.go': {
    store: 'raft.go',
    correct: 'VotedFor string\n',
    flawed: 'VotedFor string `json:"-"`\n',
    breaks: FRESH,
    needsContainers: true,
    // Each of the two leaders ends up following the other.
    mayHang: true,
  },
  'no-sync.py': {
    store: 'majority.py',
    correct: 'os.fsync(file.fileno())',
    flawed: 'pass',
    breaks: DURABLE,
  },
  'no-sync.js': {
    store: 'last-writer.js',
    correct: ', { flush: true }',
    flawed: '',
    breaks: CONVERGENT,
  },
  'no-sync.go': { store: 'quorum.go', correct: 'out.Sync()', flawed: '', breaks: DURABLE },
  'no-sync-raft.go': {
    store: 'raft.go',
    correct: 'check(out.Sync())',
    flawed: '',
    breaks: DURABLE,
  },
};

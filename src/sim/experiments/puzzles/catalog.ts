/** The puzzles, in teaching order. This file loads no protocol code. Names and moves appear in saved links. */
import type { GossipPuzzle, RaftPuzzle } from './game-data.ts';

/** node1 leads term 1, and every node knows that its first entry is committed. */
const AGREED = 't1-dv12t1-dv13t1-da12t1-da13t1-dc12t1-dc13t1';
/** Every probe of node2 was dropped, so node1 suspects it. */
const SUSPECTED = 'xp12-z-xi13-xs12-z';

const RAFT = { protocol: 'raft', given: AGREED } as const;
const LOSE_A_WRITE = { ...RAFT, goals: ['committed', 'lost-write'] } as const;
const TWO_LEADERS = { ...RAFT, goals: ['new-leader', 'two-leaders'] } as const;
const FALSE_DEATH = {
  protocol: 'gossip',
  nodes: 4,
  given: '',
  goals: ['unanswered', 'false-death'],
} as const;

const LEVELS = [
  {
    ...RAFT,
    name: 'elect-a-leader',
    given: '',
    goals: ['candidate', 'leader'],
    solution: 't1-dv12t1',
  },
  {
    ...RAFT,
    name: 'commit-a-write',
    goals: ['written', 'committed', 'known-to-all'],
    solution: 'w1-da12t1-da13t1-dc12t1-dc13t1',
  },
  { ...LOSE_A_WRITE, name: 'no-majority', off: 'majority', solution: 'w1-t2-dv23t2' },
  { ...LOSE_A_WRITE, name: 'any-candidate', off: 'log-check', solution: 'w1-da13t1-t2-dv23t2' },
  { ...TWO_LEADERS, name: 'double-vote', off: 'one-vote', solution: 't2-t3-dv21t2-dv31t2' },
  {
    ...LOSE_A_WRITE,
    name: 'old-leader',
    off: 'leader-term',
    goals: ['new-leader', 'lost-write'],
    solution: 't2-dv23t2-w1-da13t1',
  },
  { ...LOSE_A_WRITE, name: 'unsaved-log', off: 'saved-log', solution: 'w1-da13t1-r3-t2-dv23t2' },
  { ...TWO_LEADERS, name: 'unsaved-vote', off: 'saved-vote', solution: 't2-t3-dv21t2-r1-dv31t2' },
  { ...TWO_LEADERS, name: 'late-vote', off: 'vote-term', solution: 't2-t2-dv23t2-t3-dv31t3' },
  {
    ...LOSE_A_WRITE,
    name: 'figure-8',
    off: 'own-term',
    given: `${AGREED}-w1-xa12t1-xa13t1-t2-dv23t2-dv21t2`,
    solution: 't1-dv13t3-da13t3-da13t3-dv12t3-t2-dv23t4',
  },
  { ...RAFT, name: 'every-rule', goals: [], solution: '' },
  { ...FALSE_DEATH, name: 'ping-only', off: 'indirect', drops: 1, solution: 'xp12-z-z' },
  { ...FALSE_DEATH, name: 'indirect-probes', off: 'tcp', drops: 3, solution: 'xp12-z-xi13-xi14-z' },
  {
    ...FALSE_DEATH,
    name: 'tcp-fallback',
    off: 'suspicion',
    drops: 4,
    solution: 'xp12-z-xi13-xi14-xs12-z',
  },
  {
    protocol: 'gossip',
    name: 'old-news',
    off: 'incarnation',
    nodes: 3,
    drops: 0,
    given: `${SUSPECTED}-z`,
    goals: ['held', 'detected', 'revived'],
    solution: 'kg21-c2-z-z-z-dog21',
  },
  {
    ...FALSE_DEATH,
    name: 'silent-suspect',
    off: 'lifeguard',
    nodes: 3,
    drops: 5,
    given: SUSPECTED,
    goals: ['false-death'],
    solution: 'dp12-xa21-z-xg21-z-z-z-z-z',
  },
] as const;

export type PuzzleName = (typeof LEVELS)[number]['name'];
export type Puzzle = RaftPuzzle<PuzzleName> | GossipPuzzle<PuzzleName>;

export const PUZZLES: readonly Puzzle[] = LEVELS;

export const puzzleNamed = (name: string) => PUZZLES.find((puzzle) => puzzle.name === name);

/** Moves as URL-safe text, which `play` reads. */
export const formatMoves = (moves: readonly string[]) => moves.join('-');
export const splitMoves = (text: string, limit?: number) => (text ? text.split('-', limit) : []);

/** 0 if the puzzle has no goal. */
export const fewestMoves = (puzzle: Puzzle) => splitMoves(puzzle.solution).length;

/** Applications from well-known tutorials, whose components are written in several languages. */
import type { Program, ProgramTable } from '../../linux/kernel';
import { coinsHasher, coinsRng, coinsWebui } from '../servers/coins/servers';
import { coinsWorker } from '../servers/coins/worker';
import { flowListener, flowProxy } from '../servers/flow-proxy';
import { swarmVisualizer } from '../servers/visualizer';
import { votingResult, votingWait } from '../servers/voting/result';
import { votingVote } from '../servers/voting/vote';
import { votingWorker } from '../servers/voting/worker';

export const programs: ProgramTable = new Map<string, Program>([
  ['coins-rng', coinsRng],
  ['coins-hasher', coinsHasher],
  ['coins-webui', coinsWebui],
  ['coins-worker', coinsWorker],
  ['voting-vote', votingVote],
  ['voting-result', votingResult],
  ['voting-wait', votingWait],
  ['voting-worker', votingWorker],
  ['flow-proxy', flowProxy],
  ['flow-listener', flowListener],
  ['swarm-visualizer', swarmVisualizer],
]);

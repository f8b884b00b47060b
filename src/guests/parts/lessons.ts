/** Applications from well-known tutorials, whose components are written in several languages. */
import type { Program, ProgramTable } from '../../linux/kernel/index.ts';
import { coinsHasher, coinsRng, coinsWebui } from '../servers/coins/servers.ts';
import { coinsWorker } from '../servers/coins/worker.ts';
import { flowListener, flowProxy } from '../servers/flow-proxy.ts';
import { swarmVisualizer } from '../servers/visualizer.ts';
import { votingResult, votingWait } from '../servers/voting/result.ts';
import { votingVote } from '../servers/voting/vote.ts';
import { votingWorker } from '../servers/voting/worker.ts';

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

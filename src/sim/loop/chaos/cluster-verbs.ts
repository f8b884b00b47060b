/** The chaos commands that change the same setting on all nodes. */
import { parseContainerStart } from '../../../api/index.ts';
import { DOCKER_FANOUT, SWARM_ELECTION_TICKS } from './changes.ts';
import { conditionChanges, endWith, type Verb } from './verb.ts';
import { ChaosError, formatDelay } from './words.ts';

export const startTime: Verb = {
  usage: 'start-time TIME|off',
  summary: 'change how long all engines take to start a container',
  run(words, { names }) {
    const containerStartUs = words.skip('off')
      ? 0
      : words.value('duration', '1.5s, from 10ms to 60s', parseContainerStart);
    words.end();
    const changes = conditionChanges(names, { containerStartUs });
    if (containerStartUs === 0) return { changes, text: 'containers take the usual time to start' };
    const text = `containers now take ${formatDelay(containerStartUs)} to start`;
    return { changes, text, advice: endWith('start-time off') };
  },
};

export const electionTimeout: Verb = {
  usage: 'election-timeout TIME|off',
  summary: `change the election timeout on all nodes (default: ${SWARM_ELECTION_TICKS}s)`,
  run(words, { names }) {
    const ticks = words.skip('off')
      ? SWARM_ELECTION_TICKS
      : words.value('timeout', '5s, in whole seconds from 2 to 60', (word) =>
          /^([2-9]|[1-5]\d|60)s$/.test(word) ? parseInt(word) : undefined,
        );
    words.end();
    const isOff = ticks === SWARM_ELECTION_TICKS;
    return {
      changes: conditionChanges(names, { electionTicks: isOff ? 0 : ticks }),
      text: `followers now wait ${ticks} to ${2 * ticks - 1} seconds for a leader`,
      ...(!isOff && { advice: endWith('election-timeout off') }),
    };
  },
};

export const fanout: Verb = {
  usage: 'fanout COUNT|off',
  summary: `change how many peers each node gossips to per round (default: ${DOCKER_FANOUT})`,
  run(words, { names }) {
    const peers = words.skip('off')
      ? DOCKER_FANOUT
      : words.value('count', '2, from 1 to 8', (word) =>
          /^[1-8]$/.test(word) ? Number(word) : undefined,
        );
    words.end();
    const isOff = peers === DOCKER_FANOUT;
    return {
      changes: conditionChanges(names, { fanout: isOff ? 0 : peers }),
      text: `the gossip fan-out is ${peers}`,
      ...(!isOff && { advice: endWith('fanout off') }),
    };
  },
};

export const registry: Verb = {
  usage: 'registry down|limit|up',
  summary: 'make Docker Hub unreachable, rate-limit anonymous pulls, or restore it',
  run(words, { names }) {
    const word = words.take('"down", "limit" or "up"');
    if (word !== 'down' && word !== 'up' && word !== 'limit') {
      throw new ChaosError(`invalid state "${word}"; use "down", "limit" or "up"`);
    }
    words.end();
    const condition = { registryDown: word === 'down', registryLimited: word === 'limit' };
    return {
      changes: conditionChanges(names, condition),
      text: `the registry is ${word === 'limit' ? 'rate-limited' : word}`,
      ...(word !== 'up' && { advice: endWith('registry up') }),
    };
  },
};

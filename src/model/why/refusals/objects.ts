/** Refusals that apply to any of a swarm's objects. */
import { nearest } from '../../../lib/base/index.ts';
import { messageOf } from '../host/site.ts';
import { firstOf, rule } from '../rule.ts';
import { takenNetworkName, unknownNetwork } from './networks.ts';
import { ambiguousNode } from './nodes.ts';
import {
  retryAfter,
  retryWith,
  retryWithFlag,
  say,
  type Explanations,
  type Refused,
} from './refused.ts';
import { namesOf } from './secrets.ts';

const listOf = (kind: string) => (kind === 'task' ? 'docker node ps' : `docker ${kind} ls`);
const helpOf = ({ call }: Refused) => `docker ${call.command} --help`;

export const OBJECT_EXPLANATIONS = {
  /** The manager found a character that a DNS name can't have. */
  'not-dns-name': rule('name invalid in DNS', (refused) =>
    say(
      refused,
      { kind: 'not-dns-name' },
      helpOf(refused),
      retryWithFlag(refused, '--name', (name) => name.replace(/[^\w-]+/g, '-')),
    ),
  ),
  /** The manager found the name too long. */
  'name-too-long': rule('name over the limit', (refused) =>
    say(refused, { kind: 'name-too-long' }, helpOf(refused)),
  ),
  exists: (refused, { kind, name }) =>
    kind === 'network' ? takenNetworkName(refused, name) : takenContentName(refused, kind, name),
  /** The daemon found several objects for one name or prefix. */
  ambiguous: rule(
    'ambiguous name or prefix',
    (refused, { kind, name }) =>
      (kind === 'node' ? ambiguousNode(refused, name) : undefined) ??
      say(refused, { kind: 'ambiguous-prefix', name }, listOf(kind)),
  ),
  'not-found': (refused, { kind, name }) =>
    kind === 'network'
      ? unknownNetwork(refused, name)
      : firstOf([misspelledContent, unlistedObject], refused, kind, name),
  /** The object's version changed between the client's read and its write. */
  'out-of-sequence': rule('concurrent update', (refused) =>
    say(
      refused,
      { kind: 'out-of-sequence' },
      'docker events --since 5m --until 0s -f scope=swarm',
      retryAfter(refused, []),
    ),
  ),
  /** The manager called an argument invalid. */
  'invalid-value': rule('value refused by a manager', (refused, { problem }) =>
    say(refused, { kind: 'bad-value', subject: messageOf(problem) }, helpOf(refused)),
  ),
} satisfies Partial<Explanations>;

/** The manager already has a secret or config of that name. */
const takenContentName = rule(
  'secret or config exists',
  (refused: Refused, kind: string, name: string) =>
    say(refused, { kind: 'content-exists', name }, listOf(kind)),
);

/** A secret or config has nearly the name that wasn't found. */
const misspelledContent = rule(
  'misspelled secret or config',
  (refused: Refused, kind: string, name: string) => {
    if (kind !== 'secret' && kind !== 'config') return undefined;
    const meant = nearest(name, namesOf(refused, kind));
    if (!meant || meant === name) return undefined;
    const fixes = retryWith(refused, (word) => (word === name ? meant : word));
    return say(refused, { kind: 'name-typo', name, meant }, listOf(kind), fixes);
  },
);

/** The daemon found no object of that name. */
const unlistedObject = rule(
  'no such swarm object',
  (refused: Refused, kind: string, name: string) =>
    say(refused, { kind: 'not-listed', name, command: listOf(kind) }, listOf(kind)),
);

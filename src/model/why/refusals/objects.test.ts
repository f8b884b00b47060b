/** Refusals that apply to any of a swarm's objects. */
import {
  create,
  join,
  post,
  refusalCases,
  small,
  SPEC,
  three,
} from '../../../testing/why-refusals.ts';
import { OBJECT_EXPLANATIONS } from './objects.ts';

const REJOIN = `node2: docker swarm leave; ${join()}`;
const SHARED_PREFIX = '$(docker config ls -q | cut -c1 | sort | uniq -d | head -1)';

refusalCases(OBJECT_EXPLANATIONS, [
  [
    'ambiguous',
    small,
    [REJOIN, 'docker node update --label-add a=b node2'],
    'listed-twice',
    ['hostname listed twice'],
    { fix: 'node rm' },
  ],
  [
    'ambiguous',
    small,
    [`${REJOIN}; sleep 20`, 'docker node rm node2'],
    'listed-twice',
    ['hostname listed twice'],
    { fix: 'node rm' },
  ],
  [
    'not-dns-name',
    small,
    create('', 'my.app'),
    'not-dns-name',
    ['name invalid in DNS'],
    { fix: 'my-app' },
  ],
  ['name-too-long', small, create('', 'a'.repeat(64)), 'name-too-long', ['name over the limit']],
  [
    'out-of-sequence',
    small,
    post('/services/web/update?version=1', `{"Name":"web",${SPEC}}`),
    'out-of-sequence',
    ['concurrent update'],
  ],
  [
    'out-of-sequence',
    three,
    [
      create(''),
      'node2: for i in 1 2 3; do docker service update -d --label-add a=$i new & done; wait',
    ],
    'out-of-sequence',
    ['concurrent update'],
    { fix: '--label-add' },
  ],
  [
    'invalid-value',
    small,
    'docker swarm update --cert-expiry 1m',
    'bad-value',
    ['value refused by a manager'],
  ],
  [
    'exists',
    small,
    'echo b | docker secret create pw -',
    'content-exists',
    ['secret or config exists'],
  ],
  ['not-found', small, 'docker config rm nothing', 'not-listed', ['no such swarm object']],
  [
    'not-found',
    small,
    'docker config inspect sitee',
    'name-typo',
    ['misspelled secret or config'],
    { fix: 'inspect site' },
  ],
  [
    'ambiguous',
    small,
    [
      'for i in $(seq 20); do echo a | docker config create c$i -; done',
      `docker config inspect ${SHARED_PREFIX}`,
    ],
    'ambiguous-prefix',
    ['ambiguous name or prefix'],
  ],
]);

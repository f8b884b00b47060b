/** Refusals about secrets and configs. */
import { create, refusalCases, small, stack } from '../../../testing/why-refusals.ts';
import { SECRET_EXPLANATIONS } from './secrets.ts';

const DEPLOY = 'docker stack deploy -c s.yml s';
const changed = (rest: string, service: string) => [
  `echo a > f; ${stack(service, rest)}`,
  `echo b > f; ${DEPLOY}`,
];

refusalCases(SECRET_EXPLANATIONS, [
  [
    'immutable',
    small,
    changed('secrets:\\n  key:\\n    file: ./f\\n', 'secrets: [key]'),
    'immutable',
    ['changed secret or config'],
    { fix: 'name: s_key_v2' },
  ],
  [
    'immutable',
    small,
    changed('configs:\\n  conf: { name: conf_v2, file: ./f }\\n', 'configs: [conf]'),
    'immutable',
    ['changed secret or config'],
    { fix: 'conf_v3' },
  ],
  [
    'in-use',
    small,
    'docker secret rm pw',
    'used-by-services',
    ['secret or config in use'],
    { fix: '--secret-rm pw web', warns: '`pw`' },
  ],
  [
    'in-use',
    small,
    'docker config rm site',
    'used-by-services',
    ['secret or config in use'],
    { fix: '--config-rm site web', warns: '`site`' },
  ],
  [
    'data-size',
    small,
    'head -c 512000 /dev/zero | docker secret create big -',
    'data-size',
    ['data empty or too large'],
  ],
  [
    'secret-name',
    small,
    'echo a | docker secret create a/b -',
    'secret-name',
    ['invalid secret name'],
  ],
  [
    'reference-missing',
    small,
    create('--config sitee'),
    'name-typo',
    ['reference to missing content', 'reference with a similar name'],
    { fix: '--config site ' },
  ],
  [
    'reference-missing',
    small,
    stack('secrets: [other]', 'secrets:\\n  other: { external: true }\\n'),
    'secret-not-created',
    ['reference to missing content'],
  ],
]);

/** Refusals about secrets and configs. */
import { nearest } from '../../../lib/base/index.ts';
import { flagValues } from '../../commands/facts.ts';
import type { Edit } from '../chain.ts';
import { because, type Finding } from '../finding.ts';
import { rule } from '../rule.ts';
import { indentOf, linesOf, replaceIn, resolvePath, rewrite, yamlKey } from '../settings.ts';
import {
  on,
  recordsOf,
  retryAfter,
  retryWith,
  say,
  type Explanations,
  type Refused,
} from './refused.ts';

const typeOf = (kind = 'secret') => (kind.startsWith('config') ? 'config' : 'secret');

export const namesOf = (refused: Refused, type: 'secret' | 'config'): string[] =>
  recordsOf(refused)?.[`${type}s`].map(({ Spec }) => Spec.Name) ?? [];

/** Gives an entry of a stack file a new `name`. Its key stays, and so does its path in the containers. */
async function renaming(
  refused: Refused,
  type: 'secret' | 'config',
  name: string,
): Promise<Edit | undefined> {
  const { q, call } = refused;
  const base = name.replace(/_v\d+$/, '');
  let number = 2;
  while (namesOf(refused, type).includes(`${base}_v${number}`)) number++;
  const next = `${base}_v${number}`;
  for (const path of flagValues(call, 'compose-file').toReversed()) {
    const file = await linesOf(q, call.node, resolvePath(q.folderOf(call), path));
    const given = new RegExp(`(?<=\\bname:\\s*["']?)${name.replaceAll('.', '\\.')}(?![\\w.-])`);
    const named = yamlKey(file, [`${type}s`])?.lines.find(({ text }) => given.test(text));
    if (named) return replaceIn(named, given, next);
    const [head, first] =
      yamlKey(file, [`${type}s`, name.slice(`${call.args[0]}_`.length)])?.lines ?? [];
    if (head && first) return rewrite(head, head.text, `${indentOf(first)}name: ${next}`);
    if (head) return replaceIn(head, /(?=\bfile:)/, `name: ${next}, `);
  }
  return undefined;
}

export const SECRET_EXPLANATIONS = {
  /** An update had other data than the stored secret or config. */
  immutable: rule('changed secret or config', async (refused, { kind, name }) => {
    const type = typeOf(kind);
    const edit = name === undefined ? undefined : await renaming(refused, type, name);
    const fixes = edit && retryAfter(refused, []).map((fix) => ({ ...fix, edits: [edit] }));
    const fixed = say(refused, { kind: 'immutable' }, `docker ${type} ls`, fixes);
    if (name === undefined) return fixed;
    return because(
      say(refused, { kind: 'content-changed', name }, `docker ${type} inspect ${name}`),
      fixed,
    );
  }),
  /** The manager named the services that use it. */
  'in-use': rule('secret or config in use', (refused, { kind, name, services: listed }) => {
    const services = listed.split(', ');
    const steps = services.map(
      (service) => `docker service update --${kind}-rm ${name} ${service}`,
    );
    const fixes = retryAfter(refused, on(refused.node, ...steps));
    return say(
      refused,
      { kind: 'used-by-services', name, services },
      `docker service inspect --pretty ${services[0]}`,
      fixes,
    );
  }),
  /** The manager found the data's size out of range. */
  'data-size': rule('data empty or too large', (refused, { kind, limit }) =>
    say(refused, { kind: 'data-size', limit }, `docker ${kind} create --help`),
  ),
  /** The manager found the name of a secret or config invalid. */
  'secret-name': rule('invalid secret name', (refused) =>
    say(refused, { kind: 'secret-name' }, 'docker secret create --help'),
  ),
  /** A service refers to a secret or config that the swarm doesn't have. */
  'reference-missing': rule('reference to missing content', (refused, { kind, name }): Finding => {
    const type = typeOf(kind);
    const missing = say(refused, { kind: `${type}-not-created`, name }, `docker ${type} ls`);
    return because(missing, similarReference(refused, type, name));
  }),
} satisfies Partial<Explanations>;

/** Another one has that name after a stack's prefix, or nearly that name. */
const similarReference = rule(
  'reference with a similar name',
  (refused: Refused, type: 'secret' | 'config', name: string) => {
    const known = namesOf(refused, type);
    const prefixed = known.find((each) => each.endsWith(`_${name}`));
    const meant = prefixed ?? nearest(name, known);
    if (!meant || meant === name) return undefined;
    const fixes = retryWith(refused, (word, before) =>
      `${before} ${word}`.includes(`--${type}`) ? word.replace(name, meant) : word,
    );
    const kind = prefixed ? 'name-has-prefix' : 'name-typo';
    return say(refused, { kind, name, meant }, `docker ${type} ls`, fixes);
  },
);

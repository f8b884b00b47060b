/** Placement constraints that no node meets. */
import type { Objection } from '../../../api/index.ts';
import { nearest } from '../../../lib/base/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { because, cause, fixBy, link } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { firstFor, firstOf, rule, type Answer } from '../rule.ts';
import { onNode, type Rejected } from './examined.ts';
import { convergedProbe, updateFix } from './fixes.ts';
import { managerOf } from './nodes.ts';
import { oldEntries, removalOf } from './rejoined.ts';

const CONSTRAINT_KEY =
  /^(node\.(id|ip|hostname|role|platform\.(os|arch))|(node|engine)\.labels\..+)$/i;

type Scope = 'node' | 'engine';

interface Unmet extends Rejected, NonNullable<Objection['constraint']> {
  /** The constraint with the user's spacing. */
  readonly written: string;
  /** Undefined unless the key is a label's. */
  readonly scope: Scope | undefined;
  readonly label: string;
}

/** The scheduler finds that the nodes don't meet a constraint. */
export const unmetConstraint = rule(
  'filter for constraints',
  async (rejection: Rejected): Answer => {
    const { q, service, task, node, nodes, constraint } = rejection;
    if (!constraint) return undefined;
    const { key, operator, value } = constraint;
    const text = key + operator + value;
    const written =
      task.record.Spec.Placement?.Constraints?.find((each) => each.replaceAll(' ', '') === text) ??
      text;
    const scope = (['node', 'engine'] as const).find((each) => key.startsWith(`${each}.labels.`));
    const label = scope ? key.slice(`${scope}.labels.`.length) : '';
    const unmet = { ...rejection, ...constraint, written, scope, label };
    const symptom = onNode(q, node, { kind: 'constraint-unmet', constraint: written, nodes });
    const drop = updateFix(q, service, '--constraint-rm', written);
    const deeper = await firstOf([unknownKey, nearMiss, otherValue], unmet);
    if (!deeper) return cause(symptom, [...drop, ...labelFix(unmet, node)]);
    return because(symptom, { ...deeper, fixes: [...drop, ...deeper.fixes] });
  },
);

/** The key is none that Swarm knows, so it matches no node. */
const unknownKey = rule('unknown constraint key', (unmet: Unmet) => {
  const { q, node, nodes, key } = unmet;
  if (CONSTRAINT_KEY.test(key)) return undefined;
  const name = key.replace(/^(node\.)?(labels?\.)?/i, '');
  const meant = CONSTRAINT_KEY.test(`node.${name}`)
    ? `node.${name}`
    : nodes.some((each) => labelOf(q, each, name)) && `node.labels.${name}`;
  return cause(
    onNode(q, node, { kind: 'constraint-key-unknown', key }),
    meant ? rekey(unmet, meant) : [],
  );
});

/** An `==` constraint whose label no node has, although something close to it exists. */
async function nearMiss(unmet: Unmet): Answer {
  const { q, operator, scope = 'node', label } = unmet;
  if (operator !== '==' || holderOf(q, scope, label)) return undefined;
  // An exact match comes before a guess at the spelling.
  return firstOf([onOldEntry, unknownRole, otherScope, misspelledLabel], unmet);
}

/** The entry that a node had before it joined again meets the constraint. */
const onOldEntry = rule('constraint fits an old entry', (unmet: Unmet) => {
  const { q, key, value, scope, label, written } = unmet;
  const entry = oldEntries(q).find(({ record }) =>
    scope === 'node'
      ? record.Spec.Labels?.[label] === value
      : key === 'node.id' && record.ID === value,
  );
  if (!entry) return undefined;
  const { node } = entry;
  // The name is ambiguous now.
  const id = nodeNamed(q.model, node)?.record?.ID ?? node;
  return cause(
    link({ kind: 'label-on-old-entry', node, constraint: written }, managerOf(q), 'docker node ls'),
    labelFix(unmet, id, ...removalOf(entry)),
  );
});

/** The constraint asks for a role other than `manager` or `worker`. */
const unknownRole = rule('constraint on an unknown role', ({ q, key, value }: Unmet) =>
  key === 'node.role' && !/^(manager|worker)$/i.test(value)
    ? cause(link({ kind: 'role-unknown', role: value }, managerOf(q), 'docker node ls'))
    : undefined,
);

/** A node has the label as an engine label instead of a node label, or the reverse. */
const otherScope = rule('label in the other scope', (unmet: Unmet) => {
  const { q, scope, label } = unmet;
  const other = scope === 'node' ? 'engine' : 'node';
  const node = scope && holderOf(q, other, label);
  if (!node) return undefined;
  const kind = other === 'node' ? 'label-not-engine' : 'label-of-engine';
  return cause(onNode(q, node, { kind, node, label }), rekey(unmet, `${other}.labels.${label}`));
});

/** A node has the wanted value under nearly the same label. */
const misspelledLabel = rule('misspelled node label', (unmet: Unmet): Answer => {
  const { q, scope, label, value } = unmet;
  return firstFor(scope === 'node' ? q.model.nodes : [], ({ name, record }) => {
    const labels = record?.Spec.Labels ?? {};
    const meant = nearest(
      label.toLowerCase(),
      Object.keys(labels).filter((each) => labels[each] === value),
    );
    if (!meant) return undefined;
    return cause(
      onNode(q, name, { kind: 'name-typo', name: label, meant }),
      rekey(unmet, `node.labels.${meant}`),
    );
  });
});

/** A rejected node has the label, and no node has it with the wanted value. */
const otherValue = rule('label has another value', async (unmet: Unmet): Answer => {
  const { q, nodes, operator, scope, label, value } = unmet;
  const hasMatch = q.model.nodes.some(
    ({ name }) => labelOf(q, name, label)?.toLowerCase() === value.toLowerCase(),
  );
  if (operator !== '==' || scope !== 'node' || hasMatch) return undefined;
  return firstFor(nodes, (node) => {
    const actual = labelOf(q, node, label);
    if (actual === undefined) return undefined;
    return cause(
      onNode(q, node, { kind: 'label-differs', node, label, actual }),
      labelFix(unmet, unmet.node),
    );
  });
});

const labelOf = ({ model }: Inquiry, node: string, label: string) =>
  Object.entries(nodeNamed(model, node)?.record?.Spec.Labels ?? {}).find(
    ([name]) => name === label,
  )?.[1];

const holderOf = ({ model }: Inquiry, scope: Scope, label: string) =>
  model.nodes.find(
    ({ record }) =>
      label in ((scope === 'node' ? record?.Spec : record?.Description.Engine)?.Labels ?? {}),
  )?.name;

const rekey = ({ q, service, written, operator, value }: Unmet, key: string) =>
  updateFix(q, service, '--constraint-rm', written, '--constraint-add', key + operator + value);

/** Gives a node the label that the constraint asks for. */
function labelFix(
  { q, service, operator, scope, label, value }: Unmet,
  node: string,
  ...more: string[]
) {
  if (operator !== '==' || scope !== 'node') return [];
  const add = commandLine(['docker', 'node', 'update', '--label-add', `${label}=${value}`, node]);
  return fixBy(convergedProbe(q, service), managerOf(q), add, ...more);
}

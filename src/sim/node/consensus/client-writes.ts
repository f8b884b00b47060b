/** The meaning of a client's write to the swarm's store, from the record before and after it. */
import { withoutDigest, type ClientWrite, type Node, type Service } from '../../../api/index.ts';
import type { StoreChange } from '../../../cluster/swarm/index.ts';

/** Settings that only say how an update is carried out. */
const POLICY = /^(Update|Rollback)Config\b/;

export function clientWrite(
  { op, table, object }: StoreChange,
  before: unknown,
): ClientWrite | undefined {
  if (table === 'task') return undefined;
  if (table === 'cluster') return { kind: 'update-swarm' };
  const record = object as Node | Service;
  const name =
    ('Description' in record && record.Description?.Hostname) || record.Spec.Name || record.ID;
  const specific = op === 'update' && updateOf(name, record, before as Node | Service);
  return specific || { kind: op, object: table, name };
}

function updateOf(
  name: string,
  record: Node | Service,
  before: Node | Service,
): ClientWrite | undefined {
  if ('UpdateStatus' in record && record.UpdateStatus?.State === 'rollback_started')
    return { kind: 'rollback', name };
  const was = new Map(settingsOf(before.Spec));
  const is = new Map(settingsOf(record.Spec));
  const [path, other] = [...new Set([...was.keys(), ...is.keys()])].filter(
    (key) => was.get(key) !== is.get(key) && !POLICY.test(key) && !key.includes('.Platforms.'),
  );
  if (path === undefined || other !== undefined) return undefined;
  const value = is.get(path);
  if (path === 'Mode.Replicated.Replicas')
    return { kind: 'scale', name, replicas: Number(value ?? 0) };
  if (typeof value !== 'string') return undefined;
  if (path.startsWith('Labels.'))
    return { kind: 'label', name, key: path.slice('Labels.'.length), value };
  if (path.endsWith('ContainerSpec.Image'))
    return { kind: 'image', name, image: withoutDigest(value) };
  if (path === 'Role') return { kind: value === 'manager' ? 'promote' : 'demote', name };
  return path === 'Availability'
    ? { kind: value as 'drain' | 'pause' | 'active', name }
    : undefined;
}

/** The settings of a spec that aren't empty or zero, by path. */
function settingsOf(value: unknown, path = ''): (readonly [string, unknown])[] {
  if (!value) return [];
  if (typeof value !== 'object') return [[path.slice(1), value]];
  return Object.entries(value).flatMap(([key, inner]) => settingsOf(inner, `${path}.${key}`));
}

/**
 * Control API methods for secrets and configs (swarmkit `manager/controlapi/secret.go`, `config.go`). Both
 * kinds of object share one implementation.
 */
import type { ConfigSpec, SecretSpec } from '../../../api/index.ts';
import { fromBase64, wordTable } from '../../../lib/base/index.ts';
import {
  invalidArgument,
  rpcInvalid,
  rpcRefusal,
  type RpcRefusal,
  type StoredService,
  type WriteView,
} from '../store/index.ts';
import { configAnswer, secretAnswer } from './answers.ts';
import {
  gone,
  write,
  type ControlContext,
  type ControlMethod,
  type WriteResult,
} from './context.ts';
import { find, hasPrefix, isFound, matchesLabels } from './find.ts';

type Kind = 'secret' | 'config';

/** Size limits: swarmkit `validation.MaxSecretSize` for secrets, and `MaxConfigSize` for configs. */
const MAX_BYTES = { secret: 500 * 1024, config: 1000 * 1024 } as const;
const NAME = /^[a-zA-Z0-9]+(?:[a-zA-Z0-9-_.]*[a-zA-Z0-9])?$/;

export interface ListFilters {
  readonly names: readonly string[];
  readonly namePrefixes: readonly string[];
  readonly ids: readonly string[];
  readonly labels: readonly string[];
}

function lister(kind: Kind): ControlMethod {
  return (context, filters: ListFilters, responder) => {
    const found = context.manager.store
      .all(kind)
      .filter(
        ({ ID, Spec }) =>
          (filters.names.length === 0 || filters.names.includes(Spec.Name)) &&
          hasPrefix(Spec.Name, filters.namePrefixes) &&
          hasPrefix(ID, filters.ids) &&
          matchesLabels(Spec.Labels, filters.labels),
      );
    responder.answer(found.map(kind === 'secret' ? secretAnswer : configAnswer));
  };
}

function getter(kind: Kind): ControlMethod {
  return (context, { id }: { id: string }, responder) => {
    const found = find(context.manager.store, kind, id);
    if (!isFound(found)) return responder.fail(found);
    responder.answer(kind === 'secret' ? secretAnswer(found) : configAnswer(found));
  };
}

type Spec = SecretSpec & ConfigSpec;

function creator(kind: Kind): ControlMethod {
  return (context, { spec }: { spec: Spec }, responder) => {
    const error = specError(kind, spec);
    if (error) return responder.fail(error);
    const id = context.manager.newId();
    write(context, responder, `${kind} ${spec.Name} created`, createOne, { kind, id, spec });
  };
}

function specError(kind: Kind, spec: Spec): RpcRefusal | undefined {
  if (spec.Name === '') return rpcInvalid('name must be provided');
  if (spec.Name.length > 64 || !NAME.test(spec.Name))
    return invalidArgument({ rule: 'secret-name' });
  if (spec.Driver) return rpcInvalid(`plugin "${spec.Driver.Name ?? ''}" not found`, 'Unknown');
  const bytes = fromBase64(spec.Data ?? '')?.length ?? 0;
  if (bytes < 1 || bytes >= MAX_BYTES[kind])
    return invalidArgument({ rule: 'data-size', kind, limit: String(MAX_BYTES[kind]) });
  return undefined;
}

interface CreateParams {
  readonly kind: Kind;
  readonly id: string;
  readonly spec: Spec;
}

function createOne(tx: WriteView, { kind, id, spec }: CreateParams): WriteResult {
  const record = { ID: id, Version: { Index: 0 }, CreatedAt: '', UpdatedAt: '', Spec: spec };
  if (tx.findByName(kind, spec.Name))
    return { failure: rpcRefusal('AlreadyExists', { rule: 'exists', kind, name: spec.Name }) };
  const failure = tx.create(kind, record);
  return failure ? { failure } : { value: { ID: id } };
}

interface UpdateParams {
  readonly kind: Kind;
  readonly id: string;
  readonly version: number;
  readonly spec: Spec;
}

function updater(kind: Kind): ControlMethod {
  return (context, params: UpdateParams, responder) => {
    const found = find(context.manager.store, kind, params.id);
    if (!isFound(found)) return responder.fail(found);
    const summary = `${kind} ${found.Spec.Name} updated`;
    write(context, responder, summary, updateOne, { ...params, kind, id: found.ID });
  };
}

function updateOne(tx: WriteView, params: UpdateParams): WriteResult {
  const { kind, spec } = params;
  const old = tx.get(kind, params.id);
  if (!old) return { failure: gone(kind, params.id) };
  // Only labels may change. An absent payload means that it is unchanged.
  const sameData = spec.Data === undefined || spec.Data === '' || spec.Data === old.Spec.Data;
  if (old.Spec.Name !== spec.Name || !sameData)
    return { failure: invalidArgument({ rule: 'immutable', kind, name: old.Spec.Name }) };
  const Spec = { ...old.Spec, Labels: spec.Labels };
  const failure = tx.update(kind, { ...old, Version: { Index: params.version }, Spec });
  return failure ? { failure } : { value: null };
}

function remover(kind: Kind): ControlMethod {
  return (context, { id }: { id: string }, responder) => {
    const found = find(context.manager.store, kind, id);
    if (!isFound(found)) return responder.fail(found);
    const summary = `${kind} ${found.Spec.Name} removed`;
    write(context, responder, summary, removeOne, { kind, id: found.ID });
  };
}

function removeOne(
  tx: WriteView,
  { kind, id }: { kind: Kind; id: string },
  _context: ControlContext,
): WriteResult {
  const record = tx.get(kind, id);
  if (!record) return { failure: gone(kind, id) };
  const users = tx
    .all('service')
    .filter((service) => uses(service, kind, id))
    .map((service) => service.Spec.Name ?? '');
  if (users.length > 0) {
    const noun = users.length > 1 ? 'services' : 'service';
    const name = record.Spec.Name;
    const services = users.join(', ');
    return { failure: invalidArgument({ rule: 'in-use', kind, name, noun, services }) };
  }
  const failure = tx.remove(kind, id);
  return failure ? { failure } : { value: null };
}

function uses(service: StoredService, kind: Kind, id: string): boolean {
  const container = service.Spec.TaskTemplate.ContainerSpec;
  if (kind === 'secret') return (container?.Secrets ?? []).some((each) => each.SecretID === id);
  return (container?.Configs ?? []).some((each) => each.ConfigID === id);
}

export const SECRET_METHODS: Readonly<Record<string, ControlMethod>> = wordTable({
  'secret.list': lister('secret'),
  'secret.get': getter('secret'),
  'secret.create': creator('secret'),
  'secret.update': updater('secret'),
  'secret.remove': remover('secret'),
  'config.list': lister('config'),
  'config.get': getter('config'),
  'config.create': creator('config'),
  'config.update': updater('config'),
  'config.remove': remover('config'),
});

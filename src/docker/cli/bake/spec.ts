/**
 * Conversion of a target to the same build spec that flags would produce (docker/buildx `bake/bake.go:
 * toBuildOpt`).
 */
import { cleanPath, joinPath, readRamSize } from '../../../lib/go-compat/index.ts';
import { NO_SPEC, isRemoteContext, parseOutput, type BuildSpec } from '../buildx/index.ts';
import { CliError, notSimulated } from '../errors.ts';
import { entryText, textOf, type Entry, type FieldName, type Fields } from './target.ts';

const ownPath = (place: string) => cleanPath(place.replace(/^cwd:\/\//, ''));

/**
 * Rejects stdin as a target's context or Dockerfile, and normalizes its context path. `--print` shows the
 * normalized path.
 */
export function withPaths(fields: Fields): Fields {
  const context = textOf(fields, 'context');
  if (context === '-') throw new CliError('context from stdin not allowed in bake');
  if (fields.get('dockerfile') === '-')
    throw new CliError('dockerfile from stdin not allowed in bake');
  return new Map(fields).set('context', isRemoteContext(context) ? context : ownPath(context));
}

export function specOf(fields: Fields): BuildSpec {
  const text = (name: FieldName) => textOf(fields, name);
  const texts = (name: FieldName) => (fields.get(name) ?? []) as readonly string[];
  const map = (name: FieldName) => (fields.get(name) ?? new Map()) as Entry;
  const entries = (name: FieldName) =>
    ((fields.get(name) ?? []) as readonly Entry[]).map((entry) => entryText(name, entry));
  const contexts = map('contexts');
  for (const place of contexts.values())
    if (place.startsWith('target:')) throw notSimulated('using another target as a build context');
  if (texts('annotations').length > 0) throw notSimulated('image annotations');
  const context = text('context');
  const file = text('dockerfile');
  const shm = text('shm-size');
  const shmSize = shm === '' ? 0 : readRamSize(shm);
  if (typeof shmSize !== 'number')
    throw new CliError(`invalid value ${shm} for membytes key shm-size`);
  return {
    ...NO_SPEC,
    context,
    dockerfile: isRemoteContext(context) || file.startsWith('/') ? file : joinPath(context, file),
    inline: fields.has('dockerfile-inline') ? text('dockerfile-inline') : undefined,
    contexts: new Map([...contexts].map(([name, place]) => [name, place.replace(/^cwd:\/\//, '')])),
    args: map('args'),
    labels: map('labels'),
    tags: texts('tags'),
    target: text('target'),
    platforms: texts('platforms'),
    outputs: entries('output').map(parseOutput),
    cacheFrom: entries('cache-from'),
    cacheTo: entries('cache-to'),
    secrets: entries('secret'),
    ssh: entries('ssh'),
    attests: entries('attest'),
    noCache: fields.get('no-cache') === true,
    uncached: texts('no-cache-filter'),
    pull: fields.get('pull') === true,
    network: text('network'),
    extraHosts: [...map('extra-hosts')].map(([host, address]) => `${host}=${address}`),
    ulimits: texts('ulimits').join(','),
    shmSize,
    call: text('call') === 'build' ? '' : text('call').replace(/^lint$/, 'check'),
  };
}

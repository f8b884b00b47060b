/** The `/plugins` API routes (moby `api/server/router/plugin`, `plugin/backend_linux.go`). */
import { MILLISECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import {
  decodeBody,
  fullName,
  isApiError,
  isFilters,
  isReferenceError,
  filterValues,
  queryFilters,
  parseReference,
  queryBool,
  notSimulated,
  route,
  unknownFilter,
  withDefaultTag,
  type ApiCall,
  type ApiError,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import { parseAtoi } from '../../../lib/go-compat/index.ts';
import { AnswerEmpty, type EngineCore } from '../core.ts';
import { newId } from '../ids.ts';
import {
  PLUGIN_DIGEST,
  PRIVILEGES,
  changeSetting,
  isOffered,
  newPlugin,
  pluginName,
  pluginView,
  type Plugin,
} from './plugin.ts';

/** Time to download the 5 MB plugin. */
const PULL_US = 900 * MILLISECOND_US;
/** Time until the plugin listens on its socket. */
const ENABLE_US = 300 * MILLISECOND_US;

function find(core: EngineCore, text: string): Plugin | ApiError {
  const { plugins } = core.disk;
  const named = plugins.get(pluginName(text));
  const missing = { status: 404, message: `plugin ${JSON.stringify(text)} not found` };
  if (named || !/^[0-9a-f]+$/.test(text)) return named ?? missing;
  const found = [...plugins.values()].filter(({ id }) => id.startsWith(text));
  if (found.length > 1) {
    const message = `multiple plugins found for ${JSON.stringify(text)}`;
    return { status: 400, message };
  }
  return found[0] ?? missing;
}

function list(core: EngineCore, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 400, message: filters.message });
  const unknown = unknownFilter(filters, ['enabled', 'capability']);
  if (unknown) return call.fail(unknown);
  const enabled = filterValues(filters, 'enabled');
  if (enabled.some((value) => !/^(1|0|true|false)$/.test(value)))
    return call.fail({ status: 400, message: `Invalid filter 'enabled=[${enabled.join(' ')}]'` });
  const capabilities = filterValues(filters, 'capability');
  const shown = [...core.disk.plugins.values()].filter(
    (plugin) =>
      enabled.every((value) => /^(1|true)$/.test(value) === plugin.enabled) &&
      capabilities.every((value) => value === 'volumedriver'),
  );
  call.json(200, shown.map(pluginView));
}

function inspect(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const plugin = find(core, name);
  if (isApiError(plugin)) call.fail(plugin);
  else call.json(200, pluginView(plugin));
}

/** Returns an error if the remote reference doesn't resolve to a plugin, and undefined if it does. */
function refuseRemote(core: EngineCore, remote: string): ApiError | undefined {
  if (core.hub.hasPlugins && isOffered(remote)) return undefined;
  const reference = parseReference(remote, core);
  if (isReferenceError(reference)) return { status: 400, message: reference.referenceError };
  const tagged = withDefaultTag(reference);
  if (!isApiError(core.puller.lookUp(tagged))) {
    const name = `${fullName(tagged)}:${tagged.tag}`;
    const message = `did not find plugin config for specified reference ${name}`;
    return { status: 500, message };
  }
  const denied =
    'pull access denied, repository does not exist or may require authorization: ' +
    'server message: insufficient_scope: authorization failed';
  return { status: 500, message: `error resolving plugin reference: ${denied}` };
}

function privileges(core: EngineCore, call: ApiCall): void {
  const refusal = refuseRemote(core, call.query.get('remote') ?? '');
  // If the plugin can't be found, report no privileges instead of an error. The client's next request, the
  // pull, then fails with that error.
  if (refusal?.message.startsWith('error resolving')) call.json(200, []);
  else if (refusal) call.fail(refusal);
  else call.json(200, PRIVILEGES);
}

function pull(core: EngineCore, call: ApiCall): void {
  const remote = call.query.get('remote') ?? '';
  const refusal = refuseRemote(core, remote);
  if (refusal) return call.fail(refusal);
  const name = pluginName(call.query.get('name') || remote);
  if (core.disk.plugins.has(name))
    return call.fail({ status: 409, message: `plugin ${name} already exists` });
  call.begin(200, { 'Content-Type': 'application/json', 'Docker-Plugin-Name': name });
  call.write(`${JSON.stringify({ status: 'Pulling from vieux/sshfs', id: 'latest' })}\n`);
  core.runtime.setTimer(PULL_US, new Pull(core, call, name), 'done');
}

class Pull implements Wakeable {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly name: string;

  constructor(core: EngineCore, call: ApiCall, name: string) {
    this.core = core;
    this.call = call;
    this.name = name;
  }
  wake(): void {
    const { core, call, name } = this;
    const plugin = newPlugin(newId(core.ids), name);
    core.disk.plugins.set(name, plugin);
    core.events.publish('plugin', 'pull', name, { name });
    call.write(`${JSON.stringify({ status: `Digest: ${PLUGIN_DIGEST}` })}\n`);
    call.write(`${JSON.stringify({ status: 'Complete', id: PLUGIN_DIGEST.slice(7, 19) })}\n`);
    call.end();
  }
}

/** Builds a handler for an operation on an installed plugin; `change` returns an error on failure. */
function changing(
  change: (core: EngineCore, call: ApiCall, plugin: Plugin) => ApiError | undefined,
) {
  return (core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void => {
    const plugin = find(core, name);
    if (isApiError(plugin)) return call.fail(plugin);
    const refusal = change(core, call, plugin);
    if (refusal) call.fail(refusal);
  };
}

const conflict = (message: string): ApiError => ({ status: 409, message });

function enable(core: EngineCore, call: ApiCall, params: RouteParams): void {
  const timeout = parseAtoi(call.query.get('timeout') ?? '');
  if (typeof timeout === 'object') return call.fail({ status: 500, ...timeout });
  enableNow(core, call, params);
}

const enableNow = changing((core, call, plugin) => {
  const { id, name } = plugin;
  if (plugin.enabled) return conflict(`plugin already enabled: plugin ${name} is enabled`);
  plugin.enabled = true;
  core.events.publish('plugin', 'enable', id, { name });
  core.runtime.setTimer(ENABLE_US, new Answering(new AnswerEmpty(call, 200)), 'done');
  return undefined;
});

class Answering implements Wakeable {
  private readonly answer: AnswerEmpty;

  constructor(answer: AnswerEmpty) {
    this.answer = answer;
  }
  wake(): void {
    this.answer.done(undefined);
  }
}

function isUsed(core: EngineCore, { name }: Plugin): boolean {
  return [...core.disk.volumes.volumes.values()].some(({ driver }) => driver === name);
}

const disable = changing((core, call, plugin) => {
  const { id, name } = plugin;
  if (!plugin.enabled)
    return conflict(`plugin is already disabled: plugin ${name} found but disabled`);
  if (isUsed(core, plugin) && !queryBool(call, 'force'))
    return conflict(`plugin ${name} is in use`);
  plugin.enabled = false;
  core.events.publish('plugin', 'disable', id, { name });
  call.empty(200);
  return undefined;
});

const set = changing((_core, call, plugin) => {
  if (plugin.enabled)
    return conflict('cannot set on an active plugin, disable plugin before setting');
  const decoded = decodeBody(call, { list: 'string' }, 'read-json');
  if (isApiError(decoded)) return decoded;
  for (const setting of (decoded.value ?? []) as string[]) {
    const message = changeSetting(plugin, setting);
    if (message !== undefined) return { status: 500, message };
  }
  call.empty(204);
  return undefined;
});

const push = changing(() => ({ status: 501, message: 'not simulated: pushing plugins' }));

const remove = changing((core, call, plugin) => {
  const { id, name } = plugin;
  const force = queryBool(call, 'force');
  if (!force && isUsed(core, plugin)) return conflict(`plugin ${name} is in use`);
  if (!force && plugin.enabled) return conflict(`plugin ${name} is enabled`);
  core.disk.plugins.delete(name);
  core.events.publish('plugin', 'remove', id, { name });
  call.json(200, pluginView(plugin));
  return undefined;
});

export const PLUGIN_ROUTES: Router<EngineCore> = [
  route('GET /plugins', list),
  route('GET /plugins/privileges', privileges),
  route('GET /plugins/{name:.*}/json', inspect),
  route('POST /plugins/pull', pull),
  notSimulated('POST /plugins/create', 'creating plugins'),
  notSimulated('POST /plugins/{name:.*}/upgrade', 'upgrading plugins'),
  route('POST /plugins/{name:.*}/enable', enable),
  route('POST /plugins/{name:.*}/disable', disable),
  route('POST /plugins/{name:.*}/set', set),
  { ...route('POST /plugins/{name:.*}/push', push), missing: 'pushing plugins' },
  route('DELETE /plugins/{name:.*}', remove),
];

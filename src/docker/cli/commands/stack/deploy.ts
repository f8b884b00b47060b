/** `docker stack deploy` (docker/cli: cli/command/stack/swarm/deploy_composefile.go). */
import { waitOnService } from '../service/progress.ts';
import {
  HAS_ORCHESTRATORS,
  NO_COMPOSE_FILE,
  STACK_DEPLOY_HINT,
  SERVICE_NEEDS_IMAGE,
} from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import {
  rejection,
  type Service,
  type ServiceSpec,
  type SwarmStatus,
} from '../../../../api/index.ts';
import { compareText, goQuote } from '../../../../lib/go-compat/index.ts';
import { toBase64 } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Command } from '../../command.ts';
import { exactly } from '../../command.ts';
import { get, post, remove } from '../../client.ts';
import {
  Namespace,
  LABEL_IMAGE,
  absolute,
  ignoredText,
  ignoredAddresses,
  layersOf,
  isDict,
  isUserDefined,
  labelsOf,
  loadCompose,
  serviceSpec,
  strings,
  type Compose,
  type ComposeFile,
  type Dict,
  type ServiceContext,
} from '../../stack/index.ts';
import { refused, RefusalError, CliError, failAll, messageOf } from '../../errors.ts';
import { ValueError } from '../../value-error.ts';
import type { FlagSet } from '../../flags.ts';
import { err, line, warn } from '../../invocation.ts';
import { registryAuth } from '../../registry-auth.ts';
import { resolveImage } from '../service/image.ts';
import { orderSpec } from '../service/order.ts';
import { sendSpec } from '../service/update.ts';
import { asInvalid, readBytes, readEnvFiles, readFiles } from './files.ts';
import { checkStackName, stackNetworks, stackServices } from './find.ts';

type Env = Readonly<Record<string, string>>;
type EnvFiles = ServiceContext['envFiles'];

export const stackDeploy: Command = {
  kind: 'command',
  name: 'deploy',
  usage: '[OPTIONS] STACK',
  summary: 'Deploy a new stack or update an existing stack',
  aliases: ['up'],
  flags: [
    {
      name: 'compose-file',
      short: 'c',
      type: 'strings',
      help: 'Path to a Compose file, or "-" to read from stdin',
    },
    { name: 'orchestrator', type: 'string', help: 'Orchestrator to use (swarm|kubernetes|all)' },
    { name: 'prune', type: 'bool', help: 'Prune services that are no longer referenced' },
    {
      name: 'resolve-image',
      type: 'string',
      help:
        'Query the registry to resolve image digest and supported platforms ' +
        '("always"|"changed"|"never") (default "always")',
      preset: 'always',
    },
    {
      name: 'with-registry-auth',
      type: 'bool',
      help: 'Send registry authentication details to Swarm agents',
    },
  ],
  args: exactly(1),
  completes: ['stack', 'none'],
  *run({ flags, name, env }) {
    const orchestrator = inRelease(HAS_ORCHESTRATORS) ? flags.text('orchestrator') : '';
    if (orchestrator === 'all')
      throw new CliError('no orchestrator specified: use either "kubernetes" or "swarm"');
    yield* checkStackName(name);
    const files = flags.words('compose-file');
    if (files.length === 0) throw new CliError(inRelease(NO_COMPOSE_FILE));
    const loaded = yield* readFiles(files, env);
    const compose = yield* load(loaded, files, env);
    const envFiles = yield* readEnvFiles(compose, env);
    for (const service of Object.values(compose.services))
      for (const text of ignoredAddresses(layersOf(service))) yield* warn(text);
    yield* err(ignoredText(loaded.map(({ config }) => config)));
    if (orchestrator === 'kubernetes') {
      const path = `${env['HOME'] ?? '/root'}/.kube/config`;
      throw new CliError(
        `unable to load configuration file: stat ${path}: no such file or directory`,
      );
    }
    const policy = flags.text('resolve-image');
    if (!['always', 'changed', 'never'].includes(policy))
      throw new CliError(`Invalid option ${policy} for flag --resolve-image`);
    const info = yield* get<{ Swarm: SwarmStatus }>('/info');
    if (!info.Swarm.ControlAvailable) throw yield* refused({ rule: 'manager-required' });
    const needsImage = inRelease(SERVICE_NEEDS_IMAGE);
    for (const [service, { image }] of Object.entries(compose.services))
      if (needsImage && !image)
        throw new CliError(needsImage(service)).because(rejection('stack-no-image', service));
    if (!flags.changed('detach')) yield* err(inRelease(STACK_DEPLOY_HINT));
    const ids = yield* new Deployment(new Namespace(name), compose, envFiles, env, flags).run();
    if (!flags.changed('detach') || flags.bool('detach')) return;
    const failures: string[] = [];
    for (const id of ids) {
      try {
        yield* waitOnService(id, flags.bool('quiet'));
      } catch (error) {
        failures.push(`${id}: ${messageOf(error)}`);
      }
    }
    failAll(failures);
  },
};

function* load(files: readonly ComposeFile[], names: readonly string[], env: Env): Sys<Compose> {
  const unset = new Set<string>();
  try {
    return loadCompose(files, env, true, unset);
  } catch (error) {
    throw error instanceof CliError ? asInvalid(error, names, env) : error;
  } finally {
    for (const name of unset) yield* sys.evidence({ kind: 'variable-unset', name });
  }
}

export function checkOrchestrator(name: string): void {
  if (['', 'swarm', 'kubernetes', 'all'].includes(name)) return;
  const advice = 'please use either kubernetes, swarm or all';
  throw new CliError(`specified orchestrator ${goQuote(name)} is invalid, ${advice}`);
}

interface Stored {
  readonly ID: string;
  readonly Version: { readonly Index: number };
  readonly Spec: { readonly Name: string };
}

class Deployment {
  private readonly namespace: Namespace;
  private readonly compose: Compose;
  private readonly envFiles: EnvFiles;
  private readonly env: Env;
  private readonly flags: FlagSet;

  constructor(
    namespace: Namespace,
    compose: Compose,
    envFiles: EnvFiles,
    env: Env,
    flags: FlagSet,
  ) {
    this.namespace = namespace;
    this.compose = compose;
    this.envFiles = envFiles;
    this.env = env;
    this.flags = flags;
  }

  /** Returns the IDs of the stack's services. */
  *run(): Sys<readonly string[]> {
    const { compose } = this;
    if (this.flags.bool('prune')) yield* this.prune();
    const used = this.usedNetworks();
    yield* this.checkExternalNetworks(used);
    yield* this.createNetworks(used);
    yield* this.createFiles('secret', compose.secrets);
    yield* this.createFiles('config', compose.configs);
    const context: ServiceContext = {
      compose,
      namespace: this.namespace,
      env: this.env,
      envFiles: this.envFiles,
      secretIds: yield* this.idsOf('secret'),
      configIds: yield* this.idsOf('config'),
    };
    const specs: [string, ServiceSpec][] = [];
    for (const name of this.serviceNames()) {
      try {
        specs.push([name, serviceSpec(name, compose.services[name]!, context)]);
      } catch (error) {
        if (error instanceof RefusalError) throw yield* refused(error.refusal, `service ${name}: `);
        if (!(error instanceof CliError || error instanceof ValueError)) throw error;
        const files = this.flags.words('compose-file');
        throw asInvalid(new CliError(`service ${name}: ${error.message}`), files, this.env);
      }
    }
    return yield* this.createServices(specs);
  }

  private serviceNames(): string[] {
    return Object.keys(this.compose.services).sort(compareText);
  }

  private *prune(): Sys<void> {
    const known = new Set(this.serviceNames().map((name) => this.namespace.scope(name)));
    const services = yield* stackServices(this.namespace.name);
    const gone = services.filter((service) => !known.has(service.Spec.Name ?? ''));
    for (const { ID, Spec } of gone.toSorted((a, b) =>
      compareText(a.Spec.Name ?? '', b.Spec.Name ?? ''),
    )) {
      yield* line(`Removing service ${Spec.Name ?? ''}`);
      yield* remove(`/services/${ID}`);
    }
  }

  // --- networks

  private usedNetworks(): string[] {
    const used = new Set<string>();
    for (const service of Object.values(this.compose.services)) {
      const { networks } = service;
      const names = isDict(networks) ? Object.keys(networks) : strings(networks);
      for (const name of names.length > 0 ? names : ['default']) used.add(name);
    }
    return [...used].sort(compareText);
  }

  private *checkExternalNetworks(used: readonly string[]): Sys<void> {
    for (const name of used) {
      const entry = this.compose.networks[name];
      if (!entry?.['external']) continue;
      const target = this.namespace.nameOf(name, entry);
      if (!isUserDefined(target)) continue;
      let scope: string;
      try {
        scope = (yield* get<{ Scope: string }>(`/networks/${target}`)).Scope;
      } catch (error) {
        if (!(error instanceof CliError) || error.status !== 404) throw error;
        throw yield* refused({ rule: 'external-missing', name: target });
      }
      if (scope !== 'swarm') throw yield* refused({ rule: 'external-local', name: target, scope });
    }
  }

  private *createNetworks(used: readonly string[]): Sys<void> {
    const { namespace, compose } = this;
    const known = new Set((yield* stackNetworks(namespace.name)).map(({ Name }) => Name));
    for (const name of used) {
      const entry: Dict = compose.networks[name] ?? {};
      if (entry['external']) continue;
      const target = namespace.nameOf(name, entry);
      if (known.has(target)) continue;
      yield* line(`Creating network ${target}`);
      const body = { Name: target, ...this.networkOptions(entry) };
      try {
        yield* post('/networks/create', { body });
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        throw new CliError(`failed to create network ${target}: ${error.message}`);
      }
    }
  }

  private networkOptions(entry: Dict): Dict {
    const ipam = isDict(entry['ipam']) ? entry['ipam'] : undefined;
    const configs = (ipam?.['config'] as Dict[] | undefined) ?? [];
    return {
      CheckDuplicate: false,
      Driver: entry['driver'] ?? 'overlay',
      EnableIPv6: false,
      IPAM: ipam
        ? {
            Driver: ipam['driver'] ?? '',
            Config: configs.map(({ subnet }) => ({ Subnet: subnet })),
          }
        : null,
      Internal: entry['internal'] === true,
      Attachable: entry['attachable'] === true,
      Options: labelsOf(entry['driver_opts']),
      Labels: this.namespace.labels(labelsOf(entry['labels'])),
    };
  }

  // --- secrets and configs

  private *createFiles(kind: 'secret' | 'config', entries: Record<string, Dict>): Sys<void> {
    const { namespace, compose } = this;
    const bodies: Dict[] = [];
    for (const [key, entry] of Object.entries(entries)) {
      if (entry['external']) continue;
      const file = typeof entry['file'] === 'string' ? entry['file'] : '';
      const path = absolute(compose.folder, file, this.env['HOME'] ?? '');
      const data = entry['driver'] === undefined ? yield* readBytes(path) : undefined;
      bodies.push({
        Name: namespace.nameOf(key, entry),
        Labels: namespace.labels(labelsOf(entry['labels'])),
        ...(data
          ? { Data: toBase64(data) }
          : { Driver: { Name: entry['driver'], Options: labelsOf(entry['driver_opts']) } }),
        ...(entry['template_driver'] ? { Templating: { Name: entry['template_driver'] } } : {}),
      });
    }
    if (bodies.length === 0) return;
    const known = yield* get<Stored[]>(`/${kind}s`);
    for (const body of bodies) {
      const name = String(body['Name']);
      const stored = known.find(({ Spec }) => Spec.Name === name);
      if (!stored) yield* line(`Creating ${kind} ${name}`);
      try {
        if (stored)
          yield* post(`/${kind}s/${stored.ID}/update`, {
            query: { version: stored.Version.Index },
            body,
          });
        else yield* post(`/${kind}s/create`, { body });
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        const verb = stored ? 'update' : 'create';
        throw new CliError(`failed to ${verb} ${kind} ${name}: ${error.message}`);
      }
    }
  }

  private *idsOf(kind: 'secret' | 'config'): Sys<ReadonlyMap<string, string>> {
    const section = kind === 'secret' ? this.compose.secrets : this.compose.configs;
    if (Object.keys(section).length === 0) return new Map();
    const all = yield* get<Stored[]>(`/${kind}s`);
    return new Map(all.map(({ ID, Spec }) => [Spec.Name, ID]));
  }

  // --- services

  private *createServices(specs: readonly [string, ServiceSpec][]): Sys<string[]> {
    const ids: string[] = [];
    const existing = new Map<string, Service>();
    for (const service of yield* stackServices(this.namespace.name))
      existing.set(service.Spec.Name ?? '', service);
    for (const [, spec] of specs) {
      const headers = this.flags.bool('with-registry-auth')
        ? yield* registryAuth(this.env, spec.TaskTemplate.ContainerSpec?.Image)
        : {};
      const name = spec.Name ?? '';
      const service = existing.get(name);
      if (service) yield* line(`Updating service ${name} (id: ${service.ID})`);
      else yield* line(`Creating service ${name}`);
      try {
        if (service) yield* this.updateService(service, spec, headers);
        ids.push(service ? service.ID : yield* this.createService(spec, headers));
      } catch (error) {
        if (!(error instanceof CliError)) throw error;
        const verb = service ? 'update' : 'create';
        throw new CliError(`failed to ${verb} service ${name}: ${error.message}`);
      }
    }
    return ids;
  }

  private *createService(spec: ServiceSpec, headers: Env): Sys<string> {
    const ask = this.flags.text('resolve-image') !== 'never';
    // The real client prints the digest warning only when it updates a service.
    yield* resolveImage(spec.TaskTemplate, ask, headers);
    const body = orderSpec(spec);
    return (yield* post<{ ID: string }>('/services/create', { body, headers })).ID;
  }

  private *updateService(service: Service, spec: ServiceSpec, headers: Env): Sys<void> {
    const task = spec.TaskTemplate;
    const before = service.Spec.TaskTemplate;
    const image = task.ContainerSpec?.Image ?? '';
    const isSame = image === (service.Spec.Labels ?? {})[LABEL_IMAGE];
    const policy = this.flags.text('resolve-image');
    const ask = policy === 'always' || (policy === 'changed' && !isSame);
    if (!ask && isSame) task.ContainerSpec!.Image = before.ContainerSpec?.Image ?? image;
    task.ForceUpdate = before.ForceUpdate;
    const warning = yield* resolveImage(task, ask, headers);
    yield* sendSpec(service, spec, {}, headers);
    if (warning !== '') yield* err(`${warning}\n`);
  }
}

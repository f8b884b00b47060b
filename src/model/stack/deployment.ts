/**
 * The files and commands that deploy a stack on the simulated swarm. They use a copy of the stack file that has
 * its variables filled in and needs nothing from the user's hosts. The contents of secrets are never copied.
 */
import { COMPOSE_VERSIONS, STACK_DEPLOY_HINT, valueIn } from '../../api/versions/index.ts';
import { isUserDefined, strings, type Dict } from '../../docker/cli/stack/loader.ts';
import { singleQuote } from '../../lib/base/index.ts';
import { nodeName } from '../../sim/loop/scenario.ts';
import type { Swarm } from './cluster.ts';
import { isSystemPath, looksLikeFile } from './data.ts';
import { toYaml } from './edit.ts';
import { userPath, type LoadedStack } from './load.ts';
import { DEPLOYED_FILE, STACK_FOLDER } from './paths.ts';
import type { StackPlan } from './plan.ts';
import { configsOf } from './proxies.ts';
import { sourceOf, unique, type Attachment } from './service.ts';
import type { KnownService } from './targets.ts';
import { dict } from './variables.ts';

const DUMMY_FILE = `${STACK_FOLDER}/dummy.txt`;
const MANAGER = nodeName(1);

/** Settings that refer to servers or plugins that the simulated nodes lack. */
const LEFT_OUT = ['dns', 'dns_search', 'logging', 'credential_spec', 'isolation'];
/** Settings that only the real image can satisfy. */
const IMAGE_SETTINGS = ['user', 'working_dir'];

const quote = (text: string) =>
  /^[\w./=-]+$/.test(text) ? text : singleQuote(text.replace(/\p{Cc}/gu, ' '));
const without = (settings: unknown, keys: readonly string[]) =>
  Object.fromEntries(Object.entries(dict(settings)).filter(([key]) => !keys.includes(key)));
const mapValues = (section: Dict, change: (entry: Dict, key: string) => unknown) =>
  Object.fromEntries(
    Object.entries(section).map(([key, entry]) => [key, change(dict(entry), key)]),
  );

/** The configuration files that a simulated server reads. */
const usedConfigs = (service: KnownService): Attachment[] =>
  service.isPlaceholder
    ? []
    : configsOf(service).filter(({ kind, files }) => kind !== 'secret' && files.length > 0);

function keepsBind(service: KnownService, source: string): boolean {
  if (source.endsWith('/docker.sock')) return !service.isPlaceholder;
  return (
    source.startsWith('/') &&
    [...service.data, ...usedConfigs(service)].some((each) => each.source === source)
  );
}

function adaptService(service: KnownService, { assumptions }: LoadedStack, swarm: Swarm): Dict {
  const { name, settings, container } = service;
  const copy = structuredClone(
    without(settings, [
      ...LEFT_OUT,
      ...(service.isPlaceholder ? IMAGE_SETTINGS : []),
      'env_file',
      'build',
      'x-drydock',
    ]),
  );
  const deploy = dict(copy['deploy']);
  const reservations = dict(dict(deploy['resources'])['reservations']);
  const names = [
    ...LEFT_OUT.filter((key) => key in settings),
    ...['generic_resources'].filter((key) => key in reservations),
  ];
  if (names.length > 0) assumptions.push({ kind: 'left-out', service: name, names });
  delete reservations['generic_resources'];
  dict(deploy['placement'])['constraints'] = swarm.constraints.get(name);
  const volumes = (settings['volumes'] as unknown[] | undefined)?.filter((_, i) => {
    const { Type, Source = '' } = container.Mounts![i]!;
    return Type === 'bind' ? keepsBind(service, Source) : Type !== 'npipe';
  });
  return { ...copy, image: service.image, environment: container.Env && service.env, volumes };
}

function deployedText(stack: LoadedStack, services: readonly KnownService[], swarm: Swarm): string {
  const { compose, namespace, assumptions } = stack;
  const supplied = new Set(services.flatMap(usedConfigs).map(({ source }) => source));
  const withFile = (entry: Dict, key: string) => ({
    name: namespace.nameOf(key, entry),
    file: supplied.has(sourceOf(key, entry)) ? sourceOf(key, entry) : DUMMY_FILE,
  });
  const file = {
    // Docker 20.10 refuses a file without a version.
    version: `3.${valueIn(stack.engine, COMPOSE_VERSIONS).newest}`,
    services: Object.fromEntries(
      services.map((service) => [service.name, adaptService(service, stack, swarm)]),
    ),
    networks: mapValues(compose.networks, (entry, key) => {
      if (
        strings(entry['driver']).every((driver) => ['overlay', 'bridge', 'host'].includes(driver))
      )
        return entry;
      assumptions.push({ kind: 'network', name: key });
      return without(entry, ['driver', 'driver_opts', 'ipam']);
    }),
    volumes: mapValues(compose.volumes, (entry) => without(entry, ['driver', 'driver_opts'])),
    configs: mapValues(compose.configs, withFile),
    secrets: mapValues(compose.secrets, withFile),
  };
  const escaped = JSON.stringify(file, (_, value: unknown) =>
    typeof value === 'string' ? value.split('$').join('$$') : value,
  );
  return toYaml(JSON.parse(escaped));
}

function noteMissing(
  { compose, files, assumptions }: LoadedStack,
  services: readonly KnownService[],
): void {
  const secrets = Object.keys(compose.secrets);
  if (secrets.length > 0) assumptions.push({ kind: 'secrets', names: secrets });
  const configs = Object.entries(compose.configs).filter(
    ([key, entry]) => !files.has(sourceOf(key, entry)),
  );
  const external = configs.filter(([, entry]) => entry['external']).map(([key]) => key);
  if (external.length > 0) assumptions.push({ kind: 'configs', names: external });
  const paths = configs
    .filter(([, entry]) => !entry['external'])
    .map(([key, entry]) => sourceOf(key, entry));
  for (const path of [...paths, ...services.flatMap(({ envFiles }) => envFiles)])
    if (!files.has(path)) assumptions.push({ kind: 'missing-file', name: userPath(path) });
  for (const { kind, source } of services.flatMap(({ attachments }) => attachments))
    if (kind === 'bind' && !isSystemPath(source))
      assumptions.push({ kind: 'host-path', name: userPath(source) });
}

export function deploymentOf(
  stack: LoadedStack,
  services: readonly KnownService[],
  swarm: Swarm,
): Pick<StackPlan, 'files' | 'setup' | 'deploy'> {
  const { compose, namespace, assumptions } = stack;
  noteMissing(stack, services);
  const nodes = Array.from({ length: swarm.cluster.nodes }, (_, i) => nodeName(i + 1));
  const external = Object.entries(compose.networks).filter(([, entry]) => entry['external']);
  const networks = unique(external.map(([key, entry]) => namespace.nameOf(key, entry))).filter(
    isUserDefined,
  );
  for (const name of networks) assumptions.push({ kind: 'network', name });

  const binds = services.flatMap(({ data }) => data).filter(({ source }) => source.startsWith('/'));
  const folders = unique(
    binds.filter(({ target }) => !looksLikeFile(target)).map(({ source }) => source),
  );
  const hostFiles = new Map([
    ...binds
      .filter(({ target }) => looksLikeFile(target))
      .map(({ source }) => [source, ''] as const),
    ...services.flatMap(usedConfigs).flatMap(({ files }) => files),
  ]);
  const onManager = [
    ...networks.map((name) => `docker network create --driver overlay --attachable ${quote(name)}`),
    ...swarm.labels.map(
      ({ node, label }) => `docker node update --label-add ${quote(label)} ${node}`,
    ),
  ];
  // A client that has this flag prints a hint unless it is given.
  const detach = valueIn(stack.engine, STACK_DEPLOY_HINT) && ' --detach';
  return {
    files: [
      ...nodes.flatMap((node) => [...hostFiles].map(([path, text]) => ({ node, path, text }))),
      { node: MANAGER, path: DUMMY_FILE, text: 'dummy' },
      { node: MANAGER, path: DEPLOYED_FILE, text: deployedText(stack, services, swarm) },
    ],
    setup: [
      ...nodes.flatMap((node) =>
        folders.map((folder) => ({ node, command: `mkdir -p -m 777 ${quote(folder)}` })),
      ),
      ...onManager.map((command) => ({ node: MANAGER, command })),
    ],
    deploy: `docker stack deploy${detach} -c ${DEPLOYED_FILE} ${namespace.name}`,
  };
}

/** The settings of one service, collected for the rules that guess its behavior. */
import type { ContainerSpec, ServiceSpec } from '../../api/index.ts';
import { labelsOf, strings, type Dict } from '../../docker/cli/stack/loader.ts';
import { productOf, repositoryOf, type Product } from './images.ts';
import { nodePath, type LoadedStack } from './load.ts';
import type { ServiceFacts } from './plan.ts';

/** A config, secret or host path in a container. */
export interface Attachment {
  readonly kind: 'config' | 'secret' | 'bind';
  /** The path on the node. For an external object, the path at which the user can supply its contents. */
  readonly source: string;
  readonly target: string;
  /** The supplied files at or below `source`. */
  readonly files: readonly (readonly [path: string, text: string])[];
}

export interface Service {
  readonly name: string;
  readonly settings: Dict;
  readonly spec: ServiceSpec;
  readonly container: ContainerSpec;
  readonly facts: ServiceFacts;
  readonly repository: string;
  readonly product: Product;
  readonly env: Readonly<Record<string, string>>;
  readonly command: string;
  readonly networks: readonly string[];
  /** The names that resolve to the service. */
  readonly hosts: readonly string[];
  /** The names of the stack's other services. */
  readonly peers: readonly string[];
  readonly attachments: readonly Attachment[];
  readonly envFiles: readonly string[];
  readonly isJob: boolean;
}

export const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];

/** The path of a config's or secret's contents. */
export const sourceOf = (key: string, entry: Dict): string =>
  nodePath(strings(entry['file'])[0] ?? key);

function attachmentsOf({ compose, files }: LoadedStack, container: ContainerSpec): Attachment[] {
  const attach = (kind: Attachment['kind'], source: string, target = ''): Attachment => ({
    kind,
    source,
    target,
    files: [...files].filter(([path]) => `${path}/`.startsWith(`${source}/`)),
  });
  const { Configs = [], Secrets = [], Mounts = [] } = container;
  return [
    ...Configs.map(({ ConfigID: key = '', File }) =>
      attach('config', sourceOf(key, compose.configs[key]!), File?.Name),
    ),
    ...Secrets.map(({ SecretID: key = '', File }) =>
      attach('secret', sourceOf(key, compose.secrets[key]!), File?.Name),
    ),
    ...Mounts.filter(({ Type }) => Type === 'bind').map(({ Source = '', Target }) =>
      attach('bind', Source, Target),
    ),
  ];
}

const ONE_OFF = /(^|[\W_])(migrat(e|ions?|or)|init|seed(er)?|setup|bootstrap|flyway|liquibase)$/i;

const CLIENT =
  /\b(pg_dump(all)?|mysqldump|mariadb-dump|mongodump)\b|^(mongosh|mongo|psql|mysql|mariadb|redis-cli) /;

function looksLikeJob(
  name: string,
  command: string,
  { TaskTemplate, EndpointSpec }: ServiceSpec,
): boolean {
  const isRestarted = (TaskTemplate.RestartPolicy?.Condition ?? 'any') === 'any';
  return !isRestarted && !EndpointSpec?.Ports && (ONE_OFF.test(name) || ONE_OFF.test(command));
}

export function describeService(stack: LoadedStack, name: string, facts: ServiceFacts): Service {
  const spec = stack.specs.get(name)!;
  const settings = stack.compose.services[name]!;
  const container = spec.TaskTemplate.ContainerSpec!;
  const networks = spec.TaskTemplate.Networks ?? [];
  const repository = repositoryOf(container.Image!);
  const command = [...(container.Command ?? []), ...(container.Args ?? [])].join(' ');
  const aliases = [name, spec.Name!, ...networks.flatMap(({ Aliases = [] }) => Aliases)];
  const isSwarmJob = !spec.Mode.Replicated && !spec.Mode.Global;
  const isJob = isSwarmJob || (facts.job ?? looksLikeJob(name, command, spec));
  if (isJob && !isSwarmJob && !facts.job) stack.assumptions.push({ kind: 'job', service: name });
  const product = productOf(
    name,
    repository,
    container.Mounts?.map(({ Target = '' }) => Target) ?? [],
  );
  // A database's image is also used for its client tools, as in a backup service.
  const isClient = isJob || CLIENT.test(command);
  return {
    name,
    settings,
    spec,
    container,
    facts,
    repository,
    product: isClient ? { role: 'app' } : product,
    env: labelsOf(container.Env),
    command,
    networks: networks.map(({ Target = '' }) => Target),
    hosts: unique([
      ...aliases,
      ...aliases.map((alias) => `tasks.${alias}`),
      ...strings(container.Hostname),
    ]),
    peers: [...stack.specs].flatMap(([other, { Name }]) => (other === name ? [] : [other, Name!])),
    attachments: attachmentsOf(stack, container),
    envFiles: strings(settings['env_file']).map(nodePath),
    isJob,
  };
}

/** The text of attached files, without comment lines. */
export const textOf = (attachments: readonly Attachment[]): string =>
  attachments
    .flatMap(({ files }) => files.map(([, text]) => text.replace(/^[ \t]*#.*/gm, '')))
    .join('\n');

export const publishedPorts = ({ spec }: Service) =>
  (spec.EndpointSpec?.Ports ?? []).filter(({ Protocol }) => Protocol === 'tcp');

export const isPort = (port: number | undefined): port is number =>
  Number.isInteger(port) && port! > 0 && port! < 65_536;

/** The sentences of warnings: what the file says, what follows from it, and what to do. */
import { formatList, t } from '../../../i18n/index.ts';
import { word, type Wording } from '../../../lib/base/index.ts';
import type { Hazard, Listening, StackWarning, WarningKind } from './warning.ts';

function listens(service: string, { port, setting }: Listening): string {
  return setting === ''
    ? t`${service} listens on port ${port}, its image's default.`
    : t`The setting ${setting} tells ${service} to listen on port ${port}.`;
}

const FACTS: Wording<Hazard> = {
  'start-first-database': ({ service, path }) =>
    t`With start-first, the new server of ${service} opens ${path} while the old one still writes to it.`,
  'replicas-share-folder': ({ service, path }) =>
    t`Several replicas of ${service} open the same data folder, ${path}.`,
  'services-share-folder': ({ service, other, volume }) =>
    t`${other} and ${service} both keep their data in ${volume}, and can run on the same node.`,
  'data-outside-volume': ({ service, path, mounted }) =>
    mounted.length === 0
      ? t`${service} keeps its data in ${path}, and has no named volume.`
      : t`${service} keeps its data in ${path}, but its volume is mounted at ${formatList(mounted)}.`,
  'database-file-outside-volume': ({ service, path, variable }) =>
    path.startsWith('/')
      ? t`${variable} puts the database of ${service} in ${path}, which no volume holds.`
      : t`${variable} puts the database of ${service} in ${path}, and no volume seems to hold its working directory.`,
  'separate-databases': ({ service, replicas }) =>
    replicas === 'global'
      ? t`${service} runs once on each node, each time with a database of its own, and the file sets up no replication.`
      : t`${service} has ${replicas} replicas, each with a database of its own, and the file sets up no replication.`,
  'postgres-18': ({ service }) =>
    t`The image of ${service} is now PostgreSQL 18 or later, but its volume is mounted at /var/lib/postgresql/data.`,
  'health-check-port': ({ service, port, expected }) =>
    t`The health check of ${service} probes port ${port}, but its other settings name port ${expected}.`,
  'published-port': ({ service, port, listening }) =>
    `${listens(service, listening)} ${t`Its published port leads to port ${port}.`}`,
  'proxy-port': ({ service, port, listening }) =>
    `${listens(service, listening)} ${t`Its proxy is told to use port ${port}.`}`,
  'called-port': ({ service, other, port, expected }) =>
    t`${service} calls ${other} on port ${port}, but the container port of ${other} is ${expected}.`,
  'container-name': ({ service, other, host }) =>
    t`${service} calls ${host}, which is only the container_name of ${other}.`,
  'shared-alias': ({ service, other, host }) =>
    t`${other} and ${service} both answer to the name ${host} on one network.`,
  'local-bind-mount': ({ service, path }) =>
    t`${service} mounts ${path} from the manager that deploys the stack, but no constraint keeps it there.`,
  'removed-image': ({ service, image, replacement }) =>
    t`${service} uses ${image}, which its publisher has deleted. The closest replacement is ${replacement}.`,
  'missing-tag': ({ service, image }) =>
    t`${service} uses ${image}, but Drydock's copy of Docker Hub has no such tag.`,
  'traefik-one-node': ({ service, other }) =>
    t`${service} uses Traefik's Docker provider, which sees only the containers on its own node. ${other} can run elsewhere.`,
  'old-docker-api': ({ service, image, replacement }) =>
    t`${service} uses ${image}, whose API version Docker 29 refuses. ${replacement} works there.`,
  'traefik-labels': ({ service, error }) =>
    t`Traefik rejects labels of ${service}, and logs: ${error}`,
  'traefik-container-labels': ({ service }) =>
    t`The Traefik labels of ${service} are on its containers, but in a swarm, Traefik reads only those of the service.`,
  'separate-files': ({ service, path }) =>
    t`${service} has several replicas, and each node has its own volume for ${path}.`,
  'local-image': ({ service, image }) =>
    t`${service} uses ${image}, which names no registry and isn't an official image.`,
  'needs-manager': ({ service }) =>
    t`${service} reads the swarm's state from the Docker socket, but nothing keeps it on a manager.`,
  'traefik-network': ({ service }) =>
    t`${service} is on several networks, and no label tells Traefik which one to use.`,
};

const twoServers = () =>
  t`Two servers on one folder can corrupt the data. At best, the second one fails on the first one's lock. The verdicts don't show this.`;
const startsEmpty = () =>
  t`Every new container starts without that data, even after a routine update.`;
const refused = () =>
  t`Unless something listens on that port too, these connections are refused. The verdicts don't show this.`;

/** Each entry gets the list of the services that have this warning. */
const ADVICE: Record<WarningKind, (services: string) => readonly [effect: string, remedy: string]> =
  {
    'start-first-database': (services) => [twoServers(), t`Update ${services} in stop-first order`],
    'replicas-share-folder': (services) => [twoServers(), t`Run one replica of ${services}`],
    'services-share-folder': (services) => [twoServers(), t`Give ${services} a separate volume`],
    'data-outside-volume': (services) => [
      startsEmpty(),
      t`Back up ${services}, then mount a named volume at the data folder`,
    ],
    'database-file-outside-volume': (services) => [
      startsEmpty(),
      t`Back up the database file of ${services}, then move it into a volume`,
    ],
    'separate-databases': (services) => [
      t`Each connection reaches one of the copies, so what one client writes is missing for the next. The verdicts don't show this.`,
      t`Run one replica of ${services}, or set up replication`,
    ],
    'postgres-18': (services) => [
      t`From version 18, the image expects its volume at /var/lib/postgresql, and refuses to start with the old path.`,
      t`Give the image of ${services} the tag of the PostgreSQL version that wrote your data`,
    ],
    'health-check-port': (services) => [
      t`Unless something listens on that port too, no task ever becomes healthy. The verdicts assume that the check passes.`,
      t`Point the health check of ${services} at the container's port`,
    ],
    'published-port': (services) => [refused(), t`Publish the port that ${services} really uses`],
    'proxy-port': (services) => [refused(), t`Correct the proxy port of ${services}`],
    'called-port': (services) => [
      t`Services reach each other on container ports, not on published ones. Unless something listens on that port too, the calls are refused.`,
      t`Correct the port in the settings of ${services}`,
    ],
    'container-name': (services) => [
      t`Swarm ignores container_name, so that name doesn't resolve. The verdicts don't show this.`,
      t`Use service names in the settings of ${services}`,
    ],
    'shared-alias': (services) => [
      t`A client that uses that name can reach either service, so a write may go to a read-only replica or to another database. The verdicts don't show this.`,
      t`Give ${services} a network alias that no other service has`,
    ],
    'local-bind-mount': (services) => [
      t`Swarm copies no files, so every other node rejects the task with "bind source path does not exist". The verdicts assume that every node has the path.`,
      t`Put the files of ${services} into the image or a config, or add a constraint for that manager`,
    ],
    'removed-image': (services) => [
      t`A node without a copy of the image rejects the task. The verdicts show this only on Docker 29, and only for an image that was deleted by August 2026.`,
      t`Replace the deleted image of ${services}`,
    ],
    'missing-tag': (services) => [
      t`Unless the tag is a prerelease or newer than August 2026, every node rejects the task, and the service never starts. The verdicts assume that the tag exists.`,
      t`Check the image tag of ${services}`,
    ],
    'traefik-one-node': (services) => [
      t`Traefik has no route to containers on other nodes, so requests for them get a 404. The verdicts don't show this.`,
      t`Switch ${services} to Traefik's Swarm provider, and put the labels in deploy.labels`,
    ],
    'old-docker-api': (services) => [
      t`On Docker 29, such a program can't see any service or container, so Traefik answers 404. The verdicts show this only for a simulated Traefik on Docker 29.`,
      t`Upgrade the image of ${services}`,
    ],
    'traefik-labels': (services) => [
      t`Traefik logs the error and leaves out the route, so its requests get a 404.`,
      t`Correct the Traefik labels of ${services}`,
    ],
    'traefik-container-labels': (services) => [
      t`Traefik never sees the route, so its requests get a 404.`,
      t`Move the Traefik labels of ${services} to deploy.labels`,
    ],
    'separate-files': (services) => [
      t`A file that one replica saves is missing on the other nodes. The verdicts don't show this.`,
      t`Keep the files of ${services} on shared storage, or all replicas on one node`,
    ],
    'local-image': (services) => [
      t`docker stack deploy neither builds nor copies images, so a node without a copy rejects the task with "No such image". The verdicts assume that every node has one.`,
      t`Use an image from a registry for ${services}`,
    ],
    'needs-manager': (services) => [
      t`A worker's engine refuses those requests. The verdicts don't show this.`,
      t`Add the constraint node.role == manager to ${services}`,
    ],
    'traefik-network': (services) => [
      t`Traefik picks one at random. If it isn't on that network itself, requests time out.`,
      t`Name Traefik's network in a label of ${services}`,
    ],
  };

interface WarningGroup {
  readonly kind: WarningKind;
  readonly services: readonly string[];
  readonly facts: readonly { readonly line: number; readonly text: string }[];
  readonly effect: string;
  readonly remedy: string;
}

/** Words the warnings, with one group for each kind, in their order. */
export function warningGroups(warnings: readonly StackWarning[]): WarningGroup[] {
  return [...new Set(warnings.map(({ kind }) => kind))].map((kind) => {
    const own = warnings.filter((warning) => warning.kind === kind);
    const services = [...new Set(own.map(({ service }) => service))];
    const [effect, remedy] = ADVICE[kind](formatList(services));
    const facts = own.map((warning) => ({ line: warning.line, text: word(FACTS, warning) }));
    return { kind, services, facts, effect, remedy };
  });
}

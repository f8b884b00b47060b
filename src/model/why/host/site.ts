/** The place where something failed, and helpers that build findings for it. */
import type {
  ContainerSummary,
  DockerLine,
  EvidenceFact,
  EvidenceOf,
  MountPoint,
} from '../../../api/index.ts';
import type { Fix } from '../chain.ts';
import { cause, link, type Finding } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { commandLine, isAnonymous } from '../recreate.ts';
import { buildOfImage, type Build, type Place } from '../settings.ts';
import { inferredEvidence } from '../unrecorded/containers.ts';
import type { HostFact } from './words.ts';

export interface Site {
  readonly q: Inquiry;
  readonly node: string;
  /**
   * `main`: a container's main process and its children. `other`: a command, or a server's handling of a request.
   */
  readonly role: 'main' | 'probe' | 'build' | 'other';
  readonly container?: Inspected | undefined;
  /** A failed build, and the lines of its failed instruction. */
  readonly build?: Build | undefined;
  readonly step?: readonly Place[] | undefined;
  /** The command that shows the failure. */
  readonly shows: string;
  /** A command that fails as long as the symptom lasts. Without one, there are no fixes. */
  readonly probe?: string | undefined;
  readonly at?: number | undefined;
}

export type ContainerSite = Site & { readonly container: Inspected };

export const nameOf = ({ Names: [name = ''] }: ContainerSummary): string => name.slice(1);

export const hasContainer = (site: Site): site is ContainerSite => site.container !== undefined;

export const inspect = ({ name }: Inspected, field: string): string =>
  `docker inspect -f '{{json .${field}}}' ${name}`;

export function siteOf(q: Inquiry, container: Inspected, role: Site['role']): ContainerSite {
  return { q, node: container.node, role, container, shows: `docker logs ${container.name}` };
}

/** A task's container is called `web.1`, without the task's ID. */
export const shortName = ({ name, Config }: Inspected): string =>
  name.replace(`.${Config.Labels?.['com.docker.swarm.task.id']}`, '');

/** A cause that lies at the site, with the command that shows it. */
export function causeAt(
  { node, container, shows, at }: Site,
  fact: HostFact,
  command = shows,
  fixes?: readonly Fix[],
): Finding {
  const about = container && ({ type: 'container', name: shortName(container), node } as const);
  return cause({ ...link(fact, node, command, about), at }, fixes);
}

/** A fact that explains nothing by itself. */
export const observed = (site: Site, fact: HostFact, command?: string): Finding => ({
  ...causeAt(site, fact, command),
  isCause: false,
});

/** The evidence of some kinds about the site's container. */
export async function evidenceAt<Kind extends EvidenceFact['kind']>(
  { q, node, container }: Site,
  ...kinds: Kind[]
) {
  if (container && !(await q.isRecorded(node)))
    return (await inferredEvidence(q, container)).filter((entry): entry is EvidenceOf<Kind> =>
      kinds.includes(entry.fact.kind as Kind),
    );
  return (await q.evidenceOf(node, ...kinds)).filter((entry) => entry.container === container?.Id);
}

export const isWithin = (path: string, folder: string): boolean =>
  `${path}/`.startsWith(`${folder}/`);

export const mountAt = (
  container: Pick<Inspected, 'Mounts'> | undefined,
  path: string,
): MountPoint | undefined =>
  container?.Mounts.filter(({ Destination }) => isWithin(path, Destination)).sort(
    (a, b) => b.Destination.length - a.Destination.length,
  )[0];

/** The host's path for a mounted path of a container. */
export function hostPathOf(container: Inspected, path: string): string | undefined {
  const mount = mountAt(container, path);
  return mount?.Source ? mount.Source + path.slice(mount.Destination.length) : undefined;
}

export const sourceName = (mount: MountPoint): string =>
  isAnonymous(mount) ? (mount.Name ?? '').slice(0, 12) : mount.Name || mount.Source || mount.Type;

export const variableOf = ({ Config }: Inspected, name: string): string | undefined =>
  Config.Env?.findLast((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);

export const statOf = ({ q, node }: Site, path: string) =>
  q.json<{ readonly type: string; readonly mtimeUs: number }>(
    node,
    `/xray/files?stat=1&path=${encodeURIComponent(path)}`,
  );

/** The paths in the container's image that end with `suffix`, ignoring case. */
export async function imagePaths({ q, node, container }: Site, suffix: string): Promise<string[]> {
  const path = `/xray/image-paths?image=${container?.Image}&suffix=${encodeURIComponent(suffix)}`;
  return (container && (await q.json<string[]>(node, path))) ?? [];
}

export const buildAt = async ({ q, build, container }: Site): Promise<Build | undefined> =>
  build ?? (container && buildOfImage(q, container));

/** The command that runs a tool where the failure happened. */
export function inside({ container, role, shows }: Site, tool: string, ...args: string[]): string {
  const words = [tool, ...args];
  if (!container) return role === 'build' ? shows : commandLine(words);
  const { name, State, Config, Mounts, isRemoved } = container;
  if (State.Status === 'running' && !isRemoved)
    return commandLine(['docker', 'exec', name, ...words]);
  const mounts = Mounts.length > 0 && !isRemoved ? ['--volumes-from', name] : [];
  return commandLine([
    'docker',
    'run',
    '--rm',
    ...mounts,
    '--entrypoint',
    tool,
    Config.Image,
    ...args,
  ]);
}

/** Text that fits between backticks in a sentence. */
export function excerpt(text: string, most = 70): string {
  const line = text.trim().replaceAll('`', "'").replace(/\s+/g, ' ');
  return line.length > most ? `${line.slice(0, most - 1)}…` : line;
}

export const messageOf = (text: string): string => excerpt(text, 240);

export const callText = ({ words }: DockerLine): string =>
  excerpt(commandLine(['docker', ...words]));

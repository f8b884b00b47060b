/** Reading of the details of a host that the cluster model lacks. */
import type {
  ContainerDetails,
  ContainerSummary,
  Evidence,
  ProjectsXray,
} from '../../api/index.ts';
import type { ContainerFacts, EngineFacts } from '../cluster/facts.ts';
import { isFromRealShell, type CommandFacts } from '../commands/facts.ts';
import { eventsIn } from './changes.ts';
import { PROJECT_LABEL } from './compose-project.ts';
import { troubleOf } from './container-state.ts';
import { listedImages } from './contents.ts';
import type { Details } from './objects.ts';

export interface HostReader {
  /** Undefined if the node doesn't have the route or the object. */
  readonly json: <T>(path: string) => Promise<T | undefined>;
  /** The engine's events since a virtual time, as JSON lines. */
  readonly events: (since: number) => Promise<string | undefined>;
}

type Command = Pick<CommandFacts, 'id' | 'at'> & { readonly facts?: CommandFacts | undefined };

/** The most containers that one reading inspects, newest first. */
const MAX_INSPECTED = 40;

async function readIdleProjects({ json }: HostReader, { containers }: EngineFacts) {
  const unstarted = containers.filter(({ state }) => state === 'created');
  const idle: string[] = [];
  for (const project of new Set(
    unstarted.flatMap(({ record }) => record.Labels[PROJECT_LABEL] ?? []),
  )) {
    const found = await json<ProjectsXray>(`/xray/projects?project=${encodeURIComponent(project)}`);
    if (found?.shown?.isWorking === false) idle.push(project);
  }
  return idle;
}

export async function readDetails(
  reader: HostReader,
  engine: EngineFacts,
  command: Command | undefined,
  known: Details,
): Promise<Details> {
  const read = <T>(path: string) => reader.json<T>(`/v1.41${path}`);
  const layersOf = async (id: string) => {
    type Image = { RootFS: { Layers?: string[] } };
    const own = known.layers[id] ?? (await read<Image>(`/images/${id}/json`))?.RootFS.Layers;
    return own ? [[id, own] as const] : [];
  };
  const inspect = async ({ id }: ContainerFacts) => {
    const found = await read<ContainerDetails>(`/containers/${id}/json`);
    return found ? [[id, troubleOf(found)] as const] : [];
  };
  const suspects = engine.containers.filter(
    ({ state, exitCode, health }) => state === 'created' || exitCode || health === 'unhealthy',
  );
  const [layers, troubles, sized = [], list, idleProjects, events = '', evidence = []] =
    await Promise.all([
      Promise.all(listedImages(engine).map(({ Id }) => layersOf(Id))),
      Promise.all(suspects.slice(0, MAX_INSPECTED).map(inspect)),
      read<ContainerSummary[]>('/containers/json?all=1&size=1'),
      read<{ Volumes: { Name: string }[] | null }>('/volumes'),
      readIdleProjects(reader, engine),
      command && reader.events(command.at),
      reader.json<Evidence[]>('/xray/evidence'),
    ]);
  // On a real node, a lab's checks use `docker exec` in any container.
  const isReal = command?.facts && isFromRealShell(command.facts);
  const unprobed = engine.containers.filter(
    ({ state, health }) => state === 'running' && !health && !isReal,
  );
  const removed = evidence.flatMap(({ fact, at }) =>
    fact.kind === 'container-removed' && command && at >= command.at ? fact.details : [],
  );
  return {
    layers: Object.fromEntries(layers.flat()),
    writableBytes: Object.fromEntries(sized.map(({ Id, SizeRw = 0 }) => [Id, SizeRw])),
    troubles: Object.fromEntries(troubles.flat()),
    evidence: evidence.filter(({ fact }) => 'dial' in fact && fact.dial),
    volumes: list && (list.Volumes ?? []).map(({ Name }) => Name).toSorted(),
    idleProjects,
    cause: command?.id,
    events: eventsIn(
      events,
      command?.facts?.docker ?? [],
      unprobed.map(({ id }) => id),
    ),
    bytesBefore: command?.id === known.cause ? known.bytesBefore : known.writableBytes,
    removed: Object.fromEntries(removed.slice(-1).map((each) => [each.Id, each])),
  };
}

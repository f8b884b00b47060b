/** The rows of `docker compose ps` (docker/compose: pkg/compose/ps.go, cmd/formatter/container.go). */
import {
  NO_FIELD,
  goQuote,
  humanDuration,
  type GoObject,
} from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { displayPorts } from '../../commands/container/format.ts';
import { get } from '../../client.ts';
import type { Columns } from '../../format/formatter.ts';
import type { ListFormats } from '../../format/list-format.ts';
import { ellipsis } from '../../format/text.ts';
import { nowSeconds } from '../../invocation.ts';
import { byName, nameOf, projectContainers, serviceOf, type Container } from './containers.ts';
import { LABEL } from './labels.ts';
import type { Session } from './session.ts';

export interface PsRow {
  readonly container: Container;
  readonly service: string;
  readonly health: string;
  readonly exitCode: number;
  readonly now: number;
  readonly trunc: boolean;
}

interface Inspected {
  readonly State: {
    readonly Status: string;
    readonly ExitCode: number;
    readonly Health?: { readonly Status: string } | null;
  };
}

/**
 * Returns the rows of `docker compose ps`. `withRuns` adds one-off containers from `docker compose run`, and
 * `all` adds both one-off and stopped containers.
 */
export function* psRows(
  session: Session,
  project: string,
  services: readonly string[],
  withRuns: boolean,
  all: boolean,
): Sys<PsRow[]> {
  const oneOff = withRuns || all ? 'include' : 'exclude';
  const containers = yield* projectContainers(project, { oneOff, all, services });
  const now = yield* nowSeconds();
  const trunc = !session.flags.bool('no-trunc');
  const rows: PsRow[] = [];
  for (const container of containers.toSorted(byName)) {
    const { State } = yield* get<Inspected>(`/containers/${container.Id}/json`);
    const { Status, ExitCode, Health } = State;
    rows.push({
      container,
      now,
      trunc,
      service: serviceOf(container),
      health: Status === 'running' ? (Health?.Status ?? '') : '',
      exitCode: Status === 'exited' || Status === 'dead' ? ExitCode : 0,
    });
  }
  return rows;
}

const namesOf = ({ container, trunc }: PsRow) =>
  (trunc ? [nameOf(container)] : container.Names.map((name) => name.replace(/^\//, ''))).join(',');

const mountsOf = ({ container, trunc }: PsRow) =>
  container.Mounts.map(({ Name, Source }) => Name || Source)
    .map((name) => (trunc ? ellipsis(name, 15) : name))
    .join(',');

/**
 * A published port in `ps` output. It models a Go struct, so its fields keep their order instead of being
 * sorted.
 */
class Publisher implements GoObject {
  private readonly members: Readonly<Record<string, unknown>>;
  readonly goType = 'api.PortPublisher';
  readonly isGoObject = true;

  constructor(members: Readonly<Record<string, unknown>>) {
    this.members = members;
  }

  get(name: string): unknown {
    return Object.hasOwn(this.members, name) ? this.members[name] : NO_FIELD;
  }
  toJson(): unknown {
    return this.members;
  }
  values(): readonly unknown[] {
    return Object.values(this.members);
  }
}

const publishers = ({ container }: PsRow) =>
  container.Ports.toSorted((a, b) => a.PrivatePort - b.PrivatePort).map(
    (port) =>
      new Publisher({
        URL: port.IP ?? '',
        TargetPort: port.PrivatePort,
        PublishedPort: port.PublicPort ?? 0,
        Protocol: port.Type,
      }),
  );

/** The header that the real client prints for a `--format` column that has no title of its own. */
const NO_TITLE = '<no value>';

export const psColumns: Columns<PsRow> = {
  type: '*formatter.ContainerContext',
  columns: {
    ID: ['CONTAINER ID', ({ container: { Id }, trunc }) => (trunc ? Id.slice(0, 12) : Id)],
    Name: ['NAME', ({ container }) => nameOf(container)],
    Names: [NO_TITLE, namesOf],
    Project: ['PROJECT', ({ container }) => container.Labels[LABEL.project] ?? ''],
    Service: ['SERVICE', ({ service }) => service],
    Image: ['IMAGE', ({ container }) => container.Image],
    Command: [
      'COMMAND',
      ({ container, trunc }) =>
        goQuote(trunc ? ellipsis(container.Command, 20) : container.Command),
    ],
    CreatedAt: [
      'CREATED AT',
      ({ container }) =>
        `${new Date(container.Created * 1000).toISOString().replace('T', ' ').slice(0, 19)} +0000 UTC`,
    ],
    RunningFor: [
      'CREATED',
      ({ container, now }) => `${humanDuration(now - container.Created)} ago`,
    ],
    Ports: ['PORTS', ({ container }) => displayPorts(container.Ports)],
    Publishers: [NO_TITLE, publishers],
    State: ['STATE', ({ container }) => container.State],
    Status: ['STATUS', ({ container }) => container.Status],
    Health: [NO_TITLE, ({ health }) => health],
    ExitCode: [NO_TITLE, ({ exitCode }) => exitCode],
    Labels: [
      'LABELS',
      ({ container }) =>
        Object.entries(container.Labels)
          .map((pair) => pair.join('='))
          .join(','),
    ],
    Label: [
      undefined,
      ({ container }) =>
        (key: string) =>
          container.Labels[key] ?? '',
    ],
    Mounts: [NO_TITLE, mountsOf],
    LocalVolumes: [
      NO_TITLE,
      ({ container }) => String(container.Mounts.filter(({ Driver }) => Driver === 'local').length),
    ],
    Networks: [
      NO_TITLE,
      ({ container }) => Object.keys(container.NetworkSettings.Networks).join(','),
    ],
    Size: ['SIZE', () => '0B'],
  },
};

export const containerWords: ListFormats = {
  table:
    'table {{.Name}}\t{{.Image}}\t{{.Command}}\t{{.Service}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}',
  raw:
    'container_id: {{.ID}}\nimage: {{.Image}}\ncommand: {{.Command}}\ncreated_at: {{.CreatedAt}}\n' +
    'state: {{- pad .State 1 0}}\nstatus: {{- pad .Status 1 0}}\nnames: {{.Names}}\n' +
    'labels: {{- pad .Labels 1 0}}\nports: {{- pad .Ports 1 0}}\n',
  setting: 'psFormat',
};

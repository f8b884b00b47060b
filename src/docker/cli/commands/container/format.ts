/** The table of containers (docker/cli: cli/command/formatter/container.go). */
import { HOST_PORT } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import type { ListFormats } from '../../format/list-format.ts';
import {
  familiarString,
  isReferenceError,
  parseReference,
  type ContainerSummary,
  type PortSummary,
} from '../../../../api/index.ts';
import { GoTime, compareText, humanSize, goQuote } from '../../../../lib/go-compat/index.ts';
import type { Columns } from '../../format/formatter.ts';
import { ago, ellipsis, shortId } from '../../format/text.ts';
import { printedPlatform } from '../../platform-shape.ts';

export interface ContainerRow {
  readonly container: ContainerSummary & { readonly Health?: { readonly Status: string } };
  readonly trunc: boolean;
  readonly now: number;
}

const COMMAND_WIDTH = 20;
const MOUNT_WIDTH = 15;

const TABLE =
  'table {{.ID}}\t{{.Image}}\t{{.Command}}\t{{.RunningFor}}\t{{.Status}}\t{{.Ports}}\t{{.Names}}';
const RAW =
  'container_id: {{.ID}}\nimage: {{.Image}}\ncommand: {{.Command}}\ncreated_at: {{.CreatedAt}}\n' +
  'state: {{- pad .State 1 0}}\nstatus: {{- pad .Status 1 0}}\nnames: {{.Names}}\n' +
  'labels: {{- pad .Labels 1 0}}\nports: {{- pad .Ports 1 0}}\n';

export const containerFormats = (size: boolean): ListFormats => ({
  table: size ? `${TABLE}\t{{.Size}}` : TABLE,
  quiet: '{{.ID}}',
  raw: size ? `${RAW}size: {{.Size}}\n` : RAW,
  rawQuiet: 'container_id: {{.ID}}',
  setting: 'psFormat',
});

function names({ container, trunc }: ContainerRow): string {
  const all = container.Names.map((name) => name.replace(/^\//, ''));
  if (!trunc) return all.join(',');
  // Names that come from `--link` contain extra slashes; the container's own name does not.
  return (all.find((name) => !name.includes('/')) ?? all.join(',')) || '';
}

function image({ container, trunc }: ContainerRow): string {
  if (container.Image === '') return '<no image>';
  if (!trunc) return container.Image;
  const short = shortId(container.ImageID);
  if (short === shortId(container.Image)) return short;
  const reference = parseReference(container.Image);
  if (isReferenceError(reference)) return container.Image;
  return familiarString({ ...reference, digest: undefined });
}

function order(a: PortSummary, b: PortSummary): number {
  return (
    a.PrivatePort - b.PrivatePort ||
    compareText(a.IP ?? '', b.IP ?? '') ||
    (a.PublicPort ?? 0) - (b.PublicPort ?? 0) ||
    compareText(a.Type, b.Type)
  );
}

/** Consecutive ports are written as a range. */
export function displayPorts(ports: readonly PortSummary[]): string {
  const groups = new Map<string, { ip: string; type: string; first: number; last: number }>();
  const done: string[] = [];
  const hostPort = inRelease(HOST_PORT);
  const mappings: string[] = [];
  const text = (group: { ip: string; type: string; first: number; last: number }) => {
    const range = group.first === group.last ? `${group.first}` : `${group.first}-${group.last}`;
    return `${group.ip === '' ? range : `${hostPort(group.ip, range)}->${range}`}/${group.type}`;
  };
  for (const port of ports.toSorted(order)) {
    const ip = port.IP ?? '';
    const current = port.PrivatePort;
    if (ip !== '' && port.PublicPort !== current) {
      mappings.push(`${hostPort(ip, port.PublicPort ?? 0)}->${current}/${port.Type}`);
      continue;
    }
    const key = `${ip}/${port.Type}`;
    const group = groups.get(key);
    if (group && current === group.last + 1) group.last = current;
    else {
      if (group) done.push(text(group));
      const next = { ip, type: port.Type, first: current, last: current };
      // Start a new range of consecutive ports. Reusing the map key gives it the previous range's place in the
      // order.
      groups.set(key, next);
    }
  }
  return [...done, ...[...groups.values()].map(text), ...mappings].join(', ');
}

function size({ container }: ContainerRow): string {
  const own = humanSize(container.SizeRw ?? 0, 3);
  const all = container.SizeRootFs ?? 0;
  return all > 0 ? `${own} (virtual ${humanSize(all, 3)})` : own;
}

const labelList = (labels: Readonly<Record<string, string>> | null | undefined) =>
  Object.entries(labels ?? {})
    .map(([key, value]) => `${key}=${value}`)
    .sort(compareText)
    .join(',');

export const containerColumns: Columns<ContainerRow> = {
  type: '*formatter.ContainerContext',
  missing: { '20.10': ['Platform', 'HealthStatus'], '28': ['HealthStatus'], '29': [] },
  columns: {
    ID: ['CONTAINER ID', ({ container, trunc }) => (trunc ? shortId(container.Id) : container.Id)],
    Names: ['NAMES', names],
    Image: ['IMAGE', image],
    Command: [
      'COMMAND',
      ({ container, trunc }) =>
        goQuote(trunc ? ellipsis(container.Command, COMMAND_WIDTH) : container.Command),
    ],
    CreatedAt: [
      'CREATED AT',
      ({ container }) =>
        new GoTime(
          new Date(container.Created * 1000).toISOString().replace('.000Z', 'Z'),
        ).toString(),
    ],
    RunningFor: ['CREATED', ({ container, now }) => ago(now, container.Created)],
    Ports: ['PORTS', ({ container }) => displayPorts(container.Ports ?? [])],
    State: ['STATE', ({ container }) => container.State],
    Status: ['STATUS', ({ container }) => container.Status],
    HealthStatus: ['HEALTH STATUS', ({ container }) => container.Health?.Status ?? ''],
    Size: ['SIZE', size],
    Labels: ['LABELS', ({ container }) => labelList(container.Labels)],
    Label: [
      undefined,
      ({ container }) =>
        (key: string) =>
          container.Labels?.[key] ?? '',
    ],
    Mounts: [
      'MOUNTS',
      ({ container, trunc }) =>
        (container.Mounts ?? [])
          .map((mount) => mount.Name || mount.Source)
          .map((name) => (trunc ? ellipsis(name, MOUNT_WIDTH) : name))
          .join(','),
    ],
    LocalVolumes: [
      'LOCAL VOLUMES',
      ({ container }) =>
        String((container.Mounts ?? []).filter((mount) => mount.Driver === 'local').length),
    ],
    // The engine reports the platform only for images in the containerd image store.
    Platform: [
      'PLATFORM',
      ({ container }) => printedPlatform(container.ImageManifestDescriptor?.platform),
    ],
    Networks: [
      'NETWORKS',
      ({ container }) =>
        Object.keys(container.NetworkSettings?.Networks ?? {})
          .sort(compareText)
          .join(','),
    ],
  },
};

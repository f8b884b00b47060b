/** Polling of one container's inspect data and kernel state. */
import { useCallback } from 'react';
import type {
  ContainerSummary,
  ContainerXray,
  MountPoint,
  PortSummary,
} from '../../../api/index.ts';
import { readJson } from '../../state/look.ts';
import { useReading } from '../../state/use-reading.ts';
import { withSample, type Sample } from './model.ts';

/** The fields used from `GET /containers/X/json`. */
export interface ContainerRecord {
  readonly Id: string;
  readonly Name: string;
  readonly Config: { readonly Image: string; readonly Hostname: string };
  readonly State: {
    readonly Status: string;
    readonly ExitCode: number;
    readonly OOMKilled: boolean;
    readonly Error: string;
  };
  readonly HostConfig: {
    readonly Memory?: number;
    readonly NetworkMode?: string;
    readonly PidMode?: string;
    readonly IpcMode?: string;
  };
  readonly Mounts: readonly MountPoint[];
  readonly NetworkSettings: {
    readonly Networks: Readonly<
      Record<string, { readonly IPAddress: string; readonly Gateway: string }>
    >;
  };
}

export interface Reading {
  /** The status that `docker ps` shows, such as "Up 5 minutes". */
  readonly status: string;
  readonly record: ContainerRecord;
  readonly xray: ContainerXray;
  /** Oldest first. */
  readonly samples: readonly Sample[];
}

export function useContainer(node: string, id: string): Reading | undefined {
  const read = useCallback((last?: Reading) => readContainer(node, id, last), [node, id]);
  return useReading(id, read);
}

async function readContainer(node: string, id: string, last?: Reading) {
  const filters = encodeURIComponent(JSON.stringify({ id: [id] }));
  const [list, record, xray] = await Promise.all([
    // The node's state only has the uptime text from its last change.
    readJson<ContainerSummary[]>(node, `/v1.41/containers/json?all=1&filters=${filters}`),
    readJson<ContainerRecord>(node, `/v1.41/containers/${id}/json`),
    readJson<ContainerXray>(node, `/xray/containers/${id}`),
  ]);
  if (!record || !xray) return undefined;
  const samples = withSample(last?.samples ?? [], xray);
  return { status: list?.[0]?.Status ?? '', record, xray, samples };
}

/** Formats each published port as "0.0.0.0:8080 → 80/tcp". */
export function portTexts(ports: readonly PortSummary[]): string[] {
  const published = ports.filter((port) => port.PublicPort !== undefined && port.IP !== '::');
  return published.map((p) => `${p.IP}:${p.PublicPort} → ${p.PrivatePort}/${p.Type}`);
}

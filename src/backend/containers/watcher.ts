/**
 * A watchdog (watch.sh) that powers off the clusters on a Docker host if their backend has exited and no new
 * backend takes them over.
 */
import { mkdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { startWatcher, takeOver, type Watcher } from '../cluster/reaper.ts';
import type { DockerHost } from './docker-host.ts';
import { PORT, type Launchers } from './launchers.ts';

export interface FarWatch {
  readonly host: DockerHost;
  /** The label that marks this backend's containers. */
  readonly labels: readonly string[];
  /** Access to the engines of the Swarm's nodes; undefined on a plain Docker host. */
  readonly launchers: Launchers | undefined;
  readonly folder: string;
  readonly seconds: number;
}

export async function takeOverFar(folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true });
  await takeOver(folder);
}

export function watchFar({ host, labels, launchers, folder, seconds }: FarWatch): Watcher {
  const script = fileURLToPath(new URL('watch.sh', import.meta.url));
  const swarm = launchers ? [launchers.gate, launchers.service, PORT] : [];
  const settings = host.command().slice(0, -1);
  const words = [String(Math.ceil(seconds)), labels[0]!, ...swarm];
  return startWatcher(folder, (claim) => [...settings, 'sh', script, claim, ...words]);
}

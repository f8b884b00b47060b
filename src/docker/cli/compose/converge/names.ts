/** Names for a Compose service's image and containers, and helpers that check the engine's API version. */
import { compareVersions } from '../../../../api/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { get } from '../../client.ts';
import type { Session } from './session.ts';

export const imageOf = (
  { image, name }: ServiceConfig,
  project: Project,
  { separator }: Pick<Session, 'separator'>,
) => image || `${project.name}${separator}${name}`;

export function containerName(
  session: Session,
  project: Project,
  service: ServiceConfig,
  number: number,
): string {
  return service.container_name || [project.name, service.name, number].join(session.separator);
}

/** Fetches the engine's API version. */
export function* apiVersion(): Sys<string> {
  return (yield* get<{ ApiVersion: string }>('/version')).ApiVersion;
}

export const isAtLeast = (version: string, wanted: string) => compareVersions(version, wanted) >= 0;

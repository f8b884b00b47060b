/**
 * The origin of a container, which Compose passes to the engine for display in the UI: the image, and the
 * service settings from which the config hash is computed.
 */
import type { ContainerOrigin } from '../../../../api/index.ts';
import { recordOf } from '../../../../lib/base/index.ts';
import { serviceSettings, type ServiceConfig } from '../index.ts';

export interface Settings {
  readonly image: string;
  readonly service: Readonly<Record<string, unknown>>;
}

export function originOf(
  service: ServiceConfig,
  image: string | undefined,
  replaces: string | undefined,
): ContainerOrigin {
  const settings = `{"image":${JSON.stringify(image ?? '')},"service":${serviceSettings(service)}}`;
  return { settings, ...(replaces === undefined ? {} : { replaces }) };
}

export const settingsOf = (service: ServiceConfig): Settings['service'] =>
  recordOf(JSON.parse(serviceSettings(service)));

/**
 * Parses the settings that Compose stored with a container. Returns undefined for a container created by
 * another client.
 */
export function readOrigin(settings: string | undefined): Settings | undefined {
  return settings === undefined ? undefined : (JSON.parse(settings) as Settings);
}

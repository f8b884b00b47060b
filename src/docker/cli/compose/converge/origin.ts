/**
 * Container origin that Compose reports to the UI's X-ray: the image, and the settings behind the config
 * digest.
 */
import type { ContainerOrigin } from '../../../../api';
import { recordOf } from '../../../../lib/base';
import { serviceSettings, type ServiceConfig } from '..';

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

/** Undefined for a container created by another client. */
export function readOrigin(settings: string | undefined): Settings | undefined {
  return settings === undefined ? undefined : (JSON.parse(settings) as Settings);
}

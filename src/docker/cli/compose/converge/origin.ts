/** What Compose tells the page's X-ray of a container that it makes: its image and the settings behind its digest. */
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

/** Undefined of a container that another client has made. */
export function readOrigin(settings: string | undefined): Settings | undefined {
  return settings === undefined ? undefined : (JSON.parse(settings) as Settings);
}

/** Target platforms for image builds (docker/compose: cmd/compose/options.go, applyPlatforms). */
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import type { Project, ServiceConfig } from '../project.ts';

/**
 * Resolves the platform of each service. `single` requests a build for one platform only, because the image will
 * run on this host, even if `build.platforms` lists several.
 */
export function withPlatforms(project: Project, single: boolean): Project {
  const preferred = project.environment['DOCKER_DEFAULT_PLATFORM'] ?? '';
  const services = Object.entries(project.services).map(
    ([name, service]) => [name, onPlatform(service, preferred, single)] as const,
  );
  return { ...project, services: Object.fromEntries(services) };
}

function onPlatform(service: ServiceConfig, preferred: string, single: boolean): ServiceConfig {
  const { build, name } = service;
  if (!build) return service;
  let { platforms = [] } = build;
  const lacks = (platform: string) => platforms.length > 0 && !platforms.includes(platform);
  let { platform = '' } = service;
  if (preferred !== '' && platform === '') {
    if (lacks(preferred))
      throw new CliError(
        `service ${goQuote(name)} build.platforms does not support value set by DOCKER_DEFAULT_PLATFORM: ${preferred}`,
      );
    platform = preferred;
  }
  if (platform !== '') {
    if (lacks(platform))
      throw new CliError(
        `service ${goQuote(name)} build configuration does not support platform: ${platform}`,
      );
    if (single || platforms.length === 0) platforms = [platform];
  }
  if (single && platforms.length > 1) platforms = [];
  return { ...service, ...(platform === '' ? {} : { platform }), build: { ...build, platforms } };
}

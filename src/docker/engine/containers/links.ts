/**
 * `--link` between containers on the default network (moby `daemon/links`): environment variables that
 * describe the linked container, and the extra names the API lists it under. Links on a user-defined network
 * are DNS aliases (engine/network).
 */
import { isApiError, type ApiError } from '../../../api/index.ts';
import { DEPRECATES_LINKS } from '../../../api/versions/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container } from './container.ts';

/**
 * Resolves a new container's `--link` names to containers. From then on, each link points to the same
 * container, even if that container is renamed or removed (`daemon/links.go: linkIndex`).
 */
export function registerLinks(core: EngineCore, container: Container): void {
  if (!['default', 'bridge'].includes(container.networkMode)) return;
  for (const text of container.hostConfig.Links ?? []) {
    const [reference = '', alias = reference] = text.split(':') as [string?, string?];
    const child = core.container(reference.replace(/^\//, ''));
    if (!isApiError(child)) container.links.push({ child, alias: alias.replace(/^.*\//, '') });
  }
}

/** Returns an error if a linked container isn't running, since only a running one has an address. */
export function linkFlaw(container: Container): ApiError | undefined {
  const down = container.links.find(({ child }) => !child.isRunning);
  if (!down) return undefined;
  const pair = `/${down.child.name} AS /${container.name}/${down.alias}`;
  return { status: 500, message: `Cannot link to a non running container: ${pair}` };
}

/** The container's ports, sorted by number, then protocol. */
function portsOf(container: Container): [string, string][] {
  const ports = Object.keys(container.config.ExposedPorts ?? {});
  const parts = ports.map((port) => port.split('/') as [string, string]);
  return parts.sort((a, b) => Number(a[0]) - Number(b[0]) || compareText(a[1], b[1]));
}

/** WEB_PORT=tcp://172.17.0.2:80 and related variables, as `daemon/links: Link.ToEnv` generates them. */
export function linkEnvironment(core: EngineCore, container: Container): Record<string, string> {
  const env: Record<string, string> = {};
  if (core.inRelease(DEPRECATES_LINKS)) return env;
  for (const { child, alias } of container.links) {
    const address = core.networks.networkSettings(child.id).IPAddress;
    if (address === '') continue;
    const prefix = alias.toUpperCase().replaceAll('-', '_');
    const ports = portsOf(child);
    const [first] = ports;
    if (first) env[`${prefix}_PORT`] = `${first[1]}://${address}:${first[0]}`;
    for (const [port, protocol] of ports) {
      const name = `${prefix}_PORT_${port}_${protocol.toUpperCase()}`;
      env[name] = `${protocol}://${address}:${port}`;
      env[`${name}_ADDR`] = address;
      env[`${name}_PORT`] = port;
      env[`${name}_PROTO`] = protocol;
    }
    env[`${prefix}_NAME`] = `/${container.name}/${alias}`;
    for (const entry of child.config.Env ?? []) {
      const mark = entry.indexOf('=');
      const name = entry.slice(0, mark);
      if (mark > 0 && name !== 'HOME' && name !== 'PATH')
        env[`${prefix}_ENV_${name}`] = entry.slice(mark + 1);
    }
  }
  return env;
}

/** A container's names: its own ("/web"), and "/PARENT/ALIAS" for each container that links to it. */
export function namesOf(core: EngineCore, container: Container): string[] {
  const names = [`/${container.name}`];
  for (const parent of core.disk.containers.values()) {
    for (const { child, alias } of parent.links)
      if (child === container) names.push(`/${parent.name}/${alias}`);
  }
  return names.sort();
}

/** Removes a link, for `docker rm --link PARENT/ALIAS`. */
export function removeLink(core: EngineCore, name: string): ApiError | undefined {
  const [parentName = '', alias] = name.replace(/^\//, '').split('/') as [string?, string?];
  if (alias === undefined) {
    const found = core.container(parentName);
    if (isApiError(found)) return found;
    const message = 'Conflict, cannot remove the default link name of the container';
    return { status: 500, message };
  }
  const parent = core.container(parentName);
  if (isApiError(parent)) return parent;
  const at = parent.links.findIndex((link) => link.alias === alias);
  if (at < 0) return { status: 404, message: `No such link: /${parentName}/${alias}` };
  parent.links.splice(at, 1);
  return undefined;
}

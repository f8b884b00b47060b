/**
 * Default values for a Compose tree, and the checks that the schema cannot express (compose-go: transform,
 * validation).
 */
import { CliError } from '../../errors.ts';
import { isIp } from '../../values/ip.ts';
import { type TreePath, goText, isDict, placesOf, type Tree, type TreeDict } from './tree.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

type Visit = (value: TreeDict, path: TreePath) => void;

const DEFAULTS = placesOf<Visit>({
  'services.*.build': (build) => void (build['context'] ??= '.'),
  'services.*.secrets.*': (secret) =>
    void (secret['target'] ??= `/run/secrets/${goText(secret['source'])}`),
  'services.*.ports.*': (port) => {
    port['protocol'] ??= 'tcp';
    port['mode'] ??= 'ingress';
  },
  'services.*.deploy.resources.reservations.devices.*': allDevices,
  'services.*.gpus.*': allDevices,
  'services.*.volumes.*.bind': (bind) => {
    if (inRelease(COMPOSE_LOADER).createsHostPaths) bind['create_host_path'] ??= true;
  },
});

function allDevices(request: TreeDict): void {
  if (!('count' in request) && !('device_ids' in request)) request['count'] = 'all';
}

function checkVolume(volume: TreeDict, path: TreePath): void {
  if (volume['external'] !== true) return;
  for (const key of Object.keys(volume))
    if (key !== 'name' && key !== 'external' && !key.startsWith('x-'))
      throw new CliError(`${path.text}: conflicting parameters "external" and "${key}" specified`);
}

const oneOf =
  (...keys: string[]): Visit =>
  (entry, path) => {
    const count = keys.filter((key) => key in entry).length;
    const names = keys.join('|');
    if (count > 1) throw new CliError(`${path.text}: ${names} attributes are mutually exclusive`);
    if (count === 0 && !('driver' in entry) && !('external' in entry))
      throw new CliError(`${path.text}: one of ${names} must be set`);
  };

function checkDevices(request: TreeDict, path: TreePath): void {
  if ('count' in request && 'device_ids' in request)
    throw new CliError(`${path.text}: "count" and "device_ids" attributes are exclusive`);
}

const CHECKS = placesOf<Visit>({
  'volumes.*': checkVolume,
  'configs.*': oneOf('file', 'environment', 'content'),
  'secrets.*': oneOf('file', 'environment'),
  'services.*.ports.*': ({ host_ip: ip }, path) => {
    if (ip !== undefined && !isIp(goText(ip)))
      throw new CliError(`${path.text}: invalid ip address: ${goText(ip)}`);
  },
  'services.*.develop.watch.*': ({ path: watched }, path) => {
    if (watched === '') throw new CliError(`${path.at('path').text}: value can't be blank`);
  },
  'services.*.deploy.resources.reservations.devices.*': checkDevices,
  'services.*.gpus.*': checkDevices,
});

/**
 * Walks the Compose tree and runs the handler registered for each path. The children of a value that has a
 * handler aren't visited.
 */
function visit(value: Tree, path: TreePath<Visit>): void {
  const own = path.item;
  if (own) {
    if (isDict(value)) own(value, path);
  } else if (!path.leadsOn) return;
  else if (isDict(value))
    for (const [key, item] of Object.entries(value)) visit(item, path.at(key));
  else if (Array.isArray(value)) for (const item of value) visit(item, path.at('[]'));
}

export const setDefaults = (dict: TreeDict): void => visit(dict, DEFAULTS);
export const checkTree = (dict: TreeDict): void => visit(dict, CHECKS);

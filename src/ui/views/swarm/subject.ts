/** The one service or node that a command was about. A command about several, such as a deployment, has none. */
import type { ClusterModel, CommandFacts } from '../../../model/index.ts';

export function subjectOf(
  { writes, docker, apiErrors }: CommandFacts,
  { services, detailed }: ClusterModel,
): string | undefined {
  const own = writes.filter(({ object }) => object === 'service' || object === 'node');
  if (own.length !== 1) return undefined;
  const { object, action } = own[0]!;
  if (apiErrors.some((error) => error.object === object && error.action === action))
    return undefined;
  // A new service's name isn't part of the request's URL.
  const flags = docker.find(({ command }) => command === 'service create')?.flags;
  const name = own[0]!.name || flags?.find(([flag]) => flag === 'name')?.[1];
  const candidates = object === 'node' ? detailed : services;
  const found = name
    ? candidates.find((each) => each.name === name || each.record?.ID === name)
    : undefined;
  return found && `${object}:${found.name}`;
}

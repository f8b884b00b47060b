/** The things that a fix's commands erase. This needs no trial, so it also holds for an untried fix. */
import { commandsOfScript, type ScriptCommand } from '../../linux/shell/syntax/script-commands.ts';
import type { ClusterModel, SwarmRecords } from '../cluster/facts.ts';
import { managerNamed, nodeNamed } from '../cluster/find.ts';
import type { Erasure, Fix } from './chain.ts';

export const isEmpty = ({ services, secrets, configs }: SwarmRecords): boolean =>
  services.length + secrets.length + configs.length === 0;

/** Whether a node has the only copy of a swarm that has, or may have, anything in it. */
function hasOnlyCopy(model: ClusterModel, node: string): boolean {
  const own = managerNamed(model, node);
  if (!own)
    return (
      /locked|error/.test(nodeNamed(model, node)?.membership ?? '') && model.managers.length === 0
    );
  const isAlone = model.managers.every(({ name, swarm }) => name === node || swarm !== own.swarm);
  return isAlone && !(own.records && isEmpty(own.records));
}

function erasedBy(model: ClusterModel, node: string, command: ScriptCommand): Erasure[] {
  const { sources } = command;
  const words = sources.map((source, i) => command.words[i] ?? source);
  if (words[0] === 'sudo') words.shift();
  const [program, ...operands] = words.filter((word) => !word.startsWith('-'));
  const has = (flag: RegExp) => words.some((word) => flag.test(word));
  const all = (type: Erasure['type'], names: readonly string[]) =>
    names.map((name): Erasure => ({ kind: 'erases', type, name }));
  const swarm = hasOnlyCopy(model, node) ? all('swarm', [node]) : [];
  if (program === 'rm')
    return [
      ...(has(/^\/var\/lib\/docker(\/swarm(\/raft)?)?\/?\*?$/) ? swarm : []),
      ...all('files', operands),
    ];
  if (program !== 'docker') return [];
  const [noun, verb, ...names] = operands[0] === 'rm' ? ['container', ...operands] : operands;
  const withVolumes = has(/^(--volumes|-f?vf?)$/) ? all('volumes-of', [sources.join(' ')]) : [];
  if (noun === 'swarm' && verb === 'leave') return has(/^(-f|--force)$/) ? swarm : [];
  if (noun === 'swarm') return has(/^--force-new-cluster$/) ? all('managers', [node]) : [];
  if (noun === 'compose')
    return operands.includes('down') || operands.includes('rm') ? withVolumes : [];
  if (verb === 'prune') return all('unused', [`docker ${noun} prune`]);
  if (verb !== 'rm' && verb !== 'remove') return [];
  const type = (['service', 'stack', 'secret', 'config', 'volume', 'container'] as const).find(
    (each) => each === noun,
  );
  return type ? [...all(type, names), ...withVolumes] : [];
}

/** Most containers have no files of their own, and only a trial can tell. */
export const isCertain = ({ type }: Erasure): boolean => type !== 'container';

/** Notes on each fix what it erases, and moves those that certainly erase something to the end. */
export function safestFirst(model: ClusterModel, fixes: readonly Fix[]): Fix[] {
  const noted = fixes.map((fix): Fix => {
    const erases = fix.commands.flatMap(({ node, command }) =>
      commandsOfScript(command).flatMap((part) => erasedBy(model, node, part)),
    );
    return erases.length > 0 ? { ...fix, erases } : fix;
  });
  const rank = ({ erases = [] }: Fix) => Number(erases.some(isCertain));
  return noted.toSorted((a, b) => rank(a) - rank(b));
}

/** Fixes for a stack's services. The next deploy would undo an update, so they edit the stack file. */
import { wordTable } from '../../lib/base/index.ts';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';
import type { Fix } from './chain.ts';
import { deploymentOf, redeploy } from './history/stack-file.ts';
import { callText } from './host/site.ts';
import type { Inquiry } from './inquiry.ts';
import { priced } from './prices.ts';
import { editService, type KeyChange, type Verb } from './service-keys.ts';
import { specWrites } from './swarm/specs.ts';

/** The key that each flag sets. `-add` and `-rm` are left out of a flag's name. */
const KEYS: Readonly<Record<string, string>> = wordTable({
  '--image': 'image',
  '--args': 'command',
  '-u': 'user',
  '--env': 'environment',
  '--publish': 'ports',
  '--network': 'networks',
  '--secret': 'secrets',
  '--cap': 'cap_add',
  '--health-cmd': 'healthcheck.test',
  '--health-start-period': 'healthcheck.start_period',
  '--label': 'deploy.labels',
  '--replicas': 'deploy.replicas',
  '--replicas-max-per-node': 'deploy.placement.max_replicas_per_node',
  '--constraint': 'deploy.placement.constraints',
  '--limit-cpu': 'deploy.resources.limits.cpus',
  '--limit-memory': 'deploy.resources.limits.memory',
  '--reserve-cpu': 'deploy.resources.reservations.cpus',
  '--reserve-memory': 'deploy.resources.reservations.memory',
  '--restart-condition': 'deploy.restart_policy.condition',
  '--restart-max-attempts': 'deploy.restart_policy.max_attempts',
  '--update-order': 'deploy.update_config.order',
});

/** The edits come first. An update stays as the last resort, unless its edit is sure to do the same. */
export async function inStackFiles(q: Inquiry, fixes: readonly Fix[]): Promise<Fix[]> {
  const first: Fix[] = [];
  const last: Fix[] = [];
  for (const fix of fixes) {
    const updates = fix.isRetry ? [] : fix.commands.flatMap(({ command }) => updateIn(q, command));
    const [update] = updates;
    const edited = update && fix.commands.length === 1 && (await asEdit(q, fix, update));
    if (edited) first.push(edited.fix);
    if (!update) first.push(fix);
    else if (!edited || !edited.isSure)
      (edited ? last : first).push(...priced([fix], 'undone', update.service.stack));
  }
  return [...first, ...last];
}

function updateIn({ model }: Inquiry, command: string) {
  const [, noun, verb, ...words] = commandsOfScript(command)[0]?.words ?? [];
  const [name, replicas] = words.at(-1)?.split('=') ?? [];
  const service = model.services.find((each) => each.stack && each.name === name);
  const own = words
    .slice(0, -1)
    .filter((word = '') => !/^(-d|--force|--with-registry-auth)$/.test(word));
  const flags = verb === 'scale' ? ['--replicas', replicas] : own;
  return noun === 'service' && service && flags.length > 0 ? [{ service, flags }] : [];
}

async function asEdit(
  q: Inquiry,
  fix: Fix,
  { service, flags }: ReturnType<typeof updateIn>[number],
) {
  const deployment = await deploymentOf(q, service);
  const place = deployment?.isRead && deployment.linesAt().at(-1);
  if (!place) return undefined;
  const changes: KeyChange[] = [];
  for (let i = 0; i < flags.length; i += 2) {
    const [, flag = '', verb] = /^(.*?)(?:-(add|rm))?$/.exec(flags[i] ?? '')!;
    const key = KEYS[flag];
    if (!key) return undefined;
    let value = (flags[i + 1] ?? '').replaceAll('$', () => '$$');
    // The file names networks and secrets without the stack's prefix.
    if (key === 'networks' || key === 'secrets')
      value = value.replace(`${service.stack}_`, '').replace(/^src=(.*),target=\1$/, '$1');
    const isCount = /replicas|attempts/.test(key);
    changes.push([key, isCount ? Number(value) : value, verb as Verb]);
  }
  const { call } = deployment;
  const edits = await editService(q, place, service.shortName, changes);
  const own = { ...fix, edits, commands: [redeploy(q, call)] };
  const latest = specWrites(q, service).at(-1)!;
  const hasVariables = (await q.file(place.node, place.path))!.includes('$');
  const isSure = !hasVariables && !changes.some(([, , verb]) => verb);
  return { fix: latest === call ? own : priced([own], 'undoes', callText(latest))[0]!, isSure };
}

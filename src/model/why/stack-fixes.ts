/** Fixes for a stack's services. The next deploy would undo an update, so they edit the stack file. */
import { differences, wordTable } from '../../lib/base/index.ts';
import { commandsOfScript } from '../../linux/shell/syntax/script-commands.ts';
import type { ServiceFacts } from '../cluster/facts.ts';
import type { StackEdit } from '../stack/plan.ts';
import type { Fix } from './chain.ts';
import { deploymentOf } from './history/stack-file.ts';
import { callText } from './host/site.ts';
import type { Inquiry } from './inquiry.ts';
import { priced } from './prices.ts';
import { commandLine, inFolder } from './recreate.ts';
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
  const { node = '', path = '' } = deployment?.linesAt().at(-1) ?? {};
  const text = deployment?.isRead && (await q.file(node, path));
  if (!text) return undefined;
  const { editStack, valueAt } = await import('../stack/edit.ts');
  const changes = new Map<string, StackEdit>();
  for (let i = 0; i < flags.length; i += 2) {
    const [, flag = '', verb] = /^(.*?)(?:-(add|rm))?$/.exec(flags[i] ?? '')!;
    if (!KEYS[flag]) return undefined;
    const keys = ['services', service.shortName, ...KEYS[flag].split('.')];
    const value = (flags[i + 1] ?? '').replaceAll('$', () => '$$');
    const old = changes.get(keys.join())?.value ?? valueAt(text, keys);
    const change = changeOf(service, keys, verb, value, old);
    changes.set(change.path.join(), change);
  }
  const old = text.split('\n');
  const now = editStack(text, [...changes.values()]).split('\n');
  const edits = differences(old, now).map(({ fromA, toA, fromB, toB }) => {
    const before = old.slice(fromA, toA);
    return { node, path, line: fromA + 1, before, after: now.slice(fromB, toB) };
  });
  const { call } = deployment;
  const typed = q.commandOf(call)?.lines.findLast(({ at }) => at <= call.at)?.text ?? '';
  const variables = /(?:\w+=[\w./:-]* )*(?=docker stack deploy)/.exec(typed)?.[0] ?? '';
  const command = inFolder(q.folderOf(call), variables + commandLine(['docker', ...call.words]));
  const latest = specWrites(q, service).at(-1)!;
  const own = { ...fix, edits, commands: [{ node, command }] };
  const isSure = !text.includes('$') && !flags.some((flag = '') => /-(add|rm)$/.test(flag));
  return { fix: latest === call ? own : priced([own], 'undoes', callText(latest))[0]!, isSure };
}

function changeOf(
  { stack }: ServiceFacts,
  path: string[],
  verb: string | undefined,
  value: string,
  old: unknown,
) {
  const key = path.at(-1)!;
  if (!verb) return { path, value: /replicas|attempts/.test(key) ? Number(value) : value };
  const [name = '', rest] = value.split(/=(.*)/s);
  if (key === 'environment' || key === 'labels') return { path: [...path, name], value: rest };
  // The file names networks and secrets without the stack's prefix.
  const item = value.replace(`${stack}_`, '').replace(/^src=(.*),target=\1$/, '$1');
  if (old && !Array.isArray(old)) return { path: [...path, item], value: {} };
  const items = (old as string[] | undefined) ?? (key === 'networks' ? ['default'] : []);
  const isIt = (each: unknown) =>
    `:${String(each)}`.replaceAll(' ', '').endsWith(`:${item.replaceAll(' ', '')}`);
  return {
    path,
    value: [...items.filter((each) => !isIt(each)), ...(verb === 'add' ? [item] : [])],
  };
}

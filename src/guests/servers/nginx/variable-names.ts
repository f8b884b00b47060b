/** Whether every variable of a configuration is one (`ngx_http_variables_init_vars`). */
import { wordTable } from '../../../lib/base/index.ts';
import { ConfigFault, type Directive } from './syntax.ts';
import { isKnownVariable, variablesIn } from './visit.ts';

/** Words that are patterns, in which a dollar sign is the end. */
function texts({ name, args }: Directive): readonly string[] {
  if (name === 'rewrite') return args.slice(1);
  if (name === 'location' || name === 'server_name' || name === 'fastcgi_split_path_info')
    return [];
  if (name !== 'if') return args;
  const at = args.findIndex((arg) => /^!?~\*?$/.test(arg));
  return at < 0 ? args : args.slice(0, at);
}

/** Directives that make a variable, by the place of its name. */
const MAKERS: Readonly<Record<string, number>> = wordTable({
  set: 0,
  map: -1,
  geo: -1,
  auth_request_set: 0,
});

/** `(?<name>...)` */
const GROUP = /\(\?P?<(\w+)>/g;

export function checkVariables(http: readonly Directive[]): void {
  const made = new Set<string>();
  const used: string[] = [];
  const pending = [...http];
  for (let directive = pending.pop(); directive; directive = pending.pop()) {
    const { name, args, block } = directive;
    const maker = Object.hasOwn(MAKERS, name) ? args.at(MAKERS[name]!) : undefined;
    if (maker !== undefined) made.add(maker.slice(1));
    for (const word of args) for (const [, group] of word.matchAll(GROUP)) made.add(group!);
    used.push(...texts(directive).flatMap(variablesIn));
    if (name === 'map' || name === 'geo') {
      for (const line of block ?? []) {
        for (const [, group] of line.name.matchAll(GROUP)) made.add(group!);
        used.push(...line.args.flatMap(variablesIn));
      }
    } else if (name !== 'types') pending.push(...(block ?? []));
  }
  const unknown = used.findLast((name) => !made.has(name) && !isKnownVariable(name));
  if (unknown !== undefined) throw new ConfigFault(`unknown "${unknown}" variable`);
}

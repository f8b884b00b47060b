/** bridge: bridge ports and permanent forwarding entries. Models the read-only commands of iproute2's tool. */
import { sys, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';
import { linkFlags, shownName } from './ip-link.ts';

function* runBridge(tool: Context): Sys<number> {
  const line = tool.args.join(' ');
  const [, object, bridge, device] =
    /^(fdb|link)(?: (?:show|list)(?: br (\S+))?(?: (?:dev|brport) (\S+))?)?$/.exec(line) ?? [];
  if (object === undefined)
    return yield* tool.notSimulated("commands other than 'fdb show' and 'link show'");
  const { interfaces, neighbours } = yield* sys.netinfo();
  for (const wanted of [bridge, device]) {
    if (wanted === undefined || interfaces.some(({ name }) => name === wanted)) continue;
    yield* tool.say(`Cannot find device "${wanted}"\n`);
    return 255;
  }
  for (const port of interfaces) {
    const { name, master, vxlan } = port;
    if (master === undefined || (bridge ?? master) !== master || (device ?? name) !== name)
      continue;
    if (object === 'link') {
      const head = `${port.index}: ${vxlan ? name : shownName(port)}: <${linkFlags(port, interfaces)}>`;
      const state = `state ${port.up ? 'forwarding' : 'disabled'} priority 32 cost ${vxlan ? 100 : 2}`;
      yield* tool.print(`${head} mtu ${port.mtu} master ${master} ${state} \n`);
      continue;
    }
    const dev = device === undefined ? ` dev ${name}` : '';
    yield* tool.print(`${port.mac}${dev} master ${master} permanent\n`);
    for (const { mac, vtep } of vxlan ? neighbours : [])
      if (vtep !== undefined)
        yield* tool.print(`${mac}${dev} dst ${vtep} link-netnsid 0 self permanent\n`);
  }
  return 0;
}

export const bridge: Tool = { name: 'bridge', folder: 'sbin', run: runBridge };

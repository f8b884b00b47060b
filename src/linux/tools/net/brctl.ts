/**
 * brctl: lists the node's bridges. Models the read-only commands of bridge-utils 1.7 and the BusyBox applet.
 */
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type NetInfo, type Sys } from '../../kernel/index.ts';
import type { Context, Tool } from '../tool.ts';

type Interface = NetInfo['interfaces'][number];

function* runBrctl(tool: Context): Sys<number> {
  const [verb, ...names] = tool.args;
  if (verb !== 'show')
    return yield* tool.notSimulated(
      `${verb ?? 'without a command'}: use 'ip link' or 'docker network'`,
    );
  const { interfaces } = yield* sys.netinfo();
  const bridges = interfaces
    .filter(({ kind }) => kind === 'bridge')
    .sort((a, b) => compareText(a.name, b.name));
  let head = 'bridge name\tbridge id\t\tSTP enabled\tinterfaces\n';
  if (names.length === 0)
    yield* tool.print(head + bridges.map((own) => line(own, interfaces)).join(''));
  for (const name of names) {
    const bridge = bridges.find((own) => own.name === name);
    if (!bridge) {
      const isThere = interfaces.some((other) => other.name === name);
      yield* tool.say(
        isThere ? `device ${name} is not a bridge!\n` : `bridge ${name} does not exist!\n`,
      );
      return 1;
    }
    yield* tool.print(head + line(bridge, interfaces));
    head = '';
  }
  return 0;
}

function line({ name, mac }: Interface, all: readonly Interface[]): string {
  const ports = all.filter(({ master }) => master === name).map((port) => port.name);
  const below = ports.sort().join('\n\t\t\t\t\t\t\t');
  return `${name}\t\t8000.${mac.replaceAll(':', '')}\tno\t\t${below}\n`;
}

export const brctl: Tool = { name: 'brctl', folder: 'sbin', run: runBrctl };

/** The `show` command of systemctl and timedatectl. */
import type { Sys } from '../../kernel/index.ts';
import type { Context, Options } from '../tool.ts';

export function* showProperties(
  tool: Context,
  { flags, all }: Pick<Options, 'flags' | 'all'>,
  properties: Readonly<Record<string, string | number>>,
): Sys<number> {
  const wanted = all.flatMap(([flag, value = '']) => (flag === 'p' ? value.split(',') : []));
  for (const name of wanted.length > 0 ? wanted : Object.keys(properties)) {
    if (!Object.hasOwn(properties, name)) return yield* tool.notSimulated(name);
    yield* tool.print(`${flags.has('value') ? '' : `${name}=`}${properties[name]}\n`);
  }
  return 0;
}

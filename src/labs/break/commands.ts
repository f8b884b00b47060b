/**
 * The commands that build a folder's store, and start one replica on each node.
 * Untranslated: its strings run in a shell.
 */
import { nodeAddress, nodeName } from '../../sim/loop/scenario.ts';
import { expanded } from './placeholders.ts';
import type { StoreSettings } from './settings.ts';

/** The name of the image, and of each node's container and volume. */
export const STORE = 'store';
export const FOLDER = '/root/store';

export const BUILD = `docker build -t ${STORE} ${FOLDER}`;
export const LOGS = `docker logs --tail 20 ${STORE} 2>&1`;

const quoted = (word: string) =>
  /^[\w=:,./@+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;

export const linkCommand = (target: string, path: string): string =>
  `mkdir -p "$(dirname ${quoted(path)})" && ln -s -- ${quoted(target)} ${quoted(path)}`;

/**
 * Plain containers can each have their own arguments, unlike a service's tasks. On the node's network, replicas
 * reach each other on any port.
 */
export function startCommands({ replicas: count, env, args }: StoreSettings, port: number) {
  const numbers = Array.from({ length: count }, (_, i) => i + 1);
  const hosts = numbers.map((each) => `--add-host ${nodeName(each)}:${nodeAddress(each)}`);
  const copies = numbers.slice(1).map((number) => ({
    node: nodeName(1),
    command: `docker save ${STORE} | ssh ${nodeName(number)} docker load`,
  }));
  const runs = numbers.map((number) => {
    const word = (text: string) => quoted(expanded(text, { number, count, port }));
    const words = [
      `docker run -d --name ${STORE} --restart always --network host -v ${STORE}:/data`,
      ...hosts,
      ...['NODE={node}', ...env].map((variable) => `-e ${word(variable)}`),
      STORE,
      ...args.map(word),
    ];
    return { node: nodeName(number), command: words.join(' ') };
  });
  return [...copies, ...runs];
}

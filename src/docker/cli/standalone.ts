/** `docker-compose`: the plugin as a standalone program (docker/compose: cmd/compatibility/convert.go). */
import type { Program, Sys } from '../../linux/kernel/index.ts';
import type { Release } from '../../api/versions/index.ts';
import { err } from './invocation.ts';
import { dockerOf } from './program.ts';

const BARE = ['--debug', '-D', '--tls', '--tlsverify'];
const WITH_VALUE = [
  '--tlscacert',
  '--tlscert',
  '--tlskey',
  '--host',
  '-H',
  '--context',
  '--log-level',
];

/**
 * Converts `docker-compose` arguments to `docker compose` ones by moving the client's global flags in front
 * of `compose`. If a flag lacks its value, returns that flag instead.
 */
function converted(words: readonly string[]): readonly string[] | { readonly lacks: string } {
  const client: string[] = [];
  const command = ['compose'];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (!word.startsWith('-')) return [...client, ...command, ...words.slice(at)];
    const known = WITH_VALUE.find((flag) => word === flag || word.startsWith(`${flag}=`));
    if (word === '--verbose') client.push('--debug');
    else if (BARE.includes(word)) client.push(word);
    else if (known === word) {
      const value = words[++at];
      if (value === undefined) return { lacks: word };
      client.push(word, value);
    } else if (known !== undefined) client.push(known, word.slice(known.length + 1));
    else if (word === '--version' || word === '-v') command.push('version');
    else command.push(word === '-h' ? '--help' : word);
  }
  return [...client, ...command];
}

export const composeOf = (release: Release): Program => {
  const docker = dockerOf(release);
  return function* (start): Sys<number> {
    const words = converted(start.argv.slice(1));
    if ('lacks' in words) {
      yield* err(`flag needs an argument: '${words.lacks}'\n`);
      return 1;
    }
    return yield* docker({ ...start, argv: ['docker', ...words] });
  };
};

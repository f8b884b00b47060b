/** The command line of mysql and mysqladmin. */
import { wordTable } from '../../../lib/base/index.ts';
import type { ProcessStart, Sys } from '../../../linux/kernel/index.ts';
import { askSecret } from '../ask-secret.ts';
import { reportIgnored } from '../ignored-settings.ts';
import type { Target } from './connection.ts';
import { flavourOf } from './flavour.ts';
import { clientSocket } from './server-options.ts';

export interface Options extends Target {
  readonly statement: string | undefined;
  readonly database: string;
  readonly words: readonly string[];
  readonly hasOpenPassword: boolean;
  /** Which letters of plain options there are. */
  readonly plain: ReadonlySet<string>;
}

const VALUED: Readonly<Record<string, string>> = wordTable({
  user: 'u',
  host: 'h',
  port: 'P',
  execute: 'e',
  database: 'D',
  socket: 'S',
  protocol: 'protocol',
  'connect-timeout': 'connect-timeout',
  'ssl-mode': '-',
  'default-character-set': '-',
  'max-allowed-packet': '-',
  'defaults-extra-file': '-',
  'defaults-file': '-',
  wait: '-',
});
const PLAIN: Readonly<Record<string, string>> = wordTable({
  silent: 's',
  batch: 'B',
  'skip-column-names': 'N',
  table: 't',
  vertical: 'E',
  raw: 'r',
  force: 'f',
  verbose: 'v',
  compress: 'C',
  'no-auto-rehash': 'A',
  unbuffered: 'n',
  comments: 'c',
  'skip-ssl': '-',
  ssl: '-',
  'no-defaults': '-',
  'line-numbers': '-',
  'no-beep': 'b',
  quick: 'q',
  'skip-auto-rehash': 'A',
  'binary-as-hex': '-',
  'column-names': '-',
  'ssl-verify-server-cert': '-',
});
const LETTERS_WITH_VALUE = /[uhPeDSw]/;

/** A text is an option that there is not. */
export function* optionsOf({ argv, env }: ProcessStart): Sys<Options | string> {
  const given = new Map<string, string>();
  const plain = new Set<string>();
  const words: string[] = [];
  let asks = false;
  const rest = argv.slice(1);
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (!arg.startsWith('-') || arg === '-') {
      words.push(arg);
      continue;
    }
    if (arg.startsWith('--')) {
      const [name = '', value] = arg.slice(2).replaceAll('_', '-').split(/=(.*)/s);
      const exact = arg.slice(2).split(/=(.*)/s)[1] ?? value;
      if (name === 'password') {
        given.set('p', exact ?? '');
        asks = exact === undefined;
      } else if (Object.hasOwn(VALUED, name)) {
        // --wait has a value only with an equals sign.
        const isOptional = name === 'wait';
        given.set(VALUED[name]!, exact ?? (isOptional ? '' : (rest.shift() ?? '')));
      } else if (Object.hasOwn(PLAIN, name)) plain.add(PLAIN[name]!);
      else return `unknown option '${arg.split('=')[0]}'`;
      continue;
    }
    for (let at = 1; at < arg.length; at++) {
      const letter = arg[at]!;
      if (letter === 'p') {
        given.set('p', arg.slice(at + 1));
        asks = at + 1 === arg.length;
        break;
      }
      if (LETTERS_WITH_VALUE.test(letter)) {
        given.set(
          letter,
          at + 1 < arg.length ? arg.slice(at + 1) : letter === 'w' ? '' : (rest.shift() ?? ''),
        );
        break;
      }
      if (!Object.values(PLAIN).includes(letter)) return `unknown option '-${letter}'`;
      plain.add(letter);
    }
  }
  if (given.has('connect-timeout')) yield* reportIgnored('mysql', ['--connect-timeout']);
  const flavour = flavourOf(env);
  // Since MariaDB 10.6, a port on the command line selects TCP.
  const impliesTcp =
    flavour.isMaria &&
    !/^(5|10\.[0-5])\./.test(flavour.version) &&
    given.has('P') &&
    !given.has('S');
  const isTcp = given.has('protocol') ? /^tcp$/i.test(given.get('protocol')!) : impliesTcp;
  const host = given.get('h') || 'localhost';
  const isSocket = host === 'localhost' && !isTcp;
  return {
    user: given.get('u') ?? env['USER'] ?? 'root',
    password: asks
      ? yield* askSecret('Enter password: ')
      : (given.get('p') ?? env['MYSQL_PWD'] ?? ''),
    host,
    socket: isSocket ? (given.get('S') ?? (yield* clientSocket(flavour))) : undefined,
    port: Number(given.get('P') ?? 3306),
    statement: given.get('e'),
    database: given.get('D') ?? words[0] ?? '',
    words,
    plain,
    hasOpenPassword: (given.get('p') ?? '') !== '',
  };
}

/** All commands that redis-server knows here, and what it says of others. */
import { BITS } from './bits.ts';
import { family, fits, wrongNumber } from './family.ts';
import { GEO } from './geo.ts';
import { HASHES } from './hashes.ts';
import { HYPERLOGLOGS } from './hyperloglog.ts';
import { KEYS } from './keys.ts';
import { LISTS } from './lists.ts';
import {
  WRONG_TYPE,
  failure,
  notSimulatedIn,
  unsimulated,
  type Failure,
  type Reply,
} from './replies.ts';
import { scriptCommands } from './scripts.ts';
import { SERVER } from './server-commands.ts';
import { SETS } from './sets.ts';
import { SORTED_SETS } from './sorted-sets.ts';
import { STREAM_GROUPS } from './stream-groups.ts';
import { STREAMS } from './streams.ts';
import { STRINGS } from './strings.ts';
import {
  WrongType,
  isBlocked,
  type Blocked,
  type Command,
  type Run,
  type Table,
  type Work,
} from './work.ts';

/** Known, and not simulated. */
const OTHERS =
  /^(restore|migrate|fcall|fcall_ro|bitfield|bitfield_ro|restore-asking|replconf|sync|psync|pfdebug|pfselftest|ssubscribe|sunsubscribe)$/i;
/** Commands that begin so are those of modules, not simulated. */
const OF_MODULES = /^(json|ft|ts|bf|cf|cms|topk|graph)\./i;

/** These belong to a conversation: `session.ts` answers them. */
const notHere: Run = () => unsimulated('ERR this command is not simulated here');
const TALK: Table = [
  ['AUTH', -2, notHere],
  ['QUIT', -1, notHere],
  ['RESET', 1, notHere],
  ['MULTI', 1, notHere],
  ['EXEC', 1, notHere],
  ['DISCARD', 1, notHere],
  ['WATCH', -2, notHere],
  ['UNWATCH', 1, notHere],
  ['SUBSCRIBE', -2, notHere],
  ['PSUBSCRIBE', -2, notHere],
  ['UNSUBSCRIBE', -1, notHere],
  ['PUNSUBSCRIBE', -1, notHere],
  ['MONITOR', 1, notHere],
];

const ABOUT_COMMANDS: Table = [
  ['COUNT', 2, () => COMMANDS.size],
  ['LIST', -2, () => [...COMMANDS.keys()].map((name) => name.toLowerCase())],
  ['DOCS', -2, () => []],
  [
    'INFO',
    -2,
    (_, names) =>
      names.map((name) => {
        const found = COMMANDS.get(name.toUpperCase());
        return found ? [name.toLowerCase(), found.arity, [], 0, 0, 0] : null;
      }),
  ],
];

const command: Run = (work, args) =>
  args.length === 0
    ? [...COMMANDS].map(([name, { arity }]) => [name.toLowerCase(), arity, [], 0, 0, 0])
    : family('COMMAND', ABOUT_COMMANDS)(work, args);

const COMMANDS: ReadonlyMap<string, Command> = new Map(
  [
    TALK,
    STRINGS,
    BITS,
    KEYS,
    LISTS,
    HASHES,
    SETS,
    SORTED_SETS,
    STREAMS,
    STREAM_GROUPS,
    GEO,
    HYPERLOGLOGS,
    SERVER,
    scriptCommands(execute),
    [['COMMAND', -1, command]] as Table,
  ]
    .flat()
    .map(([name, arity, run]) => [name, { arity, run }]),
);

/** What is wrong with a command before it runs. */
export function refusalOf([name = '', ...args]: readonly string[]): Failure | undefined {
  const found = COMMANDS.get(name.toUpperCase());
  if (found)
    return fits(found.arity, args.length + 1) ? undefined : wrongNumber(name.toLowerCase());
  if (OTHERS.test(name) || OF_MODULES.test(name))
    return unsimulated(`ERR '${name}' is not simulated`);
  let shown = '';
  for (const arg of args) {
    if (shown.length >= 128) break;
    shown += `'${arg.slice(0, 128 - shown.length)}' `;
  }
  const text = `ERR unknown command '${name.slice(0, 128)}', with args beginning with: ${shown}`;
  return failure(text.replace(/[\r\n]/g, ' '));
}

export function execute(work: Work, words: readonly string[]): Reply | Blocked {
  const reply = replyTo(work, words);
  if (!isBlocked(reply)) work.notSimulated ??= notSimulatedIn(reply);
  return reply;
}

function replyTo(work: Work, words: readonly string[]): Reply | Blocked {
  const refusal = refusalOf(words);
  if (refusal) return refusal;
  const [name, ...args] = words;
  try {
    return COMMANDS.get(name!.toUpperCase())!.run(work, args);
  } catch (error) {
    if (!(error instanceof WrongType)) throw error;
    return WRONG_TYPE;
  }
}

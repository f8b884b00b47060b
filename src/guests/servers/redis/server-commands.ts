/** Commands about the server and those who talk to it. */
import { family } from './family.ts';
import { humanSize, info } from './info.ts';
import { sizeOf } from './memory.ts';
import { globMatches } from './glob.ts';
import {
  OK,
  SYNTAX,
  NOT_INTEGER,
  failure,
  unsimulated,
  status,
  wholeOf,
  type Reply,
} from './replies.ts';
import { CONFIG, settingOf } from './settings.ts';
import { DATABASES, type Run, type Table, type Visitor, type Work } from './work.ts';

const NO_CLUSTER = failure('ERR This instance has cluster support disabled');
const NO_DEBUG = failure(
  'ERR DEBUG command not allowed. If the enable-debug-command option is set to "local", you can run it from a local connection, otherwise you need to set this option in the configuration file, and then restart the server.',
);

const always =
  (reply: Reply): Run =>
  () =>
    reply;

function select(work: Work, [text]: readonly string[]): Reply {
  const index = wholeOf(text);
  if (index === undefined) return NOT_INTEGER;
  if (index < 0 || index >= DATABASES) return failure('ERR DB index is out of range');
  work.index = index;
  return OK;
}

function lineOf(visitor: Visitor, now: number): string {
  const { id, fd, peer, name, begunAt, askedAt, index, channels, patterns, last } = visitor;
  const age = (at: number) => Math.floor((now - at) / 1000);
  const isListening = channels.length + patterns.length > 0;
  const flags = visitor.isMonitor ? 'O' : isListening ? 'P' : 'N';
  return (
    `id=${id} addr=${peer}:${40_000 + id} laddr=127.0.0.1:6379 fd=${fd} name=${name} ` +
    `age=${age(begunAt)} idle=${age(askedAt)} flags=${flags} db=${index} sub=${channels.length} ` +
    `psub=${patterns.length} ssub=0 multi=-1 qbuf=26 qbuf-free=20448 argv-mem=10 multi-mem=0 ` +
    `rbs=16384 rbp=16384 obl=0 oll=0 omem=0 tot-mem=37658 events=r cmd=${last} user=default ` +
    'redir=-1 resp=2\n'
  );
}

const CLIENT: Table = [
  ['ID', 2, ({ visitor }) => visitor.id],
  ['GETNAME', 2, ({ visitor }) => visitor.name || null],
  [
    'SETNAME',
    3,
    (work, [name = '']) => {
      if (/[^!-~]/.test(name))
        return failure('ERR Client names cannot contain spaces, newlines or special characters.');
      work.visitor = { ...work.visitor, name };
      return OK;
    },
  ],
  ['SETINFO', 4, always(OK)],
  ['INFO', 2, ({ visitor, now }) => lineOf(visitor, now)],
  [
    'LIST',
    -2,
    ({ world, visitor, now }) =>
      world.visitors.map((own) => lineOf(own.fd === visitor.fd ? visitor : own, now)).join(''),
  ],
  ['NO-EVICT', 3, always(OK)],
  ['NO-TOUCH', 3, always(OK)],
  ['PAUSE', -3, always(unsimulated('ERR CLIENT PAUSE is not simulated'))],
  ['UNPAUSE', 2, always(OK)],
  ['REPLY', 3, always(OK)],
  ['GETREDIR', 2, always(-1)],
  ['TRACKING', -3, always(unsimulated('ERR CLIENT TRACKING is not simulated'))],
  ['KILL', -3, always(unsimulated('ERR CLIENT KILL is not simulated'))],
];

const ACL_USER = [
  'flags',
  ['on', 'nopass'],
  'passwords',
  [],
  'commands',
  '+@all',
  'keys',
  '~*',
  'channels',
  '&*',
  'selectors',
  [],
];
const NO_USERS = always(unsimulated('ERR users other than default are not simulated'));
const ACL: Table = [
  ['WHOAMI', 2, always('default')],
  ['USERS', 2, always(['default'])],
  [
    'LIST',
    2,
    ({ world }) => {
      const isOpen = settingOf(world, 'requirepass') === '';
      return [`user default on ${isOpen ? 'nopass' : '#(hidden)'} ~* &* +@all`];
    },
  ],
  ['GETUSER', 3, (_, [name]) => (name === 'default' ? ACL_USER : null)],
  [
    'CAT',
    -2,
    always(
      'keyspace read write set sortedset list hash string bitmap hyperloglog geo stream pubsub admin fast slow blocking dangerous connection transaction scripting'.split(
        ' ',
      ),
    ),
  ],
  ['SETUSER', -3, NO_USERS],
  ['DELUSER', -3, NO_USERS],
  ['LOG', -2, always([])],
];

const HEALTHY =
  "Hi Sam, this instance is empty or is using very little memory, my issues detector can't be used in these conditions. Please, leave for your mission on Earth and fill it with some data. The new Sam and I will be back to our programming as soon as I finished rebooting.\n";
const MEMORY: Table = [
  [
    'USAGE',
    -3,
    (work, [key = '']) => {
      const entry = work.entry(key);
      return entry ? sizeOf(key, entry) : null;
    },
  ],
  ['DOCTOR', 2, always(HEALTHY)],
  ['PURGE', 2, always(OK)],
  ['STATS', 2, always(unsimulated('ERR MEMORY STATS is not simulated; use INFO memory'))],
  ['MALLOC-STATS', 2, always(`Allocated: ${humanSize(1_200_000)}\n`)],
];

/** Who hears what is published on a channel. */
const hearers = ({ world }: Work, channel: string) =>
  world.visitors.reduce(
    (count, { channels, patterns }) =>
      count +
      Number(channels.includes(channel)) +
      patterns.filter((pattern) => globMatches(pattern, channel)).length,
    0,
  );

const PUBSUB: Table = [
  [
    'CHANNELS',
    -2,
    ({ world }, [pattern = '*']) =>
      [...new Set(world.visitors.flatMap(({ channels }) => channels))].filter((channel) =>
        globMatches(pattern, channel),
      ),
  ],
  [
    'NUMSUB',
    -2,
    ({ world }, names) =>
      names.flatMap((name): Reply[] => [
        name,
        world.visitors.filter(({ channels }) => channels.includes(name)).length,
      ]),
  ],
  ['NUMPAT', 2, ({ world }) => new Set(world.visitors.flatMap(({ patterns }) => patterns)).size],
  ['SHARDCHANNELS', -2, always([])],
  ['SHARDNUMSUB', -2, always([])],
];

const SLOWLOG: Table = [
  ['GET', -2, always([])],
  ['LEN', 2, always(0)],
  ['RESET', 2, always(OK)],
];
const LATENCY: Table = [
  ['LATEST', 2, always([])],
  ['HISTORY', 3, always([])],
  ['RESET', -2, always(0)],
  [
    'DOCTOR',
    2,
    always(
      'I\'m sorry, Dave, I can\'t do that. Latency monitoring is disabled in this Redis instance. You may use "CONFIG SET latency-monitor-threshold <milliseconds>." in order to enable it.\n',
    ),
  ],
];
const MODULE: Table = [
  ['LIST', 2, always([])],
  ['LOAD', -3, always(unsimulated('ERR modules are not simulated'))],
  ['UNLOAD', 3, always(failure('ERR Error unloading module: no such module with that name'))],
];
const FUNCTION: Table = [
  ['LIST', -2, always([])],
  ['FLUSH', -2, always(OK)],
  ['LOAD', -3, always(unsimulated('ERR functions are not simulated; use EVAL scripts'))],
];

const wish =
  (own: NonNullable<Work['wish']>, reply: Reply): Run =>
  (work) => {
    work.wish = own;
    return reply;
  };

const hello: Run = ({ world, visitor }, [version, ...options]) => {
  if (version !== undefined && version !== '2') {
    const isNumber = wholeOf(version) !== undefined;
    return failure(
      isNumber
        ? 'NOPROTO unsupported protocol version'
        : 'ERR Protocol version is not an integer or out of range',
    );
  }
  if (options.length > 0 && !/^(auth|setname)$/i.test(options[0]!)) return SYNTAX;
  return [
    'server',
    'redis',
    'version',
    world.version,
    'proto',
    2,
    'id',
    visitor.id,
    'mode',
    'standalone',
    'role',
    'master',
    'modules',
    [],
  ];
};

export const SERVER: Table = [
  ['PING', -1, (_, [text]) => text ?? status('PONG')],
  ['ECHO', 2, (_, [text = '']) => text],
  ['SELECT', 2, select],
  ['HELLO', -1, hello],
  ['CONFIG', -2, family('CONFIG', CONFIG)],
  ['CLIENT', -2, family('CLIENT', CLIENT)],
  ['INFO', -1, info],
  ['ACL', -2, family('ACL', ACL)],
  ['MEMORY', -2, family('MEMORY', MEMORY)],
  ['PUBSUB', -2, family('PUBSUB', PUBSUB)],
  ['SLOWLOG', -2, family('SLOWLOG', SLOWLOG)],
  ['LATENCY', -2, family('LATENCY', LATENCY)],
  ['MODULE', -2, family('MODULE', MODULE)],
  ['FUNCTION', -2, family('FUNCTION', FUNCTION)],
  [
    'PUBLISH',
    3,
    (work, [channel = '', text = '']) => {
      work.published.push([channel, text]);
      return hearers(work, channel);
    },
  ],
  ['SPUBLISH', 3, always(0)],
  ['ROLE', 1, always(['master', 0, []])],
  [
    'TIME',
    1,
    ({ now }) => [String(Math.floor(now / 1000)), String(Math.floor((now * 1000) % 1_000_000))],
  ],
  ['LASTSAVE', 1, ({ world }) => Math.floor(world.savedAt / 1000)],
  ['SAVE', 1, wish('save', OK)],
  ['BGSAVE', -1, wish('save-aside', status('Background saving started'))],
  ['BGREWRITEAOF', 1, wish('rewrite', status('Background append only file rewriting started'))],
  [
    'SHUTDOWN',
    -1,
    (work, [how]) => {
      work.wish = /^nosave$/i.test(how ?? '') ? 'end-unsaved' : 'end';
      return OK;
    },
  ],
  ['WAIT', 3, always(0)],
  [
    'REPLICAOF',
    3,
    (_, [host = '', port = '']) =>
      /^no$/i.test(host) && /^one$/i.test(port)
        ? OK
        : unsimulated('ERR replication is not simulated'),
  ],
  ['SLAVEOF', 3, always(unsimulated('ERR replication is not simulated'))],
  ['FAILOVER', -1, always(failure('ERR FAILOVER requires connected replicas.'))],
  ['DEBUG', -2, always(NO_DEBUG)],
  ['CLUSTER', -2, always(NO_CLUSTER)],
  ['READONLY', 1, always(NO_CLUSTER)],
  ['READWRITE', 1, always(NO_CLUSTER)],
  ['ASKING', 1, always(NO_CLUSTER)],
  ['LOLWUT', -1, ({ world }) => `Redis ver. ${world.version}\n`],
];

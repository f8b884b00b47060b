/** EVAL and its relatives: scripts in Lua, which call commands of the server. */
import { sha1 } from '@noble/hashes/legacy.js';
import { Nesting, bytesOfText, decodeGoJson, toHex } from '../../../lib/base/index.ts';
import { addLibrary, listOf, tableOf } from '../lua/library.ts';
import {
  LuaLimit,
  Machine,
  Table as LuaTable,
  numberText,
  textOf,
  type Callable,
  type Value,
} from '../lua/machine.ts';
import { LuaError, parseLua } from '../lua/parser.ts';
import { Dict } from './dict.ts';
import { family } from './family.ts';
import {
  NOT_INTEGER,
  NO_LIST,
  OK,
  failure,
  unsimulated,
  isFailure,
  wholeOf,
  type Failure,
  type Reply,
} from './replies.ts';
import { isBlocked, type Blocked, type Run, type Table, type Work } from './work.ts';

const CHUNK = 'user_script';

/** Runs a command; what the command itself may be is looked at before. */
export type Execute = (work: Work, words: readonly string[]) => Reply | Blocked;

/** What scripts may not call. */
const FORBIDDEN =
  /^(eval(sha)?(_ro)?|script|b(l|r|z)\w+|multi|exec|discard|(un)?watch|p?(un)?subscribe|monitor|auth|hello|reset|quit|shutdown|config|client|(bg)?save|bgrewriteaof|acl|debug|wait)$/i;

export const hashOf = (source: string): string => toHex(sha1(bytesOfText(source)));

/** `null` of JSON, which is a value of its own. */
const JSON_NULL = new LuaTable();

function luaOf(reply: Reply): Value {
  if (reply === null || reply === NO_LIST) return false;
  if (typeof reply !== 'object') return reply;
  if ('status' in reply) return tableOf({ ok: reply.status });
  if ('error' in reply) return tableOf({ err: reply.error });
  return listOf((reply as readonly Reply[]).map(luaOf));
}

function replyOf(
  value: Value,
  nesting = new Nesting(100, () => new LuaError('reached lua stack limit')),
): Reply {
  if (typeof value === 'number') return Math.trunc(value);
  if (typeof value === 'string') return value;
  if (value === true) return 1;
  if (!(value instanceof LuaTable) || value === JSON_NULL) return null;
  const error = value.get('err');
  const ok = value.get('ok');
  if (typeof error === 'string') return failure(error);
  if (typeof ok === 'string') return { status: ok };
  const end = value.list.indexOf(null);
  const items = end < 0 ? value.list : value.list.slice(0, end);
  return nesting.within(() => items.map((item) => replyOf(item, nesting)));
}

function caller(work: Work, execute: Execute, isCareful: boolean): Callable {
  return (args, line) => {
    const answer = (reply: Reply): readonly Value[] => {
      const value = luaOf(reply);
      if (isFailure(reply) && !isCareful) throw new LuaError(value, line);
      return [value];
    };
    if (args.length === 0)
      return answer(failure('ERR Please specify at least one argument for this redis lib call'));
    if (args.some((arg) => typeof arg !== 'string' && typeof arg !== 'number'))
      return answer(failure('ERR Lua redis lib command arguments must be strings or integers'));
    const words = args.map(textOf);
    if (FORBIDDEN.test(words[0]!))
      return answer(failure('ERR This Redis command is not allowed from script'));
    const reply = execute(work, words);
    if (isBlocked(reply)) return answer(reply.otherwise);
    if (isFailure(reply) && reply.error.startsWith('ERR unknown command'))
      return answer(failure('ERR Unknown Redis command called from script'));
    if (isFailure(reply) && reply.error.startsWith('ERR wrong number of arguments for'))
      return answer(failure('ERR Wrong number of args calling Redis command from script'));
    return answer(reply);
  };
}

function encoded(value: Value, nesting: Nesting): string {
  if (value === JSON_NULL || value === null) return 'null';
  if (typeof value === 'string')
    return JSON.stringify(value).replaceAll('/', '\\/').replaceAll('\x7f', '\\u007f');
  if (typeof value === 'number') return numberText(value);
  if (typeof value === 'boolean') return String(value);
  if (!(value instanceof LuaTable))
    throw new LuaError('Cannot serialise function: type not supported');
  return nesting.within(() => {
    if (value.named.size === 0 && value.length > 0)
      return `[${value.list.map((item) => encoded(item, nesting)).join(',')}]`;
    const fields = value
      .entries()
      .map(([key, item]) => `${JSON.stringify(textOf(key))}:${encoded(item, nesting)}`);
    return `{${fields.join(',')}}`;
  });
}

/** Refuses lists in lists before they come here (`decodeGoJson`). */
function decoded(value: unknown): Value {
  if (value === null) return JSON_NULL;
  if (Array.isArray(value)) return listOf(value.map(decoded));
  if (typeof value !== 'object') return value as Value;
  const table = new LuaTable();
  for (const [key, item] of Object.entries(value)) table.set(key, decoded(item));
  return table;
}

const json = (machine: Machine) =>
  tableOf({
    null: JSON_NULL,
    encode: ([value = null]) => {
      const excess = () => new LuaError('Cannot serialise, excessive depth (1001)');
      return [encoded(value, new Nesting(100, excess))];
    },
    decode: ([text = null], line) => {
      const value = decodeGoJson(textOf(text));
      if (value === undefined)
        machine.fail(line, 'Expected value but found invalid token at character 1');
      return [decoded(value)];
    },
  });

const bits = (act: (a: number, b: number) => number): Callable =>
  ((args) => [args.map(Number).reduce(act) | 0]) satisfies Callable;

function addRedis(machine: Machine, work: Work, execute: Execute): void {
  const { globals } = machine;
  const levels = { LOG_DEBUG: 0, LOG_VERBOSE: 1, LOG_NOTICE: 2, LOG_WARNING: 3 };
  const withCode = (text: string) => (text.startsWith('-') ? text.slice(1) : text);
  globals.set(
    'redis',
    tableOf({
      ...levels,
      REDIS_VERSION: work.world.version,
      call: caller(work, execute, false),
      pcall: caller(work, execute, true),
      error_reply: ([text = '']) => [tableOf({ err: withCode(textOf(text)) })],
      status_reply: ([text = '']) => [tableOf({ ok: textOf(text) })],
      sha1hex: ([text = '']) => [hashOf(textOf(text))],
      log: () => [],
      setresp: () => [],
      set_repl: () => [],
      replicate_commands: () => [true],
      breakpoint: () => [false],
    }),
  );
  globals.set('cjson', json(machine));
  globals.set(
    'bit',
    tableOf({
      band: bits((a, b) => a & b),
      bor: bits((a, b) => a | b),
      bxor: bits((a, b) => a ^ b),
      lshift: bits((a, b) => a << b),
      rshift: bits((a, b) => a >>> b),
      bnot: ([value = 0]) => [~Number(value)],
      tohex: ([value = 0]) => [(Number(value) >>> 0).toString(16).padStart(8, '0')],
    }),
  );
}

function complaint(error: LuaError, hash: string): Failure {
  const { value, line } = error;
  const own = value instanceof LuaTable ? value.get('err') : undefined;
  const text = typeof own === 'string' ? own : `ERR ${textOf((value ?? null) as Value)}`;
  const at = /^ERR user_script:(\d+):/.exec(text)?.[1] ?? line;
  const message = `${text} script: ${hash}, on @${CHUNK}:${at}.`;
  return error instanceof LuaLimit ? unsimulated(message) : failure(message);
}

function evaluate(work: Work, source: string, args: readonly string[], execute: Execute): Reply {
  const count = wholeOf(args[0]);
  if (count === undefined) return NOT_INTEGER;
  if (count > args.length - 1)
    return failure("ERR Number of keys can't be greater than number of args");
  if (count < 0) return failure("ERR Number of keys can't be negative");
  const hash = hashOf(source);
  const machine = new Machine(new LuaTable(), CHUNK);
  addLibrary(machine, () => work.random());
  addRedis(machine, work, execute);
  machine.globals.set('KEYS', listOf(args.slice(1, 1 + count)));
  machine.globals.set('ARGV', listOf(args.slice(1 + count)));
  try {
    const body = parseLua(source, CHUNK);
    remember(work, source);
    try {
      return replyOf(machine.run(body)[0] ?? null);
    } catch (error) {
      if (!(error instanceof LuaError)) throw error;
      return complaint(error, hash);
    }
  } catch (error) {
    if (!(error instanceof LuaError)) throw error;
    return failure(`ERR Error compiling script (new function): ${textOf(error.value as Value)}`);
  }
}

function remember(work: Work, source: string): string {
  const hash = hashOf(source);
  const { scripts } = work.world;
  if (!scripts.has(hash)) work.world = { ...work.world, scripts: scripts.with(hash, source) };
  return hash;
}

const SCRIPT: Table = [
  [
    'LOAD',
    3,
    (work, [source = '']) => {
      try {
        parseLua(source, CHUNK);
      } catch (error) {
        if (!(error instanceof LuaError)) throw error;
        return failure(
          `ERR Error compiling script (new function): ${textOf(error.value as Value)}`,
        );
      }
      return remember(work, source);
    },
  ],
  [
    'EXISTS',
    -3,
    (work, hashes) => hashes.map((hash) => Number(work.world.scripts.has(hash.toLowerCase()))),
  ],
  [
    'FLUSH',
    -2,
    (work, [how]) => {
      if (how !== undefined && !/^a?sync$/i.test(how))
        return failure('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
      const { world } = work;
      work.world = { ...world, scripts: Dict.hashed() };
      return OK;
    },
  ],
  ['KILL', 2, () => failure('NOTBUSY No scripts in execution right now.')],
];

export function scriptCommands(execute: Execute): Table {
  const byText: Run = (work, [source = '', ...args]) => evaluate(work, source, args, execute);
  const byHash: Run = (work, [hash = '', ...args]) => {
    const source = work.world.scripts.get(hash.toLowerCase());
    if (source === undefined) return failure('NOSCRIPT No matching script. Please use EVAL.');
    return evaluate(work, source, args, execute);
  };
  return [
    ['EVAL', -3, byText],
    ['EVAL_RO', -3, byText],
    ['EVALSHA', -3, byHash],
    ['EVALSHA_RO', -3, byHash],
    ['SCRIPT', -2, family('SCRIPT', SCRIPT)],
  ];
}

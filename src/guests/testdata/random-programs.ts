/**
 * Programs at random: pieces of valid ones, torn and put together again, and built-in functions called with
 * anything. Whatever comes of them, no fault of ours may.
 */
import { RandomStream, takeFaults, type ContainedFault } from '../../lib/base/index.ts';
import { Bench } from '../../linux/kernel/harness.ts';
import { node } from '../javascript/index.ts';
import { python } from '../python/index.ts';

export type Guest = 'node' | 'python';

const VALUES: Readonly<Record<Guest, readonly string[]>> = {
  node: (
    'undefined null true 0 -1 1.5 NaN Infinity 1e308 2**53 5n "" "abc" "1,2" [] [1,2,3] [[1],[2]] {} {a:1} ' +
    'Symbol("s") /a+/g (x)=>x class{} new(Map) new(Set) new(Date)(0) new(Uint8Array)(4) globalThis ' +
    'new(Proxy)({},{}) Object.create(null) Promise.resolve(1) cyclic fails function*(){yield(1)} ' +
    'Object Array String Number Symbol Reflect JSON Math BigInt Date Buffer Map Promise ' +
    'fs util path url http net events stream crypto os child_process querystring assert timers'
  ).split(' '),
  python: (
    'None True 0 -1 1.5 float("nan") float("inf") 10**30 "" "abc" b"ab" [] [3,1,2] [[1],[2]] (1,"a") {} ' +
    '{"a":1} {1,2} range(5) slice(1,2) int str ValueError("v") (lambda*a:a) (i*i*for*i*in*range(3)) ' +
    'cyclic Fails() print ... builtins math json re os time random itertools functools collections ' +
    'datetime string copy operator textwrap hashlib base64 subprocess threading socket sys'
  )
    .split(' ')
    .map((text) => text.replace('(i*i*for*i*in*range(3))', '(i for i in range(3))')),
};
const HEADS: Readonly<Record<Guest, string>> = {
  node: `process.on('unhandledRejection', () => {}); process.on('uncaughtException', () => {});
const [fs, util, path, url, http, net, events, stream, os, child_process, querystring, assert, timers] =
  ['fs', 'util', 'path', 'url', 'http', 'net', 'events', 'stream', 'os', 'child_process', 'querystring',
    'assert', 'timers'].map((name) => require(name));
const cyclic = {}; cyclic.self = cyclic;
const fails = { toString() { throw new EvalError('no') }, valueOf() { return {} } };
const t = (f) => { try { f() } catch (e) {} };\n`,
  python: `import builtins, math, json, re, os, time, random, itertools, functools, collections, datetime
import string, copy, operator, textwrap, hashlib, base64, subprocess, threading, socket, sys
cyclic = [1]; cyclic.append(cyclic)
class Fails:
    def __iter__(self): raise KeyError('it')
    def __len__(self): return -1
    def __repr__(self): return 5
    def __eq__(self, other): raise ValueError('eq')
    def __getattr__(self, name): raise AttributeError(name)
def t(f):
    try: f()
    except BaseException: pass\n`,
};

/** Expressions that call something of a value, for a program to try. */
const CALLS: Readonly<Record<Guest, string>> = {
  node: `const all = (o) => { const found = []; for (; o && found.length < 200; o = Object.getPrototypeOf(o))
    for (const key of Reflect.ownKeys(o)) { try { if (typeof o[key] === 'function') found.push(key) } catch {} } return found };
const call = (v, pick, args) => { if (v === undefined || v === null) return;
  const names = all(Object(v)); const made = v[names[pick % names.length]](...args);
  if (made && typeof made.next === 'function') made.next(); String(made) };\n`,
  python: `def call(v, pick, args):
    names = [n for n in dir(v) if callable(getattr(v, n, None))]
    made = getattr(v, names[pick % len(names)])(*args)
    str(made)\n`,
};

function tryCalls(guest: Guest, random: RandomStream): string {
  const value = () => random.pick(VALUES[guest]);
  const lines = Array.from({ length: 40 }, () => {
    const args = Array.from({ length: random.below(4) }, value).join(', ');
    const body = `call(${value()}, ${random.below(1000)}, [${args}])`;
    return guest === 'node' ? `t(() => ${body});\n` : `t(lambda: ${body})\n`;
  });
  return HEADS[guest] + CALLS[guest] + lines.join('');
}

/** A program of which pieces are left out, doubled, or taken from another. */
function tear(sources: readonly string[], random: RandomStream): string {
  const parts = random.pick(sources).split(/(?<=[\s()[\]{},;:])/);
  for (let i = random.below(6) + 1; i > 0; i--) {
    const at = random.below(parts.length);
    const other = random.pick(sources).split(/(?<=[\s()[\]{},;:])/);
    const kind = random.below(3);
    if (kind === 0) parts.splice(at, 1);
    else parts.splice(at, kind === 1 ? 0 : 1, random.pick(other));
  }
  return parts.join('');
}

const LIMIT_US = 3_000_000;
export interface Outcome {
  readonly program: string;
  readonly faults: readonly ContainedFault[];
}

/** The program of a seed. */
export function programOf(guest: Guest, seed: number, sources: readonly string[]): string {
  const random = new RandomStream(seed, guest);
  return random.below(3) === 0 ? tear(sources, random) : tryCalls(guest, random);
}

/** Runs one, and answers it with the faults that it met. */
export function runRandom(guest: Guest, seed: number, sources: readonly string[]): Outcome {
  const program = programOf(guest, seed, sources);
  const bench = new Bench({ node, python });
  bench.put('/main', program);
  bench.start(guest, ['/main'], { env: { NODE_VERSION: '20.9.0' } });
  bench.run(LIMIT_US);
  return { program, faults: takeFaults().faults };
}

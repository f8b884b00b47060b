/** Command line options for `serve`. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { HostKind } from '../../host/create';
import { versionNamed } from '../../api/versions';
import { readRun } from '../../ui/share/read-run';
import { decodeTextFile } from '../../ui/share/text-file';

export interface ServeOptions {
  readonly nodes: number;
  /** node1's port; 0 picks any free ports. */
  readonly port: number;
  /** The address to listen on. */
  readonly address: string;
  readonly kind: HostKind;
  readonly seed: number;
  readonly speed: number;
  readonly hub: 'real' | 'stand-in';
  readonly engineVersion: string | undefined;
  readonly writable: readonly string[];
  /** Origins of the package registries that nodes may contact. */
  readonly registries: readonly string[];
  /** The number of managers in the swarm that all nodes form; 0 for no swarm. */
  readonly managers: number;
  /** The start time of the cluster's clock. Defaults to the current time. */
  readonly epochUs: number | undefined;
  /** A saved run to resume, as text. */
  readonly run: string | undefined;
}

const KINDS: readonly string[] = ['inline', 'worker', 'pool'] satisfies HostKind[];
const isKind = (text: string): text is HostKind => KINDS.includes(text);

export const usageOf = (calledAs: string) => `usage: ${calledAs} [FLAGS]

  --nodes N              machines (3)
  --port P               node I answers docker clients on port P+I-1 (2375)
  --host ADDRESS         where to listen (127.0.0.1); 0.0.0.0 is for all who reach this computer
  --seed S               equal seeds give equal clusters (1)
  --speed X              of its clock; 0 stands still, "max" is as fast as it goes (1)
  --engine-version V     version of Docker
  --managers M           begin with a swarm of all machines, the first M of them managers
  --run FILE             begin where a saved run ended
  --date DATE            begin at that time, not at the present
  --writable FOLDER      what containers write below it is written on this computer; may be repeated
  --registry ADDRESS     npm and pip in machines may fetch packages from there; may be repeated
  --host worker|pool     the machines in threads of their own`;

/** Throws an Error with a message for the user. */
export function readServeOptions(args: readonly string[]): ServeOptions {
  const { values } = parseArgs({
    args: [...args],
    options: {
      nodes: { type: 'string', default: '3' },
      port: { type: 'string', default: '2375' },
      seed: { type: 'string', default: '1' },
      speed: { type: 'string', default: '1' },
      host: { type: 'string', multiple: true, default: [] },
      hub: { type: 'string', default: 'real' },
      'engine-version': { type: 'string' },
      writable: { type: 'string', multiple: true, default: [] },
      registry: { type: 'string', multiple: true, default: [] },
      managers: { type: 'string', default: '0' },
      run: { type: 'string' },
      date: { type: 'string' },
    },
  });
  const { hub } = values;
  if (hub !== 'real' && hub !== 'stand-in') throw new Error('--hub is "real" or "stand-in"');
  const nodes = whole('nodes', values.nodes, 1);
  const managers = whole('managers', values.managers, 0);
  if (managers > nodes) throw new Error(`--managers ${managers} are more than ${nodes} machines`);
  if (values.run !== undefined && managers > 0) throw new Error('--run brings a swarm of its own');
  return {
    nodes,
    managers,
    port: whole('port', values.port, 0),
    seed: whole('seed', values.seed),
    speed: speedOf(values.speed),
    address: values.host.findLast((word) => !isKind(word)) ?? '127.0.0.1',
    kind: values.host.findLast(isKind) ?? 'inline',
    hub,
    engineVersion: versionNamed(values['engine-version']),
    writable: values.writable.map(folderOf),
    registries: values.registry.map(originOf),
    epochUs: values.date === undefined ? undefined : epochOf(values.date),
    run: values.run === undefined ? undefined : runIn(values.run),
  };
}

function whole(name: string, text: string, least = -Infinity): number {
  const value = text.trim() === '' ? NaN : Number(text);
  if (Number.isInteger(value) && value >= least) return value;
  throw new Error(`--${name} is a whole number${least === 1 ? ' from 1 on' : ''}, not "${text}"`);
}

function speedOf(text: string): number {
  const value = text === 'max' ? Infinity : Number(text);
  if (value >= 0) return value;
  throw new Error(`--speed is a number or "max", not "${text}"`);
}

function originOf(text: string): string {
  if (URL.canParse(text) && /^https?:/.test(text)) return new URL(text).origin;
  throw new Error(`--registry is an address like https://registry.example/, not "${text}"`);
}

function epochOf(text: string): number {
  const epochMs = Date.parse(text);
  if (epochMs >= 0) return epochMs * 1000;
  throw new Error(`--date is a time like 2026-01-15T09:00:00Z, not "${text}"`);
}

function runIn(typed: string): string {
  const path = typedAt(typed);
  if (!existsSync(path)) throw new Error(`there is no file ${path}`);
  const shared = readRun(decodeTextFile(readFileSync(path)));
  if (typeof shared === 'string') throw new Error(shared);
  return shared.run;
}

/** npm runs programs in the project's folder, even if the user typed the command elsewhere. */
const typedAt = (path: string) => resolve(process.env['INIT_CWD'] ?? '', path);

function folderOf(typed: string): string {
  const path = typedAt(typed);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return path;
  throw new Error(`${path} is no folder`);
}

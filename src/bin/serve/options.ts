/** Command line options for `serve`. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CONTAINER_START_RANGE, MAX_NODES, parseContainerStart } from '../../api/index.ts';
import {
  SNAPSHOT_OPTIONS,
  SNAPSHOT_USAGE,
  type SourceSnapshot,
} from '../../host/node/snapshots.ts';
import { checkedSnapshots } from '../snapshots.ts';
import { NEWEST, versionNamed } from '../../api/versions/index.ts';
import { readRun } from '../../ui/state/run/read-run.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import { checkMemory } from './memory.ts';

export interface ServeOptions {
  readonly nodes: number;
  /** The Engine API port of node1; 0 picks a free port for each node. */
  readonly port: number;
  /** The address to listen on. */
  readonly address: string;
  readonly seed: number;
  readonly speed: number;
  readonly engineVersion: string;
  readonly containerStartUs: number | undefined;
  readonly writable: readonly string[];
  /** Origins of the package registries that nodes may contact. */
  readonly registries: readonly string[];
  readonly snapshots: readonly SourceSnapshot[];
  /**
   * If greater than 0, the nodes start out as a swarm with this many managers. With 0, no swarm is created.
   */
  readonly managers: number;
  /** The start time of the cluster's clock. Defaults to the current time. */
  readonly epochUs: number | undefined;
  /** A saved run to resume, as text. */
  readonly run: string | undefined;
}

export const usageOf = (calledAs: string) => `Usage:  ${calledAs} [OPTIONS]

Run a headless simulated cluster for Docker clients and tests

Options:
  --nodes N            Number of nodes (default 3)
  --managers M         Start with all nodes in a swarm, the first M as managers
  --port PORT          Engine API port of node1. Other nodes use the ports that
                       follow; 0 picks free ports (default 2375)
  --host ADDRESS       Address to listen on. 0.0.0.0 allows anyone who can reach
                       this computer to connect (default 127.0.0.1)
  --seed SEED          Random seed. The same seed gives the same cluster
                       (default 1)
  --speed FACTOR       Speed of virtual time. 0 pauses, and "max" runs as fast
                       as possible (default 1)
  --engine-version V   Docker version: 29, 28 or 20.10 (default ${NEWEST})
  --container-start T  Time to start a container, from 10ms to 60s
                       (default 400ms)
  --run FILE           Start from the end of a saved run
  --date DATE          Start the cluster's clock at this time (default now)
  --writable FOLDER    Let containers write to this folder on your computer
                       through bind mounts (repeatable)
  --registry ADDRESS   Let npm and pip on the nodes download packages from this
                       registry (repeatable)

${SNAPSHOT_USAGE}`;

/** Parses the arguments of `serve`. If they are invalid, throws an Error with a message for the user. */
export function readServeOptions(args: readonly string[]): ServeOptions {
  const { values } = parseArgs({
    args: [...args],
    options: {
      nodes: { type: 'string', default: '3' },
      port: { type: 'string', default: '2375' },
      seed: { type: 'string', default: '1' },
      speed: { type: 'string', default: '1' },
      host: { type: 'string', default: '127.0.0.1' },
      'engine-version': { type: 'string', default: NEWEST },
      'container-start': { type: 'string' },
      writable: { type: 'string', multiple: true, default: [] },
      registry: { type: 'string', multiple: true, default: [] },
      managers: { type: 'string', default: '0' },
      run: { type: 'string' },
      date: { type: 'string' },
      ...SNAPSHOT_OPTIONS,
    },
  });
  const nodes = whole('nodes', values.nodes, 1);
  const managers = whole('managers', values.managers, 0);
  if (nodes > MAX_NODES) throw new Error(`--nodes can't be greater than ${MAX_NODES}`);
  checkMemory(nodes);
  if (managers > nodes)
    throw new Error(`--managers (${managers}) can't be greater than --nodes (${nodes})`);
  if (values.run !== undefined && managers > 0)
    throw new Error("--managers can't be used with --run, which restores its own cluster");
  const start = values['container-start'];
  const containerStartUs = parseContainerStart(start);
  if (start !== undefined && !containerStartUs)
    throw new Error(`--container-start must be ${CONTAINER_START_RANGE}, not "${start}"`);
  if (values.run !== undefined && containerStartUs)
    throw new Error("--container-start can't be used with --run, which restores its own cluster");
  return {
    nodes,
    managers,
    port: whole('port', values.port, 0),
    seed: whole('seed', values.seed),
    speed: speedOf(values.speed),
    address: values.host,
    engineVersion: engineOf(values['engine-version']),
    containerStartUs,
    writable: values.writable.map(folderOf),
    registries: values.registry.map(originOf),
    snapshots: checkedSnapshots(values),
    epochUs: values.date === undefined ? undefined : epochOf(values.date),
    run: values.run === undefined ? undefined : runIn(values.run),
  };
}

function whole(name: string, text: string, least = -Infinity): number {
  const value = text.trim() === '' ? NaN : Number(text);
  if (Number.isInteger(value) && value >= least) return value;
  throw new Error(
    `--${name} must be a whole number${least >= 0 ? ` of at least ${least}` : ''}, not "${text}"`,
  );
}

function speedOf(text: string): number {
  const value = text === 'max' ? Infinity : Number(text);
  if (value >= 0) return value;
  throw new Error(`--speed must be a number or "max", not "${text}"`);
}

function engineOf(text: string): string {
  const version = versionNamed(text);
  if (version !== undefined) return version;
  throw new Error(`--engine-version must be a Docker version such as 29 or 28, not "${text}"`);
}

function originOf(text: string): string {
  if (URL.canParse(text) && /^https?:/.test(text)) return new URL(text).origin;
  throw new Error(`--registry must be a URL such as https://registry.example/, not "${text}"`);
}

function epochOf(text: string): number {
  const epochMs = Date.parse(text);
  if (epochMs >= 0) return epochMs * 1000;
  throw new Error(`--date must be a time such as 2026-01-15T09:00:00Z, not "${text}"`);
}

function runIn(typed: string): string {
  const path = typedAt(typed);
  if (!existsSync(path)) throw new Error(`no such file: ${path}`);
  const shared = readRun(decodeTextFile(readFileSync(path)));
  if (typeof shared === 'string') throw new Error(shared);
  return shared.run;
}

/**
 * Resolves a path against the folder in which the user typed the command. `npm run` changes to the project's
 * folder, and passes the original one in INIT_CWD.
 */
const typedAt = (path: string) => resolve(process.env['INIT_CWD'] ?? '', path);

function folderOf(typed: string): string {
  const path = typedAt(typed);
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) return path;
  throw new Error(`${path} is not a folder`);
}

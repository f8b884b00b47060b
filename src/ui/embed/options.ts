/** What the address of an embedded page asks for: `?embed=1&view=raft terminal&nodes=3&commands=...`. */
import { parseRun } from '../../host';
import { viewNamed, type ViewName } from '../views/names';
import { readRun } from '../share/read-run';
import type { SharedRun } from '../share/run-link';
import { optionsFromAddress, type SessionOptions } from '../state/cluster';

export interface EmbedOptions {
  readonly session: SessionOptions;
  readonly lens: ViewName | undefined;
  readonly hasTerminal: boolean;
  /** Whose terminal is in front, and who gets commands that name no machine. */
  readonly node: string;
  readonly commands: string;
  readonly speed: number;
  readonly caption: string;
  readonly theme: 'dark' | 'light' | undefined;
  /** The run to begin with, or what is wrong with it. */
  readonly run: SharedRun | string | undefined;
  /** Where the start state of a run that goes on was, in microseconds. */
  readonly begun: number | undefined;
}

export function embedOptions({ search, hash }: Pick<Location, 'search' | 'hash'>): EmbedOptions {
  const query = new URLSearchParams(search);
  const run = runIn(hash);
  const saved = typeof run === 'object' ? parseRun(run.run) : undefined;
  // A strange page may bring nobody to real engines, and learns nothing of the labs that were done here.
  query.set('host', 'pool');
  query.set('lab', query.get('lab') ?? '');
  if (saved) query.set('nodes', String(saved.scenario.nodes));
  const words = (query.get('view') ?? 'terminal').split(/[\s,+]+/);
  const view = words.map(viewNamed).find(Boolean);
  const theme = query.get('theme');
  const speed = Number(query.get('speed') ?? 1);
  const begun = query.get('begun');
  return {
    session: { ...optionsFromAddress(`?${query}`), kind: 'shared' },
    lens: view,
    hasTerminal: view === undefined || words.includes('terminal'),
    node: query.get('node') ?? 'node1',
    commands: query.get('commands') ?? '',
    speed: speed > 0 ? speed : 1,
    caption: query.get('caption') ?? '',
    theme: theme === 'dark' || theme === 'light' ? theme : undefined,
    run,
    begun: begun === null ? undefined : Number(begun),
  };
}

function runIn(hash: string): EmbedOptions['run'] {
  if (hash.startsWith('#run=')) return readRun(hash);
  const [, saved] = /^#saved=(.*)$/.exec(hash) ?? [];
  return saved === undefined ? undefined : readRun(decodeURIComponent(saved));
}

/** An embed's URL options: `?embed=1&view=raft terminal&nodes=3&commands=...`. */
import { parseRun } from '../../host/index.ts';
import { LATEST_FORMAT } from '../../labs/format/talk-script.ts';
import { viewNamed, type ViewName } from '../state/view-names.ts';
import { readRun } from '../state/run/read-run.ts';
import type { SharedRun } from '../state/run/run-link.ts';
import { optionsFromAddress, type SessionOptions } from '../state/cluster.ts';

export interface EmbedOptions {
  readonly session: SessionOptions;
  readonly view: ViewName | undefined;
  readonly hasTerminal: boolean;
  /** The active terminal's node, which also runs commands that don't name one. */
  readonly node: string;
  readonly commands: string;
  /** The format of the talk that the commands are from. */
  readonly format: number;
  readonly speed: number;
  readonly caption: string;
  /** The initial run, or an error message. */
  readonly run: SharedRun | string | undefined;
  /** The time from which to play the run, in microseconds. The default is its end. */
  readonly at: number | undefined;
  /** For a resumed run: the time of its initial state, in microseconds. */
  readonly begun: number | undefined;
}

export function embedOptions({ search, hash }: Pick<Location, 'search' | 'hash'>): EmbedOptions {
  const query = new URLSearchParams(search);
  const run = runIn(hash);
  const saved = typeof run === 'object' ? parseRun(run.run) : undefined;
  // A third-party page must not reach real engines, or learn which labs were done here.
  query.set('host', 'pool');
  query.set('lab', query.get('lab') ?? '');
  if (saved) query.set('nodes', String(saved.scenario.nodes));
  const words = (query.get('view') ?? 'terminal').toLowerCase().split(/[\s,+]+/);
  const view = words.map(viewNamed).find(Boolean);
  const speed = Number(query.get('speed') ?? 1);
  const at = Number(query.get('at') ?? NaN);
  const begun = query.get('begun');
  // The embed reports wrong attributes itself.
  const { warning: _warning, ...session } = optionsFromAddress(`?${query}`, hash);
  const node = query.get('node') ?? '';
  return {
    session: { ...session, kind: 'shared' },
    view,
    hasTerminal: view === undefined || words.includes('terminal'),
    node:
      Number(/^node([1-9]\d*)$/.exec(node)?.[1]) <= nodesIn(saved, session.nodes) ? node : 'node1',
    commands: query.get('commands') ?? '',
    format: Number(query.get('talk-format') ?? LATEST_FORMAT),
    speed: speed > 0 ? speed : 1,
    caption: query.get('caption') ?? '',
    run,
    at: Number.isSafeInteger(at) && at >= 0 && at <= (saved?.until ?? -1) ? at : undefined,
    begun: begun === null ? undefined : Number(begun),
  };
}

/** A saved run may have added nodes. */
const nodesIn = (saved: ReturnType<typeof parseRun>, nodes: number) => (saved ? Infinity : nodes);

function runIn(hash: string): EmbedOptions['run'] {
  if (hash.startsWith('#run=')) return readRun(hash);
  const [, saved] = /^#saved=(.*)$/.exec(hash) ?? [];
  return saved === undefined ? undefined : readRun(decodeURIComponent(saved));
}

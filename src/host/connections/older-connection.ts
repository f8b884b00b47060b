/** Connection to a cluster on an earlier release's simulator build, whose files are served next to the page. */
import { FIRST, MissingBuild } from '../older/builds.ts';
import type { Connect } from '../protocol/connection.ts';
import { connectWorker } from './worker-connection.ts';
import { inBatches } from '../older/batches.ts';
import archived from '../../../releases/builds.json' with { type: 'json' };
import { inTodaysWords } from '../older/messages.ts';
import { withProgress } from '../older/progress.ts';

interface ArchivedBuild {
  readonly commit: string;
  /** The script that every Web Worker of this simulator build loads. */
  readonly entry: string;
  /**
   * The version of the message format that this simulator build uses: the value of `MESSAGES` at the build's
   * commit.
   */
  readonly messages: number;
}

const BUILDS: ReadonlyMap<string, ArchivedBuild> = new Map(Object.entries(archived));

/** The builds that were released before the page set the pace. */
const NEVER_WAIT = [FIRST, '9da35908783a', '122a6610225a', '7f6ec572b2dc', '070b0008220a'];

/** The builds that report no progress of a load, but take snapshots during a replay. */
const LOAD_SILENTLY = [
  '122a6610225a',
  '7f6ec572b2dc',
  '070b0008220a',
  'b489cfdf57cf',
  '508941cb0d3d',
  '42681f588cac',
  '79d85096d047',
];

export function connectOlder(build: string): Connect {
  const found = BUILDS.get(build);
  if (!found) return () => Promise.reject(new MissingBuild(build));
  // The path is relative to the page. All releases share one folder, so that `../packs/` resolves to the
  // page's own package archives.
  const file = `machines/${found.entry}`;
  const connect = connectWorker(() => new Worker(file, { type: 'module' }));
  const translated = inTodaysWords(connect, found.messages);
  const paced = NEVER_WAIT.includes(build) ? inBatches(translated) : translated;
  return LOAD_SILENTLY.includes(build) ? withProgress(paced) : paced;
}

/**
 * The progress of a long resume on a simulator build that loads a run in silence. The build first plays the run
 * out of the page's sight, and its updates become the progress. The load then starts from its last snapshot.
 */
import { isLarge } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { parseRun } from '../../sim/loop/saved-run.ts';
import type { XrayEvent } from '../protocol/cluster-host.ts';
import type { Connect, Connection } from '../protocol/connection.ts';
import type { FromCluster } from '../protocol/messages.ts';

/** A shorter run has usually loaded before the page would show its progress. */
const LONG_US = 300 * SECOND_US;
/** As many events as the update after a load carries. */
const MAX_XRAY = 1000;

/** A filter on the build's messages. */
class HiddenPlay {
  /** The loads that have yet to start: one at time 0, and the real one. */
  startsLeft = 0;
  private xray: readonly XrayEvent[] = [];

  filter(message: FromCluster, post: Connection['post']): FromCluster[] {
    if (this.startsLeft === 0) return [this.withEvents(message)];
    switch (message.kind) {
      case 'rewound':
        this.xray = this.xray.filter(({ at }) => at < message.at);
        return --this.startsLeft === 0 ? [] : [message];
      case 'update':
        this.xray = [...this.xray, ...message.update.xray].slice(-MAX_XRAY);
        return [{ kind: 'seek-progress', at: message.update.clock.now }];
      case 'draw':
        post([{ kind: 'drawn' }]);
        return [];
      case 'terminal': {
        const { terminal, data } = message;
        post([{ kind: 'terminal-drawn', node: '', terminal, length: data.length }]);
        return [];
      }
      case 'arrived':
      case 'terminal-closed':
      case 'edit':
        return [];
      default:
        return [message];
    }
  }

  /** Adds the events before the snapshot to the first update that the page gets. */
  private withEvents(message: FromCluster): FromCluster {
    if (message.kind !== 'update' || this.xray.length === 0) return message;
    const xray = [...this.xray, ...message.update.xray];
    this.xray = [];
    return { ...message, update: { ...message.update, xray } };
  }
}

/** A large cluster may have no snapshots, and would replay twice. */
const isSmall = (run: string) => !isLarge(parseRun(run)?.scenario.nodes ?? Infinity);

export function withProgress(connect: Connect): Connect {
  return async (receive, broke) => {
    const play = new HiddenPlay();
    const connection: Connection = await connect(
      (batch) => receive(batch.flatMap((each) => play.filter(each, (all) => connection.post(all)))),
      broke,
    );
    const { control } = connection;
    let hasSnapshots = false;
    const load: typeof control.load = (run, at) => {
      const isPlayed = !hasSnapshots && at !== undefined && at >= LONG_US && isSmall(run);
      hasSnapshots = true;
      if (!isPlayed) return control.load(run, at);
      play.startsLeft = 2;
      // The calls are made at once, so that no input comes between them.
      const before = [control.load(run, 0), control.runTo(at), control.resend()];
      return Promise.all([control.load(run, at), ...before]).then(([isLoaded]) => isLoaded);
    };
    const get = (_target: object, name: string | symbol): unknown =>
      name === 'load' ? load : Reflect.get(control, name);
    return { ...connection, control: new Proxy<typeof control>(control, { get }) };
  };
}

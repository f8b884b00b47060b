/** Replay of a saved run, by the same code in Node and in each browser. */
import { createHost, type HostKind } from '../../src/host/create.ts';
import { buildOf } from '../../src/host/older/builds.ts';
import { parseRun } from '../../src/sim/loop/index.ts';

export interface Observation {
  readonly hash: string;
  /** Everything that each terminal printed. */
  readonly screens: readonly string[];
  /** Whether the replay's terminal output differs from the checksums stored in the saved run. */
  readonly hasStrayed: boolean;
}

export async function observe(run: string, kind: HostKind): Promise<Observation> {
  const options = { seed: 1, nodes: 1, hub: 'real', speed: 0, paused: true } as const;
  const host = createHost(kind, { ...options, build: buildOf(run)! });
  const failed = new Promise<never>((_resolve, reject) => {
    host.onFailure((message) => reject(new Error(message)));
  });
  const ignore = () => undefined;
  let hasStrayed = false;
  host.onSeek({ strayed: () => (hasStrayed = true) });
  const replay = async () => {
    await host.start();
    await host.loadRun(run);
    const hash = await host.traceHash();
    const screens: string[] = [];
    const handlers = {
      data: ignore,
      closed: ignore,
      rewound: (text: string) => screens.push(text),
    };
    for (const { action } of parseRun(run)!.inputs)
      if (action.kind === 'input' && action.input.kind === 'terminal-open')
        host.openTerminal(action.node, 80, 24, handlers);
    // Wait for the microtask in which the terminals of a loaded run receive their text.
    await Promise.resolve();
    return { hash, screens, hasStrayed };
  };
  try {
    return await Promise.race([replay(), failed]);
  } finally {
    await host.stop();
  }
}

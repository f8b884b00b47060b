/**
 * Test helpers that inject internal errors into the cluster's messages to the page, to see how the page
 * handles them.
 */
import type { Page } from '@playwright/test';
import type { FaultRecord } from '../../src/lib/base/index.ts';
import type { FromCluster, RawUpdate } from '../../src/host/protocol/messages.ts';

interface Planted {
  readonly port: MessagePort;
  readonly update: RawUpdate;
}

/** Captures the channel on which the cluster sends messages to the page. Call before opening the page. */
export async function listenToCluster(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const Channel = MessageChannel;
    window.MessageChannel = class extends Channel {
      constructor() {
        super();
        const { port1: port } = this;
        port.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
          const batch = Array.isArray(data) ? (data as FromCluster[]) : [];
          const last = batch.findLast((message) => message.kind === 'update');
          if (last) Object.assign(window, { planted: { port, update: last.update } });
          // The cluster may resend a node's whole state at any time, which would undo a planted crash.
          const { crashes } = window as { crashes?: Record<string, string> };
          const patches = batch.flatMap((each) =>
            each.kind === 'update' ? each.update.patches : [],
          );
          for (const each of patches.filter(({ node }) => crashes?.[node])) {
            const screen = each.patch.kind === 'value' && (each.patch.is as { power: string });
            // A gap in the numbers makes the page ask for the whole state.
            if (!screen) Object.assign(each, { number: Infinity });
            else if (screen.power === 'off')
              Object.assign(screen, { crashed: crashes![each.node] });
          }
        });
      }
    };
  });
}

/** Makes the cluster report faults on that node. A node-wide fault leaves the node crashed. */
export async function plantFaults(
  page: Page,
  node: string,
  faults: readonly Omit<FaultRecord, 'kind'>[],
): Promise<void> {
  const crash = faults.find(({ scope }) => scope === 'machine');
  if (crash) {
    await page.evaluate((crashes) => void Object.assign(window, { crashes }), {
      [node]: crash.message,
    });
    await plantScreen(page, node, { power: 'off', crashed: crash.message });
  }
  await page.evaluate(
    ([name, records]) => {
      const { port, update } = (window as unknown as { planted: Planted }).planted;
      const xray = records.map((fault, i) => ({
        at: update.clock.now + i,
        node: name,
        cause: 0,
        record: { kind: 'fault', ...fault } as const,
      }));
      const news = { flights: [], inputs: [], patches: [], xray };
      const message: FromCluster = { kind: 'update', update: { ...update, ...news } };
      port.dispatchEvent(new MessageEvent('message', { data: [message] }));
    },
    [node, faults] as const,
  );
}

/** Overrides the state that the page shows for a node, until the node sends its next update. */
export async function plantScreen(page: Page, node: string, shown: object): Promise<void> {
  await page.evaluate(
    ([name, fields]) => {
      const { port, update } = (window as unknown as { planted: Planted }).planted;
      const { address } = update.nodes.find((each) => each.name === name)!;
      const empty = { containers: [], images: [], networks: [] };
      const is = { name, address, power: 'on', ...empty, ...fields };
      const patch = { node: name, number: 0, patch: { kind: 'value', is } } as const;
      const news = { flights: [], inputs: [], patches: [patch], xray: [] };
      const message: FromCluster = { kind: 'update', update: { ...update, ...news } };
      port.dispatchEvent(new MessageEvent('message', { data: [message] }));
    },
    [node, shown] as const,
  );
}

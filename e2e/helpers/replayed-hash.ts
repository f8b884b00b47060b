/** A step that opens a saved run's link, and reads the trace hash from the page's own worker. */
import type { Page } from '@playwright/test';
import { openPage } from './terminal.ts';

interface Call {
  readonly id: string;
  readonly path?: readonly string[];
  readonly argumentList: readonly { readonly value: unknown }[];
}

/** Runs in the browser. It asks for the hash as Comlink would, as soon as the run has loaded. */
function askAfterLoad(): void {
  // oxlint-disable-next-line typescript/unbound-method -- The proxy passes `this` on.
  MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
    apply(post, port: MessagePort, words: [Call | undefined]) {
      const [call] = words;
      // The page opens and resizes its terminals after a replay, and those inputs would change the hash.
      if (Array.isArray(call)) {
        const batch = call as readonly { readonly kind: string }[];
        return post.call(
          port,
          batch.filter(({ kind }) => !/^terminal-(?!drawn)/.test(kind)),
        );
      }
      if (call?.path?.[0] !== 'load' || !call.argumentList[0]!.value)
        return void Reflect.apply(post, port, words);
      const hear = ({ data }: MessageEvent<{ id: string; value: unknown }>) => {
        if (data.id === 'hash') Object.assign(window, { replayedHash: data.value });
        if (data.id === call.id)
          port.postMessage({ id: 'hash', type: 'APPLY', path: ['traceHash'], argumentList: [] });
      };
      port.addEventListener('message', hear, { capture: true });
      // Without its second argument, a link to a moment also replays to the end.
      post.call(port, { ...call, argumentList: call.argumentList.slice(0, 1) });
    },
  });
}

export async function replayedHash(page: Page, link: string): Promise<unknown> {
  await page.addInitScript(askAfterLoad);
  await openPage(page, link);
  const read = () => Reflect.get(window, 'replayedHash') as unknown;
  return (
    await page.waitForFunction(read, undefined, { timeout: 180_000, polling: 200 })
  ).jsonValue();
}

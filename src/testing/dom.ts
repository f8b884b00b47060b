/**
 * A user's steps in component tests (`*.dom.test.tsx`), and fakes for what happy-dom lacks or would send over the
 * network. Import it before the page's modules, because some of them read the storage as they load.
 */
import 'fake-indexeddb/auto';
import { cleanup, configure, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { afterEach, expect, vi } from 'vitest';

type Name = string | RegExp;

/** A WebSocket whose server is played by the test. */
export class FakeSocket {
  readonly url: string;
  static latest: FakeSocket;
  readonly sent: unknown[] = [];
  readyState = 1;
  onopen?: () => void;
  onmessage?: (event: { data: string }) => void;
  onclose?: (event: { code: number; reason: string }) => void;

  constructor(url: string) {
    this.url = url;
    FakeSocket.latest = this;
    queueMicrotask(() => this.onopen?.());
  }

  send(text: string): void {
    this.sent.push(JSON.parse(text));
  }

  receive(message: object): void {
    this.onmessage?.({ data: JSON.stringify(message) });
  }

  close(): void {
    this.readyState = 3;
  }
}

/** With it, the page can have a cluster that never starts, and so costs nothing. */
class SilentWorker extends EventTarget {
  postMessage(): void {}
  terminate(): void {}
}

export const fetched = vi.fn(
  async (_url: string, _request?: RequestInit) => new Response('', { status: 404 }),
);
export const visited = vi.fn<(url: string | URL) => void>();
const blobUrls = vi.fn((_blob: Blob) => '#download');

vi.stubGlobal('localStorage', new Storage());
vi.stubGlobal('sessionStorage', new Storage());
vi.stubGlobal('isSecureContext', true);
vi.stubGlobal('fetch', fetched);
vi.stubGlobal('WebSocket', FakeSocket);
vi.stubGlobal('Worker', SilentWorker);
location.assign = visited;
URL.createObjectURL = blobUrls;
// xterm's grapheme add-on reads its table from the start of a Buffer's memory, and can hang if that is shared.
Buffer.poolSize = 0;

// A browser reports a new selection later. happy-dom does so at once, in the middle of CodeMirror's update.
document.addEventListener('selectionchange', (event) => event.stopImmediatePropagation(), true);

// No style sheet is loaded, so checking each element's visibility would only take time.
configure({ asyncUtilTimeout: 15_000, defaultHidden: true });

afterEach(() => {
  cleanup();
  vi.resetAllMocks();
});

export const user = userEvent.setup({ pointerEventsCheck: 0 });

export const dialog = (name: Name) => screen.findByRole('dialog', { name });
export const button = (name: Name) => screen.findByRole<HTMLButtonElement>('button', { name });
export const field = (label: Name) =>
  screen.findByLabelText<HTMLInputElement>(label, { selector: 'input, select, textarea' });
export const valueOf = async (label: Name) => (await field(label)).value;

export const click = async (name: Name, role = 'button') =>
  user.click(await screen.findByRole(role, { name }));

/** Answers the confirmation with one of its buttons, by keyboard, and returns what it said. */
export async function answer(name: Name): Promise<string> {
  const asked = await screen.findByRole('alertdialog');
  const { textContent } = asked;
  within(asked).getByRole('button', { name }).focus();
  await user.keyboard('{Enter}');
  return textContent;
}

export async function fill(label: Name, text: string): Promise<void> {
  await user.clear(await field(label));
  await user.paste(text);
}

/** Fills in a field, and presses Enter. */
export async function enter(label: Name, text: string): Promise<void> {
  await fill(label, text);
  await user.keyboard('{Enter}');
}

export const upload = async (label: Name, name: string, text: string) =>
  user.upload(await field(label), new File([text], name));

/** Clicks a button, and returns the file that it saves. */
export async function downloaded(name: Name, role?: string): Promise<Buffer> {
  blobUrls.mockClear();
  await click(name, role);
  await waitFor(() => expect(blobUrls).toHaveBeenCalled());
  return Buffer.from(await blobUrls.mock.lastCall![0].arrayBuffer());
}

export const textsOf = (role: string) =>
  screen.queryAllByRole(role).map((each) => each.textContent);
export const expectText = (text: Name) =>
  waitFor(() => expect(document.body.textContent).toMatch(text));
export const expectAlert = (text: Name) =>
  waitFor(() => expect(textsOf('alert').join('\n')).toMatch(text));

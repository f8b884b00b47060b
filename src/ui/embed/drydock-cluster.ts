/**
 * `embed.js`: the `<drydock-cluster>` element for other sites. It loads Drydock in an iframe when it nears the
 * viewport, and talks to it over a private MessagePort. It is built as a standalone script
 * (`tools/build/classic-scripts.ts`).
 * Untranslated: its errors are for programmers.
 */
import { readTextFile } from '../../host/platform/text-file.ts';
import { languageFor, tagFor } from '../../i18n/standalone.ts';
import type * as limits from '../../labs/files/index.ts';
import { followTheme, themeAround } from './host-theme.ts';
import type { Call, ClusterCalls, ClusterElement, Kept, FrameMessage } from './protocol.ts';
import type { ClusterState, CommandAnswer } from './embed-api.ts';

interface Waiting {
  readonly call: Call;
  readonly resolve: (value: never) => void;
  readonly reject: (error: Error) => void;
}

/** A copy, to keep this script small. The type keeps the two equal. */
const OLD_LINK_MAX_LENGTH: typeof limits.OLD_LINK_MAX_LENGTH = 2_000_000;

/** Attributes that are passed in the iframe's URL. The element handles the others. */
const ASKED = [
  'view',
  'node',
  'nodes',
  'managers',
  'engine',
  'seed',
  'commands',
  'speed',
  'turns',
  'lang',
  'container-start',
  'puzzle',
  'moves',
  // Only a talk sets this.
  'talk-format',
];
/** The limit on open iframes. The one off screen the longest is suspended, and resumes when it is visible. */
const MOST_OPEN = 4;
/** Starts loading slightly before it is visible. */
const MARGIN = '300px';
/** A blocked iframe can't be told from a slow one, so after this long the element only shows a hint. */
const HINT_MS = 20_000;

function textsIn(lang: string) {
  const t = tagFor(languageFor(lang));
  return {
    title: t`A Docker Swarm`,
    placeholder: t`A Docker Swarm starts here.`,
    hint: (address: string) =>
      t`Still waiting for ${address}. If nothing appears, its server may not allow iframes.`,
  };
}

/** The iframe was closed before it answered. */
class Closed extends Error {}

/** This script's URL. Drydock's page is in the same directory. */
const HERE = document.currentScript instanceof HTMLScriptElement ? document.currentScript.src : '';

const STYLE = `
:host { display: block; margin: 1.5em 0 }
:host([hidden]) { display: none }
figure { margin: 0; height: 100%; display: flex; flex-direction: column }
.frame { position: relative; overflow: hidden; box-sizing: border-box; height: var(--height);
  min-height: 0; border-radius: 6px;
  border: 1px solid color-mix(in srgb, currentColor 22%, transparent) }
.frame[data-theme=dark] { background: #0e1620; color: #a5b4c3 }
.frame[data-theme=light] { background: #fbfaf7; color: #45535f }
iframe { position: absolute; border: 0; opacity: 0; width: calc(100% / var(--zoom));
  height: calc(100% / var(--zoom)); transform: scale(var(--zoom)); transform-origin: 0 0 }
iframe.here { opacity: 1 }
p { position: absolute; inset: 0; display: grid; place-items: center; margin: 0; padding: 1em;
  text-align: center; font: 14px/1.5 system-ui, sans-serif }
figcaption { margin-top: .6em; font-size: .9em; line-height: 1.5 }
`;

const open = new Set<Cluster>();

class Cluster extends HTMLElement implements ClusterElement {
  static readonly observedAttributes = [
    ...ASKED,
    'run',
    'src',
    'theme',
    'caption',
    'height',
    'zoom',
  ];

  private readonly place = document.createElement('div');
  private readonly note = document.createElement('p');
  private readonly words = document.createElement('figcaption');
  private readonly caption = document.createElement('span');
  private frame: HTMLIFrameElement | undefined;
  private port: MessagePort | undefined;
  private connected: Promise<MessagePort> | undefined;
  private abandon: ((why: string) => void) | undefined;
  private arrive: ((port: MessagePort) => void) | undefined;
  private kept: Kept | undefined;
  /** Words the note that replaces the placeholder. */
  private trouble: (() => string) | undefined;
  private lastId = 0;
  private seenAt = 0;
  private isNear = false;
  /** Whether the current iframe has reached its initial state, and whether it has had a call. */
  private isReady = false;
  private isCalled = false;
  private readonly waiting = new Map<number, Waiting>();
  private leave: (() => void)[] = [];

  constructor() {
    super();
    // The page's Content-Security-Policy may block a `<style>` element.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLE);
    const figure = document.createElement('figure');
    this.place.className = 'frame';
    this.place.append(this.note);
    this.words.append(this.caption, document.createElement('slot'));
    figure.append(this.place, this.words);
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(figure);
  }

  type(node: string, text: string): Promise<void> {
    return this.ask('type', node, text);
  }

  run(node: string, command: string): Promise<CommandAnswer> {
    return this.ask('run', node, command);
  }

  waitFor(what: string, seconds?: number): Promise<void> {
    return this.ask('waitFor', what, seconds);
  }

  screen(node: string): Promise<string> {
    return this.ask('screen', node);
  }

  state(): Promise<ClusterState> {
    return this.ask('state');
  }

  pause(): Promise<void> {
    return this.ask('pause');
  }

  resume(speed?: number): Promise<void> {
    return this.ask('resume', speed);
  }

  play(commands: string): Promise<void> {
    return this.ask('play', commands);
  }

  playOn(commands: string, format: number): Promise<readonly string[]> {
    return this.ask('playOn', commands, format);
  }

  seek(seconds: number): Promise<void> {
    return this.ask('seek', seconds);
  }

  reset(): Promise<void> {
    return this.ask('reset');
  }

  link(): Promise<string> {
    return this.ask('link');
  }

  connectedCallback(): void {
    const near = new IntersectionObserver(
      ([entry]) => {
        this.isNear = entry?.isIntersecting === true;
        this.seenAt = performance.now();
        if (this.isNear) this.wake().catch(() => undefined);
        else if (!this.isCalled && open.size > MOST_OPEN) this.cancelStart();
      },
      { rootMargin: MARGIN },
    );
    near.observe(this);
    const hear = (event: MessageEvent) => this.hear(event);
    addEventListener('message', hear);
    this.leave = [
      () => near.disconnect(),
      () => removeEventListener('message', hear),
      followTheme(() => this.showTheme()),
    ];
    this.draw();
  }

  disconnectedCallback(): void {
    for (const each of this.leave.splice(0)) each();
    this.close('the element was removed from the page');
    this.kept = undefined;
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (!this.isConnected || before === after) return;
    this.draw();
    if (name === 'theme') this.showTheme();
    if (name === 'lang' && this.frame) void this.ask('lang', this.lang).catch(() => undefined);
    if (!this.frame || ['theme', 'lang', 'caption', 'height', 'zoom'].includes(name)) return;
    this.close('the element was changed');
    this.kept = undefined;
    if (this.isNear) this.wake().catch(() => undefined);
  }

  private draw(): void {
    const height = this.getAttribute('height') ?? (this.hasAttribute('puzzle') ? '660' : '420');
    this.place.style.setProperty('--height', /^\d+$/.test(height) ? `${height}px` : height);
    this.place.style.setProperty('--zoom', String(Number(this.getAttribute('zoom')) || 1));
    this.caption.textContent = this.getAttribute('caption');
    this.words.hidden = !this.caption.textContent && !this.textContent?.trim();
    this.showNote(this.trouble);
    this.nameFrame();
    this.showTheme();
  }

  private showNote(trouble?: () => string): void {
    this.trouble = trouble;
    this.note.lang = languageFor(this.lang);
    this.note.textContent = trouble?.() ?? textsIn(this.lang).placeholder;
  }

  private nameFrame(): void {
    const fallback = this.textContent?.trim() || textsIn(this.lang).title;
    if (this.frame) this.frame.title = this.getAttribute('caption') ?? fallback;
  }

  private theme(): string {
    const own = this.getAttribute('theme');
    return own === 'dark' || own === 'light' ? own : themeAround(this);
  }

  private showTheme(): void {
    const theme = this.theme();
    if (this.place.dataset['theme'] === theme) return;
    this.place.dataset['theme'] = theme;
    if (this.port) void this.ask('theme', theme).catch(() => undefined);
  }

  private async ask<Name extends keyof ClusterCalls>(
    name: Name,
    ...words: Partial<Parameters<ClusterCalls[Name]>>
  ): Promise<ReturnType<ClusterCalls[Name]>> {
    this.isCalled = true;
    const port = await this.wake();
    const call = { id: ++this.lastId, name, words };
    return new Promise((resolve, reject) => {
      this.waiting.set(call.id, { call, resolve, reject });
      port.postMessage(call);
    });
  }

  /** Opens the iframe if necessary, and resolves once it is listening. */
  private wake(): Promise<MessagePort> {
    this.connected ??= this.start().catch((error: Error) => {
      if (!(error instanceof Closed)) this.showNote(() => error.message);
      throw error;
    });
    return this.connected;
  }

  private async start(): Promise<MessagePort> {
    const address = await this.address();
    if (!this.isConnected) throw new Error('the element is not in a document');
    const frame = document.createElement('iframe');
    frame.allow = 'clipboard-write';
    frame.src = address.href;
    this.frame = frame;
    this.nameFrame();
    this.place.append(frame);
    // A puzzle runs no cluster, so it needn't be suspended.
    if (!this.hasAttribute('puzzle')) open.add(this);
    void closeOne();
    return new Promise((resolve, reject) => {
      const place = address.origin + address.pathname;
      const hint = () => textsIn(this.lang).hint(place);
      const timer = setTimeout(() => this.showNote(hint), HINT_MS);
      this.abandon = (why) => {
        clearTimeout(timer);
        reject(new Closed(why));
      };
      this.arrive = (port) => {
        clearTimeout(timer);
        this.showNote();
        frame.className = 'here';
        this.connected = Promise.resolve(port);
        resolve(port);
      };
    });
  }

  private async address(): Promise<URL> {
    const page = this.getAttribute('src') ?? (HERE && new URL('.', HERE).href);
    if (!page) throw new Error('<drydock-cluster> needs a src attribute with Drydock’s URL');
    const address = new URL(page, document.baseURI);
    const query = address.searchParams;
    query.set('embed', '1');
    query.set('theme', this.theme());
    // The iframe shows the mistakes in all attributes.
    for (const name of [...ASKED, 'theme', 'height', 'zoom']) {
      const value = this.getAttribute(name);
      if (value !== null) query.set(name, value);
    }
    const others = this.getAttributeNames().filter(
      (name) => !query.has(name) && !/^(data|aria)-/.test(name),
    );
    if (others.length > 0) query.set('others', others.join(' '));
    const { kept } = this;
    const run = kept?.link ?? this.getAttribute('run');
    if (kept) query.set('begun', String(kept.begun));
    if (run !== null) address.hash = await hashOf(run);
    if (address.hash.length > OLD_LINK_MAX_LENGTH)
      throw new Error(
        'the run is too large to embed: its link can have up to 2 million characters',
      );
    return address;
  }

  /** Handles the iframe's request for a port, or its refusal to start. Other messages are ignored. */
  private hear({ source, origin, data }: MessageEvent<unknown>): void {
    const { frame } = this;
    if (!frame || source !== frame.contentWindow) return;
    if (data === 'drydock: too old') return this.showRefusal(frame);
    if (data !== 'drydock: here') return;
    const { protocol, origin: own } = new URL(frame.src);
    if (origin !== own && protocol !== 'file:') return;
    const { port1, port2 } = new MessageChannel();
    this.fail('the cluster restarted');
    this.port = port1;
    port1.onmessage = ({ data: told }) => this.take(told as FrameMessage);
    for (const { call } of this.waiting.values()) port1.postMessage(call);
    frame.contentWindow!.postMessage('drydock: port', protocol === 'file:' ? '*' : own, [port2]);
    this.arrive?.(port1);
  }

  /** The iframe has the message for the reader (public/boot.js). Every call fails. */
  private showRefusal(frame: HTMLIFrameElement): void {
    this.abandon?.('this browser is too old to run Drydock');
    this.showNote(() => '');
    frame.className = 'here';
  }

  private take(told: FrameMessage): void {
    if ('event' in told) {
      this.isReady ||= told.event === 'ready';
      this.dispatchEvent(new CustomEvent(told.event, { detail: told.detail }));
      return;
    }
    const waiting = this.waiting.get(told.id);
    this.waiting.delete(told.id);
    if (told.error === undefined) waiting?.resolve(told.value as never);
    else waiting?.reject(new Error(told.error));
  }

  /** Rejects pending calls. A `waitFor` without a timeout survives, whatever happens to the iframe. */
  private fail(why: string): void {
    for (const [id, { call, reject }] of this.waiting) {
      if (isPatient(call)) continue;
      this.waiting.delete(id);
      reject(new Error(why));
    }
  }

  private close(why: string): void {
    this.fail(why);
    this.abandon?.(why);
    this.port?.close();
    this.frame?.remove();
    this.port = this.frame = this.connected = undefined;
    this.isReady = this.isCalled = false;
    open.delete(this);
  }

  cancelStart(): boolean {
    const isStarting = open.has(this) && !this.isReady;
    if (isStarting) this.close('the start was canceled');
    return isStarting;
  }

  /** When it was last visible, or undefined if the iframe must stay open. */
  get restsSince(): number | undefined {
    const isAsked = [...this.waiting.values()].some(({ call }) => !isPatient(call));
    return this.isNear || !this.port || isAsked ? undefined : this.seenAt;
  }

  async sleep(): Promise<void> {
    // A run that is too large for a link stays open.
    const kept = await this.ask('keep').catch(() => undefined);
    // It may have become visible again in the meantime.
    if (!kept || this.restsSince === undefined) return;
    this.kept = kept;
    this.close('');
  }
}

const isPatient = ({ name, words }: Call) => name === 'waitFor' && words[1] === undefined;

async function closeOne(): Promise<void> {
  if (open.size <= MOST_OPEN) return;
  const rest = [...open].filter(({ restsSince }) => restsSince !== undefined);
  const [oldest] = rest.toSorted((a, b) => a.restsSince! - b.restsSince!);
  await oldest?.sleep();
}

/** The URL fragment for a run. `run` is a link, or the URL of a file with a link or a run's JSON. */
async function hashOf(run: string): Promise<string> {
  const held = /#run=[\w-]+/.exec(run)?.[0];
  if (held !== undefined) return held;
  const answer = await fetch(run);
  const text = await readTextFile(answer);
  if (!answer.ok) throw new Error(`${run}: status ${answer.status}`);
  return /#run=[\w-]+/.exec(text)?.[0] ?? `#saved=${encodeURIComponent(text)}`;
}

if (!customElements.get('drydock-cluster')) customElements.define('drydock-cluster', Cluster);

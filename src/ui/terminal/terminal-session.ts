/**
 * One terminal on one node: an xterm instance that lives as long as the page, whichever tab is active. Bytes go
 * directly between the host and the screen, bypassing React.
 */
import type { SearchAddon } from '@xterm/addon-search';
import { Terminal } from '@xterm/xterm';
import { joinLines } from '../../lib/base/index.ts';
import { t } from '../../i18n/index.ts';
import type { HostTerminal, TerminalSize, TerminalState } from '../../host/index.ts';
import { currentMode, host, simulated } from '../state/cluster.ts';
import { PAGE_ACTIONS } from '../state/page-actions.ts';
import { showError, usePage, type Theme } from '../state/page-store.ts';
import { noteLine } from '../state/command-store.ts';
import { noteProgram } from '../state/room-store.ts';
import { useSeek } from '../state/seek.ts';
import { frontShell, idOf, type Shell, type Shells } from '../state/shells.ts';
import { openFile } from './editor/editor-store.ts';
import { copyText, readClipboard } from '../kit/clipboard.ts';
import { afterFirstPrompt, noteTerminalOutput } from '../state/first-prompt.ts';
import { isMac } from '../state/page-keys.ts';
import { openLink } from './web/open-link.ts';
import { loadExtras } from './extras.ts';
import { whenInputIsOpen } from './input-gate.ts';
import { PausedPrompt } from './paused-prompt.ts';
import { followProgram } from './screen-program.ts';
import { TerminalSizer } from './terminal-size.ts';
import { TERMINAL_THEMES } from './themes.ts';
import { scrollByTouch } from './touch-scroll.ts';
import { TypedLine } from './typed-line.ts';
import { wantsEditor } from './wants-editor.ts';

/** A line from the page, rather than from the node. */
export const remark = (text: string) => `\x1b[2m${text}\x1b[0m\r\n`;
const shellEnded = () => `\r\n${remark(t`The shell has ended. Press Return for a new one.`)}`;

/** Receives all terminal output, for the guide's checks. */
export type PrintListener = (node: string, text: string) => void;
const printListeners = new Set<PrintListener>();

export function onPrinted(listener: PrintListener): () => void {
  printListeners.add(listener);
  return () => printListeners.delete(listener);
}

/** Receives each entered line. For a line typed to a program, it gets the cursor's line and the keys. */
const enterListeners = new Set<PrintListener>();
export const onEntered = (listener: PrintListener): void => void enterListeners.add(listener);

const TAIL_LENGTH = 400;
/** xterm's reply to a program's query, such as the cursor position. The program is waiting for it. */
// eslint-disable-next-line no-control-regex
const REPLY = /^\x1b\[[?>]?[\d;]+[Rcn]$/;

/** The font size of all terminals while on the stage. */
let largeType: number | undefined;
const fontSize = () => largeType ?? (innerWidth < 1400 ? 12 : 13);

export class TerminalSession {
  readonly node: string;
  readonly slot: number;
  readonly terminal: Terminal;
  private readonly sizer: TerminalSizer;
  private readonly program: ReturnType<typeof followProgram>;
  /** The current shell. `exit` replaces it, and a rewind can bring back the first one. */
  private line: HostTerminal | undefined;
  private firstLine: HostTerminal | undefined;
  private opened = false;
  /** Set while the shell waits for the user to return from the past. Calling it ends the wait. */
  private stopWaiting: (() => void) | undefined;
  private appearing: IntersectionObserver | undefined;
  private isGone = false;
  private hasFont = false;
  /** Whether the user has typed here. */
  isUsed = false;
  /** The last command entered at this shell's prompt since the page loaded. */
  lastLine: string | undefined;
  /** Whether a line may have pointed this shell's `docker` at another engine. */
  isRedirected = false;
  /** The end of the current shell's output, and the number of characters received so far. */
  tail = '';
  received = 0;
  /** The value of `received` when text was last sent, and when output was last drawn. */
  private readonly echo = { sent: -1, drawn: 0 };
  private search: SearchAddon | undefined;
  private typed = new TypedLine();
  /** The keys since the last Return. `lastAsked` is the cursor's line plus the keys at that Return. */
  private keys = '';
  private lastAsked = '';
  private readonly paused = new PausedPrompt({
    prompt: () => (this.keys === '' && this.atPrompt() ? this.tail.split('\n').at(-1) : undefined),
    draw: (text) => this.draw(text),
    send: (keys) => this.send(keys),
  });

  constructor(node: string, theme: Theme, slot = 0) {
    this.node = node;
    this.slot = slot;
    const follow = (address: string) => openLink(node, address);
    this.terminal = new Terminal({
      // untranslated: CSS
      fontFamily: "'JetBrains Mono Variable', ui-monospace, monospace",
      fontSize: fontSize(),
      lineHeight: 1.1,
      // A blinking cursor would keep a paused page repainting.
      cursorBlink: false,
      scrollback: 5000,
      allowProposedApi: true,
      minimumContrastRatio: 4.5,
      screenReaderMode: usePage.getState().screenReader,
      rightClickSelectsWord: false,
      theme: TERMINAL_THEMES[theme],
      // OSC 8 hyperlinks. In real mode, xterm's default handler shows the URL and asks first.
      linkHandler:
        currentMode() === 'simulated' ? { activate: (_event, address) => follow(address) } : null,
    });
    this.sizer = new TerminalSizer(this.terminal, ({ cols, rows }) => {
      if (this.opened) this.line?.resize(cols, rows);
    });
    this.program = followProgram(
      this.terminal,
      () => this.lastAsked,
      (program) => noteProgram(idOf({ node, slot }), program),
    );
    this.terminal.onData((data) => {
      if (REPLY.test(data)) return this.send(data);
      const isForShell = this.opened || this.stopWaiting !== undefined;
      whenInputIsOpen(() => {
        // A run that has loaded since may have no shell here.
        if (isForShell) this.start();
        void this.paused.type(data);
      });
    });
    this.terminal.onWriteParsed(noteTerminalOutput);
    this.terminal.onWriteParsed(() => (this.echo.drawn = this.received));
    this.terminal.attachCustomKeyEventHandler((event) => this.handleKey(event));
    void afterFirstPrompt(() => loadExtras(this.terminal, follow)).then(
      (search) => (this.search = search),
    );
  }

  /** Mounts the terminal. The first call starts the shell. */
  attach(place: HTMLElement): void {
    const { element } = this.terminal;
    if (element) this.reattach(place, element);
    else this.open(place);
    this.resize();
    if (!this.opened) this.startInPresent();
  }

  /** A shell that starts in the past would change the run from there on, so it waits for a key or the return. */
  private startInPresent(): void {
    if (!useSeek.getState().present || simulated().hasUnopened(this.node)) return this.connect();
    this.stopWaiting ??= useSeek.subscribe(({ present }) => {
      if (present) return;
      this.endWait();
      this.start();
    });
  }

  private endWait(): void {
    this.stopWaiting?.();
    this.stopWaiting = undefined;
  }

  /** The rows wait until xterm has noticed that it is visible, or it would scroll the prompt out of view. */
  private reattach(place: HTMLElement, element: HTMLElement): void {
    place.append(element);
    this.appearing?.disconnect();
    this.appearing = new IntersectionObserver((entries, observer) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      this.appearing = undefined;
      this.resize();
    });
    this.appearing.observe(element);
  }

  /** Opens without waiting for the font, and measures the columns again once it loads. */
  private open(place: HTMLElement): void {
    this.terminal.open(place);
    scrollByTouch(this.terminal, this.terminal.element!);
    const { textarea } = this.terminal;
    // A shortcut that moves focus sends its keyup elsewhere. xterm would keep waiting for it, and drop the next
    // text that arrives without key events, such as dictation or a phone's keyboard.
    textarea?.addEventListener('blur', () => textarea.dispatchEvent(new KeyboardEvent('keyup')));
    const { fontFamily } = this.terminal.options;
    const font = `${fontSize()}px ${fontFamily}`;
    // The default text, a space, would ask for every subset of the font.
    this.hasFont = document.fonts?.check(font, 'a');
    if (this.hasFont) return;
    void document.fonts?.load(font, 'a').then(() => {
      // Only a changed option makes xterm measure its cells again.
      this.terminal.options.fontFamily = `${fontFamily} `;
      this.hasFont = true;
      this.resize();
    });
  }

  /** The host's name for this terminal, once it is open. */
  get id(): string {
    return this.line?.id ?? '';
  }

  private connect(): void {
    this.endWait();
    this.opened = true;
    this.tail = '';
    const { cols, rows } = this.sizer.size;
    const line = host().openTerminal(this.node, cols, rows, {
      data: (text) => {
        this.tail = (this.tail + text).slice(-TAIL_LENGTH);
        this.received += text.length;
        for (const listener of printListeners) listener(this.node, text);
        return this.draw(text);
      },
      closed: () => {
        this.opened = false;
        this.terminal.write(shellEnded());
      },
      edit: (path, isPrinted) => {
        if (!isPrinted || wantsEditor(this.lastAsked)) openFile(this.node, path);
      },
      rewound: (text, state, size) => this.showAgain(line, text, state, size),
    });
    this.line = line;
    this.firstLine ??= line;
  }

  /** Resolves once the text is drawn, or immediately if the terminal is disposed. */
  private draw(text: string): Promise<void> | void {
    if (!this.isGone) return new Promise((resolve) => this.sizer.write(text, resolve));
  }

  /** Redraws the terminal after a seek. Shells are reported in creation order. */
  private showAgain(
    line: HostTerminal,
    text: string,
    state: TerminalState,
    size: TerminalSize | undefined,
  ): void {
    if (this.isGone) return;
    const unseen = state === 'to come' || state === 'never';
    if (unseen && line !== this.firstLine) return;
    this.line = line;
    this.opened = state === 'open' || state === 'to come';
    this.tail = text.slice(-TAIL_LENGTH);
    this.keys = '';
    this.lastLine = undefined;
    this.echo.sent = -1;
    this.typed = new TypedLine();
    void this.paused.clear();
    this.terminal.reset();
    this.sizer.rewrite(text, size, this.program.isRunning);
    if (state === 'ended') this.terminal.write(shellEnded());
    if (state !== 'never') return;
    this.firstLine = undefined;
    this.connect();
  }

  /** Handles the usual copy and paste keys. After `exit`, Return starts a new shell. */
  private handleKey(event: KeyboardEvent): boolean {
    if (event.type !== 'keydown') return event.isTrusted;
    if (!this.opened && event.key === 'Enter') {
      this.connect();
      return false;
    }
    // Safari on an iPad gives Ctrl-C the key code of Return, and xterm 6.0.0 goes by that code.
    if (
      event.ctrlKey &&
      event.key.toLowerCase() === 'c' &&
      event.keyCode === 13 &&
      !event.shiftKey
    ) {
      event.preventDefault();
      this.terminal.input('\x03');
      return false;
    }
    if (event.ctrlKey && event.code === 'KeyC' && (event.shiftKey || !isMac)) {
      if (!event.shiftKey && !this.terminal.hasSelection()) return true;
      event.preventDefault();
      void this.copy(event.shiftKey);
      return false;
    }
    // The browser's paste event handles Ctrl-V and Ctrl-Shift-V.
    if (event.ctrlKey && event.code === 'KeyV') return false;
    if (PAGE_ACTIONS.find.shortcut.matches(event)) return false;
    return event.key !== 'F6';
  }

  /** Searches up or down. Returns false if there is no match. */
  find(text: string, direction: 'up' | 'down'): boolean {
    if (!this.search) return false;
    return direction === 'up' ? this.search.findPrevious(text) : this.search.findNext(text);
  }

  /** Right-click behavior: copies the selection, or pastes if there is none. */
  async copyOrPaste(): Promise<void> {
    if (this.terminal.hasSelection()) await this.copy();
    else {
      const text = await readClipboard();
      if (text !== undefined) this.terminal.paste(text);
      else showError(t`The browser blocked access to the clipboard. Press Ctrl V to paste.`);
    }
    this.terminal.focus();
  }

  /** Copies the selection. Unless `stays`, clears it so that the next ^C interrupts. */
  private async copy(stays = false): Promise<void> {
    const text = this.terminal.getSelection();
    if (text !== '' && !(await copyText(text))) showError(t`The browser blocked copying.`);
    if (!stays) this.terminal.clearSelection();
  }

  setScreenReader(on: boolean): void {
    this.terminal.options.screenReaderMode = on;
  }

  resize(): void {
    this.terminal.options.fontSize = fontSize();
    // The shell needs its width at once.
    this.sizer.fit(this.appearing !== undefined);
    if (this.hasFont && !this.appearing && largeType === undefined) this.sizer.measure();
  }

  setTheme(theme: Theme): void {
    this.terminal.options.theme = TERMINAL_THEMES[theme];
  }

  /** Starts the shell if it isn't running. */
  start(): void {
    if (!this.opened) this.connect();
  }

  /** False once the shell has exited or its node has lost power. */
  get isOpen(): boolean {
    return this.opened;
  }

  /** Resolves when all output so far is on the screen. */
  async drawn(): Promise<void> {
    await this.draw('');
  }

  /** Whether the shell is at an empty prompt. */
  atPrompt(): boolean {
    return this.lineAtPrompt() === '';
  }

  /** The host name in an empty prompt. Undefined in a program, and while keys are on their way to the shell. */
  idleOn(): string | undefined {
    const isShell = this.opened && this.terminal.buffer.active.type === 'normal';
    if (!isShell || this.echo.drawn <= this.echo.sent) return undefined;
    return /\[([^[\]]*)\] [~/][^#$]* [#$] ?$/.exec(this.lineAtCursor())?.[1];
  }

  /** Whether the user has typed part of a command at the prompt. */
  hasBegunLine(): boolean {
    return this.keys !== '' && !!this.lineAtPrompt();
  }

  /** Whether the shell shows a continuation prompt. */
  wantsMore(): boolean {
    return /^>( |$)/.test(this.lineAtCursor());
  }

  /** Types a whole command, as if by hand. */
  type(text: string): void {
    this.start();
    whenInputIsOpen(() => this.send(text));
  }

  /** Sends keys at once, even while the user's input is held. */
  send(data: string): void {
    void this.paused.clear();
    this.isUsed = true;
    // A shell answers text and Return, but not every control key.
    if (/^(\r|\P{Cc})/u.test(data)) this.echo.sent = this.received;
    const keys = joinLines(data);
    const end = keys.indexOf('\r');
    const atPrompt = () => (this.isBlank() ? '' : this.lineAtPrompt());
    if (end >= 0) {
      this.typed.add(keys.slice(0, end), atPrompt);
      this.lastAsked = `${this.lineAtCursor()}\n${this.keys}${keys.slice(0, end)}`;
      this.keys = '';
      const line = this.typed.take(atPrompt);
      this.lastLine = line ?? this.lastLine;
      this.isRedirected ||= /\bDOCKER_(HOST|CONTEXT)=/.test(line ?? '');
      noteLine(this.node, line);
      for (const listener of enterListeners) listener(this.node, line ?? this.lastAsked);
    } else {
      // The host reports every Return, including one that only continues a line.
      if (keys !== data) noteLine(this.node, '');
      this.keys += keys;
      this.typed.add(keys, atPrompt);
    }
    if (this.opened) this.line?.write(data);
    // Typing ends a replay.
    this.sizer.tell();
  }

  /** Whether the shell has yet to print its first prompt. Anything typed now goes to that prompt. */
  private isBlank(): boolean {
    const { active } = this.terminal.buffer;
    const isTop = active.type === 'normal' && active.baseY + active.cursorY === 0;
    return isTop && active.getLine(0)?.translateToString(true) === '';
  }

  /** The text after the prompt on the cursor's line. Output without a final newline may precede the prompt. */
  private lineAtPrompt(): string | undefined {
    return /\[[^[\]]*\] \S+ [#$] ?(.*)$/.exec(this.lineAtCursor())?.[1];
  }

  /** The cursor's line, over all the rows that it wraps to. */
  private lineAtCursor(): string {
    const { active } = this.terminal.buffer;
    let row = active.baseY + active.cursorY;
    let text = active.getLine(row)?.translateToString(true) ?? '';
    while (row > 0 && active.getLine(row)?.isWrapped) {
      row--;
      text = (active.getLine(row)?.translateToString(false) ?? '') + text;
    }
    return text;
  }

  dispose(): void {
    this.isGone = true;
    this.endWait();
    this.line?.close();
    this.sizer.dispose();
    noteProgram(idOf({ node: this.node, slot: this.slot }), undefined);
    this.terminal.dispose();
  }
}

const sessions = new Map<string, TerminalSession>();

/** A node's terminal. `slot` distinguishes several on one node. */
export function terminalOf(node: string, theme: Theme, slot = 0): TerminalSession {
  const key = idOf({ node, slot });
  let session = sessions.get(key);
  if (!session) {
    session = new TerminalSession(node, theme, slot);
    sessions.set(key, session);
  }
  return session;
}

export function frontTerminal(): TerminalSession {
  const { shells, theme } = usePage.getState();
  const { node, slot } = frontShell(shells);
  return terminalOf(node, theme, slot);
}

/** Starts a node's earlier shells first, because a saved run identifies shells by their order. */
export function startBefore({ node, slot }: Shell): void {
  const { shells, theme } = usePage.getState();
  const more = shells.more.filter((shell) => shell.node === node && shell.slot < slot);
  if (slot === 0) return;
  for (const before of [0, ...more.map((shell) => shell.slot).sort((a, b) => a - b)])
    terminalOf(node, theme, before).start();
}

/** Disposes of closed terminals, and those of removed nodes. */
export function keepTerminals(nodes: readonly string[], { more }: Shells): void {
  const kept = new Set([...nodes.map((node) => `${node}/0`), ...more.map(idOf)]);
  for (const [key, session] of sessions) {
    if (kept.has(key)) continue;
    session.dispose();
    sessions.delete(key);
  }
}

export function themeTerminals(theme: Theme): void {
  for (const session of sessions.values()) session.setTheme(theme);
}

/** In pixels. Undefined restores the default size. */
export function sizeTerminals(size: number | undefined): void {
  largeType = size;
  for (const session of sessions.values()) session.resize();
}

export function readTerminalsAloud(on: boolean): void {
  for (const session of sessions.values()) session.setScreenReader(on);
}

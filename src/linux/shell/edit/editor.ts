/**
 * The line editor of bash (readline, Emacs keys) and BusyBox ash. Models readline `readline.c`, `text.c`,
 * `kill.c`, `isearch.c` and BusyBox `libbb/lineedit.c`. The terminal is in raw mode during editing, and the
 * editor echoes input itself.
 */
import { sys, SysError, type Sys, type Termios } from '../../kernel/index.ts';
import { inBytes, textOf } from '../raw-bytes.ts';
import { columns, commonPrefix, quoteCandidate, type Completer } from './completing.ts';
import { HistorySearch, type Found } from './history-search.ts';
import { readBusyboxKey, readKey, type Key } from './keys.ts';
import { printable, Screen } from './screen.ts';

export type EditorResult =
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'eof' }
  | { readonly kind: 'interrupt' };

export type EditorStyle = 'readline' | 'ash';

/** readline asks for confirmation before listing more candidates than this. */
const ASK_ABOVE = 100;

export class LineEditor {
  private readonly style: EditorStyle;
  private readonly history: readonly string[];
  private readonly completer: Completer;
  private readonly onInterrupt:
    | {
        readonly trapped: boolean;
        /** Runs the traps for signals that arrive during editing. */
        readonly runTraps?: () => Sys<boolean>;
      }
    | undefined;
  private line = '';
  private at = 0;
  private readonly screen: Screen;
  private prompt = '';
  /** Current history index. An index equal to the history's length means the new line being typed. */
  private place: number;
  /** Edits made to history lines before Return is pressed. */
  private readonly drafts = new Map<number, string>();
  /** The kill buffer, which is passed on to the next line's editor. */
  killed = '';
  /** The last word that Meta-. (insert last argument) inserted: the index of its history line, and its length. */
  private lastArgument: { place: number; length: number } | undefined;
  /** Set by `stty -echo`: readline shows only its prompt and the final newline. */
  private isSilent = false;
  /** True if each input byte counts as a separate character, as it does without a UTF-8 locale. */
  countsBytes = false;
  private lastWasKill = false;
  private lastTab: 'none' | 'changed' | 'same' = 'none';
  private lastNames: readonly string[] = [];
  private readonly undo: { line: string; at: number }[] = [];

  constructor(
    style: EditorStyle,
    history: readonly string[],
    completer: Completer,
    onInterrupt?: {
      readonly trapped: boolean;
      /** Runs the traps for signals that arrive during editing. */
      readonly runTraps?: () => Sys<boolean>;
    },
  ) {
    this.style = style;
    this.history = history;
    this.completer = completer;
    this.onInterrupt = onInterrupt;
    this.place = history.length;
    this.screen = new Screen(style === 'ash');
  }

  *readLine(prompt: string): Sys<EditorResult> {
    const before = yield* sys.tcgetattr(0);
    const raw: Termios = { ...before, icanon: false, echo: false, isig: false, icrnl: false };
    yield* sys.tcsetattr(0, raw);
    try {
      yield* this.begin(prompt);
      this.isSilent = !before.echo;
      return yield* this.keys();
    } finally {
      this.isSilent = false;
      if (this.style === 'readline') yield* this.write('\x1b[?2004l\r');
      yield* sys.tcsetattr(0, before);
    }
  }

  private *write(text: string): Sys<void> {
    if (text !== '' && !this.isSilent) yield* sys.write(2, text);
  }

  private *begin(prompt: string): Sys<void> {
    this.screen.cols = Math.max(2, (yield* sys.winsize(0)).cols);
    const cut = prompt.lastIndexOf('\n');
    this.prompt = prompt.slice(cut + 1);
    this.screen.setPrompt(this.prompt);
    const head = printable(prompt.slice(0, cut + 1));
    const paste = this.style === 'readline' ? '\x1b[?2004h' : '';
    yield* this.write(paste + head + this.drawFresh());
  }

  /** Draws the line for the first time, so there is no need to move the cursor up or clear the screen. */
  private drawFresh(): string {
    this.screen.cursor = { row: 0, col: 0 };
    return this.screen.draw(this.line, this.at).replace(/^\r/, '').replace('\x1b[J', '');
  }

  private *redraw(): Sys<void> {
    yield* this.write(this.screen.draw(this.line, this.at));
  }

  private nextKey(loneEscape = false): Sys<Key> {
    return this.style === 'ash' ? readBusyboxKey(0) : readKey(0, loneEscape);
  }

  private *keys(): Sys<EditorResult> {
    for (;;) {
      const key = yield* sys.attempt(this.nextKey());
      if (key instanceof SysError) {
        if (key.errno !== 'EINTR') return { kind: 'eof' };
        yield* this.resized();
        continue;
      }
      const result = yield* this.take(key);
      if (result) return result;
    }
  }

  private *resized(): Sys<void> {
    // A signal such as SIGWINCH interrupted the wait for a key. bash runs the signal's trap; ash discards the
    // signal.
    const { runTraps } = this.onInterrupt ?? {};
    if (!runTraps) yield* sys.sigpending();
    else if (yield* runTraps()) return;
    // Redraw even if the size is unchanged, because `docker attach` sends a resize to make the prompt appear.
    this.screen.cols = Math.max(2, (yield* sys.winsize(0)).cols);
    yield* this.redraw();
  }

  /** Handles one key. Returns a result if the key ends the line, or undefined to keep editing. */
  private *take(key: Key): Sys<EditorResult | undefined> {
    if (key.name !== 'tab') this.lastTab = 'none';
    if (!/^meta-[._]$/.test(key.name)) this.lastArgument = undefined;
    const kills = /^(ctrl-[kuw]|meta-d|meta-backspace)$/.test(key.name);
    switch (key.name) {
      case 'enter':
        return yield* this.accept();
      case 'eof':
        return { kind: 'eof' };
      case 'ctrl-c':
        return yield* this.interrupt();
      case 'ctrl-d':
        if (this.line === '') {
          if (this.style === 'readline') yield* this.write('\n');
          return { kind: 'eof' };
        }
        yield* this.remove(this.at, this.at + 1);
        break;
      case 'ctrl-r':
        return yield* this.search();
      case 'tab':
        yield* this.complete();
        break;
      case 'paste-begin':
        return yield* this.paste();
      case 'char':
        yield* this.insert(key.text);
        break;
      default:
        yield* this.edit(key);
    }
    this.lastWasKill = kills;
    return undefined;
  }

  private *accept(): Sys<EditorResult> {
    const { out, blank } = this.isSilent
      ? { out: '', blank: false }
      : this.screen.leave(this.line, this.at);
    this.isSilent = false;
    yield* this.write(blank && this.style === 'readline' ? `${out}\r` : `${out}\n`);
    return { kind: 'line', text: textOf(this.line) };
  }

  private *interrupt(): Sys<EditorResult> {
    if (this.onInterrupt?.trapped) {
      if (this.style === 'ash') yield* this.write('^C');
    } else yield* this.write('^C\n');
    return { kind: 'interrupt' };
  }

  private remember(): void {
    this.undo.push({ line: this.line, at: this.at });
    if (this.undo.length > 1000) this.undo.shift();
  }

  private units(text: string): string {
    return this.countsBytes ? inBytes(text) : text;
  }

  private *insert(typed: string): Sys<void> {
    const text = this.units(typed);
    this.remember();
    const atEnd = this.at === this.line.length;
    this.line = this.line.slice(0, this.at) + text + this.line.slice(this.at);
    this.at += text.length;
    if (atEnd && [...text].length === 1 && text !== '\n')
      yield* this.write(this.screen.append(text));
    else yield* this.redraw();
  }

  private *remove(from: number, to: number): Sys<void> {
    if (from < 0 || to > this.line.length || from >= to) return;
    this.remember();
    this.line = this.line.slice(0, from) + this.line.slice(to);
    this.at = from;
    yield* this.redraw();
  }

  /** Cuts text into the kill buffer. Consecutive kills are joined. */
  private *kill(from: number, to: number, forward: boolean): Sys<void> {
    if (from >= to) return;
    const text = this.line.slice(from, to);
    if (!this.lastWasKill) this.killed = text;
    else this.killed = forward ? this.killed + text : text + this.killed;
    yield* this.remove(from, to);
  }

  private *goTo(at: number): Sys<void> {
    this.at = Math.max(0, Math.min(this.line.length, at));
    yield* this.redraw();
  }

  private wordStart(from: number, isWord: (ch: string) => boolean): number {
    let i = from;
    while (i > 0 && !isWord(this.line[i - 1]!)) i--;
    while (i > 0 && isWord(this.line[i - 1]!)) i--;
    return i;
  }

  private wordEnd(from: number): number {
    let i = from;
    while (i < this.line.length && !/\w/.test(this.line[i]!)) i++;
    while (i < this.line.length && /\w/.test(this.line[i]!)) i++;
    return i;
  }

  private *edit(key: Key): Sys<void> {
    const { line, at } = this;
    const alnum = (ch: string) => /\w/.test(ch);
    const solid = (ch: string) => !/\s/.test(ch);
    switch (key.name) {
      case 'backspace':
        return yield* this.remove(at - this.widthBefore(), at);
      case 'delete':
        return yield* this.remove(at, at + 1);
      case 'left':
      case 'ctrl-b':
        return yield* this.goTo(at - this.widthBefore());
      case 'right':
      case 'ctrl-f':
        return yield* this.goTo(at + ((line.codePointAt(at) ?? 0) > 0xffff ? 2 : 1));
      case 'home':
      case 'ctrl-a':
        return yield* this.goTo(0);
      case 'end':
      case 'ctrl-e':
        return yield* this.goTo(line.length);
      case 'meta-b':
        return yield* this.goTo(this.wordStart(at, alnum));
      case 'meta-f':
        return yield* this.goTo(this.wordEnd(at));
      case 'ctrl-k':
        return yield* this.kill(at, line.length, true);
      case 'ctrl-u':
        return yield* this.kill(0, at, false);
      case 'ctrl-w':
        return yield* this.kill(this.wordStart(at, solid), at, false);
      case 'meta-backspace':
        return yield* this.kill(this.wordStart(at, alnum), at, false);
      case 'meta-d':
        return yield* this.kill(at, this.wordEnd(at), true);
      case 'up':
      case 'ctrl-p':
        return yield* this.recall(this.place - 1);
      case 'down':
      case 'ctrl-n':
        return yield* this.recall(this.place + 1);
      case 'ctrl-l':
        yield* this.write('\x1b[H\x1b[2J');
        this.screen.cursor = { row: 0, col: 0 };
        return yield* this.redraw();
      default:
        if (this.style === 'readline') yield* this.editMore(key);
        // If the Esc key starts no known sequence, ash ignores it and inserts the character that follows.
        else if (/^meta-[ -~]$/.test(key.name)) yield* this.insert(key.name.slice(5));
    }
  }

  private widthBefore(): number {
    const isPair = /[\ud800-\udbff][\udc00-\udfff]$/.test(this.line.slice(0, this.at));
    return isPair ? 2 : 1;
  }

  /** Handles the editing keys that bash (readline) supports and BusyBox ash doesn't. */
  private *editMore(key: Key): Sys<void> {
    const { line, at } = this;
    switch (key.name) {
      case 'ctrl-y':
        if (this.killed !== '') yield* this.insert(this.killed);
        return;
      case 'ctrl-t':
        return yield* this.transpose();
      case 'ctrl-_':
      case 'ctrl-x': {
        const last = this.undo.pop();
        if (!last) return;
        this.line = last.line;
        this.at = last.at;
        return yield* this.redraw();
      }
      case 'meta-<':
        return yield* this.recall(0);
      case 'meta->':
        return yield* this.recall(this.history.length);
      case 'meta-.':
      case 'meta-_': {
        return yield* this.lastWord();
      }
      case 'meta-u':
      case 'meta-l':
      case 'meta-c': {
        const end = this.wordEnd(at);
        const word = line.slice(at, end);
        const changed =
          key.name === 'meta-u'
            ? word.toUpperCase()
            : key.name === 'meta-l'
              ? word.toLowerCase()
              : word.toLowerCase().replace(/[a-z]/, (c) => c.toUpperCase());
        this.remember();
        this.line = line.slice(0, at) + changed + line.slice(end);
        return yield* this.goTo(end);
      }
      case 'ctrl-v':
      case 'ctrl-q': {
        const next = yield* this.nextKey();
        return yield* this.insert(next.text === '' ? '\x1b' : next.text);
      }
      case 'meta-#':
        return;
      default:
        return;
    }
  }

  /** Inserts the last word of the previous line. Pressing again replaces it with that of the line before. */
  private *lastWord(): Sys<void> {
    const place = (this.lastArgument?.place ?? this.history.length) - 1;
    const word = this.history[place]?.split(/\s+/).findLast((w) => w !== '');
    if (word === undefined) return;
    const from = this.at - (this.lastArgument?.length ?? 0);
    this.remember();
    this.line = this.line.slice(0, from) + word + this.line.slice(this.at);
    this.lastArgument = { place, length: word.length };
    yield* this.goTo(from + word.length);
  }

  private *transpose(): Sys<void> {
    const { line } = this;
    if (line.length < 2 || this.at === 0) return;
    this.remember();
    const at = this.at === line.length ? this.at - 1 : this.at;
    this.line = line.slice(0, at - 1) + line[at]! + line[at - 1]! + line.slice(at + 1);
    yield* this.goTo(at + 1);
  }

  private *recall(place: number): Sys<void> {
    if (place < 0 || place > this.history.length) return;
    this.drafts.set(this.place, this.line);
    this.place = place;
    this.line = this.drafts.get(place) ?? this.units(this.history[place] ?? '');
    this.at = this.line.length;
    this.undo.length = 0;
    yield* this.redraw();
  }

  /** Bracketed paste: inserts the text verbatim, including newlines. */
  private *paste(): Sys<EditorResult | undefined> {
    let text = '';
    for (;;) {
      const key = yield* sys.attempt(this.nextKey(), 'EINTR');
      if (key instanceof SysError) {
        yield* this.resized();
        continue;
      }
      // The terminal turns ^C into a signal even inside a paste.
      if (key.name === 'ctrl-c') return yield* this.interrupt();
      if (key.name === 'paste-end' || key.name === 'eof') break;
      text += key.text;
    }
    if (this.style === 'readline' && text !== '') yield* this.insert(text);
    return undefined;
  }

  /** ^R search: shows its own prompt until a key edits or ends the line. */
  private *search(): Sys<EditorResult | undefined> {
    const before = { line: this.line, at: this.at, place: this.place };
    const lines = this.history.map((line) => this.units(line));
    const search = new HistorySearch(this.style, lines);
    let found: Found | undefined;
    for (;;) {
      if (found) {
        this.line = lines[found.index]!;
        this.place = found.index;
        this.at = found.at;
      }
      this.screen.setPrompt(search.prompt);
      yield* this.redraw();
      const key = yield* this.nextKey(true);
      if (key.name === 'ctrl-r') found = search.again(this.at);
      else if (key.name === 'char') found = search.add(this.units(key.text));
      else if (key.name === 'backspace') found = search.shorten();
      // On ^C, readline leaves its search prompt on the screen.
      else if (key.name === 'ctrl-c' && this.style === 'readline') return yield* this.interrupt();
      else {
        const isGivenUp = key.name === 'ctrl-g';
        if (isGivenUp && this.style === 'readline') Object.assign(this, before);
        this.screen.setPrompt(this.prompt);
        yield* this.redraw();
        return isGivenUp || key.name === 'meta-' ? undefined : yield* this.take(key);
      }
    }
  }

  private *complete(): Sys<void> {
    // On a repeated Tab, ash shows the same completion candidates again, whereas readline recomputes them.
    if (this.style === 'ash' && this.lastTab !== 'none') {
      if (this.lastNames.length > 1) yield* this.showCandidates(this.lastNames);
      return;
    }
    const found = yield* this.completer.complete(this.line, this.at);
    const { candidates, start, quote } = found;
    this.lastNames = candidates.map((c) => c.display);
    if (candidates.length === 0) {
      this.lastTab = 'same';
      yield* this.write('\x07');
      return;
    }
    const common = commonPrefix(candidates.map((c) => c.text));
    const typed = this.line.slice(start, this.at);
    let text = candidates[0]!.verbatim ? common : quoteCandidate(common, quote, this.style);
    if (candidates.length === 1) {
      const { suffix } = candidates[0]!;
      const ends = suffix !== '/' || candidates[0]!.verbatim === true;
      const closing = this.style === 'readline' && ends ? quote : '';
      text += closing + suffix;
    } else if (common.length <= typed.replace(/\\(.)/g, '$1').length) text = typed;
    if (text !== typed) {
      this.remember();
      this.line = this.line.slice(0, start) + text + this.line.slice(this.at);
      this.at = start + text.length;
      yield* this.redraw();
      if (candidates.length > 1) yield* this.write('\x07');
      this.lastTab = 'changed';
      return;
    }
    const list = this.lastTab === 'same';
    this.lastTab = 'same';
    if (candidates.length === 1) return;
    if (!list) {
      yield* this.write('\x07');
      return;
    }
    yield* this.showCandidates(this.lastNames);
  }

  private *showCandidates(names: readonly string[]): Sys<void> {
    yield* this.write(`${this.screen.leave(this.line, this.at).out}\n`);
    if (this.style === 'readline' && names.length >= ASK_ABOVE) {
      yield* this.write(`Display all ${names.length} possibilities? (y or n)`);
      for (;;) {
        const key = yield* this.nextKey();
        if (/^[yY ]$/.test(key.text)) break;
        if (/^[nN]$/.test(key.text) || key.name === 'ctrl-c' || key.name === 'eof') {
          yield* this.write(`\n${this.drawFresh()}`);
          return;
        }
      }
      yield* this.write('\n');
    }
    const lines = columns(names, this.screen.cols);
    yield* this.write(`${lines.join('\n')}\n${this.drawFresh()}`);
  }
}

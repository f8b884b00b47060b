/**
 * Tracks the command being typed at a prompt. It follows keystrokes, because the echo may lag. After history,
 * completion or cursor keys it reads the screen instead.
 */
type ReadLine = () => string | undefined;

export class TypedLine {
  private text = '';
  /** Whether `text` is the whole line: it began at an empty prompt and only grew or shrank at its end. */
  private certain = false;
  /** The previous command, until the next keystroke. Its echo may still be arriving. */
  private last: string | undefined;

  /** `atPrompt` returns the text after the prompt, or undefined if there is no prompt. */
  add(keys: string, atPrompt: ReadLine): void {
    if (keys === '') return;
    if (this.text === '') {
      const shown = atPrompt();
      this.certain = shown === '' || (shown !== undefined && !!this.last?.startsWith(shown));
    }
    this.last = undefined;
    // Ctrl-C drops the line.
    if (keys === '\x03') [this.text, this.certain] = ['', false];
    else if (keys === '\x7f') this.text = this.text.slice(0, -1);
    else if (keys.startsWith('\x1b[200~')) this.text += keys.slice(6).replace('\x1b[201~', '');
    // eslint-disable-next-line no-control-regex
    else if (/[\x00-\x1f]/.test(keys)) this.certain = false;
    else this.text += keys;
  }

  /** The line at Return; undefined if it was typed to a program and not to a shell. */
  take(atPrompt: ReadLine): string | undefined {
    const line = this.certain ? this.text : atPrompt();
    this.text = '';
    this.certain = false;
    this.last = line;
    return line;
  }
}

/** Whether a shell would show a continuation prompt for this line. */
export function hasOpenQuote(line: string): boolean {
  const bare = line.replace(/\\.|'[^']*'|"(?:[^"\\]|\\.)*"|`[^`]*`/g, '');
  return /['"`]/.test(bare) || bare.split('(').length > bare.split(')').length;
}

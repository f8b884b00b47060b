/**
 * Tracks the command being typed at a prompt. It follows keystrokes, because the echo may lag. After history,
 * completion or cursor keys it reads the screen instead.
 */
import { joinLines } from '../../lib/base/index.ts';
type ReadLine = () => string | undefined;

export class TypedLine {
  private text = '';
  /** Whether `text` is the whole line: it began at an empty prompt and only grew or shrank at its end. */
  private certain = false;
  /** The previous command, until the next keystroke. Its echo may still be arriving. */
  private last: string | undefined;
  /** The lines so far, while the command continues after a backslash. */
  private head: string | undefined;

  /** `atPrompt` returns the text after the prompt, or undefined if there is no prompt. */
  add(keys: string, atPrompt: ReadLine): void {
    if (keys === '') return;
    if (this.text === '') {
      const shown = atPrompt();
      this.certain = shown === '' || (shown !== undefined && !!this.last?.startsWith(shown));
    }
    this.last = undefined;
    // Ctrl-C drops the line.
    if (keys === '\x03') [this.text, this.certain, this.head] = ['', false, undefined];
    else if (keys === '\x7f') this.text = this.text.replace(/.$/, '');
    else if (keys.startsWith('\x1b[200~')) this.text += keys.slice(6).replace('\x1b[201~', '');
    // eslint-disable-next-line no-control-regex
    else if (/[\x00-\x1f]/.test(keys)) this.certain = false;
    else this.text += keys;
  }

  /** The command at Return: '' if it continues on the next line, undefined if it was typed to a program. */
  take(atPrompt: ReadLine): string | undefined {
    const line = this.certain ? this.text : (atPrompt() ?? this.head);
    if (line !== this.head && line?.endsWith('\\')) {
      [this.text, this.certain, this.head] = [`${line}\n`, true, line];
      return '';
    }
    [this.text, this.certain, this.head] = ['', false, undefined];
    this.last = line;
    return line && joinLines(line);
  }
}

/** Whether a shell would show a continuation prompt for this line. */
export function hasOpenQuote(line: string): boolean {
  const bare = line.replace(/\\.|'[^']*'|"(?:[^"\\]|\\.)*"|`[^`]*`/g, '');
  return /['"`]/.test(bare) || bare.split('(').length > bare.split(')').length;
}

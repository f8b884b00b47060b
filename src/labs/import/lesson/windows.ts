/**
 * The variants of a lesson's commands for Windows shells, which the nodes don't have.
 * Untranslated: it has only patterns.
 */
import type { MarkdownNode } from '../../format/markdown-nodes.ts';
import type { Box } from './boxes.ts';
import type { CodeBlock } from './files.ts';

const WINDOWS = /\b(?:windows|powershell|command prompt|cmd\.exe|git bash)\b/i;
const OTHERS = /linux|wsl|unix|ubuntu|\bmac|\b(?:not|except|other than|unless|non)\b|n't/i;
/** The plural of "window" is no label, and neither is code. */
const NO_SYSTEM = /\b(?:terminal|browser|two|both|separate|multiple) windows\b|`[^`]*`/gi;
const ADDRESSED =
  /^\W*(?:(?:note|tip|or)\W+)?(?:(?:for|on|in|under|using|with|if you(?: are|'re)?(?: (?:on|use|using|run|running))?|en|no|sous|unter) (?:an? |the )?)?(?:windows|powershell|git bash)\b/i;
const SYNTAX = /\bwinpty |\bMSYS2?_\w+=|%cd%|\$env:\w|(?<=[\s"=])[A-Z]:\\\w/i;
const LABEL_MAX = 40;

function namesWindows(text: string): boolean {
  const words = text.replace(NO_SYSTEM, '');
  return WINDOWS.test(words) && !OTHERS.test(words);
}

/** Whether a heading or paragraph says that what follows is for Windows. */
function isLabel(text: string): boolean {
  const last = text.split(/(?<=[.!?])\s+/).at(-1)!;
  // A closing remark for Windows users doesn't introduce the block.
  const introduces = ADDRESSED.test(last) && (last === text || /:\W*$/.test(last));
  return namesWindows(last) && (text.length <= LABEL_MAX || introduces);
}

/** A tab for both Windows and macOS is for Docker Desktop. */
const isWindowsBox = ({ kind, label }: Box): boolean =>
  kind === 'tab'
    ? (WINDOWS.test(label) || /\bcmd\b|^(?:win\d*|pwsh)$/i.test(label)) && !/linux|wsl/i.test(label)
    : namesWindows(label);

/** The indexes of the lines in tabs, notes and folded boxes for Windows. */
export function linesForWindows(boxes: readonly Box[]): Set<number> {
  const lines = new Set<number>();
  let reached = 0;
  for (const { start, end = 0 } of boxes.filter(isWindowsBox))
    for (reached = Math.max(reached, start); reached < end; reached++) lines.add(reached);
  return lines;
}

export const isWindowsCommand = (text: string): boolean =>
  SYNTAX.test(text.replace(/<<[^]*|'[^']*'/g, ''));

/** Follows a page's nodes in order. */
export class WindowsParts {
  /** The level of the heading whose section is for Windows. */
  private level: number | undefined;
  /** The line at which a quoted note for Windows ends. */
  private noteEnd = 0;
  private isAnnounced = false;

  read(node: MarkdownNode): void {
    if (node.kind === 'heading') {
      if (node.level <= (this.level ?? 0)) this.level = undefined;
      this.isAnnounced = isLabel(node.text);
      // The label of a tab or note has level 6, and nothing marks its end. A title is about the whole page.
      if (this.isAnnounced && node.level > 1 && node.level < 6) this.level ??= node.level;
    } else if (node.kind === 'paragraph') {
      this.isAnnounced = isLabel(node.text.slice(-1000));
      const opensNote = node.parent?.kind === 'quote' && node.parent.start === node.start;
      if (opensNote && namesWindows(node.text.slice(0, 200))) this.noteEnd = node.parent.end;
    }
  }

  /** Whether the node, which is the next block, is for Windows. */
  takes(node: MarkdownNode, block: CodeBlock): boolean {
    const { isAnnounced } = this;
    this.isAnnounced = false;
    return isAnnounced || this.covers(node) || namesWindows(block.info);
  }

  covers({ start }: MarkdownNode): boolean {
    return this.level !== undefined || start < this.noteEnd;
  }
}

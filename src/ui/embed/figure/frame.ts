/** The interface between a figure's controls and the frame that holds its cluster. Both have the same origin. */
import type { Figure } from './figure.ts';

/** The running figure. */
export interface FigureRun {
  /** Resolves to the error message, if the script fails. */
  play(script: string): Promise<string | undefined>;
  /** The address of this run in the full page. */
  link(): Promise<string>;
}

/** What the page puts on the frame's element before it loads. */
export interface FigureOrder {
  readonly figure: Figure;
  /** With its placeholders filled in. */
  readonly setup: string;
  /** Whether the reader has used a control. With reduced motion, time doesn't run before that. */
  readonly isAsked: boolean;
  started(run: FigureRun): void;
  failed(message: string): void;
  /** The reader points at a node whose click would run `command`, or has clicked it. */
  pointed(command: string, isClicked: boolean): void;
}

export type FigureFrame = HTMLIFrameElement & { order?: FigureOrder };

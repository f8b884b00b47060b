/**
 * A figure: a cluster with one picture and up to two controls (docs/reference/embed.md). It is plain data,
 * because an article's HTML carries it. Untranslated: commands.
 */

export interface Option {
  readonly label: string;
  readonly value: string;
}

export interface Control {
  readonly kind: 'button' | 'slider' | 'choice';
  readonly label: string;
  /** The name of the placeholder that the chosen option fills in. A button has neither. */
  readonly name: string;
  readonly options: readonly Option[];
  readonly initial: number;
  /** Without a script, the control starts the figure again, and the setup has its placeholder. */
  readonly script: string;
}

export interface Figure {
  readonly attributes: Readonly<Record<string, string>>;
  readonly setup: string;
  readonly controls: readonly Control[];
  /** The nodes that a click powers off and on. */
  readonly switchable: readonly string[];
}

export const DEFAULT_HEIGHT = '350';

/** For each control, the index of its chosen option. */
export type Positions = readonly number[];

export const initialPositions = ({ controls }: Figure): Positions =>
  controls.map(({ initial }) => initial);

export const restarts = ({ script }: Control): boolean => script === '';

/** The shell's `${name}` and a template's `{{name}}` aren't placeholders. */
export const placeholderOf = ({ name }: Control): RegExp =>
  new RegExp(`(?<![$%]|\\{(?=\\{))\\{${name}\\}`, 'gi');

export const uses = (script: string, control: Control): boolean =>
  control.name !== '' && placeholderOf(control).test(script);

export const filled = (script: string, { controls }: Figure, positions: Positions): string =>
  controls.reduce((text, control, i) => {
    const option = control.options[positions[i]!];
    return option ? text.replace(placeholderOf(control), () => option.value) : text;
  }, script);

/** A new start keeps only the positions that its setup applies. */
export const positionsAtStart = (figure: Figure, positions: Positions): Positions =>
  figure.controls.map((control, i) =>
    uses(figure.setup, control) ? positions[i]! : control.initial,
  );

/** The commands that a control runs, for the reader. */
export function commandsOf(figure: Figure, index: number, positions: Positions): string[] {
  const control = figure.controls[index]!;
  const lines = restarts(control)
    ? figure.setup.split('\n').filter((line) => uses(line, control))
    : control.script.split('\n');
  return lines
    .map((line) => filled(line, figure, positions).trim().replace(/ {2,}/g, ' '))
    .filter((line) => !/^(#|wait |$)/.test(line));
}

export const powerLine = (node: string, isOn: boolean): string =>
  `${isOn ? 'crash' : 'start'} ${node}`;

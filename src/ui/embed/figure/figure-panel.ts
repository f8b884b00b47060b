/** The elements of a figure's HTML (figure-html.ts): its controls, its commands and its messages. */
import { commandsOf, type Figure, type Positions } from './figure.ts';
import type { FigureTexts } from './texts.ts';

export type State = 'starting' | 'running' | 'done' | 'failed';

/** Only the rest of such an error says anything. */
const DAEMON_PREFIX = /^(\S+: )?Error response from daemon: (rpc error: code = \w+ desc = )?/;

export class FigurePanel {
  readonly place: HTMLElement;
  private readonly texts: () => FigureTexts;
  readonly figure: Figure;
  readonly picture: HTMLElement;
  private readonly controls: readonly HTMLElement[];
  /** One for each control, and then one for clicks. */
  private readonly commands: readonly HTMLElement[];
  /** The state of the latest command, and which one that is. */
  private latest: { readonly index: number; readonly state: State } | undefined;

  constructor(place: HTMLElement, texts: () => FigureTexts) {
    this.place = place;
    this.texts = texts;
    this.figure = JSON.parse(place.dataset['figure']!) as Figure;
    this.picture = this.find('.figure-picture');
    this.controls = [...place.querySelectorAll<HTMLElement>('.figure-control')];
    this.commands = [...place.querySelectorAll<HTMLElement>('.figure-commands code')];
  }

  find(selector: string): HTMLElement {
    return this.place.querySelector(selector)!;
  }

  /** `use` is called once a button is pressed, or a slider or choice has a new position. */
  listen(use: (index: number, position: number) => void): void {
    for (const [index, control] of this.controls.entries()) {
      const point = () => this.point(index);
      control.addEventListener('pointerenter', point);
      control.addEventListener('focusin', point);
      control.addEventListener('input', () => this.showPositions(this.positions()));
      const event = control instanceof HTMLButtonElement ? 'click' : 'change';
      control.addEventListener(event, () => use(index, this.positions()[index]!));
    }
  }

  /** The positions that the reader sees. Their commands may not have run yet. */
  positions(): Positions {
    return this.controls.map((control) =>
      Number(control.querySelector<HTMLInputElement>('[type=range], :checked')?.value ?? 0),
    );
  }

  showPositions(positions: Positions): void {
    for (const [index, control] of this.controls.entries()) {
      const position = positions[index]!;
      const text = commandsOf(this.figure, index, positions).join('\n');
      this.commands[index]!.textContent = text;
      const inputs = control.querySelectorAll('input');
      for (const each of inputs.length > 0 ? inputs : [control])
        each.setAttribute('aria-description', text);
      const slider = inputs[0]!;
      const value = control.querySelector('b');
      if (value) {
        slider.value = String(position);
        value.textContent = this.figure.controls[index]!.options[position]!.label;
        slider.setAttribute('aria-valuetext', value.textContent);
      } else if (inputs[position]) inputs[position].checked = true;
    }
  }

  showClick(command: string, isClicked: boolean): void {
    const index = this.controls.length;
    this.commands[index]!.textContent = command;
    if (isClicked) this.showError('');
    this.point(index);
  }

  /** Without an index, the state is that of the whole figure. */
  showState(state: State | undefined, index = -1): void {
    this.latest = state && { index, state };
    this.point(index < 0 ? this.shown() : index);
  }

  showError(text: string): void {
    this.find('samp').textContent = text.replace(DAEMON_PREFIX, '');
  }

  private shown(): number {
    return this.commands.findIndex(({ dataset }) => dataset['shown'] === 'true');
  }

  private point(index: number): void {
    for (const [i, { dataset }] of this.commands.entries()) dataset['shown'] = String(i === index);
    const { latest } = this;
    const state = latest && [index, -1].includes(latest.index) ? latest.state : undefined;
    const output = this.find('output');
    if (output.dataset['state'] === (state ?? '')) return;
    output.dataset['state'] = state ?? '';
    output.textContent = state ? this.texts()[state] : '';
  }
}

/**
 * Brings figures to life as they scroll into view. Each cluster runs in a frame, and all frames share one
 * worker. Untranslated: its texts are in texts.ts.
 */
import { languageFor } from '../../../i18n/standalone.ts';
import { filled, initialPositions, positionsAtStart, restarts, type Positions } from './figure.ts';
import { FigurePanel } from './figure-panel.ts';
import type { FigureFrame, FigureRun } from './frame.ts';
import type { FigureTexts } from './texts.ts';

export interface Surroundings {
  /** The address of Drydock's page. */
  readonly site: string;
  readonly texts: () => FigureTexts;
}

/** Beyond this, the figure that has been out of view the longest returns to its still. */
const MAX_AWAKE = 3;
const MARGIN = '400px 0px';
/** A figure that only flies past doesn't start. */
const SETTLE_MS = 150;
const SLOW_MS = 30_000;
const IN_ADDRESS = ['view', 'nodes', 'managers', 'seed', 'speed', 'engine', 'container-start'];

/** A frame, and the controls that wait to be played in it. */
interface Session {
  readonly frame: FigureFrame;
  readonly run: Promise<FigureRun>;
  /** The positions whose commands have succeeded. */
  positions: Positions;
  /** The latest wanted position of each control, oldest first. */
  readonly waiting: Map<number, number>;
  isPlaying: boolean;
}

/** The figures that have a frame, least recently seen first. */
const awake = new Set<LiveFigure>();

class LiveFigure {
  private readonly around: Surroundings;
  private isNear = false;
  private session: Session | undefined;
  private readonly panel: FigurePanel;

  constructor(place: HTMLElement, around: Surroundings) {
    this.around = around;
    const panel = (this.panel = new FigurePanel(place, around.texts));
    panel.showPositions(initialPositions(panel.figure));
    panel.listen((index, position) => this.use(index, position));
    panel.find('.figure-reset').onclick = () => this.start(initialPositions(panel.figure));
    panel.find('.figure-take').onclick = () => void this.takeOver();
    const observer = new IntersectionObserver(
      (entries) => {
        this.isNear = entries.at(-1)!.isIntersecting;
        if (this.isNear) setTimeout(() => this.isNear && this.wake(), SETTLE_MS);
      },
      { rootMargin: MARGIN },
    );
    observer.observe(place);
  }

  private wake(): Session {
    awake.delete(this);
    awake.add(this);
    for (const each of awake)
      if (awake.size > MAX_AWAKE && each !== this && !each.isNear) each.sleep();
    return this.session ?? this.start(initialPositions(this.panel.figure));
  }

  private sleep(): void {
    const { panel } = this;
    awake.delete(this);
    this.session = undefined;
    for (const frame of panel.picture.querySelectorAll('iframe')) frame.remove();
    delete panel.place.dataset['live'];
    panel.showPositions(initialPositions(panel.figure));
    panel.showState(undefined);
    panel.showError('');
  }

  /** Starts a new cluster behind the present picture, and replaces that picture when it is ready. */
  private start(positions: Positions, control?: number): Session {
    const { panel, around } = this;
    const { figure, picture } = panel;
    picture.querySelector('iframe:not([data-live])')?.remove();
    awake.add(this);
    panel.showPositions(positions);
    panel.showState('starting', control);
    panel.showError('');
    const frame: FigureFrame = document.createElement('iframe');
    const isCurrent = () => this.session?.frame === frame;
    const slow = setTimeout(() => isCurrent() && panel.showError(around.texts().slow), SLOW_MS);
    const run = new Promise<FigureRun>((resolve) => {
      frame.order = {
        figure,
        setup: filled(figure.setup, figure, positions),
        isAsked: control !== undefined,
        pointed: (command, isClicked) => panel.showClick(command, isClicked),
        failed: (message) => {
          clearTimeout(slow);
          panel.showState('failed');
          panel.showError(message);
        },
        started: (started) => {
          clearTimeout(slow);
          this.reveal(frame, control);
          resolve(started);
        },
      };
    });
    Object.assign(frame, { src: this.address(), title: picture.dataset['title'], inert: true });
    picture.append(frame);
    return (this.session = { frame, run, positions, waiting: new Map(), isPlaying: false });
  }

  private reveal(frame: FigureFrame, control: number | undefined): void {
    const { panel } = this;
    panel.picture.querySelector('iframe[data-live]')?.remove();
    frame.inert = false;
    frame.dataset['live'] = panel.place.dataset['live'] = '';
    panel.showState(control === undefined ? undefined : 'done', control);
    panel.showError('');
  }

  private address(): string {
    const { attributes } = this.panel.figure;
    const { dataset } = document.documentElement;
    const lang = languageFor(document.documentElement.lang);
    const query = new URLSearchParams({ embed: '1', figure: '', view: 'overview', lang });
    query.set('theme', dataset['theme'] ?? 'light');
    for (const name of IN_ADDRESS) if (name in attributes) query.set(name, attributes[name]!);
    return `${this.around.site}?${query}`;
  }

  private use(index: number, position: number): void {
    const { panel } = this;
    if (restarts(panel.figure.controls[index]!)) {
      this.start(positionsAtStart(panel.figure, panel.positions()), index);
      return;
    }
    const session = this.wake();
    session.waiting.set(index, position);
    panel.showState('running', index);
    panel.showError('');
    if (!session.isPlaying) void this.play(session);
  }

  /** Controls are played one at a time, so that their commands can't get in each other's way. */
  private async play(session: Session): Promise<void> {
    const { panel } = this;
    const { figure } = panel;
    session.isPlaying = true;
    const run = await session.run;
    for (const [index, position] of session.waiting) {
      session.waiting.delete(index);
      panel.showState('running', index);
      const positions = session.positions.with(index, position);
      const error = await run.play(filled(figure.controls[index]!.script, figure, positions));
      if (session !== this.session) return;
      if (error === undefined) session.positions = positions;
      else if (!session.waiting.has(index))
        panel.showPositions(panel.positions().with(index, session.positions[index]!));
      panel.showState(error === undefined ? 'done' : 'failed', index);
      panel.showError(error ?? '');
    }
    session.isPlaying = false;
  }

  /** Opens the tab first: browsers allow that only right after a click, and the link takes a moment. */
  private async takeOver(): Promise<void> {
    const tab = open('about:blank', '_blank');
    try {
      (tab ?? window).location.assign(await (await this.wake().run).link());
    } catch (error) {
      tab?.close();
      this.panel.showError((error as Error).message);
    }
  }
}

export function enliven(root: ParentNode, around: Surroundings): LiveFigure[] {
  const places = [...root.querySelectorAll<HTMLElement>('[data-figure]')];
  return places.map((place) => new LiveFigure(place, around));
}

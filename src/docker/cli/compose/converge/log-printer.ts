/**
 * Log printer for several containers: each line is prefixed with its container's name in a distinct color
 * (docker/compose: cmd/formatter/logs.go, colors.go). Its state is plain data, so that simulation snapshots can
 * copy it while a command is following logs.
 */
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Menu } from './menu.ts';

/** Cyan, yellow, green, magenta and blue, then their bright variants. */
const RAINBOW = ['36', '33', '32', '35', '34', '36;1', '33;1', '32;1', '35;1', '34;1'];
export const WATCH_LOGGER = '#watch';
const WATCH_COLOR = '92';

interface Presenter {
  readonly name: string;
  /** ANSI color code; '' for no color. */
  readonly code: string;
  prefix: string;
}

const colored = (code: string, text: string) =>
  code === '' ? text : `\x1b[${code}m${text}\x1b[0m`;

export class LogPrinter {
  private readonly hasColors: boolean;
  private readonly hasPrefix: boolean;
  private readonly hasTimes: boolean;
  /** The keyboard shortcut menu, which is shown below the logs and moves down as new lines are printed. */
  private readonly menu: Menu | undefined;
  private readonly presenters = new Map<string, Presenter>();
  private nextColor = 0;

  constructor(hasColors: boolean, hasPrefix: boolean, hasTimes: boolean, menu?: Menu) {
    this.hasColors = hasColors;
    this.hasPrefix = hasPrefix;
    this.hasTimes = hasTimes;
    this.menu = menu;
  }

  *log(source: string, line: string, fd = 1): Sys<void> {
    const { prefix } = this.of(source);
    const time = this.hasTimes ? `${yield* timestamp()} ` : '';
    const lines = line.split('\n').map((part) => `${prefix}${time}${part}\n`);
    yield* this.write(fd, lines.join(''));
  }

  /** Prints a status message about a container, as opposed to its output. */
  *status(source: string, message: string): Sys<void> {
    const { code } = this.of(source);
    yield* this.write(1, colored(code, `\r\x1b[K${source} ${message}\n`));
  }

  private *write(fd: number, text: string): Sys<void> {
    if (this.menu) yield* this.menu.clear();
    yield* sys.write(fd, text);
    if (this.menu) yield* this.menu.draw();
  }

  private of(name: string): Presenter {
    return this.presenters.get(name) ?? this.register(name);
  }

  private register(name: string): Presenter {
    const blank = name.indexOf(' ');
    const parent = blank < 0 ? undefined : this.of(name.slice(0, blank));
    const presenter = parent
      ? { name, code: parent.code, prefix: parent.prefix }
      : { name, code: this.codeFor(name), prefix: '' };
    this.presenters.set(name, presenter);
    if (this.hasPrefix) this.align();
    return presenter;
  }

  private codeFor(name: string): string {
    if (!this.hasColors || name === '') return '';
    if (name === WATCH_LOGGER) return WATCH_COLOR;
    return RAINBOW[this.nextColor++ % RAINBOW.length]!;
  }

  private align(): void {
    const all = [...this.presenters.values()];
    const width = Math.max(...all.map(({ name }) => name.length)) + 1;
    for (const presenter of all) {
      const { name, code } = presenter;
      const text = name === WATCH_LOGGER ? `${' '.repeat(width)} ⦿ ` : `${name.padEnd(width)} | `;
      presenter.prefix = colored(code, text);
    }
  }
}

function* timestamp(): Sys<string> {
  const { unixUs } = yield* sys.clock();
  const whole = new Date(unixUs / 1000).toISOString().slice(0, 19);
  return `${whole}.${String((unixUs % 1e6) * 1000).padStart(9, '0')}Z`;
}

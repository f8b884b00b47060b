/** `docker image ls --tree` (docker/cli: cli/command/image/tree.go, internal/tui). */
import type { ImageSummary } from '../../../../api';
import { humanSize } from '../../../../lib/go-compat';
import { SysError, sys, type Sys } from '../../../../linux/kernel';
import { ellipsis, shortId } from '../../format/text';
import { out } from '../../invocation';

/** Per-platform information from an engine that uses the containerd image store. */
interface Manifest {
  readonly ID: string;
  readonly Kind: string;
  readonly Available: boolean;
  readonly Size: { readonly Content: number; readonly Total: number };
  readonly ImageData?: {
    readonly Platform: {
      readonly os: string;
      readonly architecture: string;
      readonly variant?: string;
    };
    readonly Containers: readonly string[] | null;
  };
}
type Listed = ImageSummary & { readonly Manifests?: readonly Manifest[] | null };

interface Details {
  readonly id: string;
  readonly size: number;
  readonly content: number;
  readonly isUsed: boolean;
}
interface Child {
  readonly name: string;
  readonly isAvailable: boolean;
  readonly details: Details;
}
interface Entry {
  readonly names: readonly string[];
  readonly details: Details;
  readonly children: readonly Child[];
}

const style =
  (...codes: readonly number[]) =>
  (text: string) =>
    `${codes.map((code) => `\u001b[${code}m`).join('')}${text}\u001b[0m`;
const plain = (text: string) => text;
const TITLE = style(39, 1);
const GAP = '   ';

function childOf({ ID, Available, Size, ImageData }: Manifest): Child {
  const { os = '', architecture = '', variant = '' } = ImageData?.Platform ?? {};
  return {
    name: [os, architecture, variant].filter((part) => part !== '').join('/'),
    isAvailable: Available,
    details: {
      id: ID,
      size: Size.Total,
      content: Size.Content,
      isUsed: (ImageData?.Containers ?? []).length > 0,
    },
  };
}

function entryOf(image: Listed): Entry {
  const manifests = image.Manifests ?? [];
  const children = manifests.filter(({ Kind }) => Kind === 'image').map(childOf);
  const isUsed = image.Containers > 0 || children.some(({ details }) => details.isUsed);
  const content = manifests.reduce((sum, { Size }) => sum + Size.Content, 0);
  return {
    names: image.RepoTags ?? [],
    details: { id: image.Id, size: image.Size, content, isUsed },
    children,
  };
}

interface Column {
  readonly title: string;
  readonly width: number;
  readonly isRight: boolean;
  readonly text: (details: Details) => string;
}

function fit(text: string, width: number, isRight: boolean, colour: (text: string) => string) {
  const length = [...text.replaceAll(/\u001b\[[\d;]*m/g, '')].length;
  if (length > width) return colour(ellipsis(text, width));
  const fill = ' '.repeat(width - length);
  return isRight ? fill + colour(text) : colour(text) + fill;
}

export function* printImageTree(images: readonly ImageSummary[], all: boolean): Sys<void> {
  const isDangling = ({ RepoTags }: ImageSummary) =>
    (RepoTags ?? []).every((tag) => tag === '<none>:<none>');
  const entries = images
    .filter((image) => all || !isDangling(image))
    .toSorted((one, other) => other.Created - one.Created)
    .map(entryOf);
  const size = yield* sys.attempt(sys.winsize(1));
  const width = Math.max(20, (size instanceof SysError ? 0 : size.cols) || 80);
  yield* out(new TreeView(entries, width, yield* sys.isatty(1)).text());
}

class TreeView {
  private readonly columns: readonly Column[];
  /** Width of the name column. */
  private readonly first: number;
  private readonly used: string;

  constructor(
    private readonly entries: readonly Entry[],
    private readonly width: number,
    private readonly isTerminal: boolean,
  ) {
    this.used = isTerminal ? '\u001b[38;5;0m\u001b[48;5;14m U \u001b[0m' : 'U';
    const columns: Column[] = [];
    let room = width;
    for (const column of this.allColumns()) {
      if (room - column.width - GAP.length < 12) break;
      room -= column.width + GAP.length;
      columns.push(column);
    }
    this.columns = columns;
    const labels = entries.flatMap(({ names, children }) => [
      ...names.map((name) => name.length),
      // The real client measures the `├─ ` before each platform name in bytes (7), not in characters (3).
      ...children.map(({ name }) => name.length + 7),
    ]);
    this.first = Math.min(room, Math.max('Image'.length, ...labels));
  }

  text(): string {
    const isSpaced = this.entries.some(({ children }) => children.length > 0);
    return this.head() + this.entries.map((entry) => this.entryText(entry, isSpaced)).join('');
  }

  private allColumns(): readonly Column[] {
    const hasUsed = this.entries.some(({ details }) => details.isUsed);
    const unused = this.isTerminal ? GAP : ' ';
    const mark = ({ isUsed }: Details) => (isUsed ? this.used : unused);
    return [
      { title: 'ID', width: 12, isRight: false, text: ({ id }) => shortId(id) },
      { title: 'DISK USAGE', width: 10, isRight: true, text: (own) => humanSize(own.size, 3) },
      { title: 'CONTENT SIZE', width: 12, isRight: true, text: (own) => humanSize(own.content, 3) },
      { title: 'EXTRA', width: 5, isRight: false, text: (own) => (hasUsed ? mark(own) : '') },
    ];
  }

  private colour(own: (text: string) => string): (text: string) => string {
    return this.isTerminal ? own : plain;
  }

  private head(): string {
    const words =
      "This is an experimental feature. The output may change and shouldn't be depended on.";
    const info = style(1)(`${style(106)(style(30)('i'))} ${style(96)('Info → ')}`);
    const legend = `${this.isTerminal ? info : ' Info -> '} ${this.used} In Use `;
    const titles = this.columns.map((each) => fit(each.title, each.width, each.isRight, TITLE));
    return [
      this.colour(style(93))(`WARNING: ${words}`),
      fit(legend, Math.max(this.width, 25), true, plain),
      '',
      [fit('IMAGE', this.first, false, TITLE), ...titles].join(GAP),
      '',
    ].join('\n');
  }

  private row(details: Details, own: (text: string) => string): string {
    const cells = this.columns.map((each) => {
      const paint = each.title === 'EXTRA' ? plain : own;
      return GAP + fit(each.text(details), each.width, each.isRight, paint);
    });
    return cells.join('');
  }

  private entryText({ names, details, children }: Entry, isSpaced: boolean): string {
    const sorted = names.toSorted((one, other) => other.length - one.length);
    const last = sorted.pop();
    const blue = this.colour(style(34, 1));
    const others = sorted.map((name) => `${blue(ellipsis(name, this.width))}\n`).join('');
    const label =
      last === undefined
        ? fit('<untagged>', this.first, false, this.colour(style(39, 2)))
        : fit(last, this.first, false, blue);
    const inner = children.map((child, at) => {
      const own = this.colour(child.isAvailable ? style(39) : style(39, 2));
      const branch = at === children.length - 1 ? '└─ ' : '├─ ';
      return `${fit(branch + child.name, this.first, false, own)}${this.row(child.details, own)}\n`;
    });
    const own = label + this.row(details, this.colour(style(39)));
    return `${others}${own}${isSpaced ? '\n' : ''}${inner.join('')}\n`;
  }
}

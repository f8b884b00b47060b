/**
 * `docker image ls --tree`, and the default table of Docker 29 (docker/cli:
 * cli/command/image/tree.go, internal/tui).
 */
import type { ImageSummary } from '../../../../api/index.ts';
import { IMAGE_TREE_IS_DEFAULT } from '../../../../api/versions/index.ts';
import { compareText, humanSize } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { ellipsis, shortId } from '../../format/text.ts';
import { out, type Invocation } from '../../invocation.ts';
import { inRelease } from '../../release.ts';
import { infoMark, style } from '../../format/tui.ts';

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

const plain = (text: string) => text;
const TITLE = style(39, 1);
const NAME = style(34, 1);
const UNTAGGED = '<untagged>';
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

export const isUntagged = ({ RepoTags }: ImageSummary) =>
  (RepoTags ?? []).every((tag) => tag === '<none>:<none>');

/** Sorts by name, with untagged images last. The collapsed table has a row for each tag, and no platforms. */
function byName(images: readonly ImageSummary[], isExpanded: boolean): Entry[] {
  const entries = images.map(entryOf).flatMap((entry): Entry[] => {
    if (isExpanded) return [{ ...entry, names: entry.names.toSorted(compareText) }];
    const rows = entry.names.length === 0 ? [[]] : entry.names.map((name) => [name]);
    return rows.map((names) => ({ ...entry, names, children: [] }));
  });
  return entries.sort(
    ({ names: [a = ''] }, { names: [b = ''] }) =>
      Number(a === '') - Number(b === '') || compareText(a, b),
  );
}

export function* printImageTree(
  { flags, env }: Invocation,
  images: readonly ImageSummary[],
): Sys<void> {
  const size = yield* sys.attempt(sys.winsize(1));
  const columns = size instanceof SysError ? 0 : size.cols;
  const isTerminal = yield* sys.isatty(1);
  if (inRelease(IMAGE_TREE_IS_DEFAULT)) {
    const width = isTerminal ? Math.max(20, columns) : Infinity;
    const entries = byName(images, flags.bool('tree'));
    return yield* out(new TreeView(entries, width, isTerminal && !env['NO_COLOR']).text());
  }
  const entries = images
    .filter((image) => flags.bool('all') || !isUntagged(image))
    .toSorted((one, other) => other.Created - one.Created)
    .map(entryOf);
  yield* out(new ExperimentalTreeView(entries, Math.max(20, columns || 80), isTerminal).text());
}

class TreeView {
  private readonly entries: readonly Entry[];
  protected readonly width: number;
  private readonly hasColor: boolean;
  private readonly columns: readonly Column[];
  /** Width of the name column. */
  protected readonly first: number;
  private readonly used: string;

  constructor(entries: readonly Entry[], width: number, hasColor: boolean) {
    this.entries = entries;
    this.width = width;
    this.hasColor = hasColor;
    this.used = hasColor ? '\u001b[38;5;0m\u001b[48;5;14m U \u001b[0m' : 'U';
    const columns: Column[] = [];
    let room = width;
    for (const column of this.allColumns()) {
      if (room - column.width - GAP.length < 12) break;
      room -= column.width + GAP.length;
      columns.push(column);
    }
    this.columns = columns;
    const labels = entries.flatMap(({ names, children }) => [
      ...this.nameLengths(names),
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
    const unused = this.hasColor ? GAP : ' ';
    const mark = ({ isUsed }: Details) => (isUsed ? this.used : unused);
    return [
      { title: 'ID', width: 12, isRight: false, text: ({ id }) => shortId(id) },
      { title: 'DISK USAGE', width: 10, isRight: true, text: (own) => humanSize(own.size, 3) },
      { title: 'CONTENT SIZE', width: 12, isRight: true, text: (own) => humanSize(own.content, 3) },
      { title: 'EXTRA', width: 5, isRight: false, text: (own) => (hasUsed ? mark(own) : '') },
    ];
  }

  protected colour(own: (text: string) => string): (text: string) => string {
    return this.hasColor ? own : plain;
  }

  protected legend(): string {
    return `${infoMark(this.hasColor)} ${this.used} In Use`;
  }

  protected titles(paint: (text: string) => string): string {
    const titles = this.columns.map((each) => fit(each.title, each.width, each.isRight, paint));
    return `${[fit('IMAGE', this.first, false, paint), ...titles].join(GAP)}\n`;
  }

  protected head(): string {
    const titles = this.titles(this.colour(TITLE));
    if (this.width === Infinity) return titles;
    return `${fit(this.legend(), this.width, true, plain)}\n${titles}`;
  }

  /** The lengths that an image's names contribute to the width of the name column. */
  protected nameLengths(names: readonly string[]): number[] {
    return (names.length === 0 ? [UNTAGGED] : names).map((name) => name.length);
  }

  protected nameCell(name: string, paint: (text: string) => string): string {
    return fit(name, Math.max(this.first, name.length), false, paint);
  }

  /** An image's names, one per line. If the last one is too long, the details move to the next line. */
  protected nameLines(names: readonly string[]): string {
    const lines = names.map((name) => this.nameCell(name, this.colour(NAME)));
    if (names.at(-1)!.length > this.first) lines.push(' '.repeat(this.first));
    return lines.join('\n');
  }

  private row(details: Details, own: (text: string) => string): string {
    const cells = this.columns.map((each) => {
      const paint = each.title === 'EXTRA' ? plain : own;
      return GAP + fit(each.text(details), each.width, each.isRight, paint);
    });
    return cells.join('');
  }

  private entryText({ names, details, children }: Entry, isSpaced: boolean): string {
    const label =
      names.length === 0
        ? this.nameCell(UNTAGGED, this.colour(style(39, 2)))
        : this.nameLines(names);
    const inner = children.map((child, at) => {
      const own = this.colour(child.isAvailable ? style(39) : style(39, 2));
      const branch = at === children.length - 1 ? '└─ ' : '├─ ';
      return `${this.nameCell(branch + child.name, own)}${this.row(child.details, own)}\n`;
    });
    const own = label + this.row(details, this.colour(style(39)));
    return `${own}${isSpaced ? '\n' : ''}${inner.join('')}\n`;
  }
}

/** The tree of Docker 28, which starts with a warning and truncates long names. */
class ExperimentalTreeView extends TreeView {
  protected override head(): string {
    const words =
      "This is an experimental feature. The output may change and shouldn't be depended on.";
    return [
      this.colour(style(93))(`WARNING: ${words}`),
      fit(`${this.legend()} `, Math.max(this.width, 25), true, plain),
      '',
      this.titles(TITLE),
    ].join('\n');
  }

  protected override nameLengths(names: readonly string[]): number[] {
    return names.map((name) => name.length);
  }

  protected override nameCell(name: string, paint: (text: string) => string): string {
    return fit(name, this.first, false, paint);
  }

  protected override nameLines(names: readonly string[]): string {
    const sorted = names.toSorted((one, other) => other.length - one.length);
    const blue = this.colour(NAME);
    const last = this.nameCell(sorted.pop()!, blue);
    return [...sorted.map((name) => blue(ellipsis(name, this.width))), last].join('\n');
  }
}

/** The shapes that both scenes use. Each is centered on its `x` and `y`. */
import { textEms } from '../../kit/measure-text.ts';

interface Point {
  readonly x: number;
  readonly y: number;
}
type Sized = Point & { readonly size: number };

const at = ({ x, y, size }: Sized) => `translate(${x} ${y}) scale(${size / 20})`;

export const Crown = (place: Sized) => (
  <path className="scene-crown" transform={at(place)} d="M-10 7-12-5-5 0 0-9 5 0 12-5 10 7Z" />
);
export const Cross = (place: Sized) => (
  <path className="scene-icon" transform={at(place)} d="M-8-8 8 8M8-8-8 8" />
);
export const Tick = (place: Sized) => (
  <path className="scene-icon" transform={at(place)} d="M-9 1-3 7 9-7" />
);
export const Spinner = (place: Sized) => (
  <path className="scene-icon" transform={at(place)} d="M0-8A8 8 0 1 1-8 0" />
);
export const Clock = (place: Sized) => (
  <path
    className="scene-icon"
    style={{ strokeWidth: 2 }}
    transform={at(place)}
    d="M0-9A9 9 0 0 0 0 9 9 9 0 0 0 0-9M0-5V0L4 2"
  />
);

interface LabelProps extends Point {
  readonly size?: number;
  readonly tone?: string | undefined;
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Keeps translators away. SVG has no `translate` attribute, so this uses Google's class. */
  readonly isName?: boolean;
  /** A text that is wider than this is set in smaller type. */
  readonly room?: number;
  readonly children: string;
}

export function Label({
  x,
  y,
  size = 32,
  tone,
  anchor = 'middle',
  isName,
  room = Infinity,
  children,
}: LabelProps) {
  return (
    <text
      className={isName ? 'notranslate' : undefined}
      x={x}
      y={y}
      fontSize={Math.min(size, room / textEms(children))}
      textAnchor={anchor}
      data-tone={tone}
    >
      {children}
    </text>
  );
}

interface BoxProps extends Point {
  readonly width: number;
  readonly height: number;
  readonly className?: string;
}

export function Box({ x, y, width, height, className = 'scene-box' }: BoxProps) {
  const corner = { x: x - width / 2, y: y - height / 2 };
  return <rect className={className} {...corner} width={width} height={height} rx={14} />;
}

/** The highlight around a box. */
export const Ring = ({ width, height, ...place }: BoxProps) => (
  <Box {...place} width={width + 22} height={height + 22} className="scene-ring" />
);

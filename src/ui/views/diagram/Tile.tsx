/** A task in a scene: its name, its version, and its state or next timer. */
import { localized, t } from '../../../i18n/index.ts';
import type { Scene, SceneTask } from '../../../model/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import type { Rect } from '../marks/ways.ts';
import { imageColor, imageLabel } from '../parts/image-look.ts';
import type { IsLit } from './highlight.ts';
import { Box, Clock, Cross, Label, Ring, Spinner, Tick } from './marks.tsx';
import { noteText } from './note-words.ts';
import { centered, TALL_TILE, timersAt } from './plan.ts';
import { SceneTimer } from './SceneTimer.tsx';

const TONES: Readonly<Record<SceneTask['state'], string>> = {
  running: 'good',
  starting: 'pending',
  pending: 'pending',
  failed: 'broken',
  lost: 'broken',
  frozen: 'quiet',
  stale: 'quiet',
  unknown: 'quiet',
};

const LABELS: Partial<Record<SceneTask['state'], string>> = localized(() => ({
  frozen: t`frozen`,
  stale: t`extra`,
  starting: t`new`,
  pending: t`pending`,
  unknown: t`unknown`,
}));

const ICONS: Partial<Record<SceneTask['state'], typeof Tick>> = {
  running: Tick,
  failed: Cross,
  lost: Cross,
  pending: Clock,
  starting: Spinner,
};

interface Props {
  readonly task: SceneTask;
  readonly scene: Scene;
  readonly tile: Rect;
  readonly isLit: IsLit;
}

const PAD = 20;
const ICON = 32;
const FEW_TASKS = 3;

/** A version is worth its words only beside another one, in an update, or among few tasks. */
function isAboutVersions({ partitions, service }: Scene): boolean {
  const notes = partitions.flat().flatMap(({ tasks }) => tasks.map(({ note }) => note));
  const images = notes.flatMap((note) => (note?.kind === 'version' ? note.image : []));
  const isSmall = (service?.desired ?? Infinity) <= FEW_TASKS;
  return isSmall || service?.note?.kind === 'update' || new Set(images).size > 1;
}

/** The name without its stack or service, if the whole one has no room. */
const nameWithin = (name: string, width: number) =>
  [name, name.replace(/^.*[-_](?=[^-_]+\.\w+$)/, '')].find((one) => textWidth(one, 32) <= width);

function wordsOf({ state, note, name = '' }: SceneTask, scene: Scene, width: number) {
  const isVersion = note?.kind === 'version';
  const image = isVersion && (isAboutVersions(scene) || !name) ? imageLabel(note.image) : '';
  const version = image && (textWidth(image, 32) + 70 < width ? image : noteText(note));
  const remark = isVersion || note?.kind === 'container' ? '' : noteText(note);
  const isRejected = state === 'failed' && note?.kind === 'no-image';
  return {
    // Cards with load have no names, and their neighbors need none.
    own:
      scene.load && state !== 'running'
        ? ''
        : (nameWithin(note?.kind === 'container' ? note.name : name, width - 2 * PAD - ICON) ?? ''),
    label: version || remark || (LABELS[state] ?? ''),
    failure: isRejected && width > 330 ? t`rejected: no image` : state === 'failed' ? remark : '',
    color: isVersion && version && state === 'running' ? imageColor(note.image) : undefined,
  };
}

export function Tile({ task, scene, tile, isLit }: Props) {
  const { state } = task;
  const box = centered(tile);
  const [timer] = timersAt(scene, task.id);
  const { own, label, color, failure } = wordsOf(task, scene, tile.width);
  const hasTwoLines = tile.height >= TALL_TILE && own !== '' && (label !== '' || !!timer);
  // The timer takes the line of the state, and why a task failed matters more than its name.
  const hidesFailure = timer !== undefined && failure !== '';
  const y = box.y + (hasTwoLines ? 26 : 0);
  const tone = timer && state !== 'running' ? 'pending' : TONES[state];
  const text = label || (state === 'lost' ? '' : own);
  return (
    <g
      data-object={`task:${state}`}
      data-tone={tone}
      data-dashed={tone === 'pending' || state === 'lost'}
    >
      {isLit('task', state) && <Ring {...box} width={box.width - 8} height={box.height - 8} />}
      <Box {...box} />
      {hasTwoLines && hidesFailure && (
        <g data-tone="broken">
          <StateLine
            tile={tile}
            y={box.y - 26}
            text={failure}
            color={undefined}
            Icon={Cross}
            isName={false}
            isCentered={false}
          />
        </g>
      )}
      {hasTwoLines && !hidesFailure && (
        <Label
          x={tile.x + PAD}
          y={box.y - 26}
          size={tile.width > 330 ? 38 : 34}
          anchor="start"
          tone="plain"
          isName
        >
          {own}
        </Label>
      )}
      {timer ? (
        <SceneTimer timer={timer} now={scene.now!} x={tile.x + 12} y={y} width={tile.width - 18} />
      ) : (
        <StateLine
          tile={tile}
          y={y}
          text={text}
          color={color}
          Icon={ICONS[state]}
          isName={text === own}
          isCentered={!hasTwoLines}
        />
      )}
    </g>
  );
}

interface LineProps extends Record<'isName' | 'isCentered', boolean> {
  readonly tile: Rect;
  readonly y: number;
  readonly text: string;
  readonly color: string | undefined;
  readonly Icon: typeof Tick | undefined;
}

function StateLine({ tile, y, text, color, Icon, isName, isCentered }: LineProps) {
  const { width } = tile;
  const isLarge = isCentered && width > 330 && text.length < 13 && textWidth(text, 42) < width;
  const size = isLarge ? 42 : 32;
  // A wide tile shrinks a long label instead of leaving it out.
  const room = width > 330 ? width - 2 * PAD : Infinity;
  const length = Math.min(room, textWidth(text, size));
  const hasText = text !== '' && length < width;
  const hasIcon = Icon !== undefined && (!hasText || length + size + 38 < width);
  const lead = hasIcon ? size + (hasText ? 14 : 0) : 0;
  const left = tile.x + (isCentered ? (width - lead - (hasText ? length : 0)) / 2 : PAD);
  return (
    <>
      {hasIcon && <Icon x={left + size / 2} y={y} size={size} />}
      {hasText && (
        <g style={{ color }} data-tone={isName ? 'plain' : undefined}>
          <Label x={left + lead} y={y} size={size} anchor="start" isName room={room}>
            {text}
          </Label>
        </g>
      )}
    </>
  );
}

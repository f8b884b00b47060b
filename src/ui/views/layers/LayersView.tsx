/** The Layers view: containers above the layers of their image, each layer beside its Dockerfile line. */
import { useMemo, type CSSProperties, type KeyboardEvent } from 'react';
import { rich } from '../../kit/language.ts';
import { t } from '../../../i18n/index.ts';
import { useSize } from '../../kit/use-size.ts';
import { useNode } from '../../state/cluster-store.ts';
import { useNeededHeight } from '../../state/room-store.ts';
import { useScreen } from '../../state/screen-store.ts';
import { UnknownEngine } from '../parts/UnknownEngine.tsx';
import { useSelectedContainer } from '../focus/selected.ts';
import { useSubject } from '../focus/use-subject.ts';
import { openMenuOn } from '../menu/menu-store.ts';
import { Caption } from './Caption.tsx';
import { cardsOf, Containers } from './Containers.tsx';
import { SceneList } from './FileList.tsx';
import { FilePane } from './FilePane.tsx';
import { FileTools } from './FileTools.tsx';
import { focusOn } from './focus.ts';
import { ImageBar, ImageTitle, NodeSelect } from './ImageBar.tsx';
import { LayerStack } from './LayerStack.tsx';
import { lookAtContainer, lookAtRow, openPane, useLayers } from './layers-store.ts';
import { isNarrow, neededHeight, place, scaleOf, textWidthIn } from './layout.ts';
import { rowsIn } from './rows.ts';
import { RunOffer } from './RunOffer.tsx';
import { useScene, type Scene } from './use-scene.ts';
import { Wires } from './Wires.tsx';
import './layers.css';

const COLUMN_WIDTH = 240;

export function LayersView() {
  useSelectedContainer(lookAtContainer);
  const subject = useSubject(useLayers((s) => s.node));
  const { node } = subject;
  const facts = useNode(node);
  const [ref, size] = useSize();
  const scene = useScene(subject, Math.max(2, Math.floor((size?.width ?? 0) / COLUMN_WIDTH)));
  const isEmpty = scene.id === undefined && !scene.build && !scene.transfer;
  useNeededHeight(size && !isEmpty ? neededHeight(scene.stack, size.width - 32) : 0);
  return (
    <div ref={ref} className="lens-framed" onContextMenu={(event) => openMenuOn(node, event)}>
      {facts?.unknown || isEmpty ? (
        <>
          {facts?.unknown ? <UnknownEngine node={facts} /> : <NoImages node={node} />}
          <header className="lens-bar layers-bar">
            <NodeSelect node={node} />
          </header>
        </>
      ) : (
        <LayersPicture scene={scene} />
      )}
    </div>
  );
}

/** Escape closes what is open, and returns the focus to where it was opened. */
function closeOnEscape(event: KeyboardEvent<HTMLElement>): void {
  const { pane, file, list, row } = useLayers.getState();
  if (event.key !== 'Escape' || !(pane ?? file ?? list ?? row)) return;
  event.stopPropagation();
  focusOn(pane ? 'paneOpener' : list ? 'listOpener' : 'file');
  if (pane) openPane(undefined);
  else lookAtRow(undefined);
}

interface PictureProps {
  readonly scene: Scene;
  /** Leaves out the tools, and lets nothing be clicked. */
  readonly isPlain?: boolean;
}

export function LayersPicture({ scene, isPlain = false }: PictureProps) {
  const { stack, image, error } = scene;
  const [ref, { width, height } = { width: 0, height: 0 }] = useSize();
  const { isUnfolded, pane, list } = useLayers();
  const namesRow = useScreen((s) => s.highlight.some((name) => /^(layer|step):/.test(name)));
  const room = isUnfolded || namesRow ? Infinity : height;
  const placed = useMemo(() => place(stack, width, room), [stack, width, room]);
  const rows = rowsIn(placed);
  const hasVerdicts = rows.some(({ verdict }) => verdict);
  const toolsWidth = isNarrow(width) || isPlain ? undefined : textWidthIn(width) - 8;
  const cards = cardsOf(scene, width - (toolsWidth ?? 0));
  // Rows take the spare height, unless an open list needs it.
  const stretch = list ? 1 : Math.max(1, height / (placed.height || 1));
  const scale = Math.min(scaleOf(placed, hasVerdicts), cards.scale);
  return (
    <div
      className="layers"
      data-narrow={isNarrow(width)}
      data-opened-in={image?.openedInMs}
      style={{ '--stretch': stretch } as CSSProperties}
      onKeyDown={closeOnEscape}
    >
      <div className="layers-top" inert={isPlain}>
        {!isPlain && <FileTools scene={scene} width={toolsWidth} />}
        {width > 0 && <Containers scene={scene} cards={cards} scale={scale} />}
      </div>
      {isPlain ? (
        <div className="lens-bar layers-bar" inert>
          <ImageTitle scene={scene} image={image} width={width} />
        </div>
      ) : (
        <ImageBar scene={scene} width={width} isFolded={rows.length < rowsIn(stack).length} />
      )}
      <div ref={ref} className="layers-rows" inert={isPlain} data-scrolls>
        <SceneList scene={scene} scale={scale} width={width} />
        {rows.length === 0 && !image && (
          <p role="status">
            {error === undefined
              ? t`Loading the layers… A large image can take a few seconds.`
              : t`Can't read this image: ${error}`}
          </p>
        )}
        {width > 0 && (
          <LayerStack stack={placed} scene={scene} scale={scale} hasVerdicts={hasVerdicts} isTop />
        )}
      </div>
      <Caption scene={scene} rows={rows} />
      <Wires scene={scene} />
      {pane && scene.path !== undefined && <FilePane key={pane} scene={scene} path={scene.path} />}
    </div>
  );
}

function NoImages({ node }: { readonly node: string }) {
  const command = <RunOffer node={node} text="docker pull nginx:1.13" />;
  return (
    <div className="lens-empty">
      <p>
        {t`${node} has no image yet. An image is a stack of layers, and each layer holds the files that one instruction added, changed or deleted.`}{' '}
        <br />
        {rich`${command} pulls one. You can also drop a ${<code>docker save</code>} archive onto the page.`}
      </p>
    </div>
  );
}

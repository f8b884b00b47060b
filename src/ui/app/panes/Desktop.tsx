/** The layout of a window with a mouse, or a wide one: the guide, and the picture above the terminals. */
import { Group, Panel } from 'react-resizable-panels';
import { t } from '../../../i18n/index.ts';
import { Canvas } from '../../workspace/Canvas.tsx';
import { Timeline } from '../../workspace/timeline/Timeline.tsx';
import { First } from '../../workspace/First.tsx';
import { Boundary } from '../../errors/Boundary.tsx';
import { Guide, useHasGuide } from './Guide.tsx';
import { AdviserPlace } from '../../guide/adviser/AdviserPlace.tsx';
import { Why } from '../../guide/why/Why.tsx';
import { LazyInspector } from '../../views/inspector/LazyInspector.tsx';
import { PAGE_ACTIONS } from '../../state/page-actions.ts';
import { usePage } from '../../state/page-store.ts';
import { EditorColumn, useIsEditing } from '../../terminal/editor/EditorPlace.tsx';
import { TerminalPanel } from '../../terminal/TerminalPanel.tsx';
import { PaneSeparator } from '../../kit/PaneSeparator.tsx';
import { useSize } from '../../kit/use-size.ts';
import { useFrame, useSplit } from './use-split.ts';

const TOP_BAR_PX = 44;
const SEPARATOR_PX = 1;

export function Desktop() {
  const hasGuide = useHasGuide();
  const guideOpen = usePage((s) => s.guideOpen) && hasGuide;
  const [center, size = { width: innerWidth, height: innerHeight - TOP_BAR_PX }] = useSize();
  const frame = useFrame(Math.max(1, size.height - SEPARATOR_PX));
  const isEditorAbove = useIsEditing();
  const { group, least } = useSplit(frame, isEditorAbove);
  return (
    <main className="app-middle">
      {/* Otherwise the guide has the main heading. */}
      {!guideOpen && (
        <h1 className="visually-hidden" translate="no">
          Drydock
        </h1>
      )}
      <Why />
      <Boundary name={t`The guide`}>{guideOpen && <Guide />}</Boundary>
      <div className="app-center" ref={center}>
        <Group orientation="vertical" {...group}>
          <Panel id="picture" className="app-canvas" style={{ overflow: 'clip' }}>
            <div className="app-work">
              {isEditorAbove && <EditorColumn />}
              <Canvas beside={<LazyInspector />} isOnePane={isEditorAbove} />
            </div>
            <Timeline first={<First />} isFixed={false} />
          </Panel>
          <PaneSeparator
            onDoubleClick={PAGE_ACTIONS.enlargeTerminal.run}
            label={t`Height of the terminals`}
            className="app-separator"
          />
          <Panel
            id="terminals"
            minSize={least}
            className="app-terminals"
            style={{ overflow: 'visible' }}
          >
            <Boundary name={t`The terminals`}>
              <TerminalPanel canEnlarge isEditorAbove>
                {!guideOpen && <AdviserPlace isFloating />}
              </TerminalPanel>
            </Boundary>
          </Panel>
        </Group>
      </div>
    </main>
  );
}

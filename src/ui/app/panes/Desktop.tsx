/** The layout on a wide screen: the guide at the left, and the picture above the terminals. */
import { useEffect, useRef, useState, type RefObject } from 'react';
import { Group, Panel, type GroupImperativeHandle } from 'react-resizable-panels';
import { t } from '../../../i18n';
import { Canvas } from '../../workspace/Canvas';
import { First } from '../../workspace/First';
import { Boundary } from '../../errors/Boundary';
import { allowsHelp, useHelp } from '../../lesson/allowed-help';
import { Guide, useHasGuide } from './Guide';
import { AdviserPlace } from '../../guide/adviser/AdviserPlace';
import { useLab } from '../../lesson/lab-store';
import { Why } from '../../guide/why/Why';
import { LazyInspector } from '../../views/inspector/LazyInspector';
import { enlargeTerminal, usePage } from '../../state/page-store';
import { useHasStory, useScreen } from '../../state/screen-store';
import { isDockerfile, isYaml, useEditor } from '../../terminal/editor/editor-store';
import { TerminalPanel } from '../../terminal/TerminalPanel';
import { PaneSeparator } from '../../kit/PaneSeparator';
import { MIN_SHARE, terminalShare } from './split';

function defaultLayout(hasStory: boolean) {
  const terminals = terminalShare(
    innerHeight,
    useScreen.getState().split,
    allowsHelp('views'),
    hasStory,
  );
  return { picture: 100 - terminals, terminals };
}

/** Gives the editor half of the height for a Dockerfile or YAML file, whose marks need more than four lines. */
function useRoomForPreview(group: RefObject<GroupImperativeHandle | null>): void {
  const isEditing = useEditor(
    ({ shown, files }) => shown && files.some(({ path }) => isDockerfile(path) || isYaml(path)),
  );
  useEffect(() => {
    const [panes, before] = [group.current!, group.current!.getLayout()];
    if (!isEditing || !(before['terminals']! < 50)) return undefined;
    panes.setLayout({ picture: 50, terminals: 50 });
    return () => {
      if (!useEditor.getState().shown && panes.getLayout()['terminals'] === 50)
        panes.setLayout(before);
    };
  }, [group, isEditing]);
}

export function Desktop() {
  const group = useRef<GroupImperativeHandle>(null);
  const hasGuide = useHasGuide();
  const guideOpen = usePage((s) => s.guideOpen) && hasGuide;
  const isLarge = usePage((s) => s.isTerminalLarge);
  const isHidden = !useHelp('views');
  const hasStory = useHasStory();
  const [initial] = useState(() => defaultLayout(hasStory));
  const split = useScreen((s) => s.split);
  useEffect(() => {
    if (!isLarge) return undefined;
    const [panes, before] = [group.current!, group.current!.getLayout()];
    panes.setLayout({ picture: 0, terminals: 100 });
    // The next step has its own picture to show.
    const stop = useLab.subscribe(
      (now, then) => now.progress.step !== then.progress.step && enlargeTerminal(false),
    );
    return () => {
      stop();
      if (!usePage.getState().isTerminalLarge) panes.setLayout(before);
    };
  }, [isLarge]);
  // The split follows the lab's step and the window's height, until the user moves the divider.
  useEffect(() => {
    let layout = defaultLayout(hasStory);
    group.current?.setLayout(layout);
    const follow = () => {
      const current = group.current?.getLayout()['terminals'] ?? 0;
      if (Math.abs(current - layout.terminals) > 0.1) return;
      layout = defaultLayout(hasStory);
      group.current?.setLayout(layout);
    };
    addEventListener('resize', follow);
    return () => removeEventListener('resize', follow);
  }, [split, isHidden, hasStory]);
  useRoomForPreview(group);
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
      <div className="app-center">
        <Group orientation="vertical" groupRef={group} defaultLayout={initial}>
          <Panel id="picture" minSize={`${MIN_SHARE}%`} className="app-canvas">
            <Canvas first={<First />} />
            <LazyInspector />
          </Panel>
          <PaneSeparator
            group={group}
            winner="terminals"
            label={t`Height of the terminals`}
            className="app-separator"
          />
          <Panel id="terminals" minSize={`${MIN_SHARE}%`} className="app-terminals">
            <Boundary name={t`The terminals`}>
              <TerminalPanel canEnlarge />
            </Boundary>
            {!guideOpen && <AdviserPlace />}
          </Panel>
        </Group>
      </div>
    </main>
  );
}

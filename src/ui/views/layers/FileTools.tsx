/** The path of the selected file, and the actions that a container can take on it. */
import { useId, useState, type MouseEvent } from 'react';
import { formatNumber, inContext, localized, t } from '../../../i18n/index.ts';
import { moveFocus } from '../../kit/controls/arrow-keys.ts';
import { runCommand } from '../../lab-state/run-command.ts';
import { setView, showCard, usePage } from '../../state/page-store.ts';
import {
  commandOf,
  MAX_EDITED,
  missingTool,
  startCommand,
  type FileAction,
  type FileFacts,
} from './file-commands.ts';
import { findNode } from './file-tree.ts';
import { lookAtFile, openPane, useLayers } from './layers-store.ts';
import { resolvePath, type Image } from './overlay.ts';
import { textOf } from './texts.ts';
import { typeOf } from './upper.ts';
import type { Scene } from './use-scene.ts';

/** Types a command into the terminal. The picture stays in view and keeps the focus. */
export async function runHere(node: string, text: string): Promise<void> {
  const focused = document.activeElement;
  const { card } = usePage.getState();
  setView('layers');
  await runCommand({ node, text });
  showCard(card);
  if (focused instanceof HTMLElement) focused.focus();
}

/** A click handler that ignores the second click of a double click, which would run its command again. */
export const once =
  (run: () => unknown) =>
  ({ detail }: MouseEvent): void =>
    void (detail > 1 || run());

export const factsOf = ({ path, live }: Scene): FileFacts => ({
  path: path!,
  mode: live?.stat?.mode ?? 0,
  isDirectory: live?.stat !== undefined && typeOf(live.stat) === 'dir',
  text: live?.stat ? textOf(live.data) : '',
});

const LABELS: readonly (readonly [FileAction, string])[] = localized(() => [
  ['read', inContext('a file')`Read`],
  ['append', inContext('a file')`Append`],
  ['edit', t`Edit`],
  ['chmod', 'chmod'],
  ['delete', t`Delete`],
]);

/** The reason why an action is impossible. */
function obstacleOf(scene: Scene, action: FileAction, file: FileFacts): string | undefined {
  const { name, image } = scene.container!;
  const tool = missingTool(image, scene.container!, action, file);
  if (tool === 'sh') return t`${name} has no shell to run this command.`;
  if (tool) return t`${name} has no ${tool} command.`;
  const limit = formatNumber(MAX_EDITED);
  const isEditable = file.text !== undefined && file.text.length <= MAX_EDITED;
  return action === 'edit' && !isEditable
    ? t`Only text of up to ${limit} characters can be edited.`
    : undefined;
}

export function FileTools({
  scene,
  width,
}: {
  readonly scene: Scene;
  readonly width: number | undefined;
}) {
  const { image, path, container } = scene;
  return (
    <div className="layers-tools" style={{ width }}>
      <div>
        {image && <PathField image={image} path={path} />}
        {path !== undefined && (
          <button type="button" className="layers-link" onClick={() => openPane('contents')}>
            {t`Open file`}
          </button>
        )}
      </div>
      {path === undefined ? (
        image && <p>{t`Click a file to read, change or delete it.`}</p>
      ) : (
        <Actions key={`${container?.id} ${path}`} scene={scene} path={path} />
      )}
    </div>
  );
}

function Actions({ scene, path }: { readonly scene: Scene; readonly path: string }) {
  const { node, container, image, live } = scene;
  const [obstacle, setObstacle] = useState<string>();
  if (container?.state !== 'running') {
    const start = once(() => runHere(node, startCommand(scene.nameOf(image!.id), container)));
    return (
      <p className="layers-actions">
        {t`Changes need a running container.`}
        <button type="button" onClick={start}>{t`Start`}</button>
      </p>
    );
  }
  const file = factsOf(scene);
  const act = (action: FileAction) => {
    const reason = obstacleOf(scene, action, file);
    setObstacle(reason);
    if (reason) return;
    if (!useLayers.getState().file) lookAtFile({ path });
    if (action === 'edit') openPane('edit');
    else void runHere(node, commandOf(action, container.fullName, file));
  };
  return (
    <div className="layers-actions" onKeyDown={moveFocus} onBlur={() => setObstacle(undefined)}>
      {LABELS.map(([action, label]) => (
        <button
          key={action}
          type="button"
          translate={action === 'chmod' ? 'no' : undefined}
          aria-disabled={!live}
          data-possible={!obstacleOf(scene, action, file)}
          onClick={once(() => live && act(action))}
        >
          {label}
        </button>
      ))}
      {obstacle && <p role="alert">{obstacle}</p>}
    </div>
  );
}

const SUGGESTIONS = 30;

interface FieldProps {
  readonly image: Image;
  readonly path: string | undefined;
}

function PathField({ image, path }: FieldProps) {
  const [text, setText] = useState(path ?? '');
  const [shown, setShown] = useState(path);
  if (path !== shown) {
    setShown(path);
    setText(path ?? '');
  }
  const list = useId();
  const directory = text.slice(0, text.lastIndexOf('/') + 1) || '/';
  const suggestions = [...(findNode(image.root, resolvePath(image, directory))?.children ?? [])]
    .map(([name, { children }]) => directory + name + (children.size > 0 ? '/' : ''))
    .filter((each) => each.startsWith(text))
    .slice(0, SUGGESTIONS);
  return (
    <>
      <input
        aria-label={t`File to read`}
        placeholder={t`/path/to/file`}
        spellCheck={false}
        autoCapitalize="none"
        list={list}
        value={text}
        onChange={(event) => setText(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter')
            lookAtFile(text.trim() === '' ? undefined : { path: resolvePath(image, text.trim()) });
        }}
      />
      <datalist id={list}>
        {suggestions.map((each) => (
          <option key={each} value={each} />
        ))}
      </datalist>
    </>
  );
}

/** The line between containers and layers, with the choice of node, image and comparison. */
import { t } from '../../../i18n/index.ts';
import { sizeText } from '../../../model/host/index.ts';
import { fitText } from '../../kit/measure-text.ts';
import { useModel } from '../../state/cluster-store.ts';
import { openFile } from '../../terminal/editor/editor-store.ts';
import { moveSelection } from '../focus/selected.ts';
import { compareWith, lookAt, lookAtNode, RELATED, unfold, useLayers } from './layers-store.ts';
import { bytesOf, layerRows } from './rows.ts';
import type { ImageModel } from './image-model.ts';
import type { Scene } from './use-scene.ts';
import { useIsCalm, useScreen } from '../../state/screen-store.ts';

function pickNode(node: string): void {
  lookAtNode(node);
  moveSelection(node);
}

function pickImage(node: string, id: string): void {
  lookAt({ kind: 'image', id });
  moveSelection(node);
}

export function NodeSelect({ node }: { readonly node: string }) {
  const nodes = useModel((model) => model.detailed);
  if (nodes.length < 2) return null;
  return (
    <select aria-label={t`Node`} value={node} onChange={(event) => pickNode(event.target.value)}>
      {nodes.map(({ name }) => (
        <option key={name} value={name} translate="no">
          {name}
        </option>
      ))}
    </select>
  );
}

interface Props {
  readonly scene: Scene;
  readonly width: number;
}

export function ImageBar({ scene, width, isFolded }: Props & { readonly isFolded: boolean }) {
  // On a calm screen, the tools of a selected file are enough.
  const isAboutFile = useIsCalm() && scene.path !== undefined;
  const { node, imageIds, outdated, id = '', nameOf, dockerfile, stack, related } = scene;
  const { other = '', isUnfolded } = useLayers();
  const ids = [...new Set([...imageIds, id])];
  const option = (each: string) => (
    <option key={each} value={each} translate="no">
      {outdated.some(({ ImageID }) => ImageID === each)
        ? t`${nameOf(each)} (old, in use)`
        : nameOf(each || undefined)}
    </option>
  );
  return (
    <div className="lens-bar layers-bar">
      <NodeSelect node={node} />
      {ids.length > 1 && (
        <>
          <select
            aria-label={t`Image`}
            value={id}
            onChange={(event) => pickImage(node, event.target.value)}
          >
            {ids.map(option)}
          </select>
          <select
            aria-label={t`Compare with`}
            value={other}
            onChange={(event) => compareWith(event.target.value || undefined)}
          >
            <option value="">{other ? t`No comparison` : t`Compare with…`}</option>
            {related.length > 0 && <option value={RELATED}>{t`Related images`}</option>}
            {ids.filter((each) => each !== id).map(option)}
          </select>
        </>
      )}
      <span />
      {dockerfile !== undefined && !isAboutFile && (
        <button type="button" className="layers-link" onClick={() => openFile(node, dockerfile)}>
          {t`Edit Dockerfile`}
        </button>
      )}
      {(isFolded || isUnfolded) && (
        <button type="button" className="layers-link" onClick={() => unfold(!isUnfolded)}>
          {isUnfolded ? t`Group layers` : t`Show all layers`}
        </button>
      )}
      {stack.above.length === 0 && (
        <ImageTitle scene={scene} image={stack.image} width={Math.min(width, 380)} />
      )}
    </div>
  );
}

export function ImageTitle({
  scene,
  image,
  width,
}: Props & { readonly image: ImageModel | undefined }) {
  const highlight = useScreen((s) => s.highlight);
  const id = image?.id ?? scene.id;
  const tags = scene.images.find(({ Id }) => Id === id)?.RepoTags;
  const name = tags?.find((tag) => highlight.includes(`image:${tag}`)) ?? scene.nameOf(id);
  const size = image && sizeText(bytesOf(layerRows(image)));
  const isRoomy = width > 300;
  if (name === '') return null;
  return (
    <button
      type="button"
      className="layers-title"
      data-object={`image:${name}`}
      title={name}
      onClick={() => id !== undefined && lookAt({ kind: 'image', id })}
    >
      <b translate="no">{fitText(name, width - (isRoomy ? 170 : 70))}</b>{' '}
      {size && (isRoomy ? t`${size}, read-only` : size)}
    </button>
  );
}

/** What an image takes, what of it is stored for it alone, and what it carries that nobody sees. */
import { useEffect, useState } from 'react';
import { plural } from '../../state/words';
import type { ImageModel } from './image-model';
import { lookAtPath } from './layers-store';
import { imagesWith, type SharedImage } from './sharing';
import { sizeText } from './sizes';
import { scoreOf, wasteOf, type Waste } from './waste';

interface Props {
  readonly model: ImageModel;
  readonly shared: readonly SharedImage[];
}

export function StackSum({ model, shared }: Props) {
  const { layers } = model;
  const waste = useWaste(model);
  const all = layers.reduce((sum, layer) => sum + layer.size, 0);
  const own = layers
    .filter((layer) => imagesWith(shared, layer.chain.slice(1)).length < 2)
    .reduce((sum, layer) => sum + layer.size, 0);
  return (
    <div className="stack-sum">
      <p>
        <b>{sizeText(all)}</b> in {plural(layers.length, 'layer')}
        {own < all && (
          <>
            , of which <b>{sizeText(own)}</b> are stored for this image alone
          </>
        )}
        . {waste && <WasteWords waste={waste} all={all} />}
      </p>
      {waste?.files.slice(0, 3).map(({ node, bytes, times, deleted }) => (
        <button
          key={node.path}
          type="button"
          className="stack-waste"
          onClick={() => lookAtPath(node.path)}
        >
          <code>{node.path}</code> {sizeText(bytes)},{' '}
          {deleted ? 'deleted above' : `carried ${times} times`}
        </button>
      ))}
    </div>
  );
}

function WasteWords({ waste, all }: { readonly waste: Waste; readonly all: number }) {
  const score = scoreOf(waste, all);
  return (
    <>
      {waste.wasted > 0
        ? `${sizeText(waste.wasted)} lie hidden under other layers: `
        : 'No layer hides what another carries: '}
      score <b data-good={score >= 90}>{score}</b> of 100.
    </>
  );
}

/** Counted once the files are on the screen: in a large image it takes its time. */
function useWaste({ root, layers }: ImageModel): Waste | undefined {
  const [waste, setWaste] = useState<Waste>();
  useEffect(() => {
    const timer = setTimeout(() => setWaste(wasteOf(root, layers.length)), 50);
    return () => clearTimeout(timer);
  }, [root, layers]);
  return waste;
}

/** Each pause of the built-in demos, as the simulator played it. host/inline/demos.test.ts keeps them current. */
import type { Beat, Demo } from '../../../host/index.ts';
import type { Scene } from '../../../model/index.ts';
import { highlightOf, sceneFor } from '../../views/diagram/highlight.ts';

interface Recorded {
  readonly text: string;
  /** The virtual time since the previous pause. */
  readonly seconds: number;
  readonly leader: string;
  readonly scene: Scene;
}

export type Still = Recorded & Pick<Beat, 'view' | 'highlight' | 'notes'>;

const FILES = import.meta.glob<Recorded[]>('./stills/*.json', { eager: true, import: 'default' });

export function stillsOf({ name, beats }: Demo): Still[] {
  return FILES[`./stills/${name}.json`]!.map((recorded, i) => ({
    ...beats[i]!,
    ...recorded,
    scene: sceneFor(recorded, recorded.scene),
    highlight: highlightOf(beats[i]!, recorded.leader),
  }));
}

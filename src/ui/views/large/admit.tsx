/** The check that runs before a large cluster starts. */
import { t } from '../../../i18n/index.ts';
import { startFreePlay } from '../../state/page-store.ts';
import { enlargePicture, useScreen } from '../../state/screen-store.ts';
import { refusalOf } from './capacity.ts';
import { Sizes } from './Sizes.tsx';
import { renderPage } from '../../kit/render.tsx';

/** Returns whether the cluster may start. If not, renders the reason into `place`. */
export function admit(place: HTMLElement, nodes: number): boolean {
  const refusal = refusalOf(nodes);
  if (refusal !== undefined) {
    renderPage(place, () => (
      <main className="large-dialog">
        <h1>{t`This cluster is too large`}</h1>
        <p role="alert">{refusal}</p>
        <Sizes search={location.search} />
        <a href="?nodes=3">{t`Start with three nodes`}</a>
      </main>
    ));
  } else if (useScreen.getState().offersAll) {
    // Without a lab, the map gets the guide's space.
    startFreePlay();
    enlargePicture();
  }
  return refusal === undefined;
}

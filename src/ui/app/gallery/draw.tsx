/** Renders the gallery of failure demos. It shows recorded pictures, so it starts no cluster. */
import { demoText } from '../../../labs/index.ts';
import { demoNamed } from '../../../host/index.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { usePage } from '../../state/page-store.ts';
import { Explainer, showWhatIf } from '../../demos/gallery/Explainer.tsx';
import { Gallery } from '../../demos/gallery/Gallery.tsx';
import { PageTitle, renderPage } from '../../kit/render.tsx';
import { t } from '../../../i18n/index.ts';
import { Header } from '../welcome/Header.tsx';
import '../../demos/gallery/gallery.css';

export function draw(place: HTMLElement): void {
  const options = new URLSearchParams(location.search);
  const name = options.get('demos') ?? '';
  const demo = demoNamed(name);
  document.documentElement.dataset['theme'] = usePage.getState().theme;
  renderPage(place, () => (
    <Boundary name={t`The gallery`}>
      <PageTitle text={demo ? demoText(demo.title) : t`Failure demos`} />
      <div className={demo ? 'gallery explainer' : 'gallery'}>
        <Header current="demos" />
        {demo ? <Explainer demo={demo} /> : <Gallery unknown={name} />}
      </div>
    </Boundary>
  ));
  if (demo && options.has('whatif')) showWhatIf(options.get('whatif') || demo.whatIf, demo);
}

/** The question for a browser that returns by the class link: is this one of the students who used it before? */
import { dateLocale, t } from '../../../i18n/index.ts';
import type { EarlierCluster } from '../../../host/index.ts';
import { PageTitle, renderPage } from '../../kit/render.tsx';
import './returning.css';

export function draw(place: HTMLElement): void {
  const clusters = JSON.parse(document.documentElement.dataset['earlier']!) as EarlierCluster[];
  renderPage(place, () => <Returning clusters={clusters} />);
}

function linkFor(answer: string): string {
  const query = new URLSearchParams(location.search);
  query.set('as', answer);
  return `?${query}${location.hash}`;
}

/** The weekday tells one class from another. */
const lastUse = (ms: number) =>
  new Date(ms).toLocaleString(dateLocale(), {
    weekday: 'long',
    month: 'long',
    day: 'numeric',
    hour: 'numeric',
    minute: '2-digit',
  });

function Returning({ clusters }: { readonly clusters: readonly EarlierCluster[] }) {
  const title = t`Are you the same student as before?`;
  return (
    <main className="returning">
      <PageTitle text={title} />
      <h1>{title}</h1>
      <p>{t`Someone has used this browser for a class. Resume a cluster only if it’s yours.`}</p>
      {clusters.map(({ id, number, usedAt }) => (
        <a key={id} href={linkFor(id)}>
          <strong>{t`Yes, resume cluster ${number}`}</strong>
          <small>{t`Last used: ${lastUse(usedAt)}`}</small>
        </a>
      ))}
      <a href={linkFor('new')}>
        <strong>{t`No, I’m a different student`}</strong>
        <small>{t`Start a new cluster. Nothing is deleted.`}</small>
      </a>
    </main>
  );
}

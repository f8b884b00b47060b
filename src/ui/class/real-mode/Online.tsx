/**
 * The class's image cache, Docker Hub's remaining pulls, and the names that the server refused, with
 * `--online`.
 */
import { formatNumber, t, translated } from '../../../i18n/index.ts';
import type { ClassOnline, HubPulls, Preload } from '../../../host/index.ts';
import { GB } from './lists.ts';

const inGigabytes = (bytes: number) => formatNumber(bytes / GB, 1);

function pullsLeft({ left, limit, hours }: HubPulls): string {
  const period = formatNumber(hours);
  return t`Pulls left at Docker Hub: ${left} of ${limit} per ${period} h. Cached images need none.`;
}

/** The images of `--pull`. */
function Preloads({ preloads }: { readonly preloads: readonly Preload[] }) {
  const named = (...states: Preload['state'][]) =>
    preloads.flatMap(({ image, state }) => (states.includes(state) ? [image] : [])).join(', ');
  const cached = named('cached', 'kept');
  const pulling = named('pulling');
  return (
    <>
      {cached + pulling !== '' && (
        <p>
          {cached && t`Cached at startup: ${cached}.`} {pulling && t`Still pulling: ${pulling}.`}
        </p>
      )}
      {preloads.map(({ image, state, why }) => {
        if (why === '') return null;
        const cause = translated(why);
        return (
          <p key={image} role="note" className="classroom-overload">
            {state === 'kept'
              ? t`Could not update ${image}: ${cause}`
              : t`Could not pull ${image}: ${cause}`}
          </p>
        );
      })}
    </>
  );
}

export function Online({ online }: { readonly online: ClassOnline }) {
  const { level, problem, pulls, refused } = online;
  const used = inGigabytes(online.cacheBytes);
  const limit = inGigabytes(online.cacheLimitBytes);
  return (
    <div className="classroom-online">
      <p>
        {level === 'web'
          ? t`Online (experimental): images for everyone, and the web for you and personal links.`
          : t`Online (experimental): images from Docker Hub.`}{' '}
        {t`The image cache holds ${used} of ${limit} GB.`} {pulls && pullsLeft(pulls)}
      </p>
      <Preloads preloads={online.preloads} />
      {problem !== '' && (
        <p role="note" className="classroom-overload">
          {t`The latest request to Docker Hub failed: ${problem}`}
        </p>
      )}
      {refused.length > 0 && (
        <details>
          <summary>{t`Refused names (${refused.length})`}</summary>
          <dl>
            {refused.map(({ name, why, count }) => (
              <div key={name}>
                <dt>{count > 1 ? `${name} ×${count}` : name}</dt>
                <dd>{translated(why)}</dd>
              </div>
            ))}
          </dl>
        </details>
      )}
    </div>
  );
}

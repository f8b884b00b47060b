/** The size and kind of the cluster and, with a backend, the switch between simulated and real engines. */
import { form, formatNumber, language, localized, plural, t } from '../../../i18n/index.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useModel } from '../../state/cluster-store.ts';
import { changeMode, hasBackend, type Mode } from '../../state/mode.ts';

const MODES: readonly (readonly [Mode, string, string])[] = localized(() => [
  [
    'simulated',
    t`Simulated`,
    t`Nodes run in this page. You can pause, rewind and see inside them.`,
  ],
  ['real', t`Real`, t`Each node runs its own dockerd on the computer that serves this page.`],
]);

export function ModeSwitch() {
  const count = useModel((model) => model.nodes.length);
  const nodes =
    count === 0
      ? ''
      : plural(count, form`${formatNumber(count)} node`, form`${formatNumber(count)} nodes`);
  const mode = currentMode();
  if (!hasBackend()) {
    if (nodes === '') return null;
    return (
      <span className="bar-scene" title={t`To use real engines, run npm run real on a Linux host`}>
        {plural(
          count,
          form`${formatNumber(count)} node, simulated`,
          form`${formatNumber(count)} nodes, simulated`,
        )}
      </span>
    );
  }
  // untranslated: only English can append this word to the label
  const engines = <span className="bar-mode-more"> engines</span>;
  return (
    <>
      <span className="bar-scene">
        {nodes}
        {!host().can.change && (
          <span title={t`Commands that could change the cluster are refused`}>
            {' '}
            · {t`read-only`}
          </span>
        )}
      </span>
      <div className="bar-mode" role="group" aria-label={t`Mode`} data-mode={mode}>
        {MODES.map(([name, text, title]) => (
          <button
            key={name}
            type="button"
            aria-pressed={name === mode}
            title={title}
            onClick={() => name !== mode && changeMode(name)}
          >
            {text}
            {name === 'real' && language() === 'en' && engines}
          </button>
        ))}
      </div>
    </>
  );
}

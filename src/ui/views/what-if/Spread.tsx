/** How much chance matters: the result of each side with many seeds, one dot per seed. */
import { useEffect, useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { damageOf, playBoth, type WhatIf } from '../../../labs/texts.ts';
import type { Source } from './sources.ts';

export const SEEDS = 12;

interface Props {
  readonly source: Source;
  readonly whatIf: WhatIf;
  readonly value: number;
  readonly titles: readonly string[];
}

export function Spread({ source, whatIf, value, titles }: Props) {
  const [results, setResults] = useState<readonly ReturnType<typeof damageOf>[][]>([]);
  const [error, setError] = useState('');
  useEffect(() => {
    if (results.length >= SEEDS) return undefined;
    const stop = new AbortController();
    const { signal } = stop;
    source
      .use((host) => playBoth(host, whatIf, value, { signal }), results.length)
      .then(
        (forks) => signal.aborted || setResults([...results, forks.map(damageOf)]),
        ({ message }: Error) => signal.aborted || setError(message),
      );
    return () => stop.abort();
  }, [source, whatIf, value, results]);
  if (error !== '') return <p role="alert">{translated(error)}</p>;
  const most = Math.max(1, ...results.flat().map((damage) => damage.value));
  return titles.map((title, side) => {
    const values = results.map((both) => both[side]!.value);
    const min = Math.min(...values);
    const max = Math.max(...values);
    return (
      <section key={side} aria-label={title} className="what-if-spread">
        <h2>{title}</h2>
        <svg viewBox={`0 0 104 ${SEEDS * 6}`} role="img" aria-label={values.join(', ')}>
          {values.map((each, seed) => (
            <g key={seed} transform={`translate(2 ${3 + 6 * seed})`} data-ok={each === 0}>
              <line x2={(100 * each) / most} />
              <circle cx={(100 * each) / most} r={2} />
            </g>
          ))}
        </svg>
        <p>
          {results[0]
            ? t`${translated(results[0][0]!.unit)}: ${min} to ${max} (${values.length} of ${SEEDS} runs)`
            : t`Simulating…`}
        </p>
      </section>
    );
  });
}

/** A thumbnail of a run's nodes: the leader has a gold ring, and each running container is a dot. */
import type { RunPicture } from './kept-run.ts';

const WIDTH = 72;
const HEIGHT = 48;
const MAX_DOTS = 6;

export function RunDrawing({ picture }: { readonly picture: RunPicture }) {
  const columns = Math.ceil(Math.sqrt((picture.length * WIDTH) / HEIGHT)) || 1;
  const rows = Math.ceil(picture.length / columns) || 1;
  const cell = Math.min(WIDTH / columns, HEIGHT / rows);
  const size = Math.min(18, cell - 4);
  const left = (WIDTH - columns * cell) / 2;
  const top = (HEIGHT - rows * cell) / 2;
  return (
    <svg className="run-drawing" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden>
      {picture.map(({ name, state, containers }, i) => {
        const x = left + ((i % columns) + 0.5) * cell;
        const y = top + (Math.floor(i / columns) + 0.5) * cell;
        return (
          <g key={name} data-state={state} transform={`translate(${x} ${y})`}>
            <rect x={-size / 2} y={-size / 2} width={size} height={size} rx={size / 5} />
            {Array.from({ length: Math.min(containers, MAX_DOTS) }, (_, dot) => (
              <circle
                key={dot}
                cx={((dot % 3) - 1) * (size / 4)}
                cy={(Math.floor(dot / 3) - (containers > 3 ? 0.5 : 0)) * (size / 4)}
                r={size / 11}
              />
            ))}
          </g>
        );
      })}
    </svg>
  );
}

/** The Beyond view: what stands below Docker and beside Swarm. */
import { ControlLoops } from './ControlLoops';
import { LinuxKit } from './LinuxKit';
import { Runtimes } from './Runtimes';
import { setPart, useBeyond } from './beyond-store';
import './beyond.css';

const PARTS = [
  ['runtimes', 'Runtimes', Runtimes],
  ['loops', 'Control loops', ControlLoops],
  ['linuxkit', 'LinuxKit', LinuxKit],
] as const;

export function BeyondView() {
  const part = useBeyond((s) => s.part);
  const [, title, Part] = PARTS.find(([name]) => name === part)!;
  return (
    <div className="lens-framed">
      <header className="lens-bar">
        <div className="beyond-tabs" role="group" aria-label="What lies beyond">
          {PARTS.map(([name, text]) => (
            <button
              key={name}
              type="button"
              aria-pressed={part === name}
              onClick={() => setPart(name)}
            >
              {text}
            </button>
          ))}
        </div>
      </header>
      <div className="beyond" tabIndex={0} role="region" aria-label={title}>
        <Part />
      </div>
    </div>
  );
}

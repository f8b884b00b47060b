/** A system that `linuxkit build` has made: its YAML file, its layers from the kernel up, and what each holds. */
import { useEffect, useRef, useState } from 'react';
import { runCommand } from '../../guide/run-command';
import { usePage } from '../../state/page-store';
import { Choice } from './Controls';
import { locationsOf, type SystemPart } from './system-parts';
import { useSystems, type BuiltSystem } from './use-systems';

/** From the top of the picture down; a machine boots from the bottom up. */
const SECTIONS = [
  ['onshutdown', 'runc runs them one after the other when the machine is switched off.'],
  ['services', 'containerd starts them together, once all of onboot has ended. They stay.'],
  ['onboot', 'runc runs them one after the other, each to its end.'],
  ['files', 'Written last, over whatever the images have there.'],
  ['init', "Unpacked over one another, they are the machine's own root. No container."],
  ['kernel', 'The kernel, its command line and its modules. It starts /init.'],
] as const;
const [PATHS_SHOWN, LINES_SHOWN, CAPABILITIES_SHOWN] = [40, 400, 6];

const EXAMPLE =
  String.raw`printf 'kernel:\n  image: linuxkit/kernel:6.12.59\nservices:\n  - name: web\n    image: nginx:alpine\n'` +
  ' > kit-example.yml; linuxkit build --format tar kit-example.yml';

export function LinuxKit() {
  const node = usePage((s) => s.terminal);
  const systems = useSystems(node);
  const [path, choose] = useState<string>();
  if (!systems) return null;
  const system =
    systems.find((each) => each.path === path) ??
    systems.find(({ yaml }) => yaml !== '') ??
    systems[0];
  if (!system) return <NoSystem node={node} />;
  const names = systems.map((each) => [each.path, each.path.replace('/root/', '')] as const);
  return (
    <div className="kit">
      {systems.length > 1 && (
        <div className="beyond-controls">
          <Choice label="Archive" choices={names} chosen={system.path} choose={choose} />
        </div>
      )}
      <System key={system.path} system={system} />
    </div>
  );
}

function NoSystem({ node }: { readonly node: string }) {
  return (
    <div className="lens-empty">
      <p>
        LinuxKit makes a whole Linux of images. What{' '}
        <code>linuxkit build --format tar FILE.yml</code> leaves in the home of {node} is drawn
        here, layer by layer.
        <br />
        <button
          type="button"
          className="lens-offer"
          onClick={() => void runCommand({ node, text: EXAMPLE })}
        >
          Build a small one
        </button>
      </p>
    </div>
  );
}

function System({ system: { path, parts, yaml } }: { readonly system: BuiltSystem }) {
  const [location, point] = useState<string>();
  const chosen = parts.find((part) => part.location === location) ?? parts.at(-1)!;
  return (
    <>
      {yaml !== '' && <Yaml text={yaml} location={chosen.location} point={point} />}
      <section className="kit-stack">
        <h2>
          {path.replace(/^.*\//, '')} <small>boots from the bottom up</small>
        </h2>
        {SECTIONS.map(([section]) => {
          const own = parts.filter((part) => part.section === section);
          if (own.length === 0) return null;
          return (
            <div key={section} role="group" aria-label={section} data-section={section}>
              <span aria-hidden>{section}</span>
              <div>
                {own.map((part) => (
                  <button
                    key={part.location}
                    type="button"
                    aria-pressed={part === chosen}
                    onClick={() => point(part.location)}
                    onPointerEnter={() => point(part.location)}
                  >
                    {part.name}
                  </button>
                ))}
              </div>
            </div>
          );
        })}
      </section>
      <Contents part={chosen} />
    </>
  );
}

interface YamlProps {
  readonly text: string;
  readonly location: string;
  readonly point: (location: string) => void;
}

function Yaml({ text, location, point }: YamlProps) {
  const lines = text.trimEnd().split(/\r?\n/, LINES_SHOWN);
  const locations = locationsOf(lines);
  const box = useRef<HTMLPreElement>(null);
  useEffect(() => {
    const line = box.current?.querySelector<HTMLElement>('[data-chosen=true]');
    if (line && !box.current!.matches(':hover'))
      box.current!.scrollTop = line.offsetTop - box.current!.clientHeight / 2;
  }, [location]);
  return (
    <pre className="kit-yaml" ref={box} tabIndex={0} role="group" aria-label="The YAML file">
      {lines.map((line, i) => (
        <span
          key={i}
          data-chosen={locations[i] === location}
          onPointerEnter={() => locations[i] && point(locations[i])}
        >
          {line || ' '}
        </span>
      ))}
    </pre>
  );
}

function Contents({
  part: { name, section, image, paths, bundle },
}: {
  readonly part: SystemPart;
}) {
  const powers = bundle?.capabilities ?? [];
  return (
    <section className="kit-contents" aria-live="polite">
      <h2>
        {name} <small title={image}>{image.replace(/(:[0-9a-f]{7})[0-9a-f]{33}$/, '$1…')}</small>
      </h2>
      <p>{SECTIONS.find(([own]) => own === section)?.[1]}</p>
      {bundle && (
        <dl>
          <dt>bundle</dt>
          <dd>
            <code>{bundle.folder}</code>
          </dd>
          <dt>runs</dt>
          <dd>
            <code>{bundle.command}</code>
          </dd>
          <dt>may</dt>
          <dd>
            {powers.length > CAPABILITIES_SHOWN
              ? `${powers.length} capabilities`
              : powers.join(', ') || 'no capability'}
          </dd>
        </dl>
      )}
      <ul tabIndex={0} aria-label="Its files">
        {paths.slice(0, PATHS_SHOWN).map((path, i) => (
          <li key={i}>
            <code>{path}</code>
          </li>
        ))}
        {paths.length > PATHS_SHOWN && <li>and {paths.length - PATHS_SHOWN} more</li>}
        {bundle && paths.length === 0 && (
          <li>Its files are those of an earlier container of this image.</li>
        )}
      </ul>
    </section>
  );
}

/** The output of `linuxkit build`: its YAML file, its layers from the kernel up, and each layer's contents. */
import { useEffect, useRef, useState } from 'react';
import { rich } from '../../kit/language.ts';
import { localized, t } from '../../../i18n/index.ts';
import { runCommand } from '../../lab-state/run-command.ts';
import { usePage } from '../../state/page-store.ts';
import { Choice } from './Controls.tsx';
import { locationsOf, type SystemPart } from './system-parts.ts';
import { useSystems, type BuiltSystem } from './use-systems.ts';

/** In the picture's order, top to bottom. The system boots from the bottom up. */
const SECTIONS = localized(
  () =>
    [
      ['onshutdown', t`runc runs these containers in order when the system shuts down.`],
      [
        'services',
        t`containerd starts these long-running containers in parallel, after onboot has finished.`,
      ],
      [
        'onboot',
        t`runc runs these containers in order at boot. Each must exit before the next starts.`,
      ],
      ['files', t`These files are written last, and replace files from the images.`],
      [
        'init',
        t`These images are unpacked on top of each other to form the root filesystem. They aren't containers.`,
      ],
      ['kernel', t`The kernel, its command line and its modules. The kernel starts /init.`],
    ] as const,
);
const PATHS_SHOWN = 40;
const LINES_SHOWN = 400;
const CAPABILITIES_SHOWN = 6;

// untranslated: a command
const EXAMPLE =
  String.raw`printf 'kernel:\n  image: linuxkit/kernel:6.12.59\nservices:\n  - name: web\n    image: nginx:alpine\n'` +
  ' > kit-example.yml; linuxkit build --format tar kit-example.yml';

export function LinuxKit() {
  const node = usePage((s) => s.terminal);
  const systems = useSystems(node);
  const [path, choose] = useState<string>();
  const system =
    systems?.find((each) => each.path === path) ??
    systems?.find(({ yaml }) => yaml !== '') ??
    systems?.[0];
  const names = (systems ?? []).map(
    (each) => [each.path, each.path.replace('/root/', '')] as const,
  );
  return (
    <div className="kit">
      <div className="beyond-controls">
        {system && names.length > 1 && (
          <Choice label={t`Archive`} choices={names} chosen={system.path} choose={choose} />
        )}
      </div>
      {system ? <System key={system.path} system={system} /> : systems && <NoSystem node={node} />}
      {!systems && <p className="kit-empty">{t`Waiting for data…`}</p>}
    </div>
  );
}

function NoSystem({ node }: { readonly node: string }) {
  return (
    <div className="kit-empty">
      <p>
        {rich`LinuxKit builds a bootable Linux system from container images. Run ${<code>linuxkit build --format tar FILE.yml</code>} in the home directory on ${node} to see the system's layers here.`}
        <br />
        <button
          type="button"
          className="lens-offer"
          onClick={() => void runCommand({ node, text: EXAMPLE })}
        >{t`Build an example`}</button>
      </p>
    </div>
  );
}

function System({ system: { path, parts, yaml } }: { readonly system: BuiltSystem }) {
  const [location, select] = useState<string>();
  const chosen = parts.find((part) => part.location === location) ?? parts.at(-1)!;
  return (
    <>
      {yaml !== '' && <Yaml text={yaml} location={chosen.location} select={select} />}
      <section className="kit-stack">
        <h2>
          {path.replace(/^.*\//, '')} <small>{t`boots from the bottom up`}</small>
        </h2>
        {SECTIONS.map(([section]) => {
          const own = parts.filter((part) => part.section === section);
          if (own.length === 0) return null;
          return (
            <div
              key={section}
              role="group"
              aria-labelledby={`kit-${section}`}
              data-section={section}
              translate="no"
            >
              <span id={`kit-${section}`} aria-hidden>
                {section}
              </span>
              <div>
                {own.map((part) => (
                  <button
                    key={part.location}
                    type="button"
                    data-object={`layer:${part.location}`}
                    aria-pressed={part === chosen}
                    onClick={() => select(part.location)}
                    onPointerEnter={() => select(part.location)}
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
  readonly select: (location: string) => void;
}

function Yaml({ text, location, select }: YamlProps) {
  const lines = text.trimEnd().split(/\r?\n/, LINES_SHOWN);
  const locations = locationsOf(lines);
  const box = useRef<HTMLPreElement>(null);
  useEffect(() => {
    const line = box.current?.querySelector<HTMLElement>('[data-chosen=true]');
    if (line && !box.current!.matches(':hover'))
      box.current!.scrollTop = line.offsetTop - box.current!.clientHeight / 2;
  }, [location]);
  return (
    <pre
      className="kit-yaml"
      ref={box}
      tabIndex={0}
      role="group"
      aria-label={t`YAML file`}
      data-scrolls
    >
      {lines.map((line, i) => (
        <span
          key={i}
          data-chosen={locations[i] === location}
          onPointerEnter={() => locations[i] && select(locations[i])}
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
  const capabilities = bundle?.capabilities ?? [];
  const hidden = paths.length - PATHS_SHOWN;
  return (
    <section
      className="kit-contents"
      aria-live="polite"
      aria-label={t`Contents`}
      tabIndex={0}
      data-scrolls
    >
      <h2 translate="no">
        {name} <small title={image}>{image.replace(/(:[0-9a-f]{7})[0-9a-f]{33}$/, '$1…')}</small>
      </h2>
      <p>{SECTIONS.find(([own]) => own === section)?.[1]}</p>
      {bundle && (
        <dl>
          <dt>{t`Bundle`}</dt>
          <dd>
            <code>{bundle.folder}</code>
          </dd>
          <dt>{t`Command`}</dt>
          <dd>
            <code>{bundle.command}</code>
          </dd>
          <dt>{t`Capabilities`}</dt>
          <dd>
            {capabilities.length > CAPABILITIES_SHOWN
              ? capabilities.length
              : capabilities.join(', ') || t`none`}
          </dd>
        </dl>
      )}
      <ul aria-label={t`Files`}>
        {paths.slice(0, PATHS_SHOWN).map((path, i) => (
          <li key={i}>
            <code>{path}</code>
          </li>
        ))}
        {hidden > 0 && <li>{t`and ${hidden} more`}</li>}
        {bundle && paths.length === 0 && (
          <li>{t`Shares its files with an earlier container of the same image.`}</li>
        )}
      </ul>
    </section>
  );
}

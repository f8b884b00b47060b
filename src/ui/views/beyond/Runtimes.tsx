/** The calls that start a container, step by step down to runc, and the processes that run after each. */
import { useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import { withoutDigest, type ContainerSummary } from '../../../api/index.ts';
import {
  stepsOf,
  type RuntimeProcess,
  type ExampleContainer,
  type RuntimeName,
} from '../../../sim/experiments/index.ts';
import { containerName } from '../../../model/index.ts';
import { useNode } from '../../state/cluster-store.ts';
import { usePage } from '../../state/page-store.ts';
import { Choice, Stepper } from './Controls.tsx';
import { RuntimeMap } from './RuntimeMap.tsx';

// untranslated: names of programs
const PATHS: readonly (readonly [RuntimeName, string])[] = [
  ['docker', 'Docker'],
  ['containerd', 'kubelet, containerd'],
  ['crio', 'kubelet, CRI-O'],
];
const EXAMPLE: ExampleContainer = {
  name: 'web',
  id: '5f1c07e2a9b4',
  image: 'nginx',
  command: ['nginx'],
};

export function Runtimes() {
  const [path, setPath] = useState<RuntimeName>('docker');
  const [at, setAt] = useState(0);
  const node = usePage((s) => s.terminal);
  const running = useNode(node)?.engine?.containers.find((c) => c.state === 'running')?.record;
  const example = running ? exampleOf(running) : EXAMPLE;
  const steps = stepsOf(path, example);
  const step = steps[at]!;
  const number = at + 1;
  return (
    <div className="runtimes">
      <div className="beyond-controls">
        <Choice
          label={t`Started by`}
          choices={PATHS}
          chosen={path}
          choose={(chosen) => {
            setPath(chosen);
            setAt(0);
          }}
        />
        <Stepper
          back={at > 0 ? () => setAt(at - 1) : undefined}
          next={at < steps.length - 1 ? () => setAt(at + 1) : undefined}
        >
          {t`${number} of ${steps.length}`}
        </Stepper>
      </div>
      <RuntimeMap steps={steps} at={at} name={example.name} goTo={setAt} />
      <div
        className="runtime-step"
        tabIndex={0}
        role="group"
        aria-label={t`Current step`}
        data-scrolls
      >
        <section className="runtime-words" aria-live="polite">
          <p>{translated(step.text)}</p>
          <pre>
            <small>{translated(step.by)}</small>
            {step.message}
          </pre>
        </section>
        <section className="runtime-processes">
          <h2>
            {t`Processes`}{' '}
            <small>{running && path === 'docker' ? t`modeled on ${example.name}` : t`model`}</small>
          </h2>
          <Children all={step.processes} parent={undefined} before={steps[at - 1]?.processes} />
        </section>
      </div>
    </div>
  );
}

/** The container list has the command as one string, with single quotes around arguments that contain spaces. */
function exampleOf({ Id, Names, Image, Command }: ContainerSummary): ExampleContainer {
  const command = [...Command.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  return {
    name: containerName(Names[0]),
    id: Id.slice(0, 12),
    image: withoutDigest(Image),
    command,
  };
}

interface ChildrenProps {
  readonly all: readonly RuntimeProcess[];
  readonly parent: string | undefined;
  readonly before: readonly RuntimeProcess[] | undefined;
}

function Children({ all, parent, before = all }: ChildrenProps) {
  const children = all.filter((process) => process.parent === parent);
  if (children.length === 0) return null;
  return (
    <ul>
      {children.map(({ key, command, isIsolated }) => (
        <li key={key}>
          <code
            data-new={!before.some((old) => old.command === command)}
            data-isolated={isIsolated}
          >
            {command}
          </code>
          <Children all={all} parent={key} before={before} />
        </li>
      ))}
    </ul>
  );
}

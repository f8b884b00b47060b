/** The way of a container down to runc, step by step: who asks whom, in which words, and what runs then. */
import { useState } from 'react';
import type { ContainerSummary } from '../../../api';
import {
  stepsOf,
  type RuntimeProcess,
  type Wanted,
  type RuntimeName,
} from '../../../sim/experiments';
import { useCluster } from '../../state/cluster-store';
import { usePage } from '../../state/page-store';
import { containerName, imageOf } from '../../state/words';
import { Choice, Stepper } from './Controls';
import { RuntimeMap } from './RuntimeMap';

const WAYS: readonly (readonly [RuntimeName, string])[] = [
  ['docker', 'Docker'],
  ['containerd', 'kubelet, containerd'],
  ['crio', 'kubelet, CRI-O'],
];
const EXAMPLE: Wanted = { name: 'web', id: '5f1c07e2a9b4', image: 'nginx', command: ['nginx'] };

export function Runtimes() {
  const [way, setWay] = useState<RuntimeName>('docker');
  const [at, setAt] = useState(0);
  const node = usePage((s) => s.terminal);
  const running = useCluster((s) => s.screens[node]?.containers.find((c) => c.State === 'running'));
  const wanted = running ? wantedOf(running) : EXAMPLE;
  const steps = stepsOf(way, wanted);
  const step = steps[at]!;
  return (
    <div className="runtimes">
      <div className="beyond-controls">
        <Choice
          label="Who asks for the container"
          choices={WAYS}
          chosen={way}
          choose={(chosen) => {
            setWay(chosen);
            setAt(0);
          }}
        />
        <Stepper
          back={at > 0 ? () => setAt(at - 1) : undefined}
          next={at < steps.length - 1 ? () => setAt(at + 1) : undefined}
        >
          {at + 1} of {steps.length}
        </Stepper>
      </div>
      <RuntimeMap steps={steps} at={at} name={wanted.name} goTo={setAt} />
      <section className="runtime-words" aria-live="polite">
        <p>{step.text}</p>
        <pre>
          <small>{step.by}</small>
          {step.message}
        </pre>
      </section>
      <section className="runtime-processes">
        <h2>
          Processes{' '}
          <small>a model{running && way === 'docker' && `, of ${wanted.name} on ${node}`}</small>
        </h2>
        <Children all={step.processes} parent={undefined} before={steps[at - 1]?.processes} />
      </section>
    </div>
  );
}

/** The list has a command as one text; words with blanks stand in single quotes there. */
function wantedOf({ Id, Names, Image, Command }: ContainerSummary): Wanted {
  const command = [...Command.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  return { name: containerName(Names[0]), id: Id.slice(0, 12), image: imageOf(Image), command };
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
      {children.map(({ key, command, isWalled }) => (
        <li key={key}>
          <code
            title={command}
            data-new={!before.some((old) => old.command === command)}
            data-walled={isWalled}
          >
            {command}
          </code>
          <Children all={all} parent={key} before={before} />
        </li>
      ))}
    </ul>
  );
}

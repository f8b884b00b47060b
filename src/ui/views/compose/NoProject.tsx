/** What to do where there is no Compose project yet. */
import { useState } from 'react';
import { writeLabFile } from '../../guide/run-command';
import { host } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';

const EXAMPLE = `services:
  web:
    image: nginx:1.25
    ports:
      - "8080:80"
    depends_on:
      db:
        condition: service_healthy
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: secret
    healthcheck:
      test: pg_isready -U postgres
      interval: 2s
`;

interface Props {
  readonly node: string;
  readonly lacksCompose: boolean;
}

export function NoProject({ node, lacksCompose }: Props) {
  const [told, tell] = useState('');
  const isOff = useCluster((s) => s.nodes.find(({ name }) => name === node)?.power === 'off');
  if (isOff || lacksCompose)
    return (
      <div className="lens-empty">
        <p>
          {isOff
            ? `${node} is off: nobody can tell of its projects.`
            : `The Docker of ${node} came without Compose, which later versions bring along.`}
        </p>
      </div>
    );
  const write = () => {
    const file = { node, path: '/root/shop/compose.yaml', text: EXAMPLE };
    writeLabFile(file).catch((error: Error) => tell(error.message));
  };
  return (
    <div className="lens-empty">
      <p>
        {node} has no Compose project yet. A <code>compose.yaml</code> says which containers belong
        together and which of them wait for others.
        {host().can.own && (
          <>
            <br />
            Drop your project&apos;s folder onto the page, or begin with{' '}
            <button type="button" className="lens-offer" onClick={write}>
              a small example
            </button>
          </>
        )}
        <span role="alert">{told}</span>
      </p>
    </div>
  );
}

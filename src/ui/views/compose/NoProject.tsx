/** The Compose panel of a node that has no project. */
import { useState } from 'react';
import { rich } from '../../kit/language.ts';
import { t, translated } from '../../../i18n/index.ts';
import { writeLabFile } from '../../lab-state/run-command.ts';
import { host } from '../../state/cluster.ts';
import { useNode } from '../../state/cluster-store.ts';
import { unknownEngineText } from '../parts/UnknownEngine.tsx';

// untranslated: a Compose file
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
  const [error, setError] = useState('');
  const facts = useNode(node);
  if (facts?.unknown || lacksCompose)
    return (
      <div>
        <p>
          {facts?.unknown
            ? unknownEngineText(facts)
            : t`The Docker version on ${node} doesn't include Compose. Later versions do.`}
        </p>
      </div>
    );
  const write = () => {
    const file = { node, path: '/root/shop/compose.yaml', text: EXAMPLE };
    writeLabFile(file).catch(({ message }: Error) => setError(message));
  };
  const example = (
    <button type="button" className="compose-run" onClick={write}>{t`a small example`}</button>
  );
  return (
    <div>
      <p>
        {rich`${node} has no Compose project yet. A ${<code>compose.yaml</code>} file defines an application's services and their dependencies.`}
        {host().can.own && (
          <>
            <br />
            {rich`Drop your project's folder onto the page, or start with ${example}`}
          </>
        )}
        <span role="alert">{translated(error)}</span>
      </p>
    </div>
  );
}

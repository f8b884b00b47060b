/** A phone's guide while no lab is open. */
import { markdownHtml } from '../../labs/markdown.ts';
import { ArrowRight } from 'lucide-react';
import { t } from '../../i18n/index.ts';
import { useModel } from '../state/cluster-store.ts';
import { setCatalog } from '../state/page-store.ts';
import { ProseHtml } from './text/Prose.tsx';

export function FreePlay() {
  const hasSwarm = useModel(({ swarms }) => swarms.length > 0);
  const text = hasSwarm
    ? t`Type any Docker command in the terminal, and watch the picture change. The nodes are simulated, so you can't break anything.

- \`docker node ls\` lists the swarm's nodes.
- \`docker service create --replicas 3 nginx\` starts a service.
- \`chaos\` lists the faults that you can inject.`
    : t`Type any Docker command in the terminal, and watch the picture change. The nodes are simulated, so you can't break anything.

- \`docker run -d -p 80:80 nginx\` starts a web server.
- \`docker swarm init\` creates a swarm.
- \`chaos\` lists the faults that you can inject.`;
  return (
    <div className="guide-body" tabIndex={0} role="region" aria-label={t`Free play`}>
      <h1>{t`Free play`}</h1>
      <ProseHtml html={markdownHtml(text)} />
      <button type="button" className="guide-on" onClick={() => setCatalog(true)}>
        <strong>{t`Choose a lab`}</strong>
        <ArrowRight size={16} aria-hidden />
      </button>
    </div>
  );
}

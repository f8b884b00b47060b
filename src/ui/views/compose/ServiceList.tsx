/** A project's services, each with its status, image and dependencies. */
import { withoutDigest } from '../../../api/index.ts';
import { countOf } from '../words/terms.ts';
import { t } from '../../../i18n/index.ts';
import { showContainer } from '../processes/chosen.ts';
import type { Need, ServiceView } from '../../../model/host/index.ts';
import { WhyButton } from '../why/WhyButton.tsx';
import { statusText } from './status-words.ts';

function needText({ service, condition }: Need): string {
  if (condition === 'service_healthy') return t`${service} (healthy)`;
  return condition === 'service_completed_successfully' ? t`${service} (completed)` : service;
}

function needsText(needs: readonly Need[]): string {
  const services = needs.map(needText).join(', ');
  return t`depends on ${services}`;
}

interface Props {
  readonly node: string;
  readonly services: readonly ServiceView[];
}

export function ServiceList({ node, services }: Props) {
  return (
    <section>
      <h2>{t`Services`}</h2>
      <ul className="compose-services">
        {services.map(({ name, image, status, members, needs, preview, isGone }) => (
          // A click on a service's outline in the scene moves the focus here.
          <li key={name} id={`compose-service-${name}`} tabIndex={-1}>
            <button
              type="button"
              disabled={!members[0]}
              title={members[0] && t`Show the processes of ${members[0].name}`}
              onClick={() => showContainer(node, members[0]!.id)}
            >
              <span data-tone={status.tone}>{statusText({ ...status, name })}</span>
            </button>{' '}
            {status.culprit && (
              <WhyButton subject={{ type: 'container', name: status.culprit, node }} />
            )}
            {isGone && <em> · {t`no longer in the file`}</em>}
            {preview?.containers.some(({ step }) => step === 'recreate') && (
              <em> · {t`changed`}</em>
            )}
            <p>
              <code>{withoutDigest(image)}</code>
              {members.length > 1 && ` · ${countOf(members.length, 'container')}`}
              {needs.length > 0 && ` · ${needsText(needs)}`}
            </p>
          </li>
        ))}
      </ul>
    </section>
  );
}

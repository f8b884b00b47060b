/**
 * Check sentences about the cluster's state that only labs of format 2 have.
 * Untranslated: check sentences are lab syntax, which `goalOf` words.
 */
import { serviceNamed, unless, type SENTENCES } from '../../sim/conditions';

export const STATE_SENTENCES: typeof SENTENCES = [
  [
    'service web is scaled to 4',
    /^service (\S+) is scaled to (\d+)$/,
    ([name = '', n], view) => {
      const service = serviceNamed(view, name);
      if (!service) return unless(false, { kind: 'no-service', name });
      const count = service.Spec.Mode.Replicated?.Replicas;
      return unless(
        count === Number(n),
        count === undefined ? { kind: 'not-replicated' } : { kind: 'replicas', count },
      );
    },
  ],
];

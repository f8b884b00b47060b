/** Tips as data. `tip-words.ts` has their sentences. */

type Named<Kind> = { readonly kind: Kind; readonly name: string };
type Typo<Kind> = { readonly kind: Kind; readonly word: string; readonly meant: string };

export type Tip =
  | { readonly kind: 'open-quote' | 'pasted-prompt' | 'capital' | 'scale-pair' }
  | { readonly kind: 'container-shell' | 'host-redirect'; readonly node: string }
  | Named<'endless' | 'ignores-interrupt' | 'attached' | 'without-docker'>
  | Named<'placeholder' | 'token-without-swarm'>
  | Typo<'placeholder-example' | 'missing-space' | 'one-dash' | 'typographic-dash'>
  | (Typo<'unknown-command'> & { readonly group: string })
  | (Named<'token'> & { readonly leader: string })
  | Typo<'other-directory' | 'other-node' | 'bind-for-volume'>
  | Named<'volume-for-bind'>
  | (Named<'other-target'> & { readonly port: number; readonly exposed: number })
  | Typo<'other-container' | 'on-host' | 'other-object' | 'other-name'>
  | { readonly kind: 'container-for-service' | 'service-for-container' | 'config-for-secret' }
  | { readonly kind: 'secret-for-config' | 'volume-for-network' | 'network-for-volume' }
  | Named<'no-name' | 'no-port'>
  | (Typo<'chosen-port' | 'other-port'> & { readonly port: number })
  | (Named<'empty-node'> & { readonly node: string })
  | { readonly kind: 'too-early' }
  | { readonly kind: 'manager-token' | 'worker-token'; readonly node: string }
  | Named<'interrupted' | 'bad-docker-id'>
  | (Named<'tag-for-build' | 'service-name'> & { readonly word: string })
  | Typo<'other-value' | 'mix-up'>
  | (Typo<'other-context'> & { readonly directory: string })
  | (Named<'too-many-replicas' | 'too-few-replicas'> & { readonly count: number })
  | (Named<'idle-node'> & Readonly<Record<'word' | 'task' | 'node', string>>);

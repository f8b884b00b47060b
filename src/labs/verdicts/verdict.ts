/** The verdict on one command of a lesson. */
import type { RaisedNotice } from '../../api/index.ts';
import type { Release } from '../../api/versions/index.ts';
import type { Fix, Link } from '../../model/why/index.ts';
import type { LabCommand } from '../lab/lab.ts';

export type Reason =
  /** A finding of Why?. */
  | { readonly kind: 'fact'; readonly fact: Link['fact'] }
  | { readonly kind: 'notice'; readonly notice: RaisedNotice }
  | { readonly kind: 'output'; readonly output: string }
  /** A template worked as this command. */
  | { readonly kind: 'filled'; readonly command: string }
  /** The command worked only on a second try, without this container. */
  | { readonly kind: 'leftover'; readonly container: string }
  | { readonly kind: 'placeholder'; readonly image: string }
  | { readonly kind: 'template' | 'skipped' | 'asking' | 'unfinished' | 'unread' | 'intended' }
  | { readonly kind: 'unfetched' | 'excluded' | 'no-failure' | 'podman' }
  /** The place of the command is a guess. */
  | { readonly kind: 'guessed'; readonly opener: LabCommand }
  /** The command ends too early, and this is the rest of it. */
  | { readonly kind: 'backslash'; readonly line: string }
  | {
      readonly kind: 'old-api';
      readonly image: string;
      readonly api: string;
      readonly replacement: string;
    };

export interface Lack {
  readonly reason: Reason;
  /** `with-image`: once the teacher has added the image. `unknown`: it depends on the host. */
  readonly realMode: 'yes' | 'with-image' | 'unknown';
}

export type Verdict =
  | { readonly kind: 'works' | 'unknown'; readonly reason?: Reason | undefined }
  | {
      readonly kind: 'fails';
      readonly reason: Reason | undefined;
      readonly worksOn?: Release;
      /** A corrected command that has worked on a copy of the cluster. */
      readonly instead?: Fix['commands'][number] | undefined;
    }
  | ({ readonly kind: 'beyond' } & Lack)
  | {
      readonly kind: 'earlier';
      /** Undefined if the lesson has no command that opens the missing prompt. */
      readonly command: LabCommand | undefined;
      /** `prompt`: the command wasn't typed. `node`: it ran on a swarm that lacks one of the lesson's nodes. */
      readonly lacks?: 'prompt' | 'node';
    };

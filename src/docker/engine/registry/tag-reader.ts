/** Reader for a repository's tag list, used when pulling all tags. */
import { decodeUtf8, decodeGoJson, recordOf } from '../../../lib/base/index.ts';
import { familiarName, type ApiError, type ImageReference } from '../../../api/index.ts';
import { RegistrySession, errorText, type BasicAuth, type RegistryHost } from './session.ts';
import type { HttpAnswer } from './http-exchange.ts';

export interface TagListener {
  tagsRead(tags: readonly string[] | ApiError): void;
}

export class TagReader extends RegistrySession {
  private readonly repository: ImageReference;
  private readonly listener: TagListener;

  constructor(
    host: RegistryHost,
    repository: ImageReference,
    auth: BasicAuth,
    listener: TagListener,
  ) {
    super(host, repository.domain, auth);
    this.repository = repository;
    this.listener = listener;
  }

  protected reached(): void {
    this.ask('tags', { method: 'GET', path: `/v2/${this.repository.path}/tags/list` });
  }

  protected answered(_tag: string, answer: HttpAnswer): void {
    const text = errorText(answer);
    if (answer.status === 404) {
      const message = `repository ${familiarName(this.repository)} not found: ${text}`;
      return this.failed({ status: 404, message });
    }
    if (answer.status !== 200) return this.failed({ status: 500, message: text });
    const { tags } = recordOf(decodeGoJson(decodeUtf8(answer.body)));
    this.listener.tagsRead(Array.isArray(tags) ? (tags as unknown[]).map(String) : []);
  }

  protected failed(error: ApiError): void {
    this.listener.tagsRead(error);
  }
}

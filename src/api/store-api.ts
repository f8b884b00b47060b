/**
 * The HTTP API of a key-value store: templates for its requests, and the meaning of its answers.
 * Untranslated: HTTP.
 */

/** `{key}` and `{value}` are placeholders in the path and the body. */
export interface RequestTemplate {
  readonly method: string;
  readonly path: string;
  readonly body: string;
}

export interface StoreApi {
  readonly write: RequestTemplate;
  readonly read: RequestTemplate;
  /** The type of the requests' bodies. By default, it follows from each template. */
  readonly contentType?: string | undefined;
  /** The path to the value in a JSON answer, such as `data.value`. By default, the value is the whole body. */
  readonly field?: string | undefined;
  /** The answer for an absent key: a status, a text in the body, or `empty`. */
  readonly absent: string;
  /** The answer of a replica that isn't the leader: a status, or a text in the body. */
  readonly notLeader?: string | undefined;
}

export const DEFAULT_STORE_API: StoreApi = {
  write: { method: 'PUT', path: '/kv/{key}', body: '{value}' },
  read: { method: 'GET', path: '/kv/{key}', body: '' },
  absent: '404',
};

/** The methods that `chaos traffic send` takes. */
export const SINGLE_METHODS: readonly string[] = ['GET', 'PUT', 'POST', 'PATCH', 'DELETE'];

export const filledIn = (template: string, key: string, value = ''): string =>
  template.replaceAll('{key}', key).replaceAll('{value}', value);

/** What a configuration means, as plain data that is made once at the start (`read-settings.ts`). */
import type { ServerTls } from '../../../lib/pki/index.ts';
import type { Hooks } from '../http-server.ts';
import type { Directive } from './syntax.ts';

/** `<Directory>`, `<Files>`, `<Location>` and the like, and what stands in them. */
export interface Section {
  readonly kind: 'Directory' | 'Files' | 'Location' | 'Proxy' | 'Limit';
  /** A path, a shell pattern, or a regular expression. */
  readonly pattern: string;
  readonly isRegex: boolean;
  readonly directives: readonly Directive[];
  /** `<Files>` in a `<Directory>`. */
  readonly inner: readonly Section[];
}

/** `Alias` and `AliasMatch`. */
export interface Alias {
  readonly from: string;
  readonly isRegex: boolean;
  readonly to: string;
  readonly isScript: boolean;
}
/** `Redirect` and `RedirectMatch`; without a place there is only the status. */
export interface Redirect {
  readonly status: number;
  readonly from: string;
  readonly isRegex: boolean;
  readonly to: string | undefined;
}
/** `ProxyPass` and `ProxyPassMatch`; "!" keeps a path from the ones behind it. */
export interface ProxyPass {
  readonly from: string;
  readonly isRegex: boolean;
  readonly to: string;
}
export interface RewriteCondition {
  readonly text: string;
  readonly pattern: string;
  readonly isNot: boolean;
  readonly anyCase: boolean;
  readonly isOr: boolean;
}
export interface RewriteRule {
  readonly conditions: readonly RewriteCondition[];
  readonly pattern: string;
  readonly isNot: boolean;
  readonly to: string;
  /** By their short names: "L", "R" with its status. */
  readonly flags: Readonly<Record<string, string>>;
}
export interface Rewriting {
  readonly isOn: boolean;
  readonly base: string | undefined;
  readonly rules: readonly RewriteRule[];
}
/** `Header` and `RequestHeader`. */
export interface HeaderChange {
  readonly always: boolean;
  readonly action: string;
  readonly name: string;
  readonly value: string;
  readonly replacement: string | undefined;
  /** `env=NAME` or `env=!NAME`. */
  readonly env: string | undefined;
}
/** `SetEnvIf`. */
export interface EnvRule {
  readonly attribute: string;
  readonly pattern: string;
  readonly anyCase: boolean;
  readonly sets: readonly string[];
}
export interface AccessLog {
  /** Where it stands in the configuration. */
  readonly at: string;
  readonly file: string;
  readonly format: string;
  readonly env: string | undefined;
}

export interface Server {
  /** "*:80"; none of the main server. */
  readonly addresses: readonly string[];
  readonly name: string | undefined;
  readonly port: number | undefined;
  readonly otherNames: readonly string[];
  readonly root: string;
  /** `ServerAdmin` */
  readonly admin: string;
  readonly errorLog: string;
  readonly logs: readonly AccessLog[];
  readonly aliases: readonly Alias[];
  readonly redirects: readonly Redirect[];
  readonly passes: readonly ProxyPass[];
  readonly reverses: readonly (readonly [string, string])[];
  readonly rewriting: Rewriting;
  readonly envRules: readonly EnvRule[];
  readonly sections: readonly Section[];
  /** What counts for each request, whatever it asks for. */
  readonly directives: readonly Directive[];
}

export interface Settings {
  readonly user: string | undefined;
  readonly group: string | undefined;
  readonly pidFile: string | undefined;
  readonly backlog: number;
  /** `MaxRequestWorkers`, `KeepAliveTimeout` and `MaxKeepAliveRequests`. */
  readonly capacity: Pick<Hooks<unknown>, 'workers' | 'keepsWorker' | 'idleUs' | 'requestsMax'>;
  readonly prefix: string;
  readonly modules: readonly string[];
  readonly ports: readonly number[];
  readonly main: Server;
  readonly hosts: readonly Server[];
  /** `AccessFileName` */
  readonly overrideFiles: readonly string[];
  /** What the Server header says. */
  readonly tokens: string;
  readonly keepsAlive: boolean;
  readonly balancers: Readonly<Record<string, readonly string[]>>;
  readonly tls: Readonly<Record<number, ServerTls>>;
}

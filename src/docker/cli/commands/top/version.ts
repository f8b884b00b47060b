/** `docker version`. */
import { parseDate } from '../../../../lib/base/index.ts';
import { templateOf } from '../../format/list-format.ts';
import { type GoObject, type Template, TemplateError } from '../../../../lib/go-compat/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { out } from '../../invocation.ts';
import { LooseStruct } from '../../typed.ts';
import {
  API,
  BUILDS,
  CLIENT_IS_EXPERIMENTAL,
  SHOWS_DOWNGRADE,
  SERVER_VERSION_TYPE,
  SERVER_VERSION_START,
} from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { clientTemplate } from '../../format/template.ts';

interface ServerVersion {
  readonly Platform?: { readonly Name: string };
  readonly Components?: readonly {
    readonly Name: string;
    readonly Version: string;
    readonly Details?: Readonly<Record<string, string>>;
  }[];
  readonly Version: string;
}

interface ClientSide {
  readonly context: string;
  readonly apiVersion: string;
}

const clientFields = ({ context, apiVersion }: ClientSide) => {
  const { platform, client, clientCommit, clientBuilt, go } = inRelease(BUILDS);
  return {
    Platform: { Name: platform },
    Version: client,
    ApiVersion: apiVersion,
    DefaultAPIVersion: inRelease(API).version,
    GitCommit: clientCommit,
    GoVersion: go,
    Os: 'linux',
    Arch: 'amd64',
    BuildTime: clientBuilt,
    Context: context,
    ...(inRelease(CLIENT_IS_EXPERIMENTAL) ? { Experimental: true } : {}),
  };
};

function clientText({ context, apiVersion }: ClientSide): string {
  const { platform, client, clientCommit, clientBuilt, go } = inRelease(BUILDS);
  const newest = inRelease(API).version;
  const isDowngraded = inRelease(SHOWS_DOWNGRADE) && apiVersion !== newest;
  return `Client:${platform === '' ? '' : ` ${platform}`}
 Version:           ${client}
 API version:       ${apiVersion}${isDowngraded ? ` (downgraded from ${newest})` : ''}
 Go version:        ${go}
 Git commit:        ${clientCommit}
 Built:             ${clientBuilt}
 OS/Arch:           linux/amd64
 Context:           ${context}
${inRelease(CLIENT_IS_EXPERIMENTAL) ? ' Experimental:      true\n' : ''}`;
}

/** Reformats `2026-05-07T21:09:36.000000000+00:00` as `Thu May  7 21:09:36 2026`. */
function reformatDate(text: string): string {
  const ms = parseDate(text);
  if (Number.isNaN(ms)) return text;
  const [day, date, month, year, time] = new Date(ms).toUTCString().replace(',', '').split(' ');
  return `${day!} ${month!} ${String(Number(date)).padStart(2)} ${time!} ${year!}`;
}

/**
 * Converts each server component's `BuildTime` to the format that the client prints, `Thu May  7 21:09:36 2026`.
 */
function withBuildDate(server: ServerVersion): ServerVersion {
  const components = (server.Components ?? []).map((component) => {
    const { BuildTime: built } = component.Details ?? {};
    if (built === undefined) return component;
    return { ...component, Details: { ...component.Details, BuildTime: reformatDate(built) } };
  });
  return { ...server, Components: components };
}

function inStructOrder(server: ServerVersion): ServerVersion {
  const first = inRelease(SERVER_VERSION_START).map((name) => [name, ''] as const);
  return { ...Object.fromEntries(first), ...server };
}

function serverText(server: ServerVersion): string {
  let text = `\nServer:${server.Platform?.Name ? ` ${server.Platform.Name}` : ''}\n`;
  for (const item of server.Components ?? []) {
    const details = item.Details ?? {};
    const row = (label: string, value: string) => `  ${label.padEnd(18)}${value}\n`;
    text += ` ${item.Name}:\n${row('Version:', item.Version)}`;
    if (item.Name === 'Engine') {
      text += row(
        'API version:',
        `${details['ApiVersion'] ?? ''} (minimum version ${details['MinAPIVersion'] ?? ''})`,
      );
      text += row('Go version:', details['GoVersion'] ?? '');
      text += row('Git commit:', details['GitCommit'] ?? '');
      text += row('Built:', details['BuildTime'] ?? '');
      text += row('OS/Arch:', `${details['Os'] ?? ''}/${details['Arch'] ?? ''}`);
      text += row('Experimental:', details['Experimental'] ?? '');
    } else {
      for (const key of Object.keys(details).sort()) text += row(`${key}:`, details[key]!);
    }
  }
  return text;
}

export const version: Command = {
  kind: 'command',
  name: 'version',
  usage: '[OPTIONS]',
  summary: 'Show the Docker version information',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
    { name: 'kubeconfig', type: 'string', help: 'Kubernetes config file' },
  ],
  args: noArgs,
  *run({ flags, client: { context, apiVersion } }) {
    const own = { context, apiVersion: apiVersion ?? inRelease(API).version };
    const format = flags.text('format');
    let template: Template | undefined;
    try {
      if (format !== '') template = clientTemplate(templateOf(format));
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error;
      const message = error.message.replace('template: :', 'template: version:');
      throw new CliError(`template parsing error: ${message}`, 64);
    }
    let server: ServerVersion | undefined;
    let failure: CliError | undefined;
    try {
      server = withBuildDate(yield* get<ServerVersion>('/version'));
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      failure = error;
    }
    if (template) {
      const data = {
        Client: clientFields(own),
        Server: server ? inStructOrder(server) : null,
      };
      const root: GoObject = new LooseStruct('system.versionInfo', data);
      try {
        yield* out(`${template.run(root)}\n`);
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        yield* out('\n');
        throw failure ?? new CliError(named(error.message));
      }
    } else {
      yield* out(clientText(own) + (server ? serverText(server) : ''));
    }
    if (failure) throw failure;
  },
};

/**
 * Rewrites a template error to match the real client's, whose template is named "version" and uses different
 * Go type names.
 */
function named(message: string): string {
  return message
    .replace('in type types.Server', `in type ${inRelease(SERVER_VERSION_TYPE)}`)
    .replace('in type types.Client', 'in type system.clientVersion')
    .replace(/^template: :/, 'template: version:')
    .replace('executing "" at', 'executing "version" at');
}

/** `docker info`. */
import { inRelease } from '../../release.ts';
import {
  API,
  BUILDS,
  CLIENT_INFO_START,
  CLIENT_PLUGINS,
  INFO_TYPE,
  SERVER_INFO,
} from '../../../../api/versions/index.ts';
import { templateOf } from '../../format/list-format.ts';
import {
  type GoObject,
  NIL_LIST,
  NO_FIELD,
  TemplateError,
} from '../../../../lib/go-compat/index.ts';
import type { Command } from '../../command.ts';
import { noArgs } from '../../command.ts';
import { fetchJson } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { err, out } from '../../invocation.ts';
import { HUB, storedLogin } from '../../registry-auth.ts';
import { LooseStruct } from '../../typed.ts';
import { swarmObject } from '../../swarm-shapes.ts';
import { serverInfoText, type Info } from './info-text.ts';
import { clientTemplate } from '../../format/template.ts';

/** List fields that the `/info` response may omit. A template then sees a nil list instead of a missing field. */
const LISTS = ['Warnings', 'DefaultAddressPools'];
type ClientInfo = ReturnType<typeof clientInfo>;

/**
 * The client's section of `docker info`. In releases that ship with CLI plugins, it also has the client's
 * version, Git commit and build time.
 */
function clientInfo(isDebug: boolean, context: string) {
  const Plugins = inRelease(CLIENT_PLUGINS);
  const { platform, client, clientCommit, clientBuilt, go } = inRelease(BUILDS);
  const about = {
    Platform: { Name: platform },
    Version: client,
    DefaultAPIVersion: inRelease(API).version,
    GitCommit: clientCommit,
    GoVersion: go,
    Os: 'linux',
    Arch: 'amd64',
    BuildTime: clientBuilt,
  };
  const own = Plugins.length > 0 ? about : {};
  return { Debug: isDebug, ...own, Context: context, Plugins, Warnings: null };
}

/** The data for a `docker info --format` template: the daemon's `/info` response plus the client's info. */
class InfoObject implements GoObject {
  private readonly info: Info;
  private readonly client: ClientInfo;
  readonly isGoObject = true;
  readonly goType = inRelease(INFO_TYPE);
  private readonly loose: LooseStruct;
  constructor(info: Info, client: ClientInfo) {
    this.info = info;
    this.client = client;
    this.loose = new LooseStruct(this.goType, info as unknown as Record<string, unknown>);
  }
  get(name: string): unknown {
    if (name === 'Swarm') return swarmObject('Info', this.info.Swarm ?? {});
    if (name === 'ID') return this.info.ID;
    if (name === 'ClientInfo') return new LooseStruct('system.clientInfo', this.client);
    if (name === 'ServerErrors') return [];
    if (LISTS.includes(name)) return this.info[name as keyof Info] ?? NIL_LIST;
    const found = this.loose.get(name);
    return found === NO_FIELD && name in this.client
      ? this.client[name as keyof ClientInfo]
      : found;
  }
  toJson(): unknown {
    // The real client encodes a Go struct here, so the keys keep their declared order instead of being
    // sorted.
    return { ...(this.loose.toJson() as object), ClientInfo: this.client };
  }
  values(): readonly unknown[] {
    return this.loose.values();
  }
}

export const systemInfo: Command = {
  kind: 'command',
  name: 'info',
  usage: '[OPTIONS]',
  summary: 'Display system-wide information',
  flags: [
    {
      name: 'format',
      short: 'f',
      type: 'string',
      help: 'Format the output using the given Go template',
    },
  ],
  args: noArgs,
  *run({ flags, env, client: { context, flags: globals } }) {
    const debug = globals.bool('debug');
    const format = flags.text('format');
    let info: Info | undefined;
    let failure = '';
    try {
      info = yield* fetchJson<Info>('GET', '/info');
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      failure = error.message;
      if (format !== '') throw error;
    }
    if (format !== '') {
      let text: string;
      try {
        text = clientTemplate(templateOf(format)).run(
          new InfoObject(info!, clientInfo(debug, context)),
        );
      } catch (error) {
        if (!(error instanceof TemplateError)) throw error;
        const parsing = !error.message.includes('executing');
        if (!parsing) {
          yield* out('\n');
          throw new CliError(error.message);
        }
        throw new CliError(`template parsing error: ${error.message}`, 64);
      }
      yield* out(`${text}\n`);
      return;
    }
    const about = inRelease(CLIENT_INFO_START)(inRelease(BUILDS).client);
    const { platform } = inRelease(BUILDS);
    const head = `Client:${platform === '' ? '' : ` ${platform}`}\n${about}`;
    yield* out(`${head} Context:    ${context}\n Debug Mode: ${debug}\n${pluginsText()}`);
    yield* out('\nServer:\n');
    if (!info) {
      const { failsOnStderr } = inRelease(SERVER_INFO);
      if (failsOnStderr && !failure.startsWith('Error response from daemon'))
        throw new CliError(failure);
      yield* (failsOnStderr ? err : out)(`ERROR: ${failure}\n`);
      throw new CliError('errors pretty printing info');
    }
    const login = yield* storedLogin(env, HUB);
    yield* out(serverInfoText(info, debug, login?.username));
    for (const warning of info.Warnings ?? []) yield* err(`${warning}\n`);
  },
};

function pluginsText(): string {
  const lines = inRelease(CLIENT_PLUGINS).map(
    ({ Name, ShortDescription, Vendor, Version, Path }) =>
      `  ${Name}: ${ShortDescription} (${Vendor})\n    Version:  ${Version}\n    Path:     ${Path}\n`,
  );
  return lines.length === 0 ? '' : ` Plugins:\n${lines.join('')}`;
}

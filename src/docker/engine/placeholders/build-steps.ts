/** The notes that a RUN step leaves in its image: what it didn't compile, run or download. */
import { SKIPPED, incomplete, isIncomplete, noticeOfNotes, withNotes } from '../../../api/index.ts';
import { decodeUtf8, english } from '../../../lib/base/index.ts';
import type { EngineCore } from '../core.ts';
import { offerPlaceholder } from '../../../linux/kernel/index.ts';

const HOST = String.raw`((?:[a-z\d-]{1,63}\.){1,6}(?!local|internal|test|invalid|example|lan\b)[a-z]{2,24})(?![\w.-])`;
const PUBLIC_URL = new RegExp(`^https?://${HOST}`);
/**
 * Matches a curl or wget command that downloads from the internet. Checking a step's output isn't enough,
 * because a download can fail silently, as in `curl -s URL | sh`.
 */
const DOWNLOAD = new RegExp(String.raw`\b(?:curl|wget) [^|;&\n]{0,200}https://${HOST}`);
const UNREACHABLE = new RegExp(
  String.raw`(?:resolve host(?: address)?:?|bad address|ENOTFOUND|EAI_AGAIN|getaddrinfo for|connect to|unable to access) ['\u2018]?(?:https?://)?${HOST}`,
);

/** The internet host that a shell command downloads from. */
export const downloadIn = (command: string) => DOWNLOAD.exec(command)?.[1];
/** The host of a URL, if it's on the internet. */
export const publicHost = (url: string) => PUBLIC_URL.exec(url)?.[1];

const notDownloaded = (host: string) => incomplete(english`nothing was downloaded from ${host}`);
const pipNote = (packages: string) =>
  incomplete(english`pip installed placeholders for ${packages}`);
export const PIP_NOTE = pipNote('');
const NO_INTERNET = english`Nodes can't reach the internet.`;

/** The note for an `ADD` from the internet that continues with an empty file; undefined if the step must fail. */
export function skipDownload(core: EngineCore, url: string): string | undefined {
  const host = core.hub.isPartial ? publicHost(url) : undefined;
  return host && offerPlaceholder(core.kernel, host, NO_INTERNET) ? notDownloaded(host) : undefined;
}

/** The note for a failed step that is skipped because earlier work is missing; undefined if the step must fail. */
export function skipStep(
  core: EngineCore,
  step: string,
  notes: readonly string[],
): string | undefined {
  if (!isIncomplete(notes)) return undefined;
  const name = step.replace(/\s+/g, ' ').slice(0, 60);
  const cause = notes.find((note) => isIncomplete([note]));
  return offerPlaceholder(
    core.kernel,
    name,
    english`The build step may have failed because the image is ${cause}.`,
  )
    ? incomplete(english`ignored the failure of "${name}"`)
    : undefined;
}

/** Records a failed command of a RUN step, if it was a download. */
export function noteFailedDownload(core: EngineCore, step: string, command: string): void {
  const host = /^(busybox )?(curl|wget) /.test(command) ? downloadIn(command) : undefined;
  if (host === undefined) return;
  core.failedDownloads ??= new Map();
  core.failedDownloads.set(step, [...new Set(core.failedDownloads.get(step)).add(host)]);
}

const TEST_RUNNER = /^(jest|vitest|mocha|karma|jasmine|ava|pytest|rspec|phpunit)$/;
/** An image isn't incomplete without its tests, so skipping them doesn't excuse a later failure. */
const skipped = (program: string) =>
  TEST_RUNNER.test(program)
    ? english`untested: skipped ${program}`
    : english`incomplete: skipped ${program}`;

export class RunNotes {
  private readonly core: EngineCore;
  private readonly step: string;
  private known: readonly string[] = [];
  private readonly command: string;

  constructor(core: EngineCore, step: string, argv: readonly string[]) {
    this.core = core;
    this.step = step;
    this.command = (argv[1] === '-c' ? argv.slice(2) : argv).join(' ');
  }

  /** Returns the step's notes so far. */
  collect(): readonly string[] {
    const { failedDownloads } = this.core;
    for (const host of failedDownloads?.get(this.step) ?? []) this.noteHost(host);
    failedDownloads?.delete(this.step);
    return this.known;
  }

  private add(note: string): void {
    if (!this.known.includes(note)) this.known = [...this.known, note];
  }

  private noteHost(host: string | undefined): void {
    if (host !== undefined && this.core.hub.isPartial) this.add(notDownloaded(host));
  }

  read(data: Uint8Array): void {
    const text = decodeUtf8(data);
    this.known = withNotes(this.collect(), text);
    this.noteHost(UNREACHABLE.exec(text)?.[1]);
    // Record the packages that were installed as empty placeholders, because they may explain why a later step
    // can't find a module or command.
    const packages = /WARNING: not simulated: (.+): installed as a placeholder/.exec(text)?.[1];
    if (packages) this.add(pipNote(packages));
    const page = /a placeholder page replaces the output of ([\w-]+)/.exec(text)?.[1];
    if (page) this.add(english`${page} wrote a placeholder page instead of the app`);
    for (const rest of text.split(SKIPPED).slice(1)) this.add(skipped(rest.split('\n')[0]!));
  }

  /** Returns the line to print if the build continues although the step failed. */
  excuse(inherited: readonly string[]): string | undefined {
    const note = skipStep(this.core, `RUN ${this.command}`, [...this.collect(), ...inherited]);
    if (note === undefined) return undefined;
    this.add(note);
    return 'placeholder: the step failed, but the build continues because the image is incomplete\n';
  }
}

/** Reports an image's notes after every build, including a cached or quiet one. */
export function announceNotes(
  core: EngineCore,
  tag: string | undefined,
  notes: readonly string[],
): void {
  const { subject, text } = noticeOfNotes(tag, notes);
  if (notes.length > 0) core.runtime.notice(subject, text);
}

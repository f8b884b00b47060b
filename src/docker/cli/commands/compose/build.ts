/** `docker compose build` (docker/compose: cmd/compose/build.go). */
import { withPlatforms } from '../../compose/index.ts';
import { BUILD, buildServices } from '../../compose/converge/build.ts';
import { notSimulated } from '../../errors.ts';
import { err, warn } from '../../invocation.ts';
import { composeCommand } from './define.ts';
import { BUILDS_INDEXES } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

export const composeBuild = composeCommand({
  name: 'build',
  usage: '[OPTIONS] [SERVICE...]',
  summary: 'Build or rebuild services',
  completes: ['compose-service'],
  flags: [
    { name: 'build-arg', type: 'stringArray', help: 'Set build-time variables for services' },
    { name: 'builder', type: 'string', help: 'Set builder to use' },
    { name: 'check', type: 'bool', help: 'Check build configuration' },
    {
      name: 'memory',
      short: 'm',
      type: 'bytes',
      help: 'Set memory limit for the build container. Not supported by BuildKit.',
    },
    { name: 'no-cache', type: 'bool', help: 'Do not use cache when building the image' },
    { name: 'print', type: 'bool', help: 'Print equivalent bake file' },
    { name: 'provenance', type: 'string', help: 'Add a provenance attestation' },
    { name: 'pull', type: 'bool', help: 'Always attempt to pull a newer version of the image' },
    { name: 'push', type: 'bool', help: 'Push service images' },
    { name: 'quiet', short: 'q', type: 'bool', help: 'Suppress the build output' },
    { name: 'sbom', type: 'string', help: 'Add a SBOM attestation' },
    {
      name: 'ssh',
      type: 'string',
      help: "Set SSH authentications used when building service images. (use 'default' for using your default SSH Agent)",
    },
    { name: 'with-dependencies', type: 'bool', help: 'Also build dependencies (transitively)' },
    {
      name: 'progress',
      type: 'string',
      help: 'Set type of ui output (auto, tty, plain, json, quiet)',
      hidden: true,
    },
    {
      name: 'parallel',
      type: 'bool',
      help: 'Build images in parallel. DEPRECATED',
      preset: 'true',
      hidden: true,
    },
    {
      name: 'compress',
      type: 'bool',
      help: 'Compress the build context using gzip. DEPRECATED',
      preset: 'true',
      hidden: true,
    },
    {
      name: 'force-rm',
      type: 'bool',
      help: 'Always remove intermediate containers. DEPRECATED',
      preset: 'true',
      hidden: true,
    },
    {
      name: 'no-rm',
      type: 'bool',
      help: 'Do not remove intermediate containers after a successful build. DEPRECATED',
      hidden: true,
    },
  ],
  *run(session) {
    const { flags, args } = session;
    for (const name of [
      'builder',
      'check',
      'sbom',
      ...(inRelease(BUILDS_INDEXES) ? [] : ['provenance']),
    ])
      if (flags.changed(name)) throw notSimulated(`docker compose build --${name}`);
    if (flags.changed('progress'))
      yield* err(
        '--progress is a global compose flag, better use `docker compose --progress xx build ...\n',
      );
    if (flags.changed('memory'))
      yield* err('WARNING: --memory is not supported by BuildKit and will be ignored\n');
    const project = withPlatforms(yield* session.project([], true), false);
    const values = flags.list('build-arg').map((text) => {
      const mark = text.indexOf('=');
      return mark < 0 ? [text, null] : [text.slice(0, mark), text.slice(mark + 1)];
    });
    const options = {
      ...BUILD,
      services: args,
      deps: flags.bool('with-dependencies'),
      pull: flags.bool('pull'),
      push: flags.bool('push'),
      noCache: flags.bool('no-cache'),
      quiet: flags.bool('quiet'),
      provenance: flags.text('provenance'),
      print: flags.bool('print'),
      ssh: flags.changed('ssh') ? flags.text('ssh') || 'default' : '',
      args: Object.fromEntries(values) as Record<string, string | null>,
    };
    const work = buildServices(session, project, options);
    const { reportsResources, warnsOfNoBuild } = session.compose;
    const built = yield* options.quiet && !reportsResources ? work : session.shown('build', work);
    if (warnsOfNoBuild && Object.keys(built).length === 0) yield* warn('No services to build');
  },
});

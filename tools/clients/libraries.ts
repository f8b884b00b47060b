/** Tests of the Node client libraries: programs that print one line per step. */

const STEP = `
import { text } from 'node:stream/consumers';
import { setTimeout as rest } from 'node:timers/promises';
const step = async (name, work) => {
  try {
    const wrong = await work();
    console.log(wrong === undefined || wrong === true ? 'ok ' + name : 'failed ' + name + ': ' + wrong);
  } catch (error) {
    console.log('failed ' + name + ': ' + String(error.message).slice(0, 300).replaceAll('\\n', ' '));
  }
};
`;

export const DOCKERODE = `
import Docker from 'dockerode';
import { PassThrough } from 'node:stream';
${STEP}
const docker = new Docker();
const follow = (stream) => new Promise((done, fail) =>
  docker.modem.followProgress(stream, (error, lines) => (error ? fail(error) : done(lines))));
const fails = async (promise, status) => {
  const error = await promise.then(() => undefined, (thrown) => thrown);
  return error?.statusCode === status || 'not ' + status + ': ' + error;
};
await step('pull', async () => void (await follow(await docker.pull('alpine:latest'))));
await step('run', async () => {
  const out = new PassThrough();
  const [{ StatusCode }] = await docker.run('alpine', ['echo', 'hi'], out);
  // The exit status can arrive before the output, so dockerode must be the one to end the stream.
  return StatusCode === 0 && (await text(out)).trim() === 'hi';
});
await step('build', async () => {
  const src = ['Dockerfile', 'a.txt', 'sub/b.txt'];
  const stream = await docker.buildImage({ context: '@CONTEXT@', src }, { t: 'ode' });
  return JSON.stringify(await follow(stream)).includes('Successfully tagged ode:latest');
});
await step('list', async () => {
  const images = await docker.listImages();
  return images.some(({ RepoTags }) => RepoTags.includes('ode:latest'));
});
const made = await docker.createContainer({ name: 'web', Image: 'alpine', Cmd: ['sleep', '600'] });
await made.start();
await step('exec with input', async () => {
  const Cmd = ['sh', '-c', 'read line; echo got $line; echo oops >&2; exit 5'];
  const streams = { AttachStdin: true, AttachStdout: true, AttachStderr: true };
  const exec = await made.exec({ Cmd, ...streams });
  const stream = await exec.start({ hijack: true, stdin: true });
  const [out, err] = [new PassThrough(), new PassThrough()];
  docker.modem.demuxStream(stream, out, err);
  const ended = new Promise((done) => stream.on('end', done));
  stream.write('line\\n');
  await ended;
  out.end();
  err.end();
  const told = [await text(out), await text(err), (await exec.inspect()).ExitCode];
  return String(told) === 'got line\\n,oops\\n,5' || String(told);
});
await step('exec on a terminal', async () => {
  const Cmd = ['sh', '-c', 'read line; stty size'];
  const exec = await made.exec({ Cmd, AttachStdin: true, AttachStdout: true, Tty: true });
  const stream = await exec.start({ hijack: true, stdin: true, Tty: true });
  await exec.resize({ h: 30, w: 100 });
  stream.write('\\n');
  return (await text(stream)).endsWith('30 100\\r\\n');
});
await step('attach', async () => {
  const streams = { OpenStdin: true, StdinOnce: true, AttachStdin: true, AttachStdout: true };
  const cat = await docker.createContainer({ Image: 'alpine', Cmd: ['cat'], ...streams });
  const stream = await cat.attach({ stream: true, stdin: true, stdout: true, hijack: true });
  const out = new PassThrough();
  docker.modem.demuxStream(stream, out, out);
  const ended = new Promise((done) => stream.on('end', done));
  await cat.start();
  stream.end('typed');
  await ended;
  out.end();
  await cat.remove({ force: true });
  return (await text(out)) === 'typed';
});
await step('logs as they come', async () => {
  const Cmd = ['sh', '-c', 'for i in 1 2 3; do echo $i; sleep 0.2; done'];
  const talks = await docker.createContainer({ Image: 'alpine', Cmd, Tty: true });
  await talks.start();
  const said = await text(await talks.logs({ follow: true, stdout: true }));
  const { StatusCode } = await talks.wait();
  await talks.remove();
  return StatusCode === 0 && said === '1\\r\\n2\\r\\n3\\r\\n';
});
await step('events as they come', async () => {
  const stream = await docker.getEvents({ filters: { event: ['pause'] } });
  const heard = new Promise((done) => stream.once('data', (line) => done(JSON.parse(line))));
  await made.pause();
  await made.unpause();
  const { Action } = await heard;
  stream.destroy();
  return Action === 'pause';
});
await step('files in and out', async () => {
  const archive = await made.getArchive({ path: '/etc/hostname' });
  await made.putArchive(archive, { path: '/tmp' });
  return (await text(await made.getArchive({ path: '/tmp/hostname' }))).startsWith('hostname');
});
await step('stats', async () => (await made.stats({ stream: false })).name === '/web');
await step('network and volume', async () => {
  const network = await docker.createNetwork({ Name: 'n1' });
  await network.connect({ Container: made.id });
  const inside = Object.keys((await network.inspect()).Containers);
  await network.disconnect({ Container: made.id });
  await network.remove();
  await docker.createVolume({ Name: 'v1' });
  await docker.getVolume('v1').remove();
  return inside.length === 1;
});
await step('what is not there', () => fails(docker.getContainer('nosuch').inspect(), 404));
await step('what has begun', () => fails(made.start(), 304));
await step('service', async () => {
  await docker.swarmInit({ ListenAddr: '0.0.0.0:2377', AdvertiseAddr: 'eth0' });
  const TaskTemplate = { ContainerSpec: { Image: 'redis' } };
  await docker.createService({ Name: 's1', TaskTemplate });
  const isRunning = async () =>
    (await docker.listTasks({ filters: { service: ['s1'] } }))[0]?.Status.State === 'running';
  for (let i = 0; i < 300 && !(await isRunning()); i++) await rest(100);
  const runs = await isRunning();
  await docker.getService('s1').remove();
  await docker.swarmLeave({ force: true });
  return runs;
});
await step('remove', async () => {
  await made.remove({ force: true });
  await docker.pruneContainers();
});
process.exit(0);
`;

export const TESTCONTAINERS = `
import { DockerComposeEnvironment, GenericContainer, Network, Wait } from 'testcontainers';
${STEP}
const nginx = () => new GenericContainer('nginx').withExposedPorts(80);
const sleeping = (image) => new GenericContainer(image).withCommand(['sleep', '600']);
await step('wait for ports', async () => {
  const web = await nginx().start();
  const page = await (await fetch('http://' + web.getHost() + ':' + web.getMappedPort(80))).text();
  await web.stop();
  return page.includes('Welcome to nginx');
});
await step('wait for a page', async () => {
  await (await nginx().withWaitStrategy(Wait.forHttp('/', 80)).start()).stop();
});
await step('wait for a line', async () => {
  const wait = Wait.forLogMessage(/Ready to accept connections/);
  const redis = new GenericContainer('redis').withExposedPorts(6379).withWaitStrategy(wait);
  await (await redis.start()).stop();
});
await step('wait for health', async () => {
  const test = ['CMD-SHELL', 'curl -f http://localhost'];
  const check = { test, interval: 500, timeout: 3000, retries: 9 };
  const web = nginx().withHealthCheck(check).withWaitStrategy(Wait.forHealthCheck());
  await (await web.start()).stop();
});
await step('wait for a command and an end', async () => {
  const both = Wait.forAll([Wait.forListeningPorts(), Wait.forSuccessfulCommand('pg_isready')]);
  const postgres = new GenericContainer('postgres:16').withEnvironment({ POSTGRES_PASSWORD: 'x' });
  const db = await postgres.withExposedPorts(5432).withWaitStrategy(both).start();
  const { output } = await db.exec(['psql', '-U', 'postgres', '-tc', 'select 1 + 1']);
  await db.stop();
  const done = new GenericContainer('alpine').withCommand(['true']);
  await (await done.withWaitStrategy(Wait.forOneShotStartup()).start()).stop();
  return output.trim() === '2';
});
await step('give up', async () => {
  const wait = Wait.forLogMessage('never said');
  const late = sleeping('alpine').withStartupTimeout(1000).withWaitStrategy(wait).start();
  return late.then(() => 'it started', (error) => /1000ms/.test(error.message));
});
await step('files in and out', async () => {
  const made = await sleeping('alpine')
    .withCopyContentToContainer([{ content: 'abc', target: '/x/a.txt' }])
    .withCopyFilesToContainer([{ source: '@CONTEXT@/a.txt', target: '/b.txt' }])
    .withCopyDirectoriesToContainer([{ source: '@CONTEXT@/sub', target: '/sub' }])
    .withBindMounts([{ source: '@CONTEXT@', target: '/bound', mode: 'ro' }])
    .start();
  const files = ['/x/a.txt', '/b.txt', '/sub/b.txt', '/bound/a.txt'];
  const { output } = await made.exec(['cat', ...files]);
  const archive = await text(await made.copyArchiveFromContainer('/b.txt'));
  await made.stop();
  return output === 'abcone\\ntwo\\none\\n' && archive.startsWith('b.txt');
});
await step('logs as they come', async () => {
  const lines = [];
  const hear = (stream) => stream.on('data', (line) => lines.push(String(line).trim()));
  const talks = new GenericContainer('alpine').withCommand(['sh', '-c', 'echo one; echo two; sleep 99']);
  const made = await talks.withLogConsumer(hear).withWaitStrategy(Wait.forLogMessage('two')).start();
  await made.stop();
  return lines[0] === 'one';
});
await step('build', async () => {
  const image = await GenericContainer.fromDockerfile('@CONTEXT@').build('tc');
  const app = await image.withCommand(['sleep', '600']).start();
  const { output } = await app.exec(['cat', '/app/hi.txt']);
  await app.stop();
  return output === 'hi world\\n';
});
await step('network', async () => {
  const network = await new Network().start();
  const redis = () => new GenericContainer('redis').withNetwork(network);
  const [cache, other] = [await redis().withNetworkAliases('cache').start(), await redis().start()];
  const { output } = await other.exec(['redis-cli', '-h', 'cache', 'ping']);
  await cache.stop();
  await other.stop();
  await network.stop();
  return output.trim() === 'PONG';
});
await step('compose', async () => {
  const files = new DockerComposeEnvironment('@CONTEXT@/..', 'compose.yaml');
  const shop = await files.withWaitStrategy('web-1', Wait.forListeningPorts()).up(['web']);
  const web = shop.getContainer('web-1');
  const page = await (await fetch('http://' + web.getHost() + ':' + web.getMappedPort(80))).text();
  await shop.down();
  return page.includes('Welcome to nginx');
});
process.exit(0);
`;

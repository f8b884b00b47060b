/** The docker-py test: a Python program that prints one line per step. */
export const DOCKER_PY = `
import docker, io, socket, tarfile, threading, time
client = docker.from_env()
run = client.containers.run
def step(work):
    name = work.__name__.replace('_', ' ')
    try:
        work()
        print('ok ' + name, flush=True)
    except Exception as error:
        print('failed ' + name + ': ' + repr(error)[:300].replace('\\n', ' '), flush=True)
def same(got, wanted):
    assert got == wanted, repr(got) + ' is not ' + repr(wanted)
def until(ready):
    for _ in range(300):
        if ready(): return
        time.sleep(0.1)
    raise Exception('it takes too long')
def raises(kind, work):
    try:
        work()
    except kind as error:
        return error
    raise Exception('no ' + kind.__name__)

@step
def container_of_one_command():
    same(run('alpine', 'echo hi', remove=True), b'hi\\n')
    failed = raises(docker.errors.ContainerError,
        lambda: run('alpine', 'sh -c "echo oops >&2; exit 4"', remove=True))
    same((failed.exit_status, failed.stderr), (4, b'oops\\n'))
@step
def folder():
    same(run('alpine', 'cat /b/a.txt', remove=True,
        volumes={'@CONTEXT@': {'bind': '/b', 'mode': 'ro'}}), b'one\\n')
@step
def build():
    image, lines = client.images.build(path='@CONTEXT@', tag='py', buildargs={'who': 'py'})
    same(image.tags, ['py:latest'])
    assert any('Successfully built' in line.get('stream', '') for line in lines)
    same(run('py', remove=True), b'hi py\\n')
    raises(docker.errors.BuildError,
        lambda: client.images.build(fileobj=io.BytesIO(b'FROM alpine\\nRUN false\\n')))
@step
def images():
    client.images.get('py').tag('py', '2')
    archive = b''.join(client.images.get('py:2').save(named=True))
    client.images.remove('py:2')
    same(client.images.load(archive)[0].tags.count('py:2'), 1)
    same(client.images.pull('redis', '7').tags, ['redis:7'])
    raises(docker.errors.ImageNotFound, lambda: client.images.get('nosuch'))

web = run('nginx', detach=True, name='web', ports={'80/tcp': None}, labels={'of': 'py'})
web.reload()
@step
def port():
    same(len(web.ports['80/tcp']), 2)
@step
def exec():
    same(web.exec_run('echo x').output, b'x\\n')
    same(web.exec_run(['sh', '-c', 'echo o; echo e >&2; exit 3'], demux=True), (3, (b'o\\n', b'e\\n')))
    same(b''.join(web.exec_run('seq 3', stream=True).output), b'1\\n2\\n3\\n')
    where = web.exec_run(['sh', '-c', 'echo $A $(pwd) $(id -un)'], environment={'A': 'b'}, workdir='/tmp', user='nginx')
    same(where.output, b'b /tmp nginx\\n')
@step
def exec_with_input():
    raw = web.exec_run('cat', stdin=True, socket=True).output._sock
    raw.sendall(b'typed\\n')
    raw.shutdown(socket.SHUT_WR)
    same(b''.join(iter(lambda: raw.recv(4096), b'')), b'\\x01\\0\\0\\0\\0\\0\\0\\x06typed\\n')
@step
def stats():
    same(web.stats(stream=False)['id'], web.id)
    stream = web.stats(decode=True)
    assert next(stream)['read'] < next(stream)['read']
@step
def files_in_and_out():
    given = io.BytesIO()
    with tarfile.open(fileobj=given, mode='w') as archive:
        entry = tarfile.TarInfo('x/y.txt')
        entry.size = 3
        archive.addfile(entry, io.BytesIO(b'abc'))
    same(web.put_archive('/tmp', given.getvalue()), True)
    parts, stat = web.get_archive('/tmp/x')
    same(stat['name'], 'x')
    same(tarfile.open(fileobj=io.BytesIO(b''.join(parts))).extractfile('x/y.txt').read(), b'abc')
@step
def logs_as_they_come():
    talks = run('alpine', ['sh', '-c', 'for i in 1 2 3; do echo $i; sleep 0.2; done'], detach=True)
    same(b''.join(talks.logs(stream=True, follow=True)), b'1\\n2\\n3\\n')
    same(talks.wait()['StatusCode'], 0)
    same(talks.logs(tail=1), b'3\\n')
    talks.remove()
@step
def events_as_they_come():
    heard = []
    events = client.events(decode=True, filters={'type': 'container', 'event': ['start', 'die']})
    listener = threading.Thread(target=lambda: heard.extend(event['Action'] for event in events))
    listener.start()
    time.sleep(0.5)
    run('alpine', 'true', remove=True)
    until(lambda: len(heard) > 1)
    events.close()
    listener.join(5)
    same(heard, ['start', 'die'])
@step
def events_of_the_past():
    now = int(time.time())
    assert len(list(client.events(since=now - 600, until=now))) > 0
@step
def network():
    pool = docker.types.IPAMPool(subnet='10.77.0.0/24')
    made = client.networks.create('n1', ipam=docker.types.IPAMConfig(pool_configs=[pool]))
    made.connect(web, aliases=['shop'], ipv4_address='10.77.0.9')
    assert b'10.77.0.9' in run('alpine', 'ping -c 1 shop', network='n1', remove=True)
    made.disconnect(web)
    made.remove()
@step
def volume():
    made = client.volumes.create('v1', labels={'of': 'py'})
    run('alpine', 'touch /d/f', volumes={'v1': {'bind': '/d', 'mode': 'rw'}}, remove=True)
    same(run('alpine', 'ls /d', volumes=['v1:/d:ro'], remove=True), b'f\\n')
    same([each.name for each in client.volumes.list(filters={'label': 'of=py'})], ['v1'])
    made.remove()
@step
def health():
    check = {'test': ['CMD', 'true'], 'interval': 500000000}
    made = run('alpine', 'sleep 100', detach=True, healthcheck=check)
    until(lambda: made.reload() or made.health == 'healthy')
    made.remove(force=True)
@step
def life():
    web.pause()
    web.reload()
    same(web.status, 'paused')
    web.unpause()
    web.rename('web2')
    web.restart(timeout=1)
    web.stop()
    same([each.status for each in client.containers.list(all=True, filters={'label': 'of=py'})], ['exited'])
    raises(docker.errors.NotFound, lambda: client.containers.get('web'))
@step
def service():
    client.swarm.init(advertise_addr='eth0')
    made = client.services.create('nginx', name='s1', mode=docker.types.ServiceMode('replicated', 2))
    running = lambda: [task['Status']['State'] for task in made.tasks()].count('running')
    until(lambda: running() == 2)
    made.reload()
    made.scale(3)
    until(lambda: running() == 3)
    made.remove()
    client.swarm.leave(force=True)
@step
def remove():
    web.remove(force=True)
    client.containers.prune()
`;

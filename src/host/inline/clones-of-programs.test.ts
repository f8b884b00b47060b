/** A machine is copied in the middle of what these programs do, and both copies go on alike. */
import { expect, test } from 'vitest';
import { InlineCluster } from './inline-cluster';

const APP = 'require "sinatra"; n = 0; get("/") { (n += 1).to_s }';

test('a server in Ruby, a traced process and a call that waits for a file of another machine', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 2, hub: 'real' });
  const install = 'apt-get update; apt-get install -y';
  cluster.exec(
    'node2',
    `${install} openssh-server; useradd -m kim; echo kim:pw | chpasswd; echo far > ~kim/a`,
  );
  cluster.writeFile('node1', '/root/app.rb', APP);
  cluster.exec(
    'node1',
    `${install} ruby-sinatra strace; docker plugin install --grant-all-permissions vieux/sshfs
    docker volume create -d vieux/sshfs -o sshcmd=kim@node2: -o password=pw far
    docker run -d --name user -v far:/far alpine sleep 1000
    nohup ruby app.rb &>/dev/null & sleep 1; curl localhost:4567
    nohup strace -f -o trace sh -c 'sleep 5; mkdir /x' &>/dev/null &`,
  );
  cluster.chaos('partition node1 / node2');
  cluster.exec('node1', 'docker exec -d user cp /far/a /a; sleep 1');
  for (const copy of [cluster.clone(), cluster]) {
    copy.chaos('heal');
    const asked =
      'sleep 10; curl -s localhost:4567; docker exec user cat /a; grep -c "mkdir(" trace';
    expect(copy.exec('node1', asked).stdout).toBe('2far\n1\n');
  }
});

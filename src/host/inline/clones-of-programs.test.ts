/** Tests that a cluster cloned while programs are running on it continues exactly like the original. */
import { expect, test } from 'vitest';
import type { Kernel } from '../../linux/kernel/index.ts';
import { systemOf } from '../../testing/fuzz/cluster/inside.ts';
import { InlineCluster } from './inline-cluster.ts';

const APP = 'require "sinatra"; n = 0; get("/") { (n += 1).to_s }';

test('a Ruby server, a traced process and a call waiting for a file on another node', () => {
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

test('a Node.js program that has skipped its first checkpoint', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  const counter =
    'let n = 0; const a = /a/g; setInterval(() => console.log(++n, a.test("a")), 900)';
  cluster.exec('node1', `docker run -d --name app node:22-alpine node -e '${counter}'; sleep 1.5`);
  const copy = cluster.clone();
  for (const each of [copy, cluster]) {
    const { stdout } = each.exec('node1', 'sleep 2; docker logs app | head -3');
    expect(stdout).toBe('1 true\n2 false\n3 true\n');
  }
  expect(copy.traceHash()).toBe(cluster.traceHash());
});

const SLEEPER = `package main
import ("fmt"; "time")
func main() { for { fmt.Println("afloat"); time.Sleep(10 * time.Second) } }`;

test('a Go program keeps running in clones made hours after it started', { tags: ['slow'] }, () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.writeFile('node1', '/root/main.go', SLEEPER);
  cluster.exec('node1', 'docker run -d --name boat -v /root:/src golang:1.21 go run /src/main.go');
  const asked = 'sleep 30; docker logs boat | uniq -c; docker inspect -f {{.State.Status}} boat';
  for (let round = 0; round < 24; round++) {
    cluster.exec('node1', 'sleep 470');
    const copy = cluster.clone();
    const { stdout } = cluster.exec('node1', asked);
    expect(stdout).toMatch(/^ *\d+ afloat\nrunning\n$/);
    expect(copy.exec('node1', asked).stdout).toBe(stdout);
  }
});

const IMPATIENT = `package main
import ("fmt"; "io"; "net/http"; "time")
func main() {
  go http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
    pause, _ := time.ParseDuration(r.URL.Path[1:])
    select { case <-time.After(pause): case <-r.Context().Done(): }
  }))
  for _, url := range []string{"127.0.0.1/700ms", "127.0.0.1/1h", "192.168.0.12"} {
    go func(url string) {
      for client := (http.Client{Timeout: 2 * time.Second}); ; time.Sleep(time.Millisecond) {
        response, err := client.Get("http://" + url)
        if err == nil { io.Copy(io.Discard, response.Body) }
        fmt.Println(url, err == nil)
      }
    }(url)
  }
  select {}
}`;

test(
  'a Go program with pending requests and timeouts keeps its trace hash in a clone',
  { tags: ['slow'] },
  () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 2, hub: 'real' });
    cluster.writeFile('node1', '/root/main.go', IMPATIENT);
    cluster.chaos('partition node1 / node2');
    cluster.exec('node1', 'docker run -d --name app -v /root:/src golang:1.21 go run /src/main.go');
    for (const seconds of [11.3, 0.9, 60]) {
      cluster.exec('node1', `sleep ${seconds}`);
      const [copy, original] = [cluster.clone(), cluster].map((each) => [
        each.exec('node1', 'sleep 5; docker logs -n 9 app | sort -u').stdout,
        each.traceHash(),
      ]);
      expect(original![0]).toBe('127.0.0.1/1h false\n127.0.0.1/700ms true\n192.168.0.12 false\n');
      expect(copy).toEqual(original);
    }
  },
);

test('servers started through another program respond in a clone', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
  cluster.exec(
    'node1',
    `echo '<?php echo 6 * 7;' > index.php; chmod 755 /root
    docker run -d -p 81:80 -v /root:/var/www/html php:8.2-apache
    docker run -d -p 82:80 -v /root:/app php:8.2 php -S 0.0.0.0:80 -t /app
    docker run -d -p 83:3000 grafana/grafana
    apt-get update; apt-get install -y apache2; apache2ctl start; sleep 5`,
  );
  const asked =
    "for port in 80 81 82 83; do curl -so /dev/null -w '%{http_code} ' localhost:$port; done";
  for (const copy of [cluster.clone(), cluster])
    expect(copy.exec('node1', asked).stdout).toBe('200 200 200 200 ');
});

test('a capture continues in a clone, with the packets that it has counted', () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 2, hub: 'real' });
  cluster.exec('node1', 'nohup tcpdump -n icmp >out 2>&1 & sleep 1; ping -c 2 node2');
  const asked = 'ping -c 1 node2 >/dev/null; pkill tcpdump; sleep 1; cat out';
  const copied = cluster.clone().exec('node1', asked).stdout;
  expect(copied.match(/ICMP echo/g)).toHaveLength(6);
  expect(copied).toContain('6 packets captured');
  expect(cluster.exec('node1', asked).stdout).toBe(copied);
});

const PROXY = `upstream kept { server app; keepalive 2; }
server {
  location / { proxy_pass http://kept; proxy_http_version 1.1; proxy_set_header Connection ""; proxy_read_timeout 3s; }
  location /php { fastcgi_pass fpm:9000; include fastcgi_params; fastcgi_param SCRIPT_FILENAME /slow.php; }
}`;

test(
  'servers trim their journals under overlapping requests, and a clone has the same trace',
  { tags: ['slow'] },
  () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real' });
    cluster.writeFile('node1', '/root/site.conf', PROXY);
    cluster.writeFile('node1', '/root/slow.php', '<?php usleep(1500000);');
    cluster.exec(
      'node1',
      `docker network create back; run() { docker run -d --network back "$@"; }
    run --name app traefik/whoami; run --name fpm -v /root/slow.php:/slow.php php:8.2-fpm
    run -p 80:80 -v /root/site.conf:/etc/nginx/conf.d/default.conf nginx:alpine; sleep 2
    for path in wait=700ms wait=1100ms wait=1300ms wait=5s; do
      nohup curl -sw '%{http_code}\\n' "127.0.0.1/[1-99]?$path" >>out 2>&1 &
    done
    nohup curl -s '127.0.0.1/php[1-99]' &>/dev/null &
    sleep 30`,
    );
    const kernel = systemOf(cluster, 'node1')!.kernel as Kernel;
    const servers = [...kernel.namespaces.pid.processes.values()].filter(({ argv }) =>
      /whoami|nginx: worker|php-fpm/.test(argv[0]!),
    );
    expect(servers).toHaveLength(3);
    for (const { continuation } of servers) expect(continuation.journalLength).toBeLessThan(300);
    const copy = cluster.clone();
    for (const each of [copy, cluster])
      expect(each.exec('node1', 'sleep 5; grep -xE "[0-9]{3}" out | sort -u').stdout).toBe(
        '200\n504\n',
      );
    expect(copy.traceHash()).toBe(cluster.traceHash());
  },
);

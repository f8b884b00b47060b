/** The text that stays the same in every language. */

const NAMES = new Set(
  [
    // Products, protocols, units and keys
    'Drydock Docker Hub Swarm Kubernetes Mesos LinuxKit CRI OCI DNS MTU ID kB MB GB KiB MiB GiB ms Control Ctrl Shift Alt Esc AM PM',
    'Dockerfile pip wget kubelet containerd CRI-O kube-controller-manager kube-apiserver mesos-master',
    // Values that Docker prints
    'Ready Down Drain stop-first DOCKER-INGRESS ingress-sbox',
    // Linux's namespaces, mount options and users
    'pid net mnt uts ipc cgroup rw root',
    // Objects in demos
    'demo-web demo-shop demo-api demo-db demo-files demo-large demo-small demo-admin demo-scanner my-state',
    // Objects and people in the tours
    'web db gpu back front shop shop-web shop-job job data nginx redis redis-server alpine ingress bridge tickets photos uploads Ann Ben Cy',
  ].flatMap((line) => line.split(' ')),
);

const QUOTED = [
  // Commands and Dockerfile instructions
  /`.*?`|(\{|\b(docker|chaos|cd|curl|printf|FROM|RUN|ADD|COPY|WORKDIR)) [\t -~]*|placeholder on/g,
  // Docker's output
  /no suitable node [ -~]*|Up \d+ \w+|stop-first.*pause/g,
  // A store's example variable, argument and requests, and names in their hints
  /^(PEERS=|--id=|PUT \/|GET \/).*|\b(EXPOSE|JSON)\b/g,
  // A date's month, which Intl writes, and the file name of work that a class's server collected
  /\b[A-Z][a-z]{2}(?= \d+, \d{4})|(?<=: )live class(?=,)/g,
  // Names of a namespace and an image
  /user(?= ñáɱéšþáçé)|(?<=þúĺĺ\S+ )node$/g,
];
/** Paths, addresses, flags and IDs. */
const IDENTIFIER = /\d|\w[.:@=]\w|[/_]|^-/;

/** The words of a text that should have been translated. The pseudo-language has no ASCII letters. */
export const englishIn = (text: string): string[] =>
  (QUOTED.reduce((rest, each) => rest.replace(each, ''), text).match(/[\w.:@=/-]+/g) ?? [])
    .filter((token) => !IDENTIFIER.test(token))
    .flatMap((token) => token.match(/[a-z][a-z-]*[a-z]/gi) ?? [])
    .filter((word) => !NAMES.has(word));

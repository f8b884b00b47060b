/**
 * Default /proc/sys/net settings of a new network namespace (`net/ipv4/sysctl_net_ipv4.c`, `devinet.c`,
 * `net/ipv6/addrconf.c`, `net/core/sysctl_net_core.c`), limited to the ones that people commonly inspect or tune.
 * In Linux, /proc/sys/net/ipv4/conf has a directory for each interface. Here, it always has the same four
 * directories: `all`, `default`, `eth0` and `lo`.
 */
const CORE =
  'optmem_max=131072 rmem_default=212992 rmem_max=212992 somaxconn=4096 wmem_default=212992 ' +
  'wmem_max=212992';
const IPV4 =
  'icmp_echo_ignore_all=0 icmp_echo_ignore_broadcasts=1 icmp_ignore_bogus_error_responses=1 ' +
  'icmp_ratelimit=1000 icmp_ratemask=6168 ip_default_ttl=64 ip_forward=1 ' +
  'ip_local_port_range=32768,60999 ip_no_pmtu_disc=0 ip_nonlocal_bind=0 ' +
  'ip_unprivileged_port_start=1024 ipfrag_high_thresh=4194304 ipfrag_low_thresh=3145728 ' +
  'ipfrag_time=30 ping_group_range=1,0 tcp_abort_on_overflow=0 tcp_adv_win_scale=1 tcp_app_win=31 ' +
  'tcp_autocorking=1 tcp_base_mss=1024 tcp_dsack=1 tcp_ecn=2 tcp_fastopen=1 tcp_fin_timeout=60 ' +
  'tcp_keepalive_intvl=75 tcp_keepalive_probes=9 tcp_keepalive_time=7200 tcp_max_reordering=300 ' +
  'tcp_max_syn_backlog=1024 tcp_max_tw_buckets=131072 tcp_moderate_rcvbuf=1 tcp_mtu_probing=0 ' +
  'tcp_no_metrics_save=0 tcp_notsent_lowat=4294967295 tcp_orphan_retries=0 tcp_recovery=1 ' +
  'tcp_reordering=3 tcp_retries1=3 tcp_retries2=15 tcp_rfc1337=0 tcp_rmem=4096,131072,6291456 ' +
  'tcp_sack=1 tcp_slow_start_after_idle=1 tcp_syn_retries=6 tcp_synack_retries=5 tcp_syncookies=1 ' +
  'tcp_timestamps=1 tcp_tw_reuse=2 tcp_window_scaling=1 tcp_wmem=4096,16384,4194304 ' +
  'udp_rmem_min=4096 udp_wmem_min=4096';
const IPV4_INTERFACE =
  'accept_local=0 accept_redirects=1 accept_source_route=0 arp_accept=0 arp_announce=0 arp_filter=0 ' +
  'arp_ignore=0 arp_notify=0 forwarding=1 log_martians=0 proxy_arp=0 route_localnet=0 rp_filter=0 ' +
  'secure_redirects=1 send_redirects=1 shared_media=1 src_valid_mark=0';
const IPV6_INTERFACE =
  'accept_ra=1 accept_redirects=1 accept_source_route=0 autoconf=1 dad_transmits=1 disable_ipv6=0 ' +
  'forwarding=0 hop_limit=64 mtu=1500 proxy_ndp=0 use_tempaddr=0';
/** `net/netfilter/ipvs/ip_vs_ctl.c`. On Linux, these appear once the first swarm has loaded the module. */
const IPVS =
  'am_droprate=10 amemthresh=1024 backup_only=0 cache_bypass=0 conn_reuse_mode=1 conntrack=0 drop_entry=0 ' +
  'drop_packet=0 expire_nodest_conn=0 expire_quiescent_template=0 ignore_tunneled=0 nat_icmp_send=0 ' +
  'pmtu_disc=1 schedule_icmp=0 secure_tcp=0 sloppy_sctp=0 sloppy_tcp=0 snat_reroute=1';
const INTERFACES = ['all', 'default', 'eth0', 'lo'];

function below(folder: string, text: string): (readonly [string, string])[] {
  return text.split(' ').map((word) => {
    const mark = word.indexOf('=');
    return [`${folder}/${word.slice(0, mark)}`, word.slice(mark + 1).replaceAll(',', '\t')];
  });
}

/** The default values of the network sysctls, keyed by path relative to /proc/sys. */
export const NETWORK_SETTINGS: Readonly<Record<string, string>> = Object.freeze(
  Object.fromEntries([
    ...below('net/core', CORE),
    ...below('net/ipv4', IPV4),
    ...INTERFACES.flatMap((name) => below(`net/ipv4/conf/${name}`, IPV4_INTERFACE)),
    ...below('net/ipv4/vs', IPVS),
    ...below('net/ipv6', 'bindv6only=0'),
    ...INTERFACES.flatMap((name) => below(`net/ipv6/conf/${name}`, IPV6_INTERFACE)),
  ]),
);

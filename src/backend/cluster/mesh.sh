# Sets up Swarm's load balancing and routing mesh on a node whose Docker engine can't use IPVS. The iptables
# chains have the same names as Docker's.
#
#   mesh.sh SANDBOX ADDRESSES PORTS [PROGRAM SERVICES] <RULES
#
# SANDBOX names a network namespace in /run/docker/netns, which may no longer exist. ADDRESSES are the services'
# virtual IPs, which are assigned to that namespace. RULES are nftables rules (from mesh.ts) that forward the
# services' traffic to tasks. PORTS ("tcp:80 udp:53") are the node's published ports, which are forwarded to the
# ingress sandbox. If PROGRAM (the source of ipvs.pl) is given, it configures the IPVS SERVICES, and RULES only
# mark packets.
sandbox=/run/docker/netns/$1 addresses=$2 ports=$3
at=
if [ -e "$sandbox" ]; then
  nsenter --net="$sandbox" sh -c '
    echo 1 >/proc/sys/net/ipv4/ip_forward
    for old in $(ip -4 -o addr show eth0 | sed -n "s|.*inet \([0-9.]*\)/32 .*|\1|p"); do
      case " $1 " in *" $old "*) ;; *) ip addr del "$old/32" dev eth0 ;; esac
    done
    for new in $1; do ip addr add "$new/32" dev eth0 2>/dev/null; done
    if [ -n "$2" ]; then echo 1 >/proc/sys/net/ipv4/vs/conntrack && perl -e "$2" $3 || exit; fi
    exec nft -f -' sh "$addresses" "$4" "$5" || exit 1
  at=$(nsenter --net="$sandbox" ip -4 -o addr show eth1 2>/dev/null | sed 's|.*inet \([0-9.]*\)/.*|\1|')
elif [ -n "$addresses" ]; then
  # Fail, so that the caller retries. A joining node learns about services before its engine has created the
  # network's sandbox.
  exit 1
fi
if [ "$1" != ingress_sbox ]; then exit 0; fi
if [ -n "$ports" ] && [ -z "$at" ]; then exit 1; fi

{
  echo '*nat'
  echo ':DOCKER-INGRESS - [0:0]'
  for port in $ports; do
    echo "-A DOCKER-INGRESS -p ${port%:*} --dport ${port#*:} -j DNAT --to-destination $at:${port#*:}"
  done
  echo '-A DOCKER-INGRESS -j RETURN'
  echo COMMIT
  echo '*filter'
  echo ':DOCKER-INGRESS - [0:0]'
  for port in $ports; do
    echo "-A DOCKER-INGRESS -p ${port%:*} --sport ${port#*:} -m state --state RELATED,ESTABLISHED -j ACCEPT"
    echo "-A DOCKER-INGRESS -p ${port%:*} --dport ${port#*:} -j ACCEPT"
  done
  echo '-A DOCKER-INGRESS -j RETURN'
  echo COMMIT
} | iptables-restore --noflush || exit 1
# Inserts a rule at the top of a chain, unless the chain already has that rule.
first() {
  table=$1 chain=$2
  shift 2
  iptables -t "$table" -C "$chain" "$@" 2>/dev/null || iptables -t "$table" -I "$chain" "$@"
}
first nat PREROUTING -m addrtype --dst-type LOCAL -j DOCKER-INGRESS
first nat OUTPUT -m addrtype --dst-type LOCAL -j DOCKER-INGRESS
first nat POSTROUTING -o docker_gwbridge -m addrtype --src-type LOCAL -j MASQUERADE
first filter FORWARD -j DOCKER-INGRESS
if [ -n "$at" ]; then echo 1 >/proc/sys/net/ipv4/conf/docker_gwbridge/route_localnet; fi

# Reject IPv6 connections to published ports, so that clients fall back to IPv4. Otherwise `curl localhost`,
# which tries IPv6 first, would hang on the socket that the engine opens only to reserve the port.
{
  printf '%s\n' 'table ip6 drydock' 'delete table ip6 drydock' 'table ip6 drydock { chain refuse {'
  echo 'type filter hook input priority 0;'
  for port in $ports; do
    if [ "${port%:*}" = tcp ]; then echo "tcp dport ${port#*:} reject with tcp reset"; fi
  done
  printf '}\n}\n'
} | nft -f - || true

# Sets this network namespace's IPVS services to those in the arguments. Each argument is a firewall mark and
# its tasks' addresses: "MARK=ADDRESS,ADDRESS". The script uses socket options (linux/ip_vs.h), because root in
# a user namespace may not use the netlink interface that Docker and ipvsadm use.
use strict;
use Socket;

my ($ADD, $DELETE, $ADD_TASK, $DELETE_TASK) = map { 1152 + $_ } 2, 4, 7, 8;
# The lowest firewall mark that this script manages. Lower marks belong to the Docker engine.
my $LOWEST = 1 << 24;
socket(my $kernel, AF_INET, SOCK_DGRAM, 0) or die "socket: $!\n";

sub change {
  my ($option, $mark, $task) = @_;
  my $value = pack('S x10 L Z16 x8 L', 6, $mark, 'rr', 0xffffffff);
  # Append the destination: NAT to the task's address, with the port unchanged and a weight of 1.
  $value .= pack('a4 x8 l x8', inet_aton($task), 1) if defined $task;
  setsockopt($kernel, 0, $option, $value) or die "IPVS: $!\n";
}

my (%has, $tasks);
open(my $table, '<', '/proc/net/ip_vs') or die "IPVS: $!\n";
while (<$table>) {
  if (/^\s+-> ([0-9A-F]{8}):/) { $tasks->{inet_ntoa(pack('H8', $1))} = 1 }
  elsif (/^FWM\s+([0-9A-F]{8})/ && hex($1) >= $LOWEST) { $tasks = $has{hex $1} = {} }
  else { $tasks = {} }
}

for (@ARGV) {
  my ($mark, @wanted) = split /[=,]/;
  change($ADD, $mark) unless $has{$mark};
  my $old = delete $has{$mark} // {};
  delete $old->{$_} or change($ADD_TASK, $mark, $_) for @wanted;
  change($DELETE_TASK, $mark, $_) for keys %$old;
}
change($DELETE, $_) for keys %has;

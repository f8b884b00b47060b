# A node's init process, which runs in the node's own user, mount, PID, network, UTS, IPC and cgroup namespaces.
# It mounts /proc, /sys and the other kernel filesystems, and then only reaps zombie processes.
set -e
exec 9<&-
mount -t proc proc /proc
mount -t sysfs -o ro sysfs /sys
mount --rbind /boot/groups /sys/fs/cgroup
mount -t tmpfs -o mode=755,size=64m run /run
mount -t devpts -o newinstance,ptmxmode=0666,mode=0620,gid=5 devpts /dev/pts
mount -t tmpfs -o mode=1777,size=64m shm /dev/shm
mkdir -p /run/lock /run/docker
hostname "$1"
# The node must boot on a full disk too, where this write would empty the file and fail.
grep -qsxF "$1" /etc/hostname || echo "$1" >/etc/hostname || true
ip link set lo up
echo ready
exec </dev/null >/dev/null 2>&1
while :; do
  sleep 1000000 &
  wait $!
done

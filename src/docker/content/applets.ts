/** BusyBox applet names. */
import { wordTable } from '../../lib/base/index.ts';

const COMMON =
  '[ [[ acpid adjtimex ar arch arp arping ash awk basename bc blkdiscard blkid blockdev brctl ' +
  'bunzip2 bzcat bzip2 cal cat chgrp chmod chown chroot chvt clear cmp comm cp cpio crond crontab ' +
  'cut date dc dd deallocvt depmod devmem df diff dirname dmesg dnsdomainname dos2unix du ' +
  'dumpkmap echo egrep env expand expr factor fallocate false fatattr fbset fdflush fgrep find ' +
  'findfs flock fold free fsfreeze fstrim fuser getopt getty grep groups gunzip gzip halt head ' +
  'hexdump hostid hostname hwclock id ifconfig ifdown ifenslave ifup init inotifyd insmod install ' +
  'ionice ip ipaddr ipcalc ipcrm ipcs iplink ipneigh iproute iprule iptunnel kbd_mode kill ' +
  'killall killall5 klogd last less link linux32 linux64 ln loadfont loadkmap logger login ' +
  'logread losetup ls lsmod lsof lsscsi lsusb lzcat lzma lzop md5sum mesg microcom mkdir mkdosfs ' +
  'mkfifo mknod mkpasswd mkswap mktemp modinfo modprobe more mount mountpoint mpstat mv nameif ' +
  'nbd-client nc netstat nice nl nmeter nohup nologin nproc nsenter nslookup ntpd od openvt ' +
  'partprobe paste patch pgrep pidof ping ping6 pipe_progress pivot_root pkill pmap poweroff ' +
  'printenv printf ps pscan pstree pwd pwdx raidautorun rdate rdev readahead readlink realpath ' +
  'reboot renice reset resize rev rfkill rm rmdir rmmod route run-parts sed sendmail seq setconsole ' +
  'setfont setkeycodes setlogcons setpriv setserial setsid sh sha1sum sha256sum sha3sum sha512sum ' +
  'showkey shred shuf slattach sleep sort split stat strings stty su sum swapoff swapon switch_root ' +
  'sync sysctl syslogd tac tail tar tee test time timeout top touch tr traceroute traceroute6 tree ' +
  'true truncate tty ttysize tunctl udhcpc umount uname unexpand uniq unix2dos unlink unlzma unlzop ' +
  'unshare unxz unzip uptime usleep uudecode uuencode vconfig vi vlock volname watch watchdog wc ' +
  'wget which who whoami xargs xxd xzcat yes zcat';

export const APPLETS: readonly string[] = Object.freeze(COMMON.split(' '));

/** The applets of Debian's busybox-static, which the placeholder images are built from. */
export const DEBIAN_APPLETS: readonly string[] = Object.freeze(
  (
    '[ [[ acpid adjtimex ar arch arp arping ascii ash awk base64 basename bc blkdiscard blockdev ' +
    'brctl bunzip2 bzcat bzip2 cal cat chgrp chmod chown chroot chvt clear cmp cp cpio crc32 ' +
    'crond crontab cttyhack cut date dc dd deallocvt depmod devmem df diff dirname dmesg ' +
    'dnsdomainname dos2unix dpkg dpkg-deb du dumpkmap dumpleases echo ed egrep env expand expr ' +
    'factor fallocate false fatattr fdisk fgrep find findfs fold free freeramdisk fsfreeze fstrim ' +
    'ftpget ftpput getopt getty grep groups gunzip gzip halt head hexdump hostid hostname ' +
    'hwclock i2cdetect i2cdump i2cget i2cset i2ctransfer id ifconfig ifdown ifup init insmod ' +
    'ionice ip ipcalc ipneigh kill killall klogd last less link linux32 linux64 linuxrc ln ' +
    'loadfont loadkmap logger login logname logread losetup ls lsmod lsscsi lzcat lzma lzop ' +
    'md5sum mdev microcom mim mkdir mkdosfs mke2fs mkfifo mknod mkpasswd mkswap mktemp modinfo ' +
    'modprobe more mount mt mv nameif nc netstat nl nologin nproc nsenter nslookup nuke od openvt ' +
    'partprobe passwd paste patch pidof ping ping6 pivot_root poweroff printf ps pwd rdate ' +
    'readlink realpath reboot renice reset resume rev rm rmdir rmmod route rpm rpm2cpio run-init ' +
    'run-parts sed seq setkeycodes setpriv setsid sh sha1sum sha256sum sha3sum sha512sum shred ' +
    'shuf sleep sort ssl_client start-stop-daemon stat strings stty su sulogin svc svok swapoff ' +
    'swapon switch_root sync sysctl syslogd tac tail tar taskset tc tee telnet telnetd test tftp ' +
    'time timeout top touch tr traceroute traceroute6 true truncate ts tty tunctl ubirename ' +
    'udhcpc udhcpd uevent umount uname uncompress unexpand uniq unix2dos unlink unlzma unshare ' +
    'unxz unzip uptime usleep uudecode uuencode vconfig vi w watch watchdog wc wget which who ' +
    'whoami xargs xxd xz xzcat yes zcat'
  ).split(' '),
);

/** Additional applets in Alpine's BusyBox. */
export const ALPINE_APPLETS: readonly string[] = Object.freeze(
  (
    'add-shell addgroup adduser base64 beep chattr chpasswd cksum cryptpw delgroup deluser eject ' +
    'ether-wake fbsplash fdisk fsck fsync hd iostat lsattr lzopcat makemime mdev mkfs.vfat passwd ' +
    'reformime remove-shell udhcpc6 whois'
  ).split(' '),
);

/** Alpine's directories for applets that are not in /bin. */
const ALPINE_FOLDERS: Readonly<Record<string, ReadonlySet<string>>> = Object.freeze(
  wordTable({
    '/usr/bin': new Set(
      (
        '[ [[ awk basename bc beep blkdiscard bunzip2 bzcat bzip2 cal chvt cksum clear cmp comm cpio ' +
        'crontab cryptpw cut dc deallocvt diff dirname dos2unix du dumpleases eject env expand expr ' +
        'factor fallocate find flock fold free fuser getconf getopt groups hd head hexdump hostid id ' +
        'install ipcrm ipcs killall last less logger lsof lsusb lzcat lzma lzopcat md5sum mesg ' +
        'microcom mkfifo mkpasswd nc nl nmeter nohup nproc nsenter nslookup od openvt passwd paste ' +
        'pgrep pkill pmap printf pscan pstree pwdx readlink realpath renice reset resize rev seq ' +
        'setkeycodes setsid sha1sum sha256sum sha3sum sha512sum showkey shred shuf sort split ' +
        'strings sum tac tail tee test time timeout top tr traceroute traceroute6 tree truncate tty ' +
        'ttysize udhcpc6 unexpand uniq unix2dos unlink unlzma unlzop unshare unxz unzip uptime ' +
        'uudecode uuencode vi vlock volname wc wget which who whoami whois xargs xxd xzcat yes'
      ).split(' '),
    ),
    '/usr/sbin': new Set(
      (
        'add-shell addgroup adduser arping brctl chpasswd chroot crond delgroup deluser ether-wake fbset ' +
        'killall5 loadfont nbd-client ntpd partprobe rdate rdev readahead remove-shell rfkill sendmail ' +
        'setfont setlogcons'
      ).split(' '),
    ),
    '/sbin': new Set(
      (
        'acpid adjtimex arp blkid blockdev depmod fbsplash fdisk findfs fsck fstrim getty halt hwclock ' +
        'ifconfig ifdown ifenslave ifup init inotifyd insmod ip ipaddr iplink ipneigh iproute iprule ' +
        'iptunnel klogd loadkmap logread losetup lsmod mdev mkdosfs mkfs.vfat mkswap modinfo modprobe ' +
        'nameif nologin pivot_root poweroff raidautorun reboot rmmod route setconsole slattach swapoff ' +
        'swapon switch_root sysctl syslogd tunctl udhcpc vconfig watchdog'
      ).split(' '),
    ),
  }),
);

export function alpineFolder(applet: string): string {
  return Object.entries(ALPINE_FOLDERS).find(([, applets]) => applets.has(applet))?.[0] ?? '/bin';
}

/** The list of the command-line tools on simulated nodes. */
import { BUSYBOX_ACCOUNT_TOOLS } from './system/accounts/busybox.ts';
import { ADDUSER_TOOLS } from './system/accounts/debian.ts';
import { SHADOW_TOOLS } from './system/accounts/shadow.ts';
import { NEWGRP_TOOLS } from './system/accounts/newgrp.ts';
import { SU_TOOLS } from './system/accounts/su.ts';
import { AWK_TOOLS } from './text/awk/awk.ts';
import { CRON_TOOLS } from './system/cron.ts';
import { ABOUT_TOOLS } from './system/about.ts';
import { MACHINE_TOOLS } from './system/machine-tools.ts';
import { HOLDING_TOOLS } from './system/process-tree.ts';
import { SHAPE_TOOLS } from './text/text-shapes.ts';
import { unzip } from './files/unzip.ts';
import { CHECKSUM_TOOLS } from './text/checksums.ts';
import { FILE_TEXT_TOOLS } from './text/file-texts.ts';
import { PLACE_TOOLS } from './files/system-info.ts';
import { patch } from './text/patch.ts';
import { pathchk } from './files/pathchk.ts';
import { runParts } from './system/run-parts.ts';
import { BC_TOOLS } from './text/bc/bc.ts';
import { flock } from './files/flock.ts';
import { getopt } from './system/option-words.ts';
import { SESSION_TOOLS } from './system/sessions.ts';
import { cat } from './text/cat.ts';
import { cmp } from './text/cmp.ts';
import { cpio } from './files/cpio.ts';
import { DIGEST_TOOLS } from './text/digest.ts';
import { DISK_TOOLS } from './files/disk-usage.ts';
import { diff } from './text/diff.ts';
import { DUMP_TOOLS } from './text/dump.ts';
import { COPY_TOOLS } from './files/copy-move.ts';
import { curl } from './net/curl.ts';
import { FILE_TOOLS } from './files/files.ts';
import { INSTALL_TOOLS } from './files/install.ts';
import { jq } from './text/jq/jq.ts';
import { GZIP_TOOLS } from './files/gzip.ts';
import { PACKERS } from './files/packers.ts';
import { TAR_TOOLS } from './files/tar.ts';
import { edit } from './text/edit.ts';
import { EXPR_TOOLS } from './text/expr.ts';
import { LAYOUT_TOOLS } from './text/layout.ts';
import { MERGE_TOOLS } from './text/merge.ts';
import { top } from './system/top.ts';
import { tree } from './files/tree.ts';
import { BLOCK_TOOLS } from './files/blocks.ts';
import { BUSYBOX_CONNECT_TOOLS } from './net/busybox-connect.ts';
import { cal } from './system/cal.ts';
import { find } from './files/find.ts';
import { tput } from './system/tput.ts';
import { xargs } from './system/xargs.ts';
import { GREP_TOOLS } from './text/grep.ts';
import { head, tail } from './text/head-tail.ts';
import { ls } from './files/ls.ts';
import { nano } from './text/nano.ts';
import { NAMESPACE_TOOLS } from './system/namespaces.ts';
import { NETWORK_TOOLS } from './net/network.ts';
import { PAGER_TOOLS } from './text/pager.ts';
import { PROCESS_TOOLS } from './system/ps.ts';
import { NAMED_PROCESS_TOOLS } from './system/named-processes.ts';
import { DATE_TOOLS } from './system/date.ts';
import { IDENTITY_TOOLS } from './system/identity.ts';
import { KILL_TOOLS } from './system/kill.ts';
import { PERMISSION_TOOLS } from './files/permissions.ts';
import { REMOVE_TOOLS } from './files/remove.ts';
import { STAT_TOOLS } from './files/stat.ts';
import { TERMINAL_TOOLS } from './system/terminal-settings.ts';
import { TOUCH_TOOLS } from './files/touch.ts';
import { RUNNING_TOOLS } from './system/running.ts';
import { ENV_TOOL } from './system/env.ts';
import { sed } from './text/sed/sed.ts';
import { SYSTEM_TOOLS } from './system/system.ts';
import { sysctl } from './system/sysctl.ts';
import { TEXT_TOOLS } from './text/text-tools.ts';
import type { Tool } from './tool.ts';
import { VI_TOOLS } from './text/vi.ts';
import { watch } from './system/watch.ts';
import { wget } from './net/wget.ts';
import { SMALL_TOOLS } from './system/small-tools.ts';
import { logger } from './system/logger.ts';
import { shred } from './files/shred.ts';
import { tsort } from './text/tsort.ts';

export const TOOLS: readonly Tool[] = [
  cat,
  cmp,
  { ...cpio, only: 'busybox' },
  curl,
  diff,
  ...DIGEST_TOOLS,
  ...DISK_TOOLS,
  ...DUMP_TOOLS,
  edit,
  jq,
  ...EXPR_TOOLS,
  ...LAYOUT_TOOLS,
  ...MERGE_TOOLS,
  tree,
  ...GZIP_TOOLS,
  // Debian ships xz and bzip2 in separate packages, so only the BusyBox versions are listed here.
  ...PACKERS.map((tool): Tool => ({ ...tool, only: 'busybox' })),
  ...TAR_TOOLS,
  head,
  logger,
  shred,
  tail,
  tsort,
  ls,
  sed,
  watch,
  wget,
  ...AWK_TOOLS,
  ...BUSYBOX_ACCOUNT_TOOLS,
  ...ADDUSER_TOOLS,
  ...SHADOW_TOOLS,
  ...SU_TOOLS,
  ...NEWGRP_TOOLS,
  ...CHECKSUM_TOOLS,
  ...FILE_TEXT_TOOLS,
  ...PLACE_TOOLS,
  patch,
  pathchk,
  runParts,
  ...BC_TOOLS,
  flock,
  getopt,
  ...SESSION_TOOLS,
  ...COPY_TOOLS,
  ENV_TOOL,
  ...RUNNING_TOOLS,
  ...VI_TOOLS,
  nano,
  ...FILE_TOOLS,
  ...INSTALL_TOOLS,
  ...BLOCK_TOOLS,
  cal,
  ...BUSYBOX_CONNECT_TOOLS,
  find,
  tput,
  xargs,
  ...GREP_TOOLS,
  ...NAMESPACE_TOOLS,
  ...NETWORK_TOOLS,
  ...PAGER_TOOLS,
  ...PROCESS_TOOLS,
  ...NAMED_PROCESS_TOOLS,
  ...DATE_TOOLS,
  ...IDENTITY_TOOLS,
  ...KILL_TOOLS,
  ...PERMISSION_TOOLS,
  ...REMOVE_TOOLS,
  ...STAT_TOOLS,
  ...TERMINAL_TOOLS,
  ...TOUCH_TOOLS,
  top,
  ...SYSTEM_TOOLS,
  sysctl,
  ...TEXT_TOOLS,
  ...SMALL_TOOLS,
  ...ABOUT_TOOLS,
  ...CRON_TOOLS,
  ...HOLDING_TOOLS,
  ...MACHINE_TOOLS,
  ...SHAPE_TOOLS,
  unzip,
];
export { PACKAGED_TOOLS } from './packaged.ts';
export { HOST_TOOLS } from './host-programs.ts';
export { busyboxProgram, toolProgram, type Tool } from './tool.ts';

/** The list of the command-line tools on simulated nodes. */
import { BUSYBOX_ACCOUNT_TOOLS } from './system/accounts/busybox';
import { ADDUSER_TOOLS } from './system/accounts/debian';
import { SHADOW_TOOLS } from './system/accounts/shadow';
import { NEWGRP_TOOLS } from './system/accounts/newgrp';
import { SU_TOOLS } from './system/accounts/su';
import { AWK_TOOLS } from './text/awk/awk';
import { CRON_TOOLS } from './system/cron';
import { ABOUT_TOOLS } from './system/about';
import { MACHINE_TOOLS } from './system/machine-tools';
import { HOLDING_TOOLS } from './system/process-tree';
import { SHAPE_TOOLS } from './text/text-shapes';
import { unzip } from './files/unzip';
import { CHECKSUM_TOOLS } from './text/checksums';
import { FILE_TEXT_TOOLS } from './text/file-texts';
import { PLACE_TOOLS } from './files/system-info';
import { patch } from './text/patch';
import { pathchk } from './files/pathchk';
import { runParts } from './system/run-parts';
import { BC_TOOLS } from './text/bc/bc';
import { flock } from './files/flock';
import { getopt } from './system/option-words';
import { SESSION_TOOLS } from './system/sessions';
import { cat } from './text/cat';
import { cmp } from './text/cmp';
import { cpio } from './files/cpio';
import { DIGEST_TOOLS } from './text/digest';
import { DISK_TOOLS } from './files/disk-usage';
import { diff } from './text/diff';
import { DUMP_TOOLS } from './text/dump';
import { COPY_TOOLS } from './files/copy-move';
import { curl } from './net/curl';
import { FILE_TOOLS } from './files/files';
import { INSTALL_TOOLS } from './files/install';
import { jq } from './text/jq/jq';
import { GZIP_TOOLS } from './files/gzip';
import { PACKERS } from './files/packers';
import { TAR_TOOLS } from './files/tar';
import { edit } from './text/edit';
import { EXPR_TOOLS } from './text/expr';
import { LAYOUT_TOOLS } from './text/layout';
import { MERGE_TOOLS } from './text/merge';
import { top } from './system/top';
import { tree } from './files/tree';
import { BLOCK_TOOLS } from './files/blocks';
import { BUSYBOX_CONNECT_TOOLS } from './net/busybox-connect';
import { cal } from './system/cal';
import { find } from './files/find';
import { tput } from './system/tput';
import { xargs } from './system/xargs';
import { GREP_TOOLS } from './text/grep';
import { head, tail } from './text/head-tail';
import { ls } from './files/ls';
import { nano } from './text/nano';
import { NAMESPACE_TOOLS } from './system/namespaces';
import { NETWORK_TOOLS } from './net/network';
import { PAGER_TOOLS } from './text/pager';
import { PROCESS_TOOLS } from './system/ps';
import { NAMED_PROCESS_TOOLS } from './system/named-processes';
import { DATE_TOOLS } from './system/date';
import { IDENTITY_TOOLS } from './system/identity';
import { KILL_TOOLS } from './system/kill';
import { PERMISSION_TOOLS } from './files/permissions';
import { REMOVE_TOOLS } from './files/remove';
import { STAT_TOOLS } from './files/stat';
import { TERMINAL_TOOLS } from './system/terminal-settings';
import { TOUCH_TOOLS } from './files/touch';
import { RUNNING_TOOLS } from './system/running';
import { ENV_TOOL } from './system/env';
import { sed } from './text/sed/sed';
import { SYSTEM_TOOLS } from './system/system';
import { sysctl } from './system/sysctl';
import { TEXT_TOOLS } from './text/text-tools';
import type { Tool } from './tool';
import { VI_TOOLS } from './text/vi';
import { watch } from './system/watch';
import { wget } from './net/wget';
import { SMALL_TOOLS } from './system/small-tools';
import { logger } from './system/logger';
import { shred } from './files/shred';
import { tsort } from './text/tsort';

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
export { PACKAGED_TOOLS } from './packaged';
export { HOST_TOOLS } from './host-programs';
export { busyboxProgram, toolProgram, type Tool } from './tool';

icon: HardDrive
errors:
  - no space left on device
  - ENOSPC
  - is being used by stopped container
no-outline:
  remove-the-right-volume: only stops or removes something on one host

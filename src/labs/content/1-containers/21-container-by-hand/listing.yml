icon: Cpu
errors:
  - OOMKilled
  - out of memory

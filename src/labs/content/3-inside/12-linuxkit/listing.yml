icon: FileCode
real-limit:
  step: build-a-minimal-system
  why: it needs linuxkit and its images

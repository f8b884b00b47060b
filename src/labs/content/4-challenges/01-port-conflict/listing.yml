chapter: Containers
icon: Plug
errors:
  - port is already allocated
  - port already in use
  - address already in use

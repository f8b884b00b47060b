icon: Undo2
sequel-of: 04-stack
split-after: 4
errors:
  - update paused due to failure
  - no such image
  - failed to resolve reference

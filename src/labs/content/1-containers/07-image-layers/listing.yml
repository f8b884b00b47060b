icon: Layers
sequel-of: 02-images
split-after: 4
errors:
  - requested access to the resource is denied

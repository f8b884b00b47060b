icon: MapPin
errors:
  - no suitable node
  - scheduling constraints not satisfied

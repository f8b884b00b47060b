icon: EyeOff
errors:
  - not found in build context

icon: HeartPulse
errors:
  - container is unhealthy
no-outline:
  repair-the-container: changes what a file contains, or how an existing object behaves
  trigger-the-restart-policy: changes what a file contains, or how an existing object behaves
  watch-the-health-check-fail: changes what a file contains, or how an existing object behaves

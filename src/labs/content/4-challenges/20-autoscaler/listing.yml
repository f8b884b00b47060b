icon: Gauge

icon: Power

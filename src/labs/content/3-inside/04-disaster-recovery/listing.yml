icon: LifeBuoy

icon: MapPin

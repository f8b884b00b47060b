# Local mean times, in minutes east of Greenwich. A zone that is given as `tzinfo=` without `localize` has this offset.
MINUTES = {
    'Africa/Johannesburg': 112, 'Africa/Lagos': 14, 'Africa/Nairobi': 147, 'America/Anchorage': 840,
    'America/Argentina/Buenos_Aires': -234, 'America/Bogota': -296, 'America/Chicago': -351, 'America/Denver': -420,
    'America/Los_Angeles': -473, 'America/Mexico_City': -397, 'America/New_York': -296, 'America/Phoenix': -448,
    'America/Sao_Paulo': -186, 'America/Toronto': -318, 'America/Vancouver': -492, 'Asia/Bangkok': 402, 'Asia/Calcutta': 353,
    'Asia/Dhaka': 362, 'Asia/Dubai': 221, 'Asia/Ho_Chi_Minh': 427, 'Asia/Hong_Kong': 457, 'Asia/Jakarta': 427, 'Asia/Karachi': 268,
    'Asia/Kathmandu': 341, 'Asia/Kolkata': 353, 'Asia/Manila': -956, 'Asia/Seoul': 508, 'Asia/Shanghai': 486, 'Asia/Singapore': 415,
    'Asia/Taipei': 486, 'Asia/Tokyo': 559, 'Australia/Brisbane': 612, 'Australia/Melbourne': 580, 'Australia/Perth': 463,
    'Australia/Sydney': 605, 'Europe/Amsterdam': 18, 'Europe/Athens': 95, 'Europe/Berlin': 53, 'Europe/Brussels': 18,
    'Europe/Bucharest': 104, 'Europe/Budapest': 76, 'Europe/Copenhagen': 53, 'Europe/Dublin': -25, 'Europe/Helsinki': 100,
    'Europe/Istanbul': 116, 'Europe/Kiev': 122, 'Europe/Kyiv': 122, 'Europe/Lisbon': -37, 'Europe/London': -1, 'Europe/Madrid': -15,
    'Europe/Moscow': 150, 'Europe/Oslo': 53, 'Europe/Paris': 9, 'Europe/Prague': 58, 'Europe/Rome': 50, 'Europe/Stockholm': 53,
    'Europe/Vienna': 65, 'Europe/Warsaw': 84, 'Europe/Zurich': 34, 'Pacific/Honolulu': -631, 'US/Central': -351, 'US/Eastern': -296,
    'US/Mountain': -420, 'US/Pacific': -473,
}

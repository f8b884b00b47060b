/**
 * /usr/share/zoneinfo: the inhabited zones of the tz database (public domain), each with its current rule in
 * POSIX format. Unlike a real zone file, each file holds only the TZif magic number and that rule, so it has
 * no historical data.
 */

/**
 * Each entry is a POSIX time zone rule followed by the zones that use it. `/Name` is a zone in the same
 * directory as the previous zone.
 */
export const ZONES = `
<+01>-1 Africa/Casablanca /El_Aaiun
<+0330>-3:30 Asia/Tehran
<+03>-3 Asia/Amman /Baghdad /Damascus /Kuwait /Qatar /Riyadh Europe/Istanbul /Minsk
<+0430>-4:30 Asia/Kabul
<+04>-4 Asia/Baku /Dubai /Muscat /Tbilisi /Yerevan Europe/Astrakhan /Samara /Saratov /Ulyanovsk
<+0530>-5:30 Asia/Colombo
<+0545>-5:45 Asia/Kathmandu
<+05>-5 Asia/Almaty /Aqtau /Aqtobe /Ashgabat /Atyrau /Dushanbe /Oral /Qostanay /Qyzylorda \
/Samarkand /Tashkent /Yekaterinburg
<+0630>-6:30 Asia/Yangon
<+06>-6 Asia/Bishkek /Dhaka /Omsk /Thimphu /Urumqi
<+07>-7 Asia/Bangkok /Barnaul /Ho_Chi_Minh /Hovd /Krasnoyarsk /Novokuznetsk /Novosibirsk /Saigon \
/Tomsk
<+0845>-8:45 Australia/Eucla
<+08>-8 Asia/Irkutsk /Kuala_Lumpur /Kuching /Singapore /Ulaanbaatar
<+09>-9 Asia/Chita /Dili /Khandyga /Yakutsk
<+1030>-10:30<+11>-11,M10.1.0,M4.1.0 Australia/Lord_Howe
<+10>-10 Asia/Ust-Nera /Vladivostok
<+11>-11 Asia/Magadan /Sakhalin /Srednekolymsk
<+12>-12 Asia/Anadyr /Kamchatka Pacific/Fiji
<-01>1 Atlantic/Cape_Verde
<-01>1<+00>,M3.5.0/0,M10.5.0/1 Atlantic/Azores
<-02>2 America/Noronha Atlantic/South_Georgia
<-02>2<-01>,M3.5.0/-1,M10.5.0/0 America/Nuuk /Scoresbysund
<-03>3 America/Araguaina America/Argentina/Buenos_Aires America/Asuncion /Bahia /Belem /Cayenne \
/Coyhaique /Fortaleza /Maceio /Montevideo /Paramaribo /Punta_Arenas /Recife /Santarem /Sao_Paulo \
Atlantic/Stanley
<-03>3<-02>,M3.2.0,M11.1.0 America/Miquelon
<-04>4 America/Boa_Vista /Campo_Grande /Caracas /Cuiaba /Guyana /La_Paz /Manaus /Porto_Velho
<-04>4<-03>,M9.1.6/24,M4.1.6/24 America/Santiago
<-05>5 America/Bogota /Eirunepe /Guayaquil /Lima /Rio_Branco
ACST-9:30 Australia/Darwin
ACST-9:30ACDT,M10.1.0,M4.1.0/3 Australia/Adelaide /Broken_Hill
AEST-10 Australia/Brisbane /Lindeman
AEST-10AEDT,M10.1.0,M4.1.0/3 Australia/Hobart /Melbourne /Sydney
AKST9AKDT,M3.2.0,M11.1.0 America/Anchorage /Juneau /Metlakatla /Nome /Sitka /Yakutat
AST4 America/Barbados /Martinique /Puerto_Rico /Santo_Domingo
AST4ADT,M3.2.0,M11.1.0 America/Glace_Bay /Goose_Bay /Halifax /Moncton /Thule Atlantic/Bermuda
AWST-8 Australia/Perth
CAT-2 Africa/Juba /Khartoum /Maputo /Windhoek
CET-1 Africa/Algiers /Tunis
CET-1CEST,M3.5.0,M10.5.0/3 Africa/Ceuta Europe/Amsterdam /Andorra /Belgrade /Berlin /Bratislava \
/Brussels /Budapest /Copenhagen /Gibraltar /Ljubljana /Luxembourg /Madrid /Malta /Oslo /Paris \
/Prague /Rome /Stockholm /Tirane /Vienna /Warsaw /Zagreb /Zurich
CST-8 Asia/Macau /Shanghai /Taipei PRC
CST5CDT,M3.2.0/0,M11.1.0/1 America/Havana
CST6 America/Bahia_Banderas /Belize /Chihuahua /Costa_Rica /El_Salvador /Guatemala /Managua \
/Merida /Mexico_City /Monterrey /Regina /Swift_Current /Tegucigalpa
CST6CDT,M3.2.0,M11.1.0 America/Chicago /Matamoros /Menominee /Ojinaga /Rankin_Inlet /Resolute \
/Winnipeg US/Central
ChST-10 Pacific/Guam
EAT-3 Africa/Addis_Ababa /Dar_es_Salaam /Kampala /Nairobi
EET-2 Africa/Tripoli Europe/Kaliningrad
EET-2EEST,M3.4.4/50,M10.4.4/50 Asia/Gaza /Hebron
EET-2EEST,M3.5.0,M10.5.0/3 Europe/Chisinau
EET-2EEST,M3.5.0/0,M10.5.0/0 Asia/Beirut
EET-2EEST,M3.5.0/3,M10.5.0/4 Asia/Famagusta /Nicosia Europe/Athens /Bucharest /Helsinki /Kiev \
/Kyiv /Riga /Sofia /Tallinn /Vilnius
EET-2EEST,M4.5.5/0,M10.5.4/24 Africa/Cairo
EST5 America/Cancun /Jamaica /Panama
EST5EDT,M3.2.0,M11.1.0 America/Detroit /Grand_Turk /Iqaluit /New_York /Port-au-Prince /Toronto \
US/Eastern
GMT0 Africa/Abidjan /Accra /Bissau /Monrovia /Sao_Tome America/Danmarkshavn Atlantic/Reykjavik \
Etc/GMT GMT
GMT0BST,M3.5.0/1,M10.5.0 Europe/London
HKT-8 Asia/Hong_Kong
HST10 Pacific/Honolulu
HST10HDT,M3.2.0,M11.1.0 America/Adak
IST-1GMT0,M10.5.0,M3.5.0/1 Europe/Dublin
IST-2IDT,M3.4.4/26,M10.5.0 Asia/Jerusalem
IST-5:30 Asia/Calcutta /Kolkata
JST-9 Asia/Tokyo Japan
KST-9 Asia/Pyongyang /Seoul
MSK-3 Europe/Kirov /Moscow /Simferopol /Volgograd
MST7 America/Dawson /Dawson_Creek /Fort_Nelson /Hermosillo /Mazatlan /Phoenix /Whitehorse
MST7MDT,M3.2.0,M11.1.0 America/Boise /Cambridge_Bay /Ciudad_Juarez /Denver /Edmonton /Inuvik \
US/Mountain
NST3:30NDT,M3.2.0,M11.1.0 America/St_Johns
NZST-12NZDT,M9.5.0,M4.1.0/3 Pacific/Auckland
PKT-5 Asia/Karachi
PST-8 Asia/Manila
PST8PDT,M3.2.0,M11.1.0 America/Los_Angeles /Tijuana /Vancouver US/Pacific
SAST-2 Africa/Johannesburg
UTC0 Etc/UTC UTC
WAT-1 Africa/Lagos /Ndjamena
WET0WEST,M3.5.0/1,M10.5.0 Atlantic/Canary /Faroe /Madeira Europe/Lisbon
WIB-7 Asia/Jakarta /Pontianak
WIT-9 Asia/Jayapura
WITA-8 Asia/Makassar`;

export function rulesIn(zones: string): (readonly [name: string, rule: string])[] {
  return zones
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [rule, ...places] = line.split(' ');
      let folder = '';
      return places.map((place) => {
        const name = place.startsWith('/') ? folder + place : place;
        folder = name.slice(0, name.lastIndexOf('/'));
        return [name, rule!] as const;
      });
    });
}

export const zoneFiles = (): (readonly [path: string, text: string])[] =>
  rulesIn(ZONES).map(([name, rule]) => [`/usr/share/zoneinfo/${name}`, `TZif2\n${rule}\n`]);

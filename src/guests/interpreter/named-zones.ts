/** Time zones by name, for runtimes that have their own copy of the tz database (public domain). */
import { rulesIn, ZONES } from '../../docker/content/index.ts';

/** The zones and aliases that have no file in an image, in the format of `ZONES`. */
const MORE = `
<+00>0<+02>-2,M3.5.0/1,M10.5.0/3 Antarctica/Troll
<+0330>-3:30 Iran
<+03>-3 Antarctica/Syowa Asia/Aden /Bahrain /Istanbul Turkey
<+04>-4 Indian/Mahe /Mauritius /Reunion
<+0545>-5:45 Asia/Katmandu
<+05>-5 Antarctica/Mawson /Vostok Asia/Ashkhabad Indian/Kerguelen /Maldives
<+0630>-6:30 Asia/Rangoon Indian/Cocos
<+06>-6 Asia/Dacca /Kashgar /Thimbu Indian/Chagos
<+07>-7 Antarctica/Davis Asia/Phnom_Penh /Vientiane Indian/Christmas
<+08>-8 Antarctica/Casey Asia/Brunei /Choibalsan /Ulan_Bator Singapore
<+09>-9 Pacific/Palau
<+1030>-10:30<+11>-11,M10.1.0,M4.1.0 Australia/LHI
<+10>-10 Antarctica/DumontDUrville Pacific/Chuuk /Port_Moresby /Truk /Yap
<+11>-11 Pacific/Bougainville /Efate /Guadalcanal /Kosrae /Noumea /Pohnpei /Ponape
<+11>-11<+12>,M10.1.0,M4.1.0/3 Pacific/Norfolk
<+1245>-12:45<+1345>,M9.5.0/2:45,M4.1.0/3:45 NZ-CHAT Pacific/Chatham
<+12>-12 Kwajalein Pacific/Funafuti /Kwajalein /Majuro /Nauru /Tarawa /Wake /Wallis
<+13>-13 Pacific/Apia /Enderbury /Fakaofo /Kanton /Tongatapu
<+14>-14 Pacific/Kiritimati
<-02>2 Brazil/DeNoronha
<-02>2<-01>,M3.5.0/-1,M10.5.0/0 America/Godthab
<-03>3 America/Argentina/Catamarca /ComodRivadavia /Cordoba /Jujuy /La_Rioja /Mendoza /Rio_Gallegos /Salta \
/San_Juan /San_Luis /Tucuman /Ushuaia America/Buenos_Aires /Catamarca /Cordoba /Jujuy /Mendoza /Rosario \
Antarctica/Palmer /Rothera Brazil/East
<-04>4 Brazil/West
<-04>4<-03>,M9.1.6/24,M4.1.6/24 Chile/Continental
<-05>5 America/Porto_Acre Brazil/Acre
<-06>6 Pacific/Galapagos
<-06>6<-05>,M9.1.6/22,M4.1.6/22 Chile/EasterIsland Pacific/Easter
<-08>8 Pacific/Pitcairn
<-0930>9:30 Pacific/Marquesas
<-09>9 Pacific/Gambier
<-10>10 Pacific/Rarotonga /Tahiti
<-11>11 Pacific/Niue
ACST-9:30 Australia/North
ACST-9:30ACDT,M10.1.0,M4.1.0/3 Australia/South /Yancowinna
AEST-10 Australia/Queensland
AEST-10AEDT,M10.1.0,M4.1.0/3 Antarctica/Macquarie Australia/ACT /Canberra /Currie /NSW /Tasmania /Victoria
AKST9AKDT,M3.2.0,M11.1.0 US/Alaska
AST4 America/Anguilla /Antigua /Aruba /Blanc-Sablon /Curacao /Dominica /Grenada /Guadeloupe /Kralendijk \
/Lower_Princes /Marigot /Montserrat /Port_of_Spain /St_Barthelemy /St_Kitts /St_Lucia /St_Thomas /St_Vincent \
/Tortola /Virgin
AST4ADT,M3.2.0,M11.1.0 Canada/Atlantic
AWST-8 Australia/West
CAT-2 Africa/Blantyre /Bujumbura /Gaborone /Harare /Kigali /Lubumbashi /Lusaka
CET-1CEST,M3.5.0,M10.5.0/3 Arctic/Longyearbyen Atlantic/Jan_Mayen CET Europe/Busingen /Monaco /Podgorica \
/San_Marino /Sarajevo /Skopje /Vaduz /Vatican Poland
CST-8 Asia/Chongqing /Chungking /Harbin /Macao ROC
CST5CDT,M3.2.0/0,M11.1.0/1 Cuba
CST6 Canada/Saskatchewan Mexico/General
CST6CDT,M3.2.0,M11.1.0 America/Indiana/Knox /Tell_City America/Knox_IN America/North_Dakota/Beulah /Center \
/New_Salem America/Rainy_River CST6CDT Canada/Central US/Indiana-Starke
ChST-10 Pacific/Saipan
EAT-3 Africa/Asmara /Asmera /Djibouti /Mogadishu Indian/Antananarivo /Comoro /Mayotte
EET-2 Libya
EET-2EEST,M3.5.0,M10.5.0/3 Europe/Tiraspol
EET-2EEST,M3.5.0/3,M10.5.0/4 EET Europe/Mariehamn /Nicosia /Uzhgorod /Zaporozhye
EET-2EEST,M4.5.5/0,M10.5.4/24 Egypt
EST5 America/Atikokan /Cayman /Coral_Harbour EST Jamaica
EST5EDT,M3.2.0,M11.1.0 America/Fort_Wayne America/Indiana/Indianapolis /Marengo /Petersburg /Vevay \
/Vincennes /Winamac America/Indianapolis America/Kentucky/Louisville /Monticello America/Louisville \
/Montreal /Nassau /Nipigon /Pangnirtung /Thunder_Bay Canada/Eastern EST5EDT US/East-Indiana /Michigan
GMT0 Africa/Bamako /Banjul /Conakry /Dakar /Freetown /Lome /Nouakchott /Ouagadougou /Timbuktu \
Atlantic/St_Helena Etc/GMT+0 /GMT-0 /GMT0 /Greenwich GMT+0 GMT-0 GMT0 Greenwich Iceland
GMT0BST,M3.5.0/1,M10.5.0 Europe/Belfast /Guernsey /Isle_of_Man /Jersey GB GB-Eire
HKT-8 Hongkong
HST10 HST Pacific/Johnston US/Hawaii
HST10HDT,M3.2.0,M11.1.0 America/Atka US/Aleutian
IST-1GMT0,M10.5.0,M3.5.0/1 Eire
IST-2IDT,M3.4.4/26,M10.5.0 Asia/Tel_Aviv Israel
KST-9 ROK
MET-1MEST,M3.5.0,M10.5.0/3 MET
MSK-3 W-SU
MST7 America/Creston Canada/Yukon MST Mexico/BajaSur US/Arizona
MST7MDT,M3.2.0,M11.1.0 America/Shiprock /Yellowknife Canada/Mountain MST7MDT Navajo
NST3:30NDT,M3.2.0,M11.1.0 Canada/Newfoundland
NZST-12NZDT,M9.5.0,M4.1.0/3 Antarctica/McMurdo /South_Pole NZ
PST8PDT,M3.2.0,M11.1.0 America/Ensenada /Santa_Isabel Canada/Pacific Mexico/BajaNorte PST8PDT
SAST-2 Africa/Maseru /Mbabane
SST11 Pacific/Midway /Pago_Pago /Samoa US/Samoa
UTC0 Etc/UCT /Universal /Zulu UCT Universal Zulu
WAT-1 Africa/Bangui /Brazzaville /Douala /Kinshasa /Libreville /Luanda /Malabo /Niamey /Porto-Novo
WET0WEST,M3.5.0/1,M10.5.0 Atlantic/Faeroe Portugal WET
WITA-8 Asia/Ujung_Pandang`;

const RULES = new Map([...rulesIn(ZONES), ...rulesIn(MORE)]);
for (let hours = -14; hours <= 12; hours++) {
  const label = `${hours < 0 ? '+' : '-'}${String(Math.abs(hours)).padStart(2, '0')}`;
  if (hours !== 0) RULES.set(`Etc/GMT${hours < 0 ? '' : '+'}${hours}`, `<${label}>${hours}`);
}

/** Each zone's current rule, in POSIX form. */
export const ZONE_RULES: ReadonlyMap<string, string> = RULES;

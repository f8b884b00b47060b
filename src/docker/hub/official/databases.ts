/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const DATABASES = {
  postgres: `
@latest/9.3.4..9.3.5 9.4.0..9.4.5 9.5.0..9.5.4 9.6.0..9.6.5 10.0..10.5 11.0..11.5 12.0..12.4 13.0..13.4 14.0..14.5 15.0..15.4 16.0..16.4 17.0..17.6 18.0..18.6
8.4.22/140731/=
9.0.18/140731 189 107 12 8
9.1.14/140731 189 107 12 8 118 127 52 42 87 77
9.2.9/140731 189 107 12 8 118 127 52 42 87
9.2.19/161027 105 95 87 21/= alpine
9.3.4/140604 57 189 107 12 8 118 127 52 42 87/=
9.3.15/161027 105 95 87 21 74 87 22 73 88 91/= alpine
9.4.0/141218 49 107 12 8 118 127 52 42 87/=
9.4.10/161027 105 95 87 21 74 87 22 73 88 91 98 83 43 48 99 91/= alpine
9.5/150708/alpha1 alpha2=
9.5.0/160107 36 52 42 87/=
9.5.5/161027 105 95 87 21 74 91 18 73 88 91 98 83 43 48 99 91 90 92 91 91/= alpine
9.6.0/160929/=
9.6.1/161027 105 95 87 21 74 87 22 73 88 91 98 83 43 48 99 91 90 92 91 91/= alpine
9.6.22/210514/alpine3.13 alpine3.14=alpine buster stretch=
9.6.23/210812/alpine3.14=alpine bullseye buster stretch=
9.6.24/211111/alpine3.14 alpine3.15=alpine bullseye stretch=
10.0/171005 39 87 22 73 88 91 98 83 43 48 99 91 90 92 91 91/= alpine
10.17/210514/alpine3.13 alpine3.14=alpine buster stretch=
10.18/210812/alpine3.14=alpine bullseye buster stretch=
10.19/211111/alpine3.14 alpine3.15=alpine bullseye stretch=
10.20/220211/alpine3.15=alpine bullseye stretch=
10.21/220517/alpine3.15 alpine3.16=alpine bullseye stretch=
10.22/220811 91/alpine3.16=alpine bullseye
11.0/181018 22 98 83 43 48 99 91 90 92 91 91/= alpine
11.12/210514/alpine3.13 alpine3.14=alpine buster stretch=
11.13/210812/alpine3.14=alpine bullseye buster stretch=
11.14/211111/alpine3.14 alpine3.15=alpine bullseye stretch=
11.15/220211/alpine3.15=alpine bullseye stretch=
11.16/220517/alpine3.15 alpine3.16=alpine bullseye stretch=
11.17/220811/alpine3.16=alpine bullseye
11.18/221110/alpine3.16 alpine3.17=alpine bullseye
11.19/230209/alpine3.17=alpine bullseye
11.20/230511 92/alpine3.17 alpine3.18=alpine bookworm bullseye
11.22/231109/alpine3.17 alpine3.18 alpine3.19=alpine bookworm bullseye
12.0/191003 43 91 90 92 91 91/= alpine
12.7/210514/alpine3.13 alpine3.14=alpine buster=
12.8/210812/alpine3.14=alpine bullseye= buster
12.9/211111/alpine3.14 alpine3.15=alpine bullseye=
12.10/220211/alpine3.15=alpine bullseye=
12.11/220517/alpine3.15 alpine3.16=alpine bullseye=
12.12/220811/alpine3.16=alpine bullseye=
12.13/221110/alpine3.16 alpine3.17=alpine bullseye=
12.14/230209/alpine3.17=alpine bullseye=
12.15/230511 92/alpine3.17 alpine3.18=alpine bookworm= bullseye
12.17/231109/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
12.18/240212/alpine3.18 alpine3.19=alpine bookworm= bullseye
12.19/240509/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
12.20/240808 98/alpine3.19 alpine3.20=alpine bookworm= bullseye
12.22/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
13.0/200924 50 91/= alpine
13.3/210514/alpine3.13 alpine3.14=alpine buster=
13.4/210812/alpine3.14=alpine bullseye= buster
13.5/211111/alpine3.14 alpine3.15=alpine bullseye=
13.6/220211/alpine3.15=alpine bullseye=
13.7/220517/alpine3.15 alpine3.16=alpine bullseye=
13.8/220811/alpine3.16=alpine bullseye=
13.9/221110/alpine3.16 alpine3.17=alpine bullseye=
13.10/230209/alpine3.17=alpine bullseye=
13.11/230511 92/alpine3.17 alpine3.18=alpine bookworm= bullseye
13.13/231109/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
13.14/240212/alpine3.18 alpine3.19=alpine bookworm= bullseye
13.15/240509/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
13.16/240808 98/alpine3.19 alpine3.20=alpine bookworm= bullseye
13.18/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
13.19/250213 7/alpine3.20 alpine3.21=alpine bookworm= bullseye
13.21/250508/alpine3.20 alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
13.22/250814 91/alpine3.21 alpine3.22=alpine bookworm trixie=
14.0/210930/alpine3.14=alpine bullseye=
14.1/211111/alpine3.14 alpine3.15=alpine bullseye=
14.2/220211/alpine3.15=alpine bullseye=
14.3/220517/alpine3.15 alpine3.16=alpine bullseye=
14.4/220617 55/alpine3.16=alpine bullseye=
14.6/221110/alpine3.16 alpine3.17=alpine bullseye=
14.7/230209/alpine3.17=alpine bullseye=
14.8/230511 92/alpine3.17 alpine3.18=alpine bookworm= bullseye
14.10/231109/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
14.11/240212/alpine3.18 alpine3.19=alpine bookworm= bullseye
14.12/240509/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
14.13/240808 98/alpine3.19 alpine3.20=alpine bookworm= bullseye
14.15/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
14.16/250213 7/alpine3.20 alpine3.21=alpine bookworm= bullseye
14.18/250508/alpine3.20 alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
14.19/250814/alpine3.21 alpine3.22=alpine bookworm trixie=
14.20/251113/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
14.21/260212 14/alpine3.22 alpine3.23=alpine bookworm trixie=
14.23/260514/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
14.24/260813/alpine3.23 alpine3.24=alpine bookworm trixie=
15.0/221014/alpine3.16=alpine bullseye=
15.1/221110/alpine3.16 alpine3.17=alpine bullseye=
15.2/230209/alpine3.17=alpine bullseye=
15.3/230511 92/alpine3.17 alpine3.18=alpine bookworm= bullseye
15.5/231109/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
15.6/240212/alpine3.18 alpine3.19=alpine bookworm= bullseye
15.7/240509/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
15.8/240808 98/alpine3.19 alpine3.20=alpine bookworm= bullseye
15.10/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
15.11/250213 7/alpine3.20 alpine3.21=alpine bookworm= bullseye
15.13/250508/alpine3.20 alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
15.14/250814/alpine3.21 alpine3.22=alpine bookworm trixie=
15.15/251113/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
15.16/260212 14/alpine3.22 alpine3.23=alpine bookworm trixie=
15.18/260514/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
15.19/260813/alpine3.23 alpine3.24=alpine bookworm trixie=
16.0/230914/alpine3.17 alpine3.18=alpine bookworm= bullseye
16.1/231109/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
16.2/240212/alpine3.18 alpine3.19=alpine bookworm= bullseye
16.3/240509/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
16.4/240808 98/alpine3.19 alpine3.20=alpine bookworm= bullseye
16.6/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
16.7/250213 7/alpine3.20 alpine3.21=alpine bookworm= bullseye
16.9/250508/alpine3.20 alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
16.10/250814/alpine3.21 alpine3.22=alpine bookworm trixie=
16.11/251113/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
16.12/260212 14/alpine3.22 alpine3.23=alpine bookworm trixie=
16.14/260514/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
16.15/260813/alpine3.23 alpine3.24=alpine bookworm trixie=
17.0/240926 49/alpine3.19 alpine3.20=alpine bookworm= bullseye
17.2/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
17.3/250213 7/alpine3.20 alpine3.21=alpine bookworm= bullseye
17.5/250508/alpine3.20 alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
17.6/250814/alpine3.21 alpine3.22=alpine bookworm trixie=
17.7/251113/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
17.8/260212 14/alpine3.22 alpine3.23=alpine bookworm trixie=
17.10/260514/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
17.11/260813/alpine3.23 alpine3.24=alpine bookworm trixie=
18.0/250925/alpine3.21 alpine3.22=alpine bookworm trixie=
18.1/251113/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
18.2/260212 14/alpine3.22 alpine3.23=alpine bookworm trixie=
18.4/260514/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
18.6/260813/alpine3.23 alpine3.24=alpine bookworm trixie=
!/9-alpha1 9-alpha2
`,
  mysql: `
@latest/5.6.17..5.6.27 5.7.9..5.7.21 8.0.11..8.0.34 8.1.0..8.4.0 9.0.0..9.7.1 26.7.0
@innovation/8.1.0..8.4.0 9.0.0..9.6.0 26.7.0
@lts/8.4.0..8.4.9 9.7.0..9.7.2
5.5.40/141104 27 65 62 56 52 70 67 66 59 57 55 36 37 61 118 25 74 90 91 94 102 85/=
5.6.17/140604
5.6.20/140811 53 59 65 62 56 52 70 67 66 59 57 55 36 37 61 119 98 90 91 94 102 85 90 93 88 85 90 105 77 98 93
5.7.9/151022 55 58 59 57 55 36 37 61 119 98 90 91 94 102 85 90 93 88 85 90 105 77 98 91 92 91 91
5.7.37/220119/debian= oracle
5.7.38/220427 90 77 98 90/debian oracle=
5.7.43/230728/oracle=
5.7.44/231024/oraclelinux7=oracle=
8.0.0/161014 179 98 65 148/=
8.0.11/180419 102 85 90 11 82 88 85 90 105 77 98 91 92 21 70 91
8.0.28/220119/debian= oracle
8.0.29/220427 90 77 98 90 95/debian oracle=
8.0.35/231024/bullseye=debian oraclelinux8=oracle=
8.0.36/240118/bookworm=debian bullseye oraclelinux8=oracle=
8.0.37/240430/bookworm=debian oraclelinux8 oraclelinux9=oracle=
8.0.38/240702 20 84 99 83 99 91 92 90/bookworm=debian oraclelinux9=oracle=
8.1.0/230728/oracle=
8.2.0/231024/oraclelinux8=oracle=
8.3.0/240118
8.4.0/240430/oraclelinux8 oraclelinux9=oracle=
8.4.1/240702 20 84 99 83 99 91 92 89 57 41/oraclelinux9=oracle=
9.0.0/240702 20
9.1.0/241014
9.2.0/250121
9.3.0/250414
9.4.0/250722
9.5.0/251021
9.6.0/260121
9.7.0/260423 54 41
26.7.0/260727
!/8-bullseye 8-bookworm
`,
  mariadb: `
@latest/10.0.15..10.0.23 10.1.10..10.1.24 10.2.6..10.2.15 10.3.7..10.3.16 10.4.6..10.4.13 10.5.4..10.5.11 10.6.3..10.6.5 10.7.3 10.8.3 10.9.2..10.9.4 10.10.2..10.10.3 10.11.2..10.11.3 11.0.2..11.0.3 11.1.2..11.1.3 11.2.2..11.2.3 11.3.2..11.4.3 11.5.2..11.8.2 12.0.2..12.3.2
@alpha/10.6.0
@lts/10.11.3..10.11.8 11.4.2..11.4.7 11.8.2..11.8.8 12.3.2
5.5.40/141125 31 55 71 42 55 69 57 64 74 52 54 37 31 72 106 20 77 91 97/=
5.5.60/180426/trusty= wheezy
5.5.61/180731 87 98 87/trusty=
10.0.15/141125 64 34/=
10.0.19/150515 34 49 86 48 66 70 53 63 66 74 55 75 77 83 93
10.0.35/180503/jessie xenial=
10.0.36/180802 92 91/xenial=
10.1.1/141125 16 82/=
10.1.10/151228 32 27 39 37 51 17 43 31 38 42 30 57 48 28 35 36
10.1.28/170928 48 38 46 50 42
10.1.34/180620/bionic= jessie
10.1.35/180810 33 51 97 84 7 83/bionic=
10.1.43/191108 81 106 90 57 28
10.2.5/170518 5 50 37 40 35 27 37 40 44 50/=
10.2.16/180627/bionic= jessie
10.2.17/180816 40 51 39 10 39 42 45 39 44 42/bionic=
10.2.29/191108 33 48 106 90 57 28 7 103 79 42 45 94
10.2.43/220225 86
10.3.0/170518 103 41 78 23 39 51 37/=
10.3.8/180703/bionic= jessie
10.3.9/180816 49 47 49 44 40 42 34 44 42/bionic=
10.3.20/191108 33 48
10.3.23/200513/bionic focal=
10.3.24/200811 57 28 7 103 79 42 45 94/focal=
10.3.34/220225 86 93 79 88 94
10.4.0/181115 37 39 30/bionic=
10.4.6/190618 43 42
10.4.10/191108 33 48
10.4.13/200513/bionic focal=
10.4.14/200811 57 28 7 103 79 42 45 94/focal=
10.4.24/220225 86 93 79 88 94 29 66 92 90 101
10.5.4/200624 48 57 28 7 103 79 42 45 94
10.5.15/220225 86 93 79 88 94 29 66 92 90 101 80 95 83 106
10.6.0/210428
10.6.3/210713 25 94
10.6.7/220225 86 93 28 51 88 94 29 66 92 90
10.6.18/240523 80 95 83/focal= ubi9=ubi
10.6.22/250522/focal= jammy ubi9=ubi
10.6.23/250810 92 91 100 9 76/jammy= ubi9=ubi
10.7.1/211109/focal=
10.7.3/220225 86 93 28 51 88
10.8.2/220225
10.8.3/220522 93 28 51 88 94/jammy=
10.9.2/220823 28 51 88 94 29 66
10.10.2/221117 81 94 29 66 92
10.11.2/230217 83 29 66 92 90
10.11.8/240523 80 95 83/jammy= ubi9=ubi
10.11.13/250522 80 92 91 100 9
11.0.2/230609 66 92 90 101/jammy=
11.1.2/230829 77 90 101 80
11.2.2/231121 83 101 80 95
11.3.2/240220
11.4.2/240530 73 95 83/noble= ubi9=ubi
11.4.7/250522 80 92 91 100 9
11.5.2/240815
11.6.2/241121
11.7.2/250214
11.8.2/250610 61 92 7 84 100 9
12.0.2/250810/noble= ubi10=ubi
12.1.2/251121
12.2.2/260212
12.3.2/260601
!/10-xenial ubi9 ubi ubi10
`,
  mongo: `
@latest/2.6.1..2.6.7 3.0.0..3.0.7 3.2.0..3.2.11 3.4.0..3.4.10 3.6.0..3.6.5 4.0.0..4.0.12 4.2.0..4.2.8 4.4.0..4.4.6 5.0.0..5.0.11 6.0.1..6.0.9 7.0.0..7.0.14 8.0.0..8.0.15 8.2.1..8.2.12
@unstable/3.3.15 3.5.5..3.5.13 3.7.1..3.7.9 4.1.1..4.1.13
2.2.7/140818/=
2.4.10/140818 35 28 134 59
2.6.1/140604
2.6.4/140818 58 57 34 48 21 56 84 237
2.7.5/140818 35 11 32
3.0.0/150303 17 21 35 32 42 27 51 63 41 42 27 35 176 6
3.0.15/170515/wheezy=
3.1.4/150618 14 19 36 23 20/=
3.2.0/151208 36
3.2.3/160217 20 41 10 50 26 35 44 52 72 89 45 22
3.2.16/170728 62 61 70 93 119/jessie=
3.3.5/160502 15/=
3.3.8/160607 21 22 26 15
3.3.14/160923 5
3.4.0/161130 22 47 51 25 52 20 34 29
3.4.9/170912 43 98 8 4 36 59 53 58 64 77/jessie=
3.4.20/190314/jessie xenial=
3.4.21/190612 49 43 134/xenial=
3.5.5/170403 15 35 8 22 21 22 19/=
3.5.13/170912/jessie=
3.6.0/171207 20 19 42 51 35 48
3.6.7/180821/jessie stretch=
3.6.8/180919 57 67/stretch=
3.6.11/190301/stretch xenial=
3.6.12/190405 63 75 75 29 52 95 85 54 61 87 38/xenial=
3.7.1/180116 31 27/jessie=
3.7.5/180418
3.7.7/180426 7
3.7.9/180503/jessie xenial=
4.0.0/180627/xenial=
4.0.1/180810/bionic xenial=
4.0.2/180906 27 37 48 40 45 7 13 48 61 11 66 64 38 7 52 23 61 67 83 53 49 57 51 43 52 140/xenial=
4.1.1/180720
4.1.2/180816/bionic xenial=
4.1.3/180914 28 28 28 45 23/xenial=
4.1.9/190314/bionic= xenial
4.1.10/190411 28 20 1/bionic=
4.2.0/190813 69 49 49
4.2.5/200326 25 35 21 67 42 49 63 56 48 68 62 15 100 60 64 42 59 45 144
4.4.0/200730 43 70 45 43 51 32
4.4.7/210716 19 47 25 76 22 45 64 56 45 41 47 101 45 15 28 51 41 38 58 37 15 42 669/focal=
5.0.0/210713 9 14 46 56 21 56 70 14 36 60 20 18 23 53 95 45 15 28 51 32 30 43 32 52 42 27 71 39 77 25 95 335 137
6.0.1/220824 36 47
6.0.4/230125/focal jammy=
6.0.5/230313 71 38 13 32 30 28 47 52 42 49 71 54 40 25 82 61 28 15 35 45 38 126 137/jammy=
7.0.0/230816 20 25 45 13 40 54 18 16 24
7.0.11/240529 30
7.0.14/240826 60 56 66 25 24 15 35 45 26 28 22 48
7.0.28/251219 40 13 35 45
7.0.34/260513 28
7.0.37/260612
7.0.39/260722 20
8.0.0/240919 20/noble=
8.0.3/241025 42 80 25
8.0.8/250414 17 33 24 26 29 29 13 48 30 40 13 35 45
8.0.23/260513 28
8.0.26/260612
8.0.28/260722 20
8.2.1/251028 22 30 40 13 35 30
8.2.9/260513 28 2 40
8.3.1/260505 8 28 2
8.3.7/260722 20
!/3-wheezy
`,
  cassandra: `
@latest/2.1.5..2.1.8 2.2.0..2.2.3 3.0.0..3.0.2 3.1.1..3.2 3.3 3.5..3.11.10 4.0.0..4.0.7 4.1.0..4.1.6 5.0.0..5.0.9
2.0.14/150501 18 38 89/=
2.1.5/150501 39 17 13 50 39 13 50 71 71 71 97 133 126 98 135 361 569
2.2.0/150723 40 35 13 50 71 71 71 82 148 126 98 135 166 195 259 118
2.2.19/201104
3.0.0/151112 26 14 57 20 34 36 29 23 75 57 98 18 42 66 105 132 162 195 259 118 183 9 61 89 177 198 92 162
3.0.29/230515/focal jammy=
3.0.30/240416 294 3/jammy=
3.1.1/160104/=
3.2/160126
3.2.1/160222
3.3/160217 71 0
3.7/160616
3.9/161005 138
3.11.0/170629 105 132 162 195 259 118 153 39 61 89 177 198 92 162 194
3.11.16/230820/focal jammy=
3.11.17/240416 294 3/jammy=
4.0.0/210726 43 157 6 86 65 38 59 115 58 45/=
4.0.11/230718/focal jammy=
4.0.12/240123 118 130 52 78 3 111/jammy=
4.0.19/251021/bookworm= jammy
4.0.20/260323 140/bookworm=
4.1.0/221213 98 69/=
4.1.3/230724/focal jammy=
4.1.4/240214 96 91 39 130 105/jammy=
4.1.10/250903/bookworm= jammy
4.1.11/260323 140/bookworm=
5.0/231006/alpha1 alpha2=
5.0.0/240905 25 19 108 65 117/jammy=
5.0.6/251029/bookworm= jammy
5.0.7/260323 24/bookworm=
5.0.9/260810/bookworm trixie=
6.0/260811/alpha2-trixie=alpha2=trixie=
!/5-alpha1 5-alpha2 6-alpha2-trixie 6-alpha2 6-trixie 6
`,
  couchdb: `
@latest/1.6.1 2.1.1..3.0.0 3.1.0..3.2.2 3.3.0..3.5.2.1
1.6.1/160203/= couchperuser
1.7.0/171107 4 241
2.1.1/171107 245/=
2.2.0/180808
2.3.0/181206 96
3.0.0/200225 70
3.1.0/200505 135 379
3.2.0/211008 91 103 370
3.3.0/230103 8 104 224
3.4.1/240927 25 147/= nouveau
3.5.0/250506 189 196
3.5.2.1/260623
!/couchperuser nouveau
`,
};

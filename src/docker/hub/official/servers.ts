/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const SERVERS = {
  nginx: `
@latest/1.7.1..1.7.12 1.9.0..1.9.15 1.11.0..1.11.13 1.13.0..1.13.12 1.15.0..1.15.12 1.17.0..1.17.10 1.19.0..1.19.10 1.21.0..1.21.6 1.23.0..1.23.4 1.25.0..1.25.5 1.27.0..1.27.5 1.29.0..1.29.8 1.31.0..1.31.4
@stable/1.8.1 1.10.0..1.10.3 1.12.0..1.12.2 1.14.0..1.14.2 1.16.0..1.16.1 1.18.0 1.20.0..1.20.2 1.22.0..1.22.1 1.24.0 1.26.0..1.26.3 1.28.0..1.28.3 1.30.0..1.30.4
@mainline/1.9.14..1.9.15 1.11.0..1.11.13 1.13.0..1.13.12 1.15.0..1.15.12 1.17.0..1.17.10 1.19.0..1.19.10 1.21.0..1.21.6 1.23.0..1.23.4 1.25.0..1.25.5 1.27.0..1.27.5 1.29.0..1.29.8 1.31.0..1.31.4
1.7.1/140604/=
1.7.5/140925 11 23 34 22 57 36 18
1.8.1/160309/= alpine
1.9.0/150429 28 20 31 33 34 36 20 21 8 41 16 27/=
1.9.14/160405 22/= alpine
1.10.0/160427 35 140 104
1.11.0/160524 8
1.11.3/160823 23 27 47 22 7 28 22
1.11.12/170327 10
1.12.0/170418 84 108/= alpine alpine-perl perl
1.13.0/170425 35 36 6
1.13.5/170906 51 26 34 56 29 13 7
1.14.0/180508 182 29
1.15.0/180605 28 21 35 28 7 35 21 28 64 27 14 7
1.16.0/190423 114
1.17.0/190604 27 22 23 40 28 28 51 12 43 43
1.18.0/200423
1.19.0/200601 39 34 53 31 19 21 63 21 21 14
1.20.0/210421 34 175
1.21.0/210525 42
1.21.3/210909 61 50 27
1.22.0/220525
1.22.1/221019/alpine3.17-perl=alpine-perl alpine3.17-slim=alpine-slim alpine3.17=alpine bullseye-perl=perl bullseye=
1.23.0/220622 27 92/= alpine alpine-perl perl
1.23.3/221213/= alpine alpine-perl alpine-slim perl
1.23.4/230328/alpine3.17-perl=alpine-perl alpine3.17-slim=alpine-slim alpine3.17=alpine bullseye-perl=perl bullseye=
1.24.0/230411
1.25.0/230524
1.25.1/230613/alpine3.17-perl=alpine-perl alpine3.17-slim=alpine-slim alpine3.17=alpine bookworm-perl=perl bookworm=
1.25.2/230815 70/alpine3.18-perl=alpine-perl alpine3.18-slim=alpine-slim alpine3.18=alpine bookworm-perl=perl bookworm=
1.25.4/240214/alpine3.18-otel=alpine-otel alpine3.18-perl=alpine-perl alpine3.18-slim=alpine-slim alpine3.18=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.25.5/240417/alpine3.19-otel=alpine-otel alpine3.19-perl=alpine-perl alpine3.19-slim=alpine-slim alpine3.19=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.26.0/240423 36
1.26.2/240815 174/alpine3.20-otel=alpine-otel alpine3.20-perl=alpine-perl alpine3.20-slim=alpine-slim alpine3.20=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.27.0/240529/alpine3.19-otel=alpine-otel alpine3.19-perl=alpine-perl alpine3.19-slim=alpine-slim alpine3.19=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.27.1/240815 48 55/alpine3.20-otel=alpine-otel alpine3.20-perl=alpine-perl alpine3.20-slim=alpine-slim alpine3.20=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.27.4/250205 70/alpine3.21-otel=alpine-otel alpine3.21-perl=alpine-perl alpine3.21-slim=alpine-slim alpine3.21=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.28.0/250423
1.28.1/251224 42 48/alpine3.23-otel=alpine-otel alpine3.23-perl=alpine-perl alpine3.23-slim=alpine-slim alpine3.23=alpine trixie-otel=otel trixie-perl=perl trixie=
1.29.0/250624 50/alpine3.22-otel=alpine-otel alpine3.22-perl=alpine-perl alpine3.22-slim=alpine-slim alpine3.22=alpine bookworm-otel=otel bookworm-perl=perl bookworm=
1.29.2/251007 21/alpine3.22-otel=alpine-otel alpine3.22-perl=alpine-perl alpine3.22-slim=alpine-slim alpine3.22=alpine trixie-otel=otel trixie-perl=perl trixie=
1.29.4/251209 57 34 14 14/alpine3.23-otel=alpine-otel alpine3.23-perl=alpine-perl alpine3.23-slim=alpine-slim alpine3.23=alpine trixie-otel=otel trixie-perl=perl trixie=
1.30.0/260414 29 9 26
1.30.4/260715/alpine3.24-otel=alpine-otel alpine3.24-perl=alpine-perl alpine3.24-slim=alpine-slim alpine3.24=alpine trixie-otel=otel trixie-perl=perl trixie=
1.31.0/260513 9 26/alpine3.23-otel=alpine-otel alpine3.23-perl=alpine-perl alpine3.23-slim=alpine-slim alpine3.23=alpine trixie-otel=otel trixie-perl=perl trixie=
1.31.3/260715 35/alpine3.24-otel=alpine-otel alpine3.24-perl=alpine-perl alpine3.24-slim=alpine-slim alpine3.24=alpine trixie-otel=otel trixie-perl=perl trixie=
`,
  httpd: `
@latest/2.4.10..2.4.68
2.2.29/141027/=
2.2.31/150716 547/= alpine
2.2.34/170711
2.4.10/141027/=
2.4.12/150128
2.4.16/150714 92 63
2.4.20/160411
2.4.23/160705/= alpine
2.4.25/161222
2.4.27/170711 85 19
2.4.32/180319 3 116 71
2.4.37/181023 90 69
2.4.41/190813
2.4.43/200330
2.4.46/200805 271
2.4.48/210525/alpine3.13 alpine3.14=alpine buster=
2.4.49/210921 13/alpine3.14=alpine buster=
2.4.51/211007/alpine3.14 alpine3.15=alpine bullseye= buster
2.4.52/211220/alpine3.15=alpine bullseye=
2.4.53/220314/alpine3.15 alpine3.16=alpine bullseye=
2.4.54/220608/alpine3.16 alpine3.17=alpine bullseye=
2.4.55/230117 49/alpine3.17=alpine bullseye=
2.4.57/230406/alpine3.17 alpine3.18=alpine bookworm= bullseye
2.4.58/231019/alpine3.18 alpine3.19=alpine bookworm=
2.4.59/240404/alpine3.19 alpine3.20=alpine bookworm=
2.4.60/240701 2/alpine3.20=alpine bookworm=
2.4.62/240717/alpine3.20 alpine3.21=alpine bookworm=
2.4.63/250124/alpine3.21 alpine3.22=alpine bookworm=
2.4.64/250710/alpine3.22=alpine bookworm=
2.4.65/250723/alpine3.22=alpine bookworm trixie=
2.4.66/251204/alpine3.22 alpine3.23=alpine trixie=
2.4.67/260505/alpine3.23=alpine trixie=
2.4.68/260608/alpine3.23 alpine3.24=alpine trixie=
`,
  redis: `
@latest/2.8.9 2.8.12..2.8.13 2.8.17..2.8.19 3.0.0..3.2.9 4.0.0..4.0.11 5.0.0..5.0.9 6.0.0..6.0.10 6.2.0..6.2.6 7.0.0..7.0.12 7.2.0..7.2.5 7.4.0..7.4.3 8.0.0..8.0.3 8.2.0..8.2.3 8.4.0 8.6.0..8.6.3 8.8.0..8.8.1 8.10.0..8.10.1
2.6.17/140819/32bit =
2.8.6/140819 0 0/=
2.8.9/140604 76 0
2.8.12/140624 42 55 0 0 0 73 7 141
2.8.21/150604 97 36/32bit =
3.0.0/150407 31/=
3.0.2/150604 43 54 36/32bit =
3.0.6/151218 42/32bit = alpine
3.2.0/160509 39 45 1 55 31 40 56 14 93 71 55
3.2.12/180616/32bit-stretch=32bit alpine3.8=alpine stretch=
4.0.0/170714 10 59/32bit = alpine
4.0.4/171130 1 4 50 12 50
4.0.10/180616 48/32bit-stretch=32bit alpine3.8=alpine stretch=
4.0.12/181212/32bit-stretch=32bit alpine3.8 alpine3.9=alpine stretch=
4.0.13/190220/32bit-stretch=32bit alpine3.9=alpine stretch=
4.0.14/190318/32bit-buster=32bit 32bit-stretch alpine3.10 alpine3.11=alpine alpine3.9 buster= stretch
5.0.0/181018 22 19/32bit-stretch=32bit alpine3.8=alpine stretch=
5.0.3/181213/32bit-stretch=32bit alpine3.8 alpine3.9=alpine stretch=
5.0.4/190318/32bit-stretch=32bit alpine3.9=alpine stretch=
5.0.5/190515/32bit-buster=32bit 32bit-stretch alpine3.10=alpine alpine3.9 buster= stretch
5.0.6/190925/32bit-buster=32bit alpine3.10=alpine buster=
5.0.7/191119/32bit-buster=32bit alpine3.10 alpine3.11=alpine buster=
5.0.8/200312/32bit-buster=32bit alpine3.11=alpine buster=
5.0.9/200417/32bit-buster=32bit alpine3.11 alpine3.12=alpine buster=
5.0.10/201027/32bit-buster=32bit alpine3.12 alpine3.13=alpine buster=
5.0.11/210222/32bit-buster=32bit alpine3.13=alpine buster=
5.0.12/210302/32bit-buster=32bit alpine3.13 alpine3.14=alpine buster=
5.0.13/210721/32bit-buster=32bit alpine3.14=alpine buster=
5.0.14/211004/32bit-bullseye=32bit 32bit-buster alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster
6.0.0/200430 1 14 1/alpine3.11=alpine buster=
6.0.4/200528/alpine3.11 alpine3.12=alpine buster=
6.0.5/200609 42 42 9 47/alpine3.12=alpine buster=
6.0.10/210112/alpine3.12 alpine3.13=alpine buster=
6.0.11/210222 8 62/alpine3.13=alpine buster=
6.0.14/210601/alpine3.13 alpine3.14=alpine buster=
6.0.15/210721/alpine3.14=alpine buster=
6.0.16/211004/alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster
6.0.17/230117 42/alpine3.17=alpine bullseye=
6.0.19/230417/alpine3.17 alpine3.18=alpine bookworm= bullseye
6.0.20/230710/alpine3.18 alpine3.19=alpine bookworm=
6.2.0/210222 8 49 13/alpine3.13=alpine buster=
6.2.4/210601/alpine3.13 alpine3.14=alpine buster=
6.2.5/210722/alpine3.14=alpine buster=
6.2.6/211004/alpine3.14 alpine3.15=alpine bullseye= buster
6.2.7/220427/alpine3.15 alpine3.16 alpine3.17=alpine bullseye=
6.2.8/221212/alpine3.17=alpine bullseye=
6.2.10/230117 42
6.2.12/230417/alpine3.17 alpine3.18=alpine bookworm= bullseye
6.2.13/230710/alpine3.18=alpine bookworm=
6.2.14/231018/alpine3.18 alpine3.19 alpine3.20=alpine bookworm=
6.2.16/241004/alpine3.20=alpine bookworm=
6.2.17/250106 108 73 89 31 183 80 25/alpine3.21=alpine bookworm=
7.0.0/220427/alpine3.15 alpine3.16=alpine bullseye=
7.0.1/220608 4 29 7/alpine3.16=alpine bullseye=
7.0.5/220921/alpine3.16 alpine3.17=alpine bullseye=
7.0.6/221212 4 32 42 20/alpine3.17=alpine bullseye=
7.0.11/230417/alpine3.17 alpine3.18=alpine bookworm= bullseye
7.0.12/230710 58/alpine3.18=alpine bookworm=
7.0.14/231018/alpine3.18 alpine3.19=alpine bookworm=
7.0.15/240109/alpine3.19 alpine3.20=alpine bookworm=
7.2.0/230816 21 42/alpine3.18=alpine bookworm=
7.2.3/231101/alpine3.18 alpine3.19=alpine bookworm=
7.2.4/240109/alpine3.19=alpine bookworm=
7.2.5/240519/alpine3.19 alpine3.20=alpine bookworm=
7.2.6/241004/alpine3.20=alpine bookworm=
7.2.7/250106 108 35 38 89 31 112 71 80 25/alpine3.21=alpine bookworm=
7.4.0/240729 67/alpine3.20=alpine bookworm=
7.4.2/250106 108 35 38 89 31 112 71 82 23/alpine3.21=alpine bookworm=
8.0/240914/M01-bookworm=M01 M02-alpine3.20 M02-alpine3.21=M02-alpine M02-bookworm=M02 M03-alpine3.21=M03-alpine M03-bookworm=M03 M04-alpine3.21=M04-alpine M04-bookworm=M04
8.0.0/250504 9 16 38 89 31 112/alpine3.21=alpine bookworm=
8.2.0/250804 14 46 31 101 11 71 30 50 25/alpine3.22=alpine bookworm=
8.4.0/251118
8.4.1/260210 13 71 30 50 25/alpine3.22=alpine trixie=
8.6.0/260210 13 29 42 30 50 25/alpine3.23=alpine trixie=
8.8.0/260526 59 25
8.10.0/260730 19
!/8-M01-bookworm 8-M01 8-M02-alpine3.20 8-M02-alpine3.21 8-M02-alpine 8-M02-bookworm 8-M02 8-M03-alpine3.21 8-M03-alpine 8-M03-bookworm 8-M03 8-M04-alpine3.21 8-M04-alpine 8-M04-bookworm 8-M04
`,
  rabbitmq: `
@latest/3.4.2..3.6.14 3.7.0..3.7.8 3.7.10..3.7.18 3.8.0..3.8.19 3.9.0..3.9.16 3.10.0..3.10.7 3.11.0..3.11.17 3.12.0..3.12.13 3.13.0..4.1.4 4.2.0..4.2.5 4.3.0..4.3.5
3.4.2/141231 9 33/= management
3.5.0/150320 32 24 8 61 64 13 69
3.6.0/151228 65 79 48 25 4
3.6.6/161123 113 1 13 61 78 27/= alpine management management-alpine
3.6.14/171108 71 149
3.7.0/171212 9 2 39 37 62 37 20 77 146
3.7.10/190129 3 19 17 19 53 48 22 50 16 25 4 26 8 70 57 24 81 24
3.8.0/191001 31 32 97 79 19 50 13 17 21 117 3 25 12 2 62 1 35 20 8 34 2 17 27 48 1 6 49 75 22 14 13 10 11 1
3.9.0/210726 4 10 2 7 9
3.9.7/210924 25 23 8 13 35 13 62 22 14 13 10 11 1 39 23 62 15 23 18 16 48 38
3.10.0/220503 7 10
3.10.5/220601 39 23 55 17 5 23 18 16 34
3.10.17/230131 13 17 20 36 2 25 12 43
3.11.0/220926 17 6 22 18 16 22 12 14 13 17 18
3.11.13/230402 25 2 14 17 6 24 19 30 7 18 37 13 22 21 9
3.12.0/230602 27 19 30 7 28 1 26 13 17 5 30 14 42 79
3.13.0/240223 35 34 29 33 17 3 34
4.0.0/240918 1 2 37 25 24 57 15 36 11
4.1.0/250415 50 29 32 29 55 21 28 38
4.2.0/251027 21 28 38 26 28 37 33 20 35
4.3.0/260423 33 20 35 3 26
`,
  wordpress: `
@latest/3.9.1..7.1.0
3.9.1/140604 68/=
4.0.0/140922 61
4.1.0/141218
4.1.1/150219 61/apache= fpm
4.2.1/150429 9 76 12
4.3.0/150819 28
4.4.0/151209 29 27
4.5.0/160413 13 13 45
4.6.0/160817
4.6.1/160908/php5.6-apache=apache=php5.6= php5.6-fpm=fpm php7.0-apache=php7.0 php7.0-fpm
4.7.0/161206 36 16 38 49 23/php5.6-apache=apache=php5.6= php5.6-fpm-alpine=fpm-alpine php5.6-fpm=fpm php7.0-apache=php7.0 php7.0-fpm php7.0-fpm-alpine php7.1-apache=php7.1 php7.1-fpm php7.1-fpm-alpine
4.8.0/170608 56 48 41
4.9.0/171120
4.9.1/171130 49 19 2 56 43 49 28/php5.6-apache=php5.6 php5.6-fpm php5.6-fpm-alpine php7.0-apache=php7.0 php7.0-fpm php7.0-fpm-alpine php7.1-apache=php7.1 php7.1-fpm php7.1-fpm-alpine php7.2-apache=apache=php7.2= php7.2-fpm-alpine=fpm-alpine php7.2-fpm=fpm
5.0.0/181207 12 1
5.0.3/190110/php7.1-apache=php7.1 php7.1-fpm php7.1-fpm-alpine php7.2-apache=apache=php7.2= php7.2-fpm-alpine=fpm-alpine php7.2-fpm=fpm php7.3-apache=php7.3 php7.3-fpm php7.3-fpm-alpine
5.1.0/190222 19
5.2.0/190507
5.2.1/190522 27 79 40/php7.1-apache=php7.1 php7.1-fpm php7.1-fpm-alpine php7.2-apache=php7.2 php7.2-fpm php7.2-fpm-alpine php7.3-apache=apache=php7.3= php7.3-fpm-alpine=fpm-alpine php7.3-fpm=fpm
5.3.0/191113/php7.1-apache=php7.1 php7.1-fpm php7.1-fpm-alpine php7.2-apache=php7.2 php7.2-fpm php7.2-fpm-alpine php7.3-apache=apache=php7.3= php7.3-fpm-alpine=fpm-alpine php7.3-fpm=fpm php7.4-apache=php7.4 php7.4-fpm php7.4-fpm-alpine
5.3.1/191213 6/php7.2-apache=php7.2 php7.2-fpm php7.2-fpm-alpine php7.3-apache=apache=php7.3= php7.3-fpm-alpine=fpm-alpine php7.3-fpm=fpm php7.4-apache=php7.4 php7.4-fpm php7.4-fpm-alpine
5.4.0/200401 29
5.4.2/200611/php7.2-apache=php7.2 php7.2-fpm php7.2-fpm-alpine php7.3-apache=php7.3 php7.3-fpm php7.3-fpm-alpine php7.4-apache=apache=php7.4= php7.4-fpm-alpine=fpm-alpine php7.4-fpm=fpm
5.5.0/200811 22
5.5.3/201031
5.6.0/201209/php7.2-apache=php7.2 php7.2-fpm php7.2-fpm-alpine php7.3-apache=php7.3 php7.3-fpm php7.3-fpm-alpine php7.4-apache=apache=php7.4= php7.4-fpm-alpine=fpm-alpine php7.4-fpm=fpm php8.0-apache=php8.0 php8.0-fpm php8.0-fpm-alpine
5.6.1/210204 18/php7.3-apache=php7.3 php7.3-fpm php7.3-fpm-alpine php7.4-apache=apache=php7.4= php7.4-fpm-alpine=fpm-alpine php7.4-fpm=fpm php8.0-apache=php8.0 php8.0-fpm php8.0-fpm-alpine
5.7.0/210310 36 28
5.8.0/210720 52
5.8.2/211110 58/php7.3-apache=php7.3 php7.3-fpm php7.3-fpm-alpine php7.4-apache=apache=php7.4= php7.4-fpm-alpine=fpm-alpine php7.4-fpm=fpm php8.0-apache=php8.0 php8.0-fpm php8.0-fpm-alpine php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine
5.9.0/220126 27 17
5.9.3/220406/php7.4-apache=apache=php7.4= php7.4-fpm-alpine=fpm-alpine php7.4-fpm=fpm php8.0-apache=php8.0 php8.0-fpm php8.0-fpm-alpine php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine
6.0.0/220525 48 50 48
6.1.0/221102
6.1.1/221115/php7.4-apache=php7.4 php7.4-fpm php7.4-fpm-alpine php8.0-apache=apache=php8.0= php8.0-fpm-alpine=fpm-alpine php8.0-fpm=fpm php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=php8.2 php8.2-fpm php8.2-fpm-alpine
6.2.0/230329 48 4/php8.0-apache=apache=php8.0= php8.0-fpm-alpine=fpm-alpine php8.0-fpm=fpm php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=php8.2 php8.2-fpm php8.2-fpm-alpine
6.3.0/230809 20 45
6.4.0/231107
6.4.1/231109/php8.0-apache=php8.0 php8.0-fpm php8.0-fpm-alpine php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=apache=php8.2= php8.2-fpm-alpine=fpm-alpine php8.2-fpm=fpm php8.3-apache=php8.3 php8.3-fpm php8.3-fpm-alpine
6.4.2/231206 56/php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=apache=php8.2= php8.2-fpm-alpine=fpm-alpine php8.2-fpm=fpm php8.3-apache=php8.3 php8.3-fpm php8.3-fpm-alpine
6.5.0/240402
6.5.2/240410 27 30 18
6.6.0/240716 7 49
6.7.0/241113 8
6.7.2/250211/php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=apache=php8.2= php8.2-fpm-alpine=fpm-alpine php8.2-fpm=fpm php8.3-apache=php8.3 php8.3-fpm php8.3-fpm-alpine php8.4-apache=php8.4 php8.4-fpm php8.4-fpm-alpine
6.8.0/250415 15
6.8.2/250715/php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=php8.2 php8.2-fpm php8.2-fpm-alpine php8.3-apache=apache=php8.3= php8.3-fpm-alpine=fpm-alpine php8.3-fpm=fpm php8.4-apache=php8.4 php8.4-fpm php8.4-fpm-alpine
6.8.3/251001/php8.1-apache=php8.1 php8.1-fpm php8.1-fpm-alpine php8.2-apache=php8.2 php8.2-fpm php8.2-fpm-alpine php8.3-apache=apache=php8.3= php8.3-fpm-alpine=fpm-alpine php8.3-fpm=fpm php8.4-apache=php8.4 php8.4-fpm php8.4-fpm-alpine php8.5-apache=php8.5 php8.5-fpm php8.5-fpm-alpine
6.9.0/251203
6.9.1/260203 35 1 0/php8.2-apache=php8.2 php8.2-fpm php8.2-fpm-alpine php8.3-apache=apache=php8.3= php8.3-fpm-alpine=fpm-alpine php8.3-fpm=fpm php8.4-apache=php8.4 php8.4-fpm php8.4-fpm-alpine php8.5-apache=php8.5 php8.5-fpm php8.5-fpm-alpine
7.0.0/260521 49 11 22 1
7.1.0/260820
`,
  haproxy: `
@latest/1.5.9..1.5.14 1.6.1..1.6.10 1.7.0..1.7.9 1.8.0..1.8.15 1.9.0..1.9.8 2.0.0..2.0.9 2.1.0..2.1.7 2.2.0..2.2.4 2.3.0..2.3.10 2.4.0..2.4.8 2.5.0..2.5.7 2.6.0..2.6.6 2.7.0..2.7.8 2.8.0..2.8.4 2.9.0..2.9.7 3.0.0..3.0.6 3.1.0..3.1.7 3.2.0..3.2.9 3.3.0..3.3.10 3.4.0..3.4.3
@lts/2.0.14..2.0.15 2.2.0..2.2.14 2.4.0..2.4.17 2.6.0..2.6.13 2.8.0..2.8.9 3.0.0..3.0.10 3.2.0..3.2.19 3.4.0..3.4.3
1.4.25/141229 37/=
1.4.27/160316/= alpine
1.5.9/141229 11 26 93 49 10 119/=
1.5.16/160316 28 28 233/= alpine
1.6.1/151023 12 54/=
1.6.4/160316 56 48 15 33 15 83 39 95 76 198 660/= alpine
1.7.0/161128 15 31 47 29 4 74 13 11 39 138 120 540 518
1.7.14/210331/alpine3.12=alpine buster=
1.8.0/171127 8 18 10 37 43/= alpine
1.8.7/180410 9 34
1.8.12/180627 33 52 89 4 17 30 4 77 109 70 32 81 47 123 95 68 65
1.8.30/210412/alpine3.14 alpine3.15 alpine3.16=alpine buster=
1.8.31/221209/alpine3.16=alpine buster=
1.9.0/181220 19 9 13 8 40 10 27 18 71 16 50 28 32 79 49 120/= alpine
2.0.0/190617 9 20 7 14 10 28 14 26 23 11 15 10 54 49 71 38 11 61 37 63 69 25 95
2.0.24/210817/alpine3.14=alpine buster=
2.0.25/210907/alpine3.14 alpine3.15=alpine buster=
2.0.26/211203 54 47/alpine3.15=alpine buster=
2.0.29/220514/alpine3.15 alpine3.16=alpine buster=
2.0.30/221209 67 118 68 122 111/alpine3.16=alpine buster=
2.1.0/191126 15 10 54 49 60/= alpine
2.1.7/200609 52 61 37 63 69
2.2.0/200708 15 8 39 22 37 25 38 5 24 25 15 13 2 27 78
2.2.16/210817/alpine3.14=alpine bullseye= buster
2.2.17/210907 60/alpine3.14=alpine bullseye=
2.2.19/211129 44 49 12 53/alpine3.15=alpine bullseye=
2.2.24/220514/alpine3.15 alpine3.16=alpine bullseye=
2.2.25/220728/alpine3.16 alpine3.17=alpine bullseye=
2.2.26/221209 49 4/alpine3.17=alpine bullseye=
2.2.29/230214/alpine3.17 alpine3.18=alpine bullseye=
2.2.30/230612/alpine3.18=alpine bullseye=
2.2.31/230819/alpine3.16=alpine alpine3.18 alpine3.19 bullseye=
2.2.32/231219 111/alpine3.16=alpine bullseye=
2.2.34/250423/bullseye=
2.3/200710/dev0 dev0-alpine dev1 dev1-alpine dev2 dev2-alpine dev3 dev3-alpine dev4 dev4-alpine dev5 dev5-alpine dev6 dev6-alpine dev7 dev7-alpine dev8 dev8-alpine dev9-alpine=dev-alpine dev9=dev
2.3.0/201106 8 17 38 5 24 25 13 10 4 24/= alpine
2.3.12/210708
2.3.13/210817/alpine3.14=alpine bullseye= buster
2.3.14/210907 58/alpine3.14=alpine bullseye=
2.3.16/211124/alpine3.14 alpine3.15=alpine bullseye=
2.3.17/220111 50 12/alpine3.15=alpine bullseye=
2.3.20/220429/alpine3.15 alpine3.16=alpine bullseye=
2.3.21/220728/alpine3.16=alpine bullseye=
2.4/201106/dev0 dev0-alpine dev1 dev1-alpine dev10 dev10-alpine dev11 dev11-alpine dev12 dev12-alpine dev13 dev13-alpine dev14 dev14-alpine dev15 dev15-alpine dev16 dev16-alpine dev18 dev18-alpine dev19-alpine=dev-alpine dev19=dev dev2 dev2-alpine dev3 dev3-alpine dev4 dev4-alpine dev5 dev5-alpine dev6 dev6-alpine dev7 dev7-alpine dev8 dev8-alpine dev9 dev9-alpine
2.4.0/210514 42 13/= alpine
2.4.3/210817/alpine3.14=alpine bullseye= buster
2.4.4/210907/alpine3.14=alpine bullseye=
2.4.7/211004 30
2.4.9/211124/alpine3.14 alpine3.15=alpine bullseye=
2.4.10/211223 15 4 36 9 17 46/alpine3.15=alpine bullseye=
2.4.17/220514/alpine3.15 alpine3.16=alpine bullseye=
2.4.18/220728/alpine3.16=alpine bullseye=
2.4.19/220928/alpine3.16 alpine3.17=alpine bullseye=
2.4.20/221209 49/alpine3.17=alpine bullseye=
2.4.22/230214/alpine3.17 alpine3.18=alpine bullseye=
2.4.23/230609/alpine3.18=alpine bullseye=
2.4.24/230819/alpine3.18 alpine3.19=alpine bookworm= bullseye
2.4.25/231215/alpine3.19=alpine bookworm=
2.4.26/240408/alpine3.19 alpine3.20=alpine bookworm=
2.4.27/240618/alpine3.20=alpine bookworm=
2.4.28/241108/alpine3.20 alpine3.21=alpine bookworm=
2.4.29/250422/alpine3.21 alpine3.22=alpine bookworm trixie=
2.4.30/251003/alpine3.22 alpine3.23=alpine trixie=
2.4.31/260309 46 7 6/alpine3.23=alpine trixie=
2.4.35/260511/alpine3.23 alpine3.24=alpine trixie=
2.4.36/260706/alpine3.24=alpine trixie=
2.5/210514/dev0 dev0-alpine dev1 dev1-alpine dev10-alpine3.14=dev10-alpine dev10-bullseye=dev10 dev11-alpine3.14=dev11-alpine dev11-bullseye=dev11 dev12-alpine3.14=dev12-alpine dev12-bullseye=dev12 dev13-alpine3.14=dev13-alpine dev13-bullseye=dev13 dev14-alpine3.14=dev14-alpine dev14-bullseye=dev14 dev15-alpine3.14=dev-alpine3.14=dev15-alpine=dev-alpine dev15-bullseye=dev-bullseye=dev15=dev dev2 dev2-alpine dev3 dev3-alpine dev4-alpine3.14=dev4-alpine dev4-buster=dev4 dev5-alpine3.14=dev5-alpine dev5-bullseye=dev5 dev5-buster=dev-buster dev6-alpine3.14=dev6-alpine dev6-bullseye=dev6 dev7-alpine3.14=dev7-alpine dev7-bullseye=dev7 dev8-alpine3.14=dev8-alpine dev8-bullseye=dev8 dev9-alpine3.14=dev9-alpine dev9-bullseye=dev9
2.5.0/211123/alpine3.14 alpine3.15=alpine bullseye=
2.5.1/220111 36 2 7 17 43/alpine3.15=alpine bullseye=
2.5.7/220514/alpine3.15 alpine3.16=alpine bullseye=
2.5.8/220725/alpine3.16=alpine bullseye=
2.5.9/220923/alpine3.16 alpine3.17=alpine bullseye=
2.5.10/221205 50 21 31 46/alpine3.17=alpine bullseye=
2.6/211123/dev0-alpine3.14=dev-alpine3.14 dev0-alpine3.15=dev0-alpine dev0-bullseye=dev0 dev1-alpine3.15=dev1-alpine dev1-bullseye=dev1 dev10-alpine3.15=dev10-alpine dev10-bullseye=dev10 dev11-alpine3.15=dev-alpine3.15 dev11-alpine3.16=dev-alpine3.16=dev11-alpine=dev-alpine dev11-bullseye=dev-bullseye=dev11=dev dev2-alpine3.15=dev2-alpine dev2-bullseye=dev2 dev3-alpine3.15=dev3-alpine dev3-bullseye=dev3 dev4-alpine3.15=dev4-alpine dev4-bullseye=dev4 dev5-alpine3.15=dev5-alpine dev5-bullseye=dev5 dev6-alpine3.15=dev6-alpine dev6-bullseye=dev6 dev7-alpine3.15=dev7-alpine dev7-bullseye=dev7 dev8-alpine3.15=dev8-alpine dev8-bullseye=dev8 dev9-alpine3.15=dev9-alpine dev9-bullseye=dev9
2.6.0/220601 20 31 28 3 12/alpine3.16=alpine bullseye=
2.6.6/220922/alpine3.16 alpine3.17=alpine bullseye=
2.6.7/221205 50 21 24 7 11/alpine3.17=alpine bullseye=
2.6.13/230502/alpine3.17 alpine3.18=alpine bullseye=
2.6.14/230609/alpine3.18=alpine bullseye=
2.6.15/230809/alpine3.18 alpine3.19=alpine bullseye=
2.6.16/231213/alpine3.19=alpine bookworm=
2.6.17/240408/alpine3.19 alpine3.20=alpine bookworm=
2.6.18/240618 93/alpine3.20=alpine bookworm=
2.6.20/241108/alpine3.20 alpine3.21=alpine bookworm=
2.6.21/250129/alpine3.21=alpine bookworm=
2.6.22/250422/alpine3.21 alpine3.22=alpine bookworm trixie=
2.6.23/251003/alpine3.22 alpine3.23=alpine trixie=
2.6.24/260309 11 35 7 6/alpine3.23=alpine trixie=
2.6.29/260511/alpine3.23 alpine3.24=alpine trixie=
2.6.30/260626 10 23/alpine3.24=alpine trixie=
2.7/220601/dev0-alpine3.16=dev0-alpine dev0-bullseye=dev0 dev1-alpine3.16=dev1-alpine dev1-bullseye=dev1 dev10-alpine3.16=dev-alpine3.16=dev10-alpine=dev-alpine dev10-bullseye=dev-bullseye=dev10=dev dev2-alpine3.16=dev2-alpine dev2-bullseye=dev2 dev3-alpine3.16=dev3-alpine dev3-bullseye=dev3 dev4-alpine3.16=dev4-alpine dev4-bullseye=dev4 dev5-alpine3.16=dev5-alpine dev5-bullseye=dev5 dev6-alpine3.16=dev6-alpine dev6-bullseye=dev6 dev7-alpine3.16=dev7-alpine dev7-bullseye=dev7 dev8-alpine3.16=dev8-alpine dev8-bullseye=dev8 dev9-alpine3.16=dev9-alpine dev9-bullseye=dev9
2.7.0/221201 18 32 25 24 7 11 30/alpine3.17=alpine bullseye=
2.7.8/230502/alpine3.17 alpine3.18=alpine bullseye=
2.7.9/230607 63/alpine3.18=alpine bullseye=
2.7.11/231207/alpine3.18 alpine3.19=alpine bookworm= bullseye
2.7.12/240408/alpine3.19=alpine bookworm=
2.8/221201/dev0-alpine3.17=dev0-alpine dev0-bullseye=dev0 dev1-alpine3.17=dev1-alpine dev1-bullseye=dev1 dev10-alpine3.17=dev10-alpine dev10-bullseye=dev10 dev11-alpine3.17=dev11-alpine dev11-bullseye=dev11 dev12-alpine3.17=dev12-alpine dev12-bullseye=dev12 dev13-alpine3.17=dev-alpine3.17=dev13-alpine=dev-alpine dev13-bullseye=dev-bullseye=dev13=dev dev2-alpine3.17=dev2-alpine dev2-bullseye=dev2 dev3-alpine3.17=dev3-alpine dev3-bullseye=dev3 dev4-alpine3.17=dev4-alpine dev4-bullseye=dev4 dev5-alpine3.17=dev5-alpine dev5-bullseye=dev5 dev6-alpine3.17=dev6-alpine dev6-bullseye=dev6 dev7-alpine3.17=dev7-alpine dev7-bullseye=dev7 dev8-alpine3.17=dev8-alpine dev8-bullseye=dev8 dev9-alpine3.17=dev9-alpine dev9-bullseye=dev9
2.8.0/230531/alpine3.17 alpine3.18=alpine bullseye=
2.8.1/230703 37 29 72/alpine3.18=alpine bullseye=
2.8.5/231207/alpine3.18 alpine3.19=alpine bookworm= bullseye
2.8.6/240216 11/alpine3.19=alpine bookworm=
2.8.9/240408/alpine3.19 alpine3.20=alpine bookworm=
2.8.10/240614 97 50/alpine3.20=alpine bookworm=
2.8.13/241212/alpine3.20 alpine3.21=alpine bookworm=
2.8.14/250129/alpine3.21=alpine bookworm=
2.8.15/250423/alpine3.21 alpine3.22=alpine bookworm trixie=
2.8.16/251003/alpine3.22 alpine3.23=alpine trixie=
2.8.17/251219 9 71 11 35 7 6/alpine3.23=alpine trixie=
2.8.24/260511/alpine3.23 alpine3.24=alpine trixie=
2.8.25/260626 10 23/alpine3.24=alpine trixie=
2.9/230531/dev0-alpine3.17=dev-alpine3.17 dev0-alpine3.18=dev0-alpine dev0-bullseye=dev0 dev1-alpine3.18=dev1-alpine dev1-bullseye=dev1 dev10-alpine3.18=dev10-alpine dev10-bullseye=dev10 dev11-alpine3.18=dev11-alpine dev11-bullseye=dev11 dev12-alpine3.18=dev-alpine3.18=dev12-alpine=dev-alpine dev12-bullseye=dev-bullseye=dev12=dev dev2-alpine3.18=dev2-alpine dev2-bullseye=dev2 dev3-alpine3.18=dev3-alpine dev3-bullseye=dev3 dev4-alpine3.18=dev4-alpine dev4-bullseye=dev4 dev5-alpine3.18=dev5-alpine dev5-bullseye=dev5 dev6-alpine3.18=dev6-alpine dev6-bullseye=dev6 dev7-alpine3.18=dev7-alpine dev7-bullseye=dev7 dev8-alpine3.18=dev8-alpine dev8-bullseye=dev8 dev9-alpine3.18=dev9-alpine dev9-bullseye=dev9
2.9.0/231205/alpine3.18 alpine3.19=alpine bookworm= bullseye
2.9.1/231215 27 7 13 16 10/alpine3.19=alpine bookworm=
2.9.7/240408/alpine3.19 alpine3.20=alpine bookworm=
2.9.8/240611 3 81 16 50/alpine3.20=alpine bookworm=
2.9.13/241212/alpine3.20 alpine3.21=alpine bookworm=
2.9.14/250129 51/alpine3.21=alpine bookworm=
3.0/231205/dev0-alpine3.18=dev-alpine3.18 dev0-alpine3.19=dev0-alpine dev0-bookworm=dev0 dev0-bullseye=dev-bullseye dev1-alpine3.19=dev1-alpine dev1-bookworm=dev1 dev10-alpine3.19=dev10-alpine dev10-bookworm=dev10 dev11-alpine3.19=dev11-alpine dev11-bookworm=dev11 dev12-alpine3.19=dev-alpine3.19 dev12-alpine3.20=dev12-alpine dev12-bookworm=dev12 dev13-alpine3.20=dev-alpine3.20=dev13-alpine=dev-alpine dev13-bookworm=dev-bookworm=dev13=dev dev2-alpine3.19=dev2-alpine dev2-bookworm=dev2 dev3-alpine3.19=dev3-alpine dev3-bookworm=dev3 dev4-alpine3.19=dev4-alpine dev4-bookworm=dev4 dev5-alpine3.19=dev5-alpine dev5-bookworm=dev5 dev6-alpine3.19=dev6-alpine dev6-bookworm=dev6 dev7-alpine3.19=dev7-alpine dev7-bookworm=dev7 dev8-alpine3.19=dev8-alpine dev8-bookworm=dev8 dev9-alpine3.19=dev9-alpine dev9-bookworm=dev9
3.0.0/240529 12 4 27 54 16 50/alpine3.20=alpine bookworm=
3.0.7/241212/alpine3.20 alpine3.21=alpine bookworm=
3.0.8/250129 50/alpine3.21=alpine bookworm=
3.0.10/250422/alpine3.21 alpine3.22=alpine bookworm=
3.0.11/250602/alpine3.22=alpine bookworm trixie=
3.0.12/251003/alpine3.22 alpine3.23=alpine trixie=
3.0.13/251217 7 36 14 7 18 11 35 7 6/alpine3.23=alpine trixie=
3.0.23/260511/alpine3.23 alpine3.24=alpine trixie=
3.0.24/260626 10 24/alpine3.24=alpine trixie=
3.1/240529/dev0-alpine3.20=dev0-alpine dev0-bookworm=dev0 dev1-alpine3.20=dev1-alpine dev1-bookworm=dev1 dev10-alpine3.20=dev10-alpine dev10-bookworm=dev10 dev11-alpine3.20=dev11-alpine dev11-bookworm=dev11 dev12-alpine3.20=dev12-alpine dev12-bookworm=dev12 dev13-alpine3.20=dev13-alpine dev13-bookworm=dev13 dev14-alpine3.20=dev-alpine3.20=dev14-alpine=dev-alpine dev14-bookworm=dev-bookworm=dev14=dev dev3-alpine3.20=dev3-alpine dev3-bookworm=dev3 dev4-alpine3.20=dev4-alpine dev4-bookworm=dev4 dev5-alpine3.20=dev5-alpine dev5-bookworm=dev5 dev6-alpine3.20=dev6-alpine dev6-bookworm=dev6 dev7-alpine3.20=dev7-alpine dev7-bookworm=dev7 dev8-alpine3.20=dev8-alpine dev8-bookworm=dev8 dev9-alpine3.20=dev9-alpine dev9-bookworm=dev9
3.1.0/241126/alpine3.20=alpine bookworm=
3.1.1/241211/alpine3.20 alpine3.21=alpine bookworm=
3.1.2/250109 20/alpine3.21=alpine bookworm=
3.1.5/250220 28
3.1.7/250417/alpine3.21 alpine3.22=alpine bookworm=
3.1.8/250602/alpine3.22=alpine bookworm trixie=
3.1.9/251003/alpine3.22=alpine trixie=
3.1.10/251110/alpine3.22 alpine3.23=alpine trixie=
3.1.11/251217 7 36 14 7 18 11/alpine3.23=alpine trixie=
3.2/241126/dev0-alpine3.20=dev0-alpine dev0-bookworm=dev0 dev1-alpine3.20=dev-alpine3.20 dev1-alpine3.21=dev1-alpine dev1-bookworm=dev1 dev10-alpine3.21=dev10-alpine dev10-bookworm=dev10 dev11-alpine3.21=dev11-alpine dev11-bookworm=dev11 dev12-alpine3.21=dev12-alpine dev12-bookworm=dev12 dev13-alpine3.21=dev13-alpine dev13-bookworm=dev13 dev14-alpine3.21=dev14-alpine dev14-bookworm=dev14 dev15-alpine3.21=dev15-alpine dev15-bookworm=dev15 dev16-alpine3.21=dev16-alpine dev16-bookworm=dev16 dev17-alpine3.21=dev-alpine3.21=dev17-alpine=dev-alpine dev17-bookworm=dev-bookworm=dev17=dev dev2-alpine3.21=dev2-alpine dev2-bookworm=dev2 dev3-alpine3.21=dev3-alpine dev3-bookworm=dev3 dev4-alpine3.21=dev4-alpine dev4-bookworm=dev4 dev5-alpine3.21=dev5-alpine dev5-bookworm=dev5 dev6-alpine3.21=dev6-alpine dev6-bookworm=dev6 dev7-alpine3.21=dev7-alpine dev7-bookworm=dev7 dev8-alpine3.21=dev8-alpine dev8-bookworm=dev8 dev9-alpine3.21=dev9-alpine dev9-bookworm=dev9
3.2.0/250528/alpine3.21 alpine3.22=alpine bookworm=
3.2.1/250611 21/alpine3.22=alpine bookworm=
3.2.3/250709/alpine3.22=alpine bookworm trixie=
3.2.4/250813 41 10 21 17/alpine3.22=alpine trixie=
3.2.9/251121/alpine3.22 alpine3.23=alpine trixie=
3.2.10/251218 42 14 7 18 11 35 7 6/alpine3.23=alpine trixie=
3.2.19/260511/alpine3.23 alpine3.24=alpine trixie=
3.2.20/260626 10 23/alpine3.24=alpine trixie=
3.3/250528/dev0-alpine3.21=dev-alpine3.21 dev0-alpine3.22=dev0-alpine dev0-bookworm=dev0 dev1-alpine3.22=dev1-alpine dev1-bookworm=dev1 dev10-alpine3.22=dev10-alpine dev10-trixie=dev10 dev11-alpine3.22=dev11-alpine dev11-trixie=dev11 dev12-alpine3.22=dev12-alpine dev12-trixie=dev12 dev13-alpine3.22=dev13-alpine dev13-trixie=dev13 dev14-alpine3.22=dev-alpine3.22=dev14-alpine=dev-alpine dev14-trixie=dev-trixie=dev14=dev dev2-alpine3.22=dev2-alpine dev2-bookworm=dev2 dev3-alpine3.22=dev3-alpine dev3-bookworm=dev3 dev5-alpine3.22=dev5-alpine dev5-bookworm=dev5 dev6-alpine3.22=dev6-alpine dev6-bookworm=dev-bookworm dev6-trixie=dev6 dev7-alpine3.22=dev7-alpine dev7-trixie=dev7 dev8-alpine3.22=dev8-alpine dev8-trixie=dev8 dev9-alpine3.22=dev9-alpine dev9-trixie=dev9
3.3.0/251201/alpine3.22 alpine3.23=alpine trixie=
3.3.1/251219 41 14 7 18 11 35 7 6/alpine3.23=alpine trixie=
3.3.10/260511/alpine3.23 alpine3.24=alpine trixie=
3.3.11/260626 10 23/alpine3.24=alpine trixie=
3.4/251201/dev0-alpine3.22=dev-alpine3.22 dev0-alpine3.23=dev0-alpine dev0-trixie=dev0 dev1-alpine3.23=dev1-alpine dev1-trixie=dev1 dev10-alpine3.23=dev10-alpine dev10-trixie=dev10 dev11-alpine3.23=dev11-alpine dev11-trixie=dev11 dev12-alpine3.23=dev12-alpine dev12-trixie=dev12 dev13-alpine3.23=dev13-alpine dev13-trixie=dev13 dev14-alpine3.23=dev-alpine3.23=dev14-alpine=dev-alpine dev14-trixie=dev-trixie=dev14=dev dev2-alpine3.23=dev2-alpine dev2-trixie=dev2 dev3-alpine3.23=dev3-alpine dev3-trixie=dev3 dev4-alpine3.23=dev4-alpine dev4-trixie=dev4 dev5-alpine3.23=dev5-alpine dev5-trixie=dev5 dev6-alpine3.23=dev6-alpine dev6-trixie=dev6 dev7-alpine3.23=dev7-alpine dev7-trixie=dev7 dev8-alpine3.23=dev8-alpine dev8-trixie=dev8 dev9-alpine3.23=dev9-alpine dev9-trixie=dev9
3.4.0/260603/alpine3.23 alpine3.24=alpine trixie=
3.4.1/260625 11 23/alpine3.24=alpine trixie=
3.5/260708/dev2-alpine3.24=dev2-alpine dev2-trixie=dev2 dev3-alpine3.24=dev3-alpine dev3-trixie=dev3 dev4-alpine3.24=dev4-alpine dev4-trixie=dev4 dev5-alpine3.24=dev-alpine3.24=dev5-alpine=dev-alpine dev5-trixie=dev-trixie=dev5=dev
!/1-alpine3.12 1-alpine3.14 1-alpine3.15 1-alpine3.16 1-buster 2-dev16 2-dev16-alpine 2-dev18 2-dev18-alpine 2-dev19-alpine 2-dev19 2-buster 2-dev10-alpine3.14 2-dev11-alpine3.14 2-dev12-alpine3.14 2-dev13-alpine3.14 2-dev14-alpine 2-dev14-alpine3.14 2-dev14 2-dev14-bullseye 2-dev15-alpine 2-dev15-alpine3.14 2-dev15 2-dev15-bullseye 2-dev4-alpine3.14 2-dev4-buster 2-dev5-alpine3.14 2-dev5-buster 2-dev-buster 2-dev6-alpine3.14 2-dev7-alpine3.14 2-dev8-alpine3.14 2-dev9-alpine3.14 2-alpine3.14 2-alpine3.15 2-dev-alpine3.14 2-dev0-alpine3.14 2-dev0-alpine3.15 2-dev1-alpine3.15 2-dev10-alpine3.15 2-dev11-alpine3.15 2-dev-alpine3.15 2-dev11-alpine3.16 2-dev2-alpine3.15 2-dev3-alpine3.15 2-dev4-alpine3.15 2-dev5-alpine3.15 2-dev6-alpine3.15 2-dev7-alpine3.15 2-dev8-alpine3.15 2-dev9-alpine3.15 2-alpine3.16 2-dev0-alpine3.16 2-dev1-alpine3.16 2-dev-alpine3.16 2-dev10-alpine3.16 2-dev2-alpine3.16 2-dev3-alpine3.16 2-dev4-alpine3.16 2-dev5-alpine3.16 2-dev6-alpine3.16 2-dev7-alpine3.16 2-dev8-alpine3.16 2-dev9-alpine3.16 2-dev1-alpine3.17 2-dev10-alpine3.17 2-dev11-alpine3.17 2-dev12-alpine3.17 2-dev13-alpine 2-dev13-alpine3.17 2-dev13 2-dev13-bullseye 2-dev2-alpine3.17 2-dev3-alpine3.17 2-dev4-alpine3.17 2-dev5-alpine3.17 2-dev6-alpine3.17 2-dev7-alpine3.17 2-dev8-alpine3.17 2-dev9-alpine3.17 2-alpine3.17 2-alpine3.22 2-alpine3.23 2-alpine3.24 2-trixie 2-dev0-alpine3.17 2-dev-alpine3.17 2-dev0-alpine 2-dev0-alpine3.18 2-dev0 2-dev0-bullseye 2-dev1-alpine 2-dev1-alpine3.18 2-dev1 2-dev1-bullseye 2-dev10-alpine 2-dev10-alpine3.18 2-dev10 2-dev10-bullseye 2-dev11-alpine 2-dev11-alpine3.18 2-dev11 2-dev11-bullseye 2-dev-alpine 2-dev12-alpine 2-dev12-alpine3.18 2-dev-alpine3.18 2-dev 2-dev12 2-dev12-bullseye 2-dev-bullseye 2-dev2-alpine 2-dev2-alpine3.18 2-dev2 2-dev2-bullseye 2-dev3-alpine 2-dev3-alpine3.18 2-dev3 2-dev3-bullseye 2-dev4-alpine 2-dev4-alpine3.18 2-dev4 2-dev4-bullseye 2-dev5-alpine 2-dev5-alpine3.18 2-dev5 2-dev5-bullseye 2-dev6-alpine 2-dev6-alpine3.18 2-dev6 2-dev6-bullseye 2-dev7-alpine 2-dev7-alpine3.18 2-dev7 2-dev7-bullseye 2-dev8-alpine 2-dev8-alpine3.18 2-dev8 2-dev8-bullseye 2-dev9-alpine 2-dev9-alpine3.18 2-dev9 2-dev9-bullseye 2-alpine3.18 2-bullseye 2-alpine3.19 2-alpine3.20 2-alpine 2-alpine3.21 2 2-bookworm 3-dev0-alpine3.18 3-dev-alpine3.18 3-dev0-alpine3.19 3-dev0-bullseye 3-dev-bullseye 3-dev1-alpine3.19 3-dev10-alpine3.19 3-dev11-alpine3.19 3-dev12-alpine3.19 3-dev-alpine3.19 3-dev2-alpine3.19 3-dev3-alpine3.19 3-dev4-alpine3.19 3-dev5-alpine3.19 3-dev6-alpine3.19 3-dev7-alpine3.19 3-dev8-alpine3.19 3-dev9-alpine3.19 3-dev10-alpine3.20 3-dev11-alpine3.20 3-dev12-alpine3.20 3-dev13-alpine3.20 3-dev14-alpine3.20 3-dev3-alpine3.20 3-dev4-alpine3.20 3-dev5-alpine3.20 3-dev6-alpine3.20 3-dev7-alpine3.20 3-dev8-alpine3.20 3-dev9-alpine3.20 3-alpine3.20 3-dev0-alpine3.20 3-dev-alpine3.20 3-dev1-alpine3.20 3-dev1-alpine3.21 3-dev10-alpine3.21 3-dev10-bookworm 3-dev11-alpine3.21 3-dev11-bookworm 3-dev12-alpine3.21 3-dev12-bookworm 3-dev13-alpine3.21 3-dev13-bookworm 3-dev14-alpine3.21 3-dev14-bookworm 3-dev15-alpine3.21 3-dev15-alpine 3-dev15-bookworm 3-dev15 3-dev16-alpine3.21 3-dev16-alpine 3-dev16-bookworm 3-dev16 3-dev17-alpine3.21 3-dev17-alpine 3-dev17-bookworm 3-dev17 3-dev2-alpine3.21 3-dev3-alpine3.21 3-dev4-alpine3.21 3-dev4-bookworm 3-dev5-alpine3.21 3-dev6-alpine3.21 3-dev7-alpine3.21 3-dev7-bookworm 3-dev8-alpine3.21 3-dev8-bookworm 3-dev9-alpine3.21 3-dev9-bookworm 3-alpine3.21 3-bookworm 3-dev-alpine3.21 3-dev0-alpine3.21 3-dev0-bookworm 3-dev1-alpine3.22 3-dev1-bookworm 3-dev10-alpine3.22 3-dev11-alpine3.22 3-dev12-alpine3.22 3-dev13-alpine3.22 3-dev14-alpine3.22 3-dev2-alpine3.22 3-dev2-bookworm 3-dev3-alpine3.22 3-dev3-bookworm 3-dev5-alpine3.22 3-dev5-bookworm 3-dev6-alpine3.22 3-dev-bookworm 3-dev6-bookworm 3-dev7-alpine3.22 3-dev8-alpine3.22 3-dev9-alpine3.22 3-alpine3.22 3-dev0-alpine3.22 3-dev-alpine3.22 3-dev0-alpine 3-dev0-alpine3.23 3-dev0 3-dev0-trixie 3-dev1-alpine 3-dev1-alpine3.23 3-dev1 3-dev1-trixie 3-dev10-alpine 3-dev10-alpine3.23 3-dev10 3-dev10-trixie 3-dev11-alpine 3-dev11-alpine3.23 3-dev11 3-dev11-trixie 3-dev12-alpine 3-dev12-alpine3.23 3-dev12 3-dev12-trixie 3-dev13-alpine 3-dev13-alpine3.23 3-dev13 3-dev13-trixie 3-dev14-alpine 3-dev14-alpine3.23 3-dev-alpine3.23 3-dev14 3-dev14-trixie 3-dev2-alpine3.23 3-dev3-alpine3.23 3-dev4-alpine3.23 3-dev5-alpine3.23 3-dev6-alpine 3-dev6-alpine3.23 3-dev6 3-dev6-trixie 3-dev7-alpine 3-dev7-alpine3.23 3-dev7 3-dev7-trixie 3-dev8-alpine 3-dev8-alpine3.23 3-dev8 3-dev8-trixie 3-dev9-alpine 3-dev9-alpine3.23 3-dev9 3-dev9-trixie 3-alpine3.23 3-alpine 3-alpine3.24 3 3-trixie 3-dev2-alpine 3-dev2-alpine3.24 3-dev2 3-dev2-trixie 3-dev3-alpine 3-dev3-alpine3.24 3-dev3 3-dev3-trixie 3-dev4-alpine 3-dev4-alpine3.24 3-dev4 3-dev4-trixie 3-dev-alpine 3-dev5-alpine 3-dev5-alpine3.24 3-dev-alpine3.24 3-dev 3-dev5 3-dev-trixie 3-dev5-trixie
`,
  caddy: `
@latest/2.0.0..2.11.4
2.0.0/200504/alpine= builder
2.1.0/200627
2.1.1/200630/alpine= builder-alpine=builder
2.2.0/200924 20
2.3.0/210101
2.4.0/210510 12 21 12
2.4.5/210904 65
2.5.0/220425 11 67
2.6.0/220920 2 21 118 7
2.7.2/230803 10 4 55 58
2.8.0/240529 1
2.8.4/240603
2.9.1/250108
2.10.0/250419
2.10.2/250823
2.11.1/260223 11 67 22
!/2.0-alpine 2.0 2.0-builder 2.1-alpine 2.1 2.1-builder 2.1-builder-alpine 2.2-alpine 2.2 2.2-builder-alpine 2.2-builder 2.3-alpine 2.3 2.3-builder-alpine 2.3-builder 2.4-alpine 2.4 2.4-builder-alpine 2.4-builder 2.5-alpine 2.5 2.5-builder-alpine 2.5-builder
`,
  registry: `
@latest/0.6.1 0.6.3..0.6.5 0.6.7..0.7.0 0.7.2..0.9.1 2.5.0..2.5.1 2.6.0..3.1.1
0.5.9/131102/=
0.6.0/131102 31 37 0 7 25 50 0 23 18
0.7.0/140529 16 0 4
0.8.0/140813 13
0.9.0/141106 63
2.0.0/150416 27
2.1/150812
2.1.1/150813
2.2.0/151103 36
2.3.0/160204 33
2.4/160413
2.4.0/160413 35
2.5.0/160728 46 311
2.6.0/170118 77 106
2.7.0/190103 14
2.8.0/220207 29 429 144
3.0.0/231219/= alpha.1
3.1.0/260406 28/=
!/0.5 0.6 0.7 0.8 0 0.9 3.0-alpha.1 3-alpha.1 alpha.1
`,
  zookeeper: `
@latest/3.4.8..3.5.7 3.6.0..3.6.2 3.7.0 3.8.0 3.9.0 3.9.2..3.9.5
3.3.6/160522/=
3.4.8/160522 110 205 223 183 79 250
3.5.5/190525 148 140 86
3.5.9/210221/= openjdk temurin
3.5.10/230116/= temurin
3.6.0/200314 57 133/=
3.6.3/210530/= openjdk temurin
3.6.4/230116/= temurin
3.7.0/210404/=
3.7.1/220603/= openjdk temurin
3.7.2/231016/jre-11= jre-17
3.8.0/220320/= openjdk temurin
3.8.1/230207/= temurin
3.8.2/230721/temurin=
3.8.3/231016/jre-11= jre-17
3.8.4/240314 692 19/jre-17=
3.9.0/230816/=
3.9.1/231016/jre-11= jre-17
3.9.2/240314 228 313 187/jre-17=
!/3.5-openjdk 3.6-openjdk 3.7-openjdk 3-openjdk 3.8-openjdk openjdk temurin 3-temurin 3-jre-11 3 3-jre-17 jre-17
`,
  'eclipse-mosquitto': `
@latest/1.4.8..1.5.8 1.6.1..1.6.12 2.0.7..2.1.2
1.4.4/160923/=
1.4.8/160923
1.4.10/170105
1.4.12/170612
1.5.3/181027 12 33 59
1.5.8/190228 201 337 204
1.6.1/190426 4 49 44 42 5 8 69 91 91
1.6.11/200812 7 169 35 90/= openssl
2.0.0/201203 7
2.0.3/201217 5 20 17 7 27 8 23 67 85 56 20 272 365 6 27
2.0.19/241002 14 141 127/openssl=
2.1.0/260130 6 4/alpine
!/1.4 1 1-openssl 2-alpine
`,
};

/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const TOOLS = {
  docker: `
@latest/1.8.1..17.03.1 17.04.0..17.06.1 17.07.0..17.09.0 17.10.0..17.12.0 18.01.0..18.03.0 18.04.0..18.06.1 18.09.0..18.09.8 19.03.0..19.03.14 20.10.0..20.10.23 23.0.0..24.0.7 25.0.0..29.7.2
@stable/17.03.1..17.03.2 17.06.0..17.06.2 17.09.0..17.09.1 17.12.0..17.12.1 18.03.0..18.03.1 18.06.0..18.06.1 18.09.0..18.09.8 19.03.0..19.03.14
@edge/17.04.0..17.06.1 17.07.0..17.09.0 17.10.0..17.12.0 18.01.0..18.03.0 18.04.0..18.06.3
@test/17.09.0 17.10.0..17.12.0 18.01.0..18.03.0 18.04.0..18.06.1 18.09.0..18.09.4 19.03.0..19.03.13
1.0.1/150821/= dind git
1.1.2/150821
1.2.0/150821
1.3.3/150821
1.4.1/150821
1.5.0/150821
1.6.2/150821
1.7.1/150821
1.8.1/150821 20 34
1.9.0/151103 17
1.10.0/160204 7 12 18
1.11.0/160413 14 41
1.12.0/160801
1.12.1/160822 52 14 47 6 23/= dind experimental experimental-dind experimental-git git
1.13.0/170118 22/= dind git
17.03.0/170302 28 91/ce-dind=dind ce-git=git ce=
17.04.0/170406
17.05.0/170505
17.06.0/170629 50 19
17.07.0/170829
17.09.0/170927 72
17.10.0/171018
17.11.0/171122
17.12.0/171227 65
18.01.0/180115
18.02.0/180208
18.03.0/180322 35
18.04.0/180411
18.05.0/180510
18.06.0/180720 33 173 10
18.09.0/181109 62 32 18 27 14 25 52 20 49/= dind git
19.03.0/190722
19.03.1/190726 39 35 11 26 91 20 7 69 10 3 24 84 76/= dind dind-rootless git
19.03.15/210201/alpine3.13= dind-alpine3.13=dind dind-rootless git
20.10.0/201209 6 21 27 25 4 41 51/= dind dind-rootless git
20.10.8/210804/alpine3.13 alpine3.14= dind-alpine3.13 dind-alpine3.14=dind dind-rootless git
20.10.9/211004 21 24/alpine3.14= dind-alpine3.14=dind dind-rootless git
20.10.12/211213/alpine3.14 alpine3.15= dind-alpine3.14 dind-alpine3.15=dind dind-rootless git
20.10.13/220310 14 42/alpine3.15= dind-alpine3.15=dind dind-rootless git
20.10.16/220512/alpine3.15 alpine3.16= dind-alpine3.15 dind-alpine3.16=dind dind-rootless git
20.10.17/220607 94 34 5/cli-alpine3.16=alpine3.16=cli= dind-alpine3.16=dind dind-rootless git
20.10.21/221025/cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17=cli= dind-alpine3.16 dind-alpine3.17=dind dind-rootless git
20.10.22/221216 35/cli-alpine3.17=alpine3.17=cli= dind-alpine3.17=dind dind-rootless git
20.10.24/230405/cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli= dind-alpine3.17 dind-alpine3.18=dind dind-rootless git
23.0.0/230202 8 46 8 12 9/cli-alpine3.17=cli dind-alpine3.17=alpine3.17=dind= dind-rootless git
23.0.6/230508/cli-alpine3.17 cli-alpine3.18=cli dind-alpine3.17=alpine3.17 dind-alpine3.18=alpine3.18=dind= dind-rootless git
24.0.0/230516 3 7 41 1 17 43/cli-alpine3.18=cli dind-alpine3.18=alpine3.18=dind= dind-rootless git
24.0.7/231026/cli-alpine3.18 cli-alpine3.19=cli dind-alpine3.18=alpine3.18 dind-alpine3.19=alpine3.19=dind= dind-rootless git
24.0.8/240126/cli-alpine3.19=cli dind-alpine3.19=alpine3.19=dind= dind-rootless git
24.0.9/240201/cli-alpine3.19 cli-alpine3.20=cli dind-alpine3.19=alpine3.19 dind-alpine3.20=alpine3.20=dind=git= dind-rootless
25.0.0/240119 5 8/cli-alpine3.19=cli dind-alpine3.19=alpine3.19=dind= dind-rootless git
25.0.3/240207 29/cli-alpine3.19=cli dind-alpine3.19=alpine3.19=dind=git= dind-rootless
25.0.5/240319/cli-alpine3.19 cli-alpine3.20=cli dind-alpine3.19=alpine3.19 dind-alpine3.20=alpine3.20=dind=git= dind-rootless
26.0.0/240320 22 7/cli-alpine3.19=cli dind-alpine3.19=alpine3.19=dind= dind-rootless
26.1.0/240422 8 9
26.1.3/240516/cli-alpine3.19 cli-alpine3.20=cli dind-alpine3.19=alpine3.19 dind-alpine3.20=alpine3.20=dind= dind-rootless
26.1.4/240605/cli-alpine3.20=cli dind-alpine3.20=alpine3.20=dind= dind-rootless
27.0.1/240625 1 5
27.1.0/240722 1 21
27.2.0/240827 13
27.3.0/240919 1
27.4.0/241209 9/cli-alpine3.21=cli dind-alpine3.21=alpine3.21=dind= dind-rootless
27.5.0/250113 9
28.0.0/250220 6 21
28.0.4/250325
28.1.0/250417 1
28.2.1/250528
28.2.2/250530/cli-alpine3.21 cli-alpine3.22=cli dind-alpine3.21=alpine3.21 dind-alpine3.22=alpine3.22=dind= dind-rootless
28.3.0/250625 8 6 20/cli-alpine3.22=cli dind-alpine3.22=alpine3.22=dind= dind-rootless
28.4.0/250904
28.5.0/251002 6 28
29.0.0/251111 3 4 6 1
29.1.1/251201
29.1.2/251203/cli-alpine3.22 cli-alpine3.23=cli dind-alpine3.22=alpine3.22 dind-alpine3.23=alpine3.23=dind= dind-rootless
29.1.3/251212 28 7/cli-alpine3.23=cli dind-alpine3.23=alpine3.23=dind= dind-rootless
29.2.0/260126 8
29.3.0/260305 20
29.4.0/260407 13
29.4.3/260508
29.5.0/260515 4 2
29.5.3/260604/cli-alpine3.23 cli-alpine3.24=cli dind-alpine3.23=alpine3.23 dind-alpine3.24=alpine3.24=dind= dind-rootless
29.6.0/260618 8 21/cli-alpine3.24=cli dind-alpine3.24=alpine3.24=dind= dind-rootless
29.7.0/260731 4 6
!/17.03-ce-dind 17.03-ce-git 17.03-ce 17.04-ce-dind 17.04-ce-git 17.04-ce 17.05-ce-dind 17.05-ce-git 17.05-ce 17.06-ce-dind 17.06-ce-git 17.06-ce 17.07-ce-dind 17.07-ce-git 17.07-ce 17.09-ce-dind 17.09-ce-git 17.09-ce 17.10-ce-dind 17.10-ce-git 17.10-ce 17.11-ce-dind 17.11-ce-git 17.11-ce 17-ce-dind 17.12-ce-dind 17-ce-git 17.12-ce-git 17-ce 17.12-ce 18.01-ce-dind 18.01-ce-git 18.01-ce 18.02-ce-dind 18.02-ce-git 18.02-ce 18.03-ce-dind 18.03-ce-git 18.03-ce 18.04-ce-dind 18.04-ce-git 18.04-ce 18.05-ce-dind 18.05-ce-git 18.05-ce ce-dind stable-ce-dind test-ce-dind ce-git stable-ce-git test-ce-git ce stable-ce test-ce edge-ce-dind 18-ce-dind 18.06-ce-dind edge-ce-git 18-ce-git 18.06-ce-git edge-ce 18-ce 18.06-ce 19.03-alpine3.13 19-alpine3.13 19.03-dind-alpine3.13 19-dind-alpine3.13 20.10-alpine3.13 20-alpine3.13 alpine3.13 20.10-dind-alpine3.13 20-dind-alpine3.13 dind-alpine3.13 20.10-alpine3.14 20-alpine3.14 alpine3.14 20.10-dind-alpine3.14 20-dind-alpine3.14 dind-alpine3.14 20.10-alpine3.15 20-alpine3.15 alpine3.15 20.10-dind-alpine3.15 20-dind-alpine3.15 dind-alpine3.15 20.10-alpine3.16 20-alpine3.16 alpine3.16 20.10-cli-alpine3.16 20-cli-alpine3.16 cli-alpine3.16 20.10-dind-alpine3.16 20-dind-alpine3.16 dind-alpine3.16 20.10-cli-alpine3.17 20.10-alpine3.17 20-cli-alpine3.17 20-alpine3.17 20.10-cli-alpine3.18 20.10-alpine3.18 20-cli-alpine3.18 20-alpine3.18 20.10-dind-alpine3.17 20-dind-alpine3.17 20.10-dind-alpine3.18 20-dind-alpine3.18 cli-alpine3.17 23.0-cli-alpine3.17 23-cli-alpine3.17 23.0-cli-alpine3.18 23-cli-alpine3.18 alpine3.17 dind-alpine3.17 23.0-dind-alpine3.17 23.0-alpine3.17 23-dind-alpine3.17 23-alpine3.17 23.0-dind-alpine3.18 23.0-alpine3.18 23-dind-alpine3.18 23-alpine3.18 cli-alpine3.18 24.0-cli-alpine3.18 24-cli-alpine3.18 dind-alpine3.18 alpine3.18 24.0-dind-alpine3.18 24.0-alpine3.18 24-dind-alpine3.18 24-alpine3.18 24.0-cli-alpine3.19 24-cli-alpine3.19 24.0-cli-alpine3.20 24-cli-alpine3.20 24.0-dind-alpine3.19 24.0-alpine3.19 24-dind-alpine3.19 24-alpine3.19 24.0-dind-alpine3.20 24.0-alpine3.20 24-dind-alpine3.20 24-alpine3.20 25.0-cli-alpine3.19 25-cli-alpine3.19 25.0-cli-alpine3.20 25-cli-alpine3.20 25.0-dind-alpine3.19 25.0-alpine3.19 25-dind-alpine3.19 25-alpine3.19 25.0-dind-alpine3.20 25.0-alpine3.20 25-dind-alpine3.20 25-alpine3.20 26.0-cli-alpine3.19 26.0-dind-alpine3.19 26.0-alpine3.19 cli-alpine3.19 26-cli-alpine3.19 26.1-cli-alpine3.19 dind-alpine3.19 alpine3.19 26-dind-alpine3.19 26-alpine3.19 26.1-dind-alpine3.19 26.1-alpine3.19 26.1-cli-alpine3.20 26-cli-alpine3.20 26.1-dind-alpine3.20 26.1-alpine3.20 26-dind-alpine3.20 26-alpine3.20 27.0-cli-alpine3.20 27.0-dind-alpine3.20 27.0-alpine3.20 27.1-cli-alpine3.20 27.1-dind-alpine3.20 27.1-alpine3.20 27.2-cli-alpine3.20 27.2-dind-alpine3.20 27.2-alpine3.20 cli-alpine3.20 27-cli-alpine3.20 27.3-cli-alpine3.20 dind-alpine3.20 alpine3.20 27-dind-alpine3.20 27-alpine3.20 27.3-dind-alpine3.20 27.3-alpine3.20 27.4-cli-alpine3.21 27.4-dind-alpine3.21 27.4-alpine3.21 27-cli-alpine3.21 27.5-cli-alpine3.21 27-dind-alpine3.21 27-alpine3.21 27.5-dind-alpine3.21 27.5-alpine3.21 28.0-cli-alpine3.21 28.0-dind-alpine3.21 28.0-alpine3.21 28.1-cli-alpine3.21 28.1-dind-alpine3.21 28.1-alpine3.21 cli-alpine3.21 28-cli-alpine3.21 28.2-cli-alpine3.21 28.2-cli-alpine3.22 dind-alpine3.21 alpine3.21 28-dind-alpine3.21 28-alpine3.21 28.2-dind-alpine3.21 28.2-alpine3.21 28.2-dind-alpine3.22 28.2-alpine3.22 28.3-cli-alpine3.22 28.3-dind-alpine3.22 28.3-alpine3.22 28.4-cli-alpine3.22 28.4-dind-alpine3.22 28.4-alpine3.22 28-cli-alpine3.22 28.5-cli-alpine3.22 28-dind-alpine3.22 28-alpine3.22 28.5-dind-alpine3.22 28.5-alpine3.22 29.0-cli-alpine3.22 29.0-dind-alpine3.22 29.0-alpine3.22 cli-alpine3.22 29-cli-alpine3.22 29.1-cli-alpine3.22 dind-alpine3.22 alpine3.22 29-dind-alpine3.22 29-alpine3.22 29.1-dind-alpine3.22 29.1-alpine3.22 29.1-cli-alpine3.23 29.1-dind-alpine3.23 29.1-alpine3.23 29.2-cli-alpine3.23 29.2-dind-alpine3.23 29.2-alpine3.23 29.3-cli-alpine3.23 29.3-dind-alpine3.23 29.3-alpine3.23 29.4-cli-alpine3.23 29.4-dind-alpine3.23 29.4-alpine3.23 29-cli-alpine3.23 cli-alpine3.23 29.5-cli-alpine3.23 29.5-cli-alpine3.24 29-dind-alpine3.23 29-alpine3.23 dind-alpine3.23 alpine3.23 29.5-dind-alpine3.23 29.5-alpine3.23 29.5-dind-alpine3.24 29.5-alpine3.24 29.6-cli-alpine3.24 29.6-dind-alpine3.24 29.6-alpine3.24 29-cli-alpine3.24 cli-alpine3.24 29.7-cli-alpine3.24 29-dind-alpine3.24 29-alpine3.24 dind-alpine3.24 alpine3.24 29.7-dind-alpine3.24 29.7-alpine3.24
`,
  rust: `
@latest/1.19.0..1.98.0
1.19.0/170805/jessie stretch=
1.20.0/170901
1.21.0/171013
1.22.1/171126
1.23.0/180104
1.24.0/180215 15
1.25.0/180330/jessie slim-jessie slim-stretch=slim stretch=
1.26.0/180511 18 8
1.27.0/180622 18 10
1.28.0/180802
1.29.0/180914 11 17/slim-stretch=slim stretch=
1.30.0/181025 14
1.31.0/181206 14
1.32.0/190117
1.33.0/190228
1.34.0/190411 14 19
1.35.0/190523
1.36.0/190704/buster slim-buster slim-stretch=slim stretch=
1.37.0/190816/alpine3.10=alpine buster= slim-buster=slim slim-stretch stretch
1.38.0/190926
1.39.0/191107
1.40.0/191219/alpine3.10=alpine alpine3.11 buster= slim-buster=slim slim-stretch stretch
1.41.0/200130 28/alpine3.10 alpine3.11=alpine buster= slim-buster=slim slim-stretch stretch
1.42.0/200312
1.43.0/200423 14
1.44.0/200604
1.44.1/200618/alpine3.11 alpine3.12=alpine buster= slim-buster=slim slim-stretch stretch
1.45.0/200716 14 4
1.46.0/200827/alpine3.11 alpine3.12=alpine buster= slim-buster=slim
1.47.0/201008
1.48.0/201119
1.49.0/201231
1.50.0/210211/alpine3.12 alpine3.13=alpine buster= slim-buster=slim
1.51.0/210325/alpine3.12 alpine3.13=alpine bullseye buster= slim-bullseye slim-buster=slim
1.52.0/210506 4
1.53.0/210617
1.54.0/210729/alpine3.13 alpine3.14=alpine bullseye buster= slim-bullseye slim-buster=slim
1.55.0/210909/alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster
1.56.0/211021 11
1.57.0/211202
1.58.0/220113 7/alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
1.59.0/220224
1.60.0/220407
1.61.0/220519/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
1.62.0/220630 19/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
1.63.0/220811
1.64.0/220922
1.65.0/221103
1.66.0/221215 27/alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
1.67.0/230126 14/alpine3.16 alpine3.17=alpine bookworm bullseye= buster slim-bookworm slim-bullseye=slim slim-buster
1.68.0/230309 14 5
1.69.0/230420
1.70.0/230602/alpine3.17 alpine3.18=alpine bookworm bullseye= buster slim-bookworm slim-bullseye=slim slim-buster
1.71.0/230713 21
1.72.0/230824/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster slim-trixie trixie
1.72.1/230919/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
1.73.0/231005
1.74.0/231116 21
1.75.0/231228/alpine3.18 alpine3.19=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
1.76.0/240208
1.77.0/240321 11 8
1.78.0/240502/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
1.79.0/240613/alpine3.19 alpine3.20=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
1.80.0/240725 14/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
1.81.0/240905
1.82.0/241017
1.83.0/241130/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
1.84.0/250109 21/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
1.85.0/250220 26
1.86.0/250403
1.87.0/250515/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
1.88.0/250626/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye slim-trixie trixie
1.89.0/250808/alpine3.20 alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
1.90.0/250918
1.91.0/251030
1.91.1/251110/alpine3.20 alpine3.21 alpine3.22 alpine3.23=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
1.92.0/251211
1.93.0/260122 21
1.94.0/260305 21
1.95.0/260416/alpine3.21 alpine3.22 alpine3.23=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
1.96.0/260528 33/alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
1.97.0/260709 7
1.98.0/260820
`,
  memcached: `
@latest/1.4.21..1.6.45
1.4.21/141231 2 109 10 203/=
1.4.26/160617 7 13 6 33 7 52 19 71 47 21 78 23 6/= alpine
1.5.0/170721 35 38 37 43 54 17 27 57 45 36 58 29
1.5.14/190427 24 4 97
1.5.19/191001 41 73 10
1.6.0/200309 8 6 7
1.6.5/200413 30 115 52
1.6.9/201121/alpine3.13 alpine3.14=alpine buster=
1.6.10/210726/alpine3.14=alpine buster=
1.6.12/211007/alpine3.14 alpine3.15=alpine bullseye= buster
1.6.13/220118 23/alpine3.15=alpine bullseye=
1.6.15/220330/alpine3.15 alpine3.16=alpine bullseye=
1.6.16/220804/alpine3.16=alpine bullseye=
1.6.17/220827/alpine3.16 alpine3.17=alpine bullseye=
1.6.18/230111/alpine3.17=alpine bullseye=
1.6.19/230309/alpine3.17 alpine3.18=alpine bullseye=
1.6.20/230513/alpine3.18=alpine bookworm= bullseye
1.6.21/230616/alpine3.18=alpine bookworm=
1.6.22/231016/alpine3.18 alpine3.19=alpine bookworm=
1.6.23/240110 49 21 8/alpine3.19=alpine bookworm=
1.6.27/240506/alpine3.19 alpine3.20=alpine bookworm=
1.6.28/240531 29 69 1 44/alpine3.20=alpine bookworm=
1.6.33/241205/alpine3.20 alpine3.21=alpine bookworm=
1.6.34/241223 41 3 16/alpine3.21=alpine bookworm=
1.6.38/250320/alpine3.21 alpine3.22=alpine bookworm=
1.6.39/250729/alpine3.22 alpine3.23=alpine bookworm trixie=
1.6.40/251217 80/alpine3.23=alpine trixie=
1.6.42/260519/alpine3.23 alpine3.24=alpine trixie=
1.6.43/260706 1 3/alpine3.24=alpine trixie=
`,
  nats: `
@latest/0.6.2..2.9.24 2.10.0..2.10.26 2.11.0..2.11.9 2.12.0..2.12.8 2.14.0..2.14.5
0.6.2/150808/=
0.6.4/150808
0.6.6/150823
0.6.8/150918
0.7.2/151209
0.8.0/160509 31
0.9.2/160808
0.9.4/160818
0.9.6/161216
1.0.0/170712
1.0.2/170719
1.0.4/170927/linux=
1.0.6/180228
1.1.0/180323
1.2.0/180705
1.3.0/180830
1.4.0/190115 24
2.0.0/190607
2.0.2/190715
2.0.4/190815
2.1.0/190920/alpine3.10=alpine scratch=linux=
2.1.2/191119
2.1.4/200130/alpine3.11=alpine scratch=linux=
2.1.6/200331 44 112
2.1.9/201102/alpine3.12=alpine scratch=linux=
2.2.0/210315 18 20 16 5 7 4/alpine3.13=alpine scratch=linux=
2.3.0/210624
2.3.1/210629 7 27 2/alpine3.14=alpine scratch=linux=
2.4.0/210826
2.5.0/210909
2.6.0/210922 2 18 16 7 15 13
2.7.0/220114 11 10 20 13/alpine3.15=alpine scratch=linux=
2.8.0/220418 3 13 19 3
2.9.0/220909 13 7 11 17 5 3 13 5/alpine3.16=alpine scratch=linux=
2.9.9/221208 12 17 27/alpine3.17=alpine scratch=linux=
2.9.14/230206 24 46
2.9.17/230518 26 7 23 25 30 37 26 114/alpine3.18=alpine scratch=linux=
2.10.0/230919 1 16 7 14 13 22 5
2.10.8/240111 0 22 13 26/alpine3.19=alpine scratch=linux=
2.10.14/240411
2.10.16/240521
2.10.17/240627 20 41 2 28 21/alpine3.20=alpine scratch=linux=
2.10.23/241210 7 37 33/alpine3.21=alpine scratch=linux=
2.10.27/250331/alpine3.21=alpine binary-alpine3.21=binary-alpine binary-scratch=binary-linux=binary scratch=linux=
2.10.28/250425/alpine3.21=alpine scratch=linux=
2.10.29/250501/alpine3.21 alpine3.22=alpine scratch=linux=
2.11.0/250319/alpine3.21=alpine scratch=linux=
2.11.1/250331/alpine3.21=alpine binary-alpine3.21=binary-alpine binary-scratch=binary-linux=binary scratch=linux=
2.11.2/250425 6/alpine3.21=alpine scratch=linux=
2.11.4/250522/alpine3.21 alpine3.22=alpine scratch=linux=
2.11.5/250626 5 31 13 26 21 44 75/alpine3.22=alpine scratch=linux=
2.11.14/260309 15 21 14
2.12.0/250922 22 30 34 41 41 15 21 14 22 13 7 20
2.12.14/260730 13
2.14.0/260430 20 13 27 31 13
!/0.6 0.7 0.8 0 0.9 1.0 1.0-linux 1.1-linux 1.1 1.2-linux 1.2 1.3-linux 1.3 1 1-linux 1.4-linux 1.4 2.0-linux 2.0 2.10-binary-alpine3.21 2.10-binary-alpine 2.10-binary-scratch 2.10-binary-linux 2.10-binary 2-binary-alpine3.21 2-binary-alpine 2.11-binary-alpine3.21 2.11-binary-alpine binary-alpine3.21 binary-alpine 2-binary-scratch 2-binary-linux 2-binary 2.11-binary-scratch 2.11-binary-linux 2.11-binary binary-scratch binary-linux binary
`,
  traefik: `
@v/
@reblochon/1.0.0..1.0.3
@latest/1.0.0..1.7.16 2.0.0..2.6.6 2.7.0..2.7.2 2.8.0..2.11.2 3.0.0..3.1.6 3.2.0..3.2.3 3.3.0..3.3.6 3.4.0..3.4.4 3.5.0..3.5.4 3.6.0..3.6.15 3.7.0..3.7.11
@camembert/1.1.0..1.1.2
@morbier/1.2.0..1.2.3
@raclette/1.3.0..1.3.8
@roquefort/1.4.0..1.4.6
@cancoillotte/1.5.0..1.5.4
@tetedemoine/1.6.0..1.6.6
@maroilles/1.6.5 1.7.0..1.7.34
@montdor/2.0.0..2.0.7
@cantal/2.1.0..2.1.9
@chevrotin/2.2.0..2.2.11
@picodon/2.3.0..2.3.7
@livarot/2.4.0..2.4.14
@brie/2.5.0..2.5.7
@rocamadour/2.6.0..2.6.7
@epoisses/2.7.0..2.7.3
@vacherin/2.8.0..2.8.8
@banon/2.9.1..2.9.10
@saintmarcelin/2.10.0..2.10.7
@mimolette/2.11.0..2.11.55
@beaufort/3.0.0..3.0.4
@comte/3.1.0..3.1.7
@munster/3.2.0..3.2.5
@saintnectaire/3.3.0..3.3.7
@chaource/3.4.0..3.4.5
@chabichou/3.5.0..3.5.6
@ramequin/3.6.0..3.6.25
@langres/3.7.0..3.7.11
1.0.0/160705 14 14 51/=
1.1.0/161121 8 16/= alpine
1.2.0/170321 6 16 1
1.3.0/170531 16 13 7 21 5 21 3 13
1.4.0/171016 8 9 12 9 13 27
1.5.0/180123 6 14 15 16
1.6.0/180430 14 8 14 10 25 41
1.7.0/180924 4 6 11 15 34 11 25 21 13 46 28 33 71 6 29 1 10 3 32 43 72 27 5 2 112 13
1.7.28/210113 75 10 179 2 1 64
2.0.0/190318/= alpha1 alpha1-alpine alpha2 alpha2-alpine alpha3 alpha3-alpine alpha4 alpha4-alpine alpha6 alpha6-alpine alpha7 alpha7-alpine alpha8 alpha8-alpine
2.0.1/190926 13/=
2.0.4/191028 17 18 7
2.1.0/191211 1 26 14 16
2.1.6/200228 19 1 4
2.2.0/200325 35 70
2.2.4/200710 3 4 3 8
2.2.10/200904 3
2.3.0/200923 6 21 30 5 16 7 25
2.4.0/210119 13 1 13
2.4.5/210218 11 7 15 90
2.4.11/210715 11 4 17
2.5.0/210817 3 13 18 49 32 12 29
2.6.0/220124 21 38 5
2.6.6/220503 21
2.7.0/220524 20 14 2
2.8.0/220629 12 31 1 21 11
2.8.7/220923 7
2.9.1/221003
2.9.4/221027 21 20 69 1 34 16
2.10.0/230424 3
2.10.3/230619 35 79 48 8
2.11.0/240212 58 1 40 20 8 14 28 7 41 3 13 7 19 23 20 6 21 1 22 2 24 35
2.11.24/250418 39 30 15 12 35 62 16 21 13 12 16 19 9 12
2.11.40/260306 13 7 27 7 6 6
2.11.48/260604 1 5 20 8 16 7 19
3.0.0/240429 23 19 8 14
3.1.0/240715 15 7 41 3 13 7 19
3.2.0/241028 23 20 6 21 1
3.3.0/250106 1 7 17 25 34 18 17
3.4.0/250505 22
3.4.3/250626 15 12
3.5.0/250723 35 13 17 32
3.5.6/251108
3.6.0/251108 5 5
3.6.4/251205 11 13 16 28 12 11 13 7 12 15 7 6 6
3.6.19/260604 1 5 20 8 16 7
3.7.0/260505 6
3.7.3/260604 1 5 20 8 7 9 7 19
!/1.0.0 1.0.1 1.0.2 1.0 1.0.3 v1.0 1.1.0 1.1.0-alpine 1.1.1 1.1.1-alpine 1 v1 1-alpine v1-alpine 2.0-alpha1 2-alpha1 alpha1 montdor-alpha1 v2.0-alpha1 v2-alpha1 2.0-alpha1-alpine 2-alpha1-alpine alpha1-alpine montdor-alpha1-alpine v2.0-alpha1-alpine v2-alpha1-alpine 2.0-alpha2 2-alpha2 alpha2 montdor-alpha2 v2.0-alpha2 v2-alpha2 2.0-alpha2-alpine 2-alpha2-alpine alpha2-alpine montdor-alpha2-alpine v2.0-alpha2-alpine v2-alpha2-alpine 2.0-alpha3 2-alpha3 alpha3 montdor-alpha3 v2.0-alpha3 v2-alpha3 2.0-alpha3-alpine 2-alpha3-alpine alpha3-alpine montdor-alpha3-alpine v2.0-alpha3-alpine v2-alpha3-alpine 2.0-alpha4 2-alpha4 alpha4 montdor-alpha4 v2.0-alpha4 v2-alpha4 2.0-alpha4-alpine 2-alpha4-alpine alpha4-alpine montdor-alpha4-alpine v2.0-alpha4-alpine v2-alpha4-alpine 2.0-alpha6 2-alpha6 alpha6 montdor-alpha6 v2.0-alpha6 v2-alpha6 2.0-alpha6-alpine 2-alpha6-alpine alpha6-alpine montdor-alpha6-alpine v2.0-alpha6-alpine v2-alpha6-alpine 2.0-alpha7 2-alpha7 alpha7 montdor-alpha7 v2.0-alpha7 v2-alpha7 2.0-alpha7-alpine 2-alpha7-alpine alpha7-alpine montdor-alpha7-alpine v2.0-alpha7-alpine v2-alpha7-alpine 2.0-alpha8 2-alpha8 alpha8 montdor-alpha8 v2.0-alpha8 v2-alpha8 2.0-alpha8-alpine 2-alpha8-alpine alpha8-alpine montdor-alpha8-alpine v2.0-alpha8-alpine v2-alpha8-alpine
`,
  consul: `
@v/
@latest/0.6.3..0.9.3 1.0.0..1.0.7 1.1.0 1.2.0..1.2.3 1.3.0 1.4.0..1.4.4 1.5.0..1.6.3 1.7.0..1.7.4 1.8.0..1.8.6 1.9.0..1.9.6 1.10.0..1.10.5 1.11.0..1.11.5 1.12.0..1.12.3 1.13.0..1.13.3 1.14.0..1.14.4 1.15.0..1.15.4
0.6.3/160218 27/=
0.7.0/160914 58 38 38 11 9
0.8.0/170405 12 22 3 28 18
0.9.0/170720 20 1 29 467
1.0.0/171016 35 25 40 14 0 2 63 250
1.1.0/180511 222
1.2.0/180626 16 18 45 97
1.3.0/181011 35
1.4.0/181115 69 6 35 16 63
1.5.0/190508 15 35 29
1.6.0/190826 17 63 77 21 78 33 51 12 30 69
1.7.0/200211 9 25 53 33 51 7 5 30 59 10 21 43 43 41
1.8.0/200618 43 7 5 30 42 27 21 43 43 41 59 0 8 30 37 30 49 29 2
1.9.0/201124 16 42 11 33 41 59 8 30 37 30 49 29 2 29 29 17 44
1.10.0/210622 30 37 30 49 29 2 29 29 17 44 42 49
1.11.0/211215 1 29 29 17 44 42 49 28 41 1 28
1.12.0/220420 36 9 40 28 41 29 42 13 44
1.13.0/220810 1 41 29 42 13 44 40 70 41
1.14.0/221115 6 10 13 44 40 28 42 41
1.15.0/230224 12 28 58 25
!/v0.6.3 0.6 v0.6 v0.7.1 v0.7.2 v0.7.3 v0.7.4 0.7 v0.7 v0.7.5 v0.8.0 v0.8.1 v0.8.2 v0.8.3 v0.8.4 0.8 v0.8 v0.8.5 v0.9.0 v0.9.1 v0.9.2 v0.9.3 0 v0 v0.9 v0.9.4 v1.0.0 v1.0.1 v1.0.2 v1.0.3 v1.0.4 v1.0.5 v1.0.6 v1.0.7 v1.0 v1.0.8 v1.1.0 v1.1 v1.1.1 v1.2.0 v1.2.1 v1.2.2 v1.2.3 v1.2 v1.2.4 v1.3.0 v1.3 v1.3.1 v1.4.0 v1.4.1 v1.4.2 v1.4.3 v1.4.4 v1.4 v1.4.5 v1.5.0 v1.5.1 v1.5.2 v1.5 v1.5.3 v1.6.0 v1.6.1 v1.6.2 v1.6.3 v1.6.4 v1.6.5 v1.6.6 v1.6.7 v1.6.8 v1.6.9 v1.6 v1.6.10 v1.7.0 v1.7.1 v1.7.2 v1.7.3 v1.7.4 v1.7.5 v1.7.6 v1.7.7 v1.7.8 v1.7.9 v1.7.10 v1.7.11 v1.7.12 v1.7.13 v1.7 v1.7.14 v1.8.0 v1.8.1 v1.8.2 v1.8.3 v1.8.4 v1.8.5 v1.8.6 v1.8.7 v1.8.8 v1.8.9 v1.8.10 v1.8.11 v1.8.12 v1.8.13 v1.8.14 v1.8.15 v1.8.16 v1.8.17 v1.8.18 v1.8 v1.8.19 v1.9.0 v1.9.1 v1.9.2 v1.9.3 v1.9.4 v1.9.5 v1.9.6 v1.9.7 v1.9.8 v1.9.9 v1.9.10 v1.9.11 v1.9.12 v1.9.13 v1.9.14 v1.9.15 v1.9.16 v1.9 v1.9.17 v1.10.0 v1.10.1 v1.10.2 v1.10.3 v1.10.4 v1.10.5 v1.10.6 v1.10.7 v1.10.8 v1.10.9 v1.10.10 v1.10.11 v1.10 v1.10.12 v1.11.0 v1.11.1 v1.11.2 v1.11.3 v1.11.4 v1.11.5 v1.11.6 v1.11.7 v1.11.8 v1.11.9 v1.11.10 v1.11 v1.11.11 v1.12.0 v1.12.1 v1.12.2 v1.12.3 v1.12.4 v1.12.5 v1.12.6 v1.12.7 v1.12.8 v1.12 v1.12.9 v1.13.0 v1.13.1 v1.13.2 v1.13.3 v1.13.4 v1.13.5 v1.13.6 v1.13.7 v1.13.8 v1.13 v1.13.9 v1.14.0 v1.14.1 v1.14.2 v1.14.3 v1.14.4 v1.14.5 v1.14.6 v1.14.7 v1.14 v1.14.8 v1.15.0 v1.15.1 v1.15.2 v1.15.3 1 v1 v1.15 v1.15.4
`,
  vault: `
@v/
@latest/0.6.0..0.11.5 1.0.0..1.1.3 1.2.0..1.2.4 1.3.0..1.3.4 1.4.0..1.4.3 1.5.0..1.5.5 1.6.0..1.6.3 1.7.0..1.7.3 1.8.0..1.8.5 1.9.0..1.9.4 1.10.0..1.10.4 1.11.0..1.11.4 1.12.0..1.12.3 1.13.0..1.13.3
0.6.0/160705 46 46 64 8 54/=
0.7.0/170328
0.7.2/170518 20
0.8.0/170809 8 20 13
0.9.0/171114 37 36 3 22 6 23
0.10.0/180410 16 42 13 35
0.11.0/180828 10 26 5 15 22 76
1.0.0/181203 15 29 28
1.1.0/190320 23 11 45
1.1.5/190730
1.2.0/190730 8 8 28 57 286 1 7
1.3.0/191114 34 35 43 15 41 21 43 48 1 7
1.4.0/200407 23 21 43 48 1 7 28
1.5.0/200721 30 1 7 28 32 51 43 82 33
1.6.0/201111 36 43 32 50 33 94 34
1.7.0/210324 28 33 23 71 34 36 39 9 37 35
1.8.0/210728 8 21 34 7 29 39 9 37 35 49 7 43
1.9.0/211117 26 9 37
1.9.4/180220 1522 7 43 44 37 37
1.10.0/220323 30 7 12 31 44 37 37 26 32 65 28
1.11.0/220621 34 9 28 37 26 32 65 28 23 28 49
1.12.0/221012 21 32 65 28 23 28 49
1.13.0/230307 23 28 49
!/v0.6.1 v0.6.2 v0.6.3 v0.6.4 v0.6 v0.6.5 v0.7.0 v0.7.2 0.7 v0.7 v0.7.3 v0.8.0 v0.8.1 v0.8.2 0.8 v0.8 v0.8.3 v0.9.0 v0.9.1 v0.9.2 v0.9.3 v0.9.4 v0.9.5 0.9 v0.9 v0.9.6 v0.10.0 v0.10.1 v0.10.2 v0.10.3 0.10 v0.10 v0.10.4 v0.11.0 v0.11.1 v0.11.2 v0.11.3 v0.11.4 v0.11.5 0 0.11 v0 v0.11 v0.11.6 v1.0.0 v1.0.1 v1.0.2 1.0 v1.0 v1.0.3 v1.1.0 v1.1.1 v1.1.2 v1.1.3 1.1 v1.1 v1.1.5 v1.2.0 v1.2.1 v1.2.2 v1.2.3 v1.2.4 v1.2.5 v1.2.6 1.2 v1.2 v1.2.7 v1.3.0 v1.3.1 v1.3.2 v1.3.3 v1.3.4 v1.3.5 v1.3.6 v1.3.7 v1.3.8 v1.3.9 1.3 v1.3 v1.3.10 v1.4.0 v1.4.1 v1.4.2 v1.4.3 v1.4.4 v1.4.5 v1.4.6 1.4 v1.4 v1.4.7 v1.5.0 v1.5.1 v1.5.2 v1.5.3 v1.5.4 v1.5.5 v1.5.6 v1.5.7 v1.5.8 1.5 v1.5 v1.5.9 v1.6.0 v1.6.1 v1.6.2 v1.6.3 v1.6.4 v1.6.5 v1.6.6 1.6 v1.6 v1.6.7 v1.7.0 v1.7.1 v1.7.2 v1.7.3 v1.7.4 v1.7.5 v1.7.6 v1.7.7 v1.7.8 v1.7.9 1.7 v1.7 v1.7.10 v1.8.0 v1.8.1 v1.8.2 v1.8.3 v1.8.4 v1.8.5 v1.8.6 v1.8.7 v1.8.8 v1.8.9 v1.8.10 v1.8.11 1.8 v1.8 v1.8.12 v1.9.0 v1.9.1 v1.9.2 v1.9.3 v1.9.4 v1.9.5 v1.9.6 v1.9.7 v1.9.8 v1.9.9 1.9 v1.9 v1.9.10 v1.10.0 v1.10.1 v1.10.2 v1.10.3 v1.10.4 v1.10.5 v1.10.6 v1.10.7 v1.10.8 v1.10.9 v1.10.10 1.10 v1.10 v1.10.11 v1.11.0 v1.11.1 v1.11.2 v1.11.3 v1.11.4 v1.11.5 v1.11.6 v1.11.7 v1.11.8 v1.11.9 v1.11.10 1.11 v1.11 v1.11.11 v1.12.0 v1.12.1 v1.12.2 v1.12.3 v1.12.4 v1.12.5 v1.12.6 1.12 v1.12 v1.12.7 v1.13.0 v1.13.1 v1.13.2 1 1.13 v1 v1.13 v1.13.3
`,
  bash: `
@latest/4.4.0..5.3.15
3.0.22/161018/alpine3.12 alpine3.14 alpine3.15 alpine3.16 alpine3.17 alpine3.18 alpine3.19 alpine3.20 alpine3.21 alpine3.22=
3.1.23/161004
3.2.57/161004
4.0.44/161004
4.1.17/161004
4.2.53/161004
4.3.48/161004
4.4.0/161004/=
4.4.5/161114
4.4.7/170120
4.4.11/170123 4
4.4.18/180131 8
4.4.23/180605/alpine3.12 alpine3.14 alpine3.15 alpine3.16 alpine3.17 alpine3.18 alpine3.19 alpine3.20 alpine3.21 alpine3.22=
5.0.0/190108/=
5.0.2/190121 57
5.0.7/190420
5.0.9/190814
5.0.11/190829
5.0.16/200210 74
5.0.18/200710/alpine3.12 alpine3.14 alpine3.15 alpine3.16 alpine3.17 alpine3.18 alpine3.19 alpine3.20 alpine3.21 alpine3.22=
5.1.0/201207/=
5.1.4/201219
5.1.8/210504/alpine3.12 alpine3.14=
5.1.12/211117/alpine3.14=
5.1.16/220104/alpine3.14 alpine3.15 alpine3.16 alpine3.17 alpine3.18 alpine3.19 alpine3.20 alpine3.21 alpine3.22=
5.2.0/220926/alpine3.15=
5.2.2/221005
5.2.9/221107/alpine3.15 alpine3.16=
5.2.12/221123/alpine3.16=
5.2.15/221213/alpine3.16 alpine3.17 alpine3.18=
5.2.21/231109/alpine3.18 alpine3.19=
5.2.26/240116/alpine3.19 alpine3.20=
5.2.32/240731/alpine3.20=
5.2.37/240923/alpine3.20 alpine3.21 alpine3.22=
5.3.0/250707/alpine3.22=
5.3.3/250723
5.3.8/251201/alpine3.22 alpine3.23=
5.3.9/251211/alpine3.23=
5.3.12/260602
5.3.15/260609/alpine3.23 alpine3.24=
devel/190705 7 7 6 6 2 7 7 6 1 14 7 10 4 7 5 2 28 7 7 5 9 7 6 29 7 7 7 7 7 7 7 7 6 8 7 3 4 7 3 7 4 7 4 3 3 2 7 9 4 6 7 8 6 1 7 6 11 5 7 7 6 7 13 7 3 18 7 7 8 13 2 10 16 4 8 9 8 9 6 7 6 6 9 5 14 7 7 3 11 7 7 4 10 7 7 8 20 7 14 7 14 6/=
devel/210813/alpine3.12=
devel/210823 7 3 11 7 7 7 7 7 7 7 7 14 14 7 1 8 13/alpine3.14=
devel/220111/alpine3.14 alpine3.15=
devel/220124 7 21 14 4 10 4 10 4 4 7 8 6 15 16 4 7 8 6 8 6 7 7 7 13 8 9 22 5 9 8 9 7/alpine3.15=
devel/221107/alpine3.15 alpine3.16=
devel/221114 7 2 9 4 13 2 17 3 10 4 13 7 7 7 7 7 7/alpine3.16=
devel/230327/alpine3.16 alpine3.17=
devel/230403 2 26/alpine3.17=
devel/230504 11 7 4 8 9 4 10 7 7 7 2 9 7 10 4 10 14 2 12 3 7 6 12 7 7 18 1/alpine3.18=
devel/231204/alpine3.18 alpine3.19=
devel/231205 8 6 14 12 5 8 6 7 7 5 12 14 7 7 5 9 7 4 10 7/alpine3.19=
devel/240520/alpine3.19 alpine3.20=
devel/240603 1 17 7 8 5 7 8 4 10 6 8 5 7 7 9 7 15 6 10 7 4 7 6/alpine3.20=
devel/241126/alpine3.20 alpine3.21=
devel/241213 17 10 8 7 4 13 2 12 11 17 7 4 5 9 4 12/alpine3.21=
devel/250519/alpine3.21 alpine3.22=
devel/250530 7 10 11 14 7 17 4 6 8 13 14 18 11 10/alpine3.22=
devel/251124/alpine3.22 alpine3.23=
devel/251205 12 19 1 12 5 7 10 8 20 15 9 26 10 12/alpine3.23=
devel/260608/alpine3.23 alpine3.24=
devel/260701 47/alpine3.24=
`,
};

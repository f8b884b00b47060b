/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const NODE = {
  node: `
@latest/0.10.28..0.10.36 0.12.0..0.12.7 4.0.0..4.2.1 5.0.0..5.10.1 6.0.0..6.9.1 7.0.0..7.10.0 8.0.0..8.8.1 9.0.0..9.11.1 10.0.0..10.13.0 11.0.0..11.14.0 12.0.0..12.13.0 13.0.0..13.13.0 14.0.0..14.14.0 15.0.0..16.12.0 17.0.1..17.9.0 18.0.0..18.11.0 19.0.0..20.8.1 21.0.0..22.9.0 23.0.0..23.11.0 24.0.0..24.10.0 25.0.0..26.7.0
@argon/4.2.1..4.9.1
@boron/6.9.0..6.17.1
@carbon/8.9.0..8.17.0
@dubnium/10.13.0..10.24.1
@current/11.2.0..11.14.0 12.0.0..12.16.2 14.0.0..14.14.0 15.0.0..16.12.0 17.0.1..17.9.0 18.0.0..18.11.0 19.0.0..20.8.1 21.0.0..22.9.0 23.0.0..23.11.0 24.0.0..24.10.0 25.0.0..26.7.0
@lts/10.13.0..10.16.3 12.13.0..12.19.0 14.15.0..14.18.1 16.13.0..16.18.0 18.12.0..18.18.2 20.9.0..20.18.0 22.11.0..22.21.0 24.11.0..24.19.0
@erbium/12.13.0..12.22.12
@fermium/14.15.0..14.21.3
@gallium/16.13.0..16.20.2
@hydrogen/18.12.0..18.20.8
@iron/20.9.0..20.20.2
@jod/22.11.0..22.23.2
@krypton/24.11.0..24.19.0
0.8.28/140812/= onbuild slim wheezy
0.10.28/140604/=
0.10.30/140812 23/= onbuild
0.10.32/140922 43 44 8/= onbuild slim
0.10.36/150126 47 10 90 18 147 67 24 28 35 49 96 20/= onbuild slim wheezy
0.11.13/140812/= onbuild
0.11.14/141003 110 9/= onbuild slim
0.12.0/150206 46 8 46 6 30 12 6 138 9 67 24 5 23 35 49 96 20 64/= onbuild slim wheezy
4.0.0/150909
4.1.0/150918 5 12
4.2.0/151013 0 22 30 21 26 2
4.3.0/160209 8 14
4.4.0/160309 14 9 11 24 18 31 4
4.5.0/160816
4.6.0/160928 20
4.6.2/161109/= alpine onbuild slim wheezy
4.7.0/161207 28 2 26
4.8.0/170222 28 13 29
4.8.4/170711 106 14 30/= alpine onbuild slim stretch wheezy
4.9.0/180328 2
5.0.0/151030/= onbuild slim wheezy
5.1.0/151118 16
5.2.0/151209
5.3.0/151217
5.4.0/160107 6
5.5.0/160121
5.6.0/160209
5.7.0/160223 8
5.8.0/160309
5.9.0/160317 6
5.10.0/160401 5
5.11.0/160421 15
5.12.0/160624
6.0.0/160426
6.1.0/160506
6.2.0/160517 17 14
6.3.0/160706 16
6.4.0/160816
6.5.0/160829
6.6.0/160916
6.7.0/160928
6.8.0/161012 3
6.9.0/161018
6.9.1/161019 48 29 2 26/= alpine onbuild slim wheezy
6.10.0/170222 28 13 29
6.11.0/170607
6.11.1/170711 21 36 28 21/= alpine onbuild slim stretch wheezy
6.12.0/171108 27 3 26
6.13.0/180214 21
6.14.0/180328 2
6.14.2/180430/alpine jessie= onbuild slim stretch wheezy
6.14.3/180613/alpine jessie= onbuild slim stretch
6.14.4/180816/alpine jessie onbuild slim stretch=
6.15.0/181128 5/alpine jessie jessie-slim onbuild stretch-slim=slim stretch=
6.16.0/181226
6.17.0/190228 34
7.0.0/161025/= onbuild slim wheezy
7.1.0/161109/= alpine onbuild slim wheezy
7.2.0/161123 14
7.3.0/161221
7.4.0/170104
7.5.0/170201
7.6.0/170222
7.7.0/170301 1 7 6 7
7.8.0/170330
7.9.0/170412
7.10.0/170503
7.10.1/170711/= alpine onbuild slim stretch wheezy
8.0.0/170531/= alpine onbuild slim wheezy
8.1.0/170609 5 1 19 7
8.2.0/170720
8.2.1/170721/= alpine onbuild slim stretch wheezy
8.3.0/170810
8.4.0/170815
8.5.0/170912
8.6.0/170926
8.7.0/171011
8.8.0/171025 1
8.9.0/171101 7 28 2 26
8.10.0/180307
8.11.0/180328 2
8.11.2/180516 28 64/alpine jessie= onbuild slim stretch
8.12.0/180911
8.13.0/181125/alpine jessie onbuild slim stretch=
8.14.0/181128 21/alpine jessie jessie-slim onbuild stretch-slim=slim stretch=
8.15.0/181226 64
8.16.0/190419 118/alpine buster buster-slim jessie jessie-slim onbuild stretch-slim=slim stretch=
8.16.2/191010/alpine3.10=alpine alpine3.9 buster buster-slim jessie jessie-slim onbuild stretch-slim=slim stretch=
8.17.0/191218/alpine3.10 alpine3.11=alpine alpine3.9 buster buster-slim jessie jessie-slim onbuild stretch-slim=slim stretch=
9.0.0/171101/= alpine onbuild slim stretch wheezy
9.1.0/171108
9.2.0/171115 23
9.3.0/171213
9.4.0/180110
9.5.0/180201
9.6.0/180222 1
9.7.0/180301 1
9.8.0/180308
9.9.0/180321
9.10.0/180328 2
9.11.1/180405/alpine jessie= onbuild slim stretch wheezy
9.11.2/180613/alpine jessie= onbuild slim stretch
10.0.0/180426/= alpine slim stretch wheezy
10.1.0/180509
10.2.0/180524 1/= alpine slim stretch
10.3.0/180529/alpine jessie= slim stretch
10.4.0/180606 7
10.5.0/180620
10.6.0/180704
10.7.0/180718
10.8.0/180802
10.9.0/180816
10.10.0/180907
10.11.0/180920
10.12.0/181011
10.13.0/181101/alpine jessie slim stretch=
10.14.0/181128
10.14.1/181129 13/alpine jessie jessie-slim stretch-slim=slim stretch=
10.15.0/181226 34 30 7
10.16.0/190529 64 7 7/alpine buster buster-slim jessie jessie-slim stretch-slim=slim stretch=
10.17.0/191023/alpine3.10=alpine alpine3.9 buster buster-slim jessie jessie-slim stretch-slim=slim stretch=
10.18.0/191218 23/alpine3.10 alpine3.11=alpine alpine3.9 buster buster-slim jessie jessie-slim stretch-slim=slim stretch=
10.19.0/200206
10.20.0/200408 4
10.21.0/200602
10.22.0/200721
10.22.1/200916/alpine3.10 alpine3.11=alpine alpine3.9 buster buster-slim stretch-slim=slim stretch=
10.23.0/201027 70
10.23.2/210127 16/alpine3.10 alpine3.11=alpine buster buster-slim stretch-slim=slim stretch=
10.24.0/210223 43
11.0.0/181101/alpine slim stretch=
11.1.0/181102
11.2.0/181116
11.3.0/181128/alpine stretch-slim=slim stretch=
11.4.0/181207
11.5.0/181219
11.6.0/181226
11.7.0/190118
11.8.0/190125
11.9.0/190131
11.10.0/190218 10
11.11.0/190307
11.12.0/190316
11.13.0/190329
11.14.0/190411
11.15.0/190501
12.0.0/190424
12.1.0/190430
12.2.0/190508
12.3.0/190522 1
12.4.0/190604
12.5.0/190628
12.6.0/190703/alpine buster buster-slim stretch-slim=slim stretch=
12.7.0/190725
12.8.0/190808 7
12.9.0/190821 6
12.10.0/190905
12.11.0/191004 1
12.12.0/191012
12.13.0/191021 30/alpine3.10=alpine alpine3.9 buster buster-slim stretch-slim=slim stretch=
12.14.0/191218 21/alpine3.10 alpine3.11=alpine alpine3.9 buster buster-slim stretch-slim=slim stretch=
12.15.0/200206
12.16.0/200212 7 50 19
12.17.0/200526
12.18.0/200602 15 13 28 50/alpine3.10 alpine3.11=alpine alpine3.12 alpine3.9 buster buster-slim stretch-slim=slim stretch=
12.19.0/201008 39
12.20.0/201124 42
12.20.2/210212/alpine3.10 alpine3.11=alpine alpine3.12 buster buster-slim stretch-slim=slim stretch=
12.21.0/210223
12.22.0/210330 8
12.22.2/210706/alpine3.11=alpine alpine3.12 buster buster-slim stretch-slim=slim stretch=
12.22.3/210707 23/alpine3.11=alpine alpine3.12 alpine3.13 alpine3.14 buster buster-slim stretch-slim=slim stretch=
12.22.5/210812 19/alpine3.11=alpine alpine3.12 alpine3.13 alpine3.14 bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
12.22.7/211012/alpine3.11 alpine3.12 alpine3.13 alpine3.14=alpine bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
12.22.8/211217/alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
12.22.9/220111 23 43 22/alpine3.14 alpine3.15=alpine bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
13.0.0/191022 1/alpine buster buster-slim stretch-slim=slim stretch=
13.1.0/191107/alpine3.10=alpine buster buster-slim stretch-slim=slim stretch=
13.2.0/191122
13.3.0/191206
13.4.0/191218
13.5.0/191219/alpine3.10 alpine3.11=alpine buster buster-slim stretch-slim=slim stretch=
13.6.0/200108
13.7.0/200122
13.8.0/200206
13.10.1/200305
13.11.0/200326
13.12.0/200327
13.13.0/200414
13.14.0/200430
14.0.0/200421
14.1.0/200430
14.2.0/200506
14.3.0/200520
14.4.0/200602/alpine3.10 alpine3.11=alpine alpine3.12 buster buster-slim stretch-slim=slim stretch=
14.5.0/200701
14.6.0/200728
14.7.0/200730
14.8.0/200812
14.9.0/200828
14.10.0/200909 1
14.11.0/200916
14.12.0/201002
14.13.0/201003 5
14.14.0/201016
14.15.0/201027 20 30 2 18
14.15.5/210209/alpine3.10 alpine3.11=alpine alpine3.12 alpine3.13 buster buster-slim stretch-slim=slim stretch=
14.16.0/210223 43
14.17.0/210512
14.17.1/210615 21/alpine3.11=alpine alpine3.12 alpine3.13 buster buster-slim stretch-slim=slim stretch=
14.17.3/210707 23/alpine3.11=alpine alpine3.12 alpine3.13 alpine3.14 buster buster-slim stretch-slim=slim stretch=
14.17.5/210812 19/alpine3.11=alpine alpine3.12 alpine3.13 alpine3.14 bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
14.18.0/210928
14.18.1/211012/alpine3.11 alpine3.12 alpine3.13 alpine3.14=alpine bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
14.18.2/211201/alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
14.18.3/220111/alpine3.14 alpine3.15=alpine bullseye bullseye-slim buster buster-slim stretch-slim=slim stretch=
14.19.0/220201 45 58
14.19.3/220518/alpine3.14 alpine3.15 alpine3.16=alpine bullseye bullseye-slim buster-slim=slim buster= stretch stretch-slim
14.20.0/220707 79/alpine3.15 alpine3.16=alpine bullseye bullseye-slim buster-slim=slim buster=
14.21.0/221102
14.21.1/221108/alpine3.15 alpine3.16 alpine3.17=alpine bullseye bullseye-slim buster-slim=slim buster=
14.21.2/221213 66/alpine3.16 alpine3.17=alpine bullseye bullseye-slim buster-slim=slim buster=
15.0.0/201022 1/alpine3.10 alpine3.11=alpine alpine3.12 buster buster-slim stretch-slim=slim stretch=
15.1.0/201104
15.2.0/201111 5
15.3.0/201124
15.4.0/201210
15.5.0/201223 13
15.6.0/210120
15.7.0/210127
15.8.0/210203/alpine3.10 alpine3.11=alpine alpine3.12 alpine3.13 buster buster-slim stretch-slim=slim stretch=
15.9.0/210218
15.10.0/210223
15.11.0/210303
15.12.0/210318
15.13.0/210401
15.14.0/210407
16.0.0/210426/alpine3.11 alpine3.12 alpine3.13=alpine buster-slim=slim buster= stretch stretch-slim
16.1.0/210506
16.2.0/210519
16.3.0/210603
16.4.0/210704 2
16.4.2/210707/alpine3.11 alpine3.12 alpine3.13=alpine alpine3.14 buster-slim=slim buster= stretch stretch-slim
16.5.0/210714
16.6.0/210730 4
16.6.2/210812/alpine3.11 alpine3.12 alpine3.13=alpine alpine3.14 bullseye bullseye-slim buster-slim=slim buster= stretch stretch-slim
16.7.0/210818
16.8.0/210826
16.9.0/210909 2
16.10.0/210923
16.11.0/211011 1
16.12.0/211021
16.13.0/211027/alpine3.11 alpine3.12 alpine3.13 alpine3.14=alpine bullseye bullseye-slim buster-slim=slim buster= stretch stretch-slim
16.13.1/211201/alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine bullseye bullseye-slim buster-slim=slim buster= stretch stretch-slim
16.13.2/220111/alpine3.14 alpine3.15=alpine bullseye bullseye-slim buster-slim=slim buster= stretch stretch-slim
16.14.0/220209 36 1
16.15.0/220427
16.15.1/220604/alpine3.14 alpine3.15 alpine3.16=alpine bullseye bullseye-slim buster-slim=slim buster= stretch stretch-slim
16.16.0/220707/alpine3.15 alpine3.16=alpine bullseye bullseye-slim buster-slim=slim buster=
16.17.0/220816 39
16.18.0/221013
16.18.1/221108/alpine3.15 alpine3.16 alpine3.17=alpine bullseye bullseye-slim buster-slim=slim buster=
16.19.0/221213 66/alpine3.16 alpine3.17=alpine bullseye bullseye-slim buster-slim=slim buster=
16.20.0/230329/alpine3.16 alpine3.17 alpine3.18=alpine bookworm bookworm-slim bullseye bullseye-slim buster-slim=slim buster=
16.20.1/230621 50/alpine3.17 alpine3.18=alpine bookworm bookworm-slim bullseye bullseye-slim buster-slim=slim buster=
17.0.0/211020 1/alpine3.12 alpine3.13 alpine3.14=alpine bullseye-slim=slim bullseye= buster buster-slim stretch stretch-slim
17.1.0/211110
17.2.0/211201
17.3.0/211218/alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine bullseye-slim=slim bullseye= buster buster-slim stretch stretch-slim
17.3.1/220111/alpine3.14 alpine3.15=alpine bullseye-slim=slim bullseye= buster buster-slim stretch stretch-slim
17.4.0/220119
17.5.0/220210
17.6.0/220223
17.7.1/220311 7
17.8.0/220323
17.9.0/220412 53
18.0.0/220420/alpine3.14 alpine3.15=alpine bullseye-slim=slim bullseye= buster buster-slim
18.1.0/220503
18.2.0/220518
18.3.0/220604/alpine3.14 alpine3.15 alpine3.16=alpine bullseye-slim=slim bullseye= buster buster-slim
18.4.0/220616/alpine3.15 alpine3.16=alpine bullseye-slim=slim bullseye= buster buster-slim
18.5.0/220707
18.6.0/220714
18.7.0/220727
18.8.0/220824
18.9.0/220908 16
18.10.0/220928
18.11.0/221014
18.12.0/221026
18.12.1/221108/alpine3.15 alpine3.16 alpine3.17=alpine bullseye-slim=slim bullseye= buster buster-slim
18.13.0/230106/alpine3.16 alpine3.17=alpine bullseye-slim=slim bullseye= buster buster-slim
18.14.0/230203 14 5
18.15.0/230308
18.16.0/230413/alpine3.16 alpine3.17 alpine3.18=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
18.16.1/230621/alpine3.17 alpine3.18=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
18.17.0/230719 22
18.18.0/230919 22 3
18.19.0/231201/alpine3.17 alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
18.19.1/240215/alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
18.20.0/240327 8 7
18.20.3/240521/alpine3.18 alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
18.20.4/240709/alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
18.20.5/241116/alpine3.19 alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
18.20.6/250122 29 35/alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
19.0.0/221018 21/alpine3.15 alpine3.16=alpine bullseye-slim=slim bullseye= buster buster-slim
19.1.0/221114
19.2.0/221129/alpine3.15 alpine3.16 alpine3.17=alpine bullseye-slim=slim bullseye= buster buster-slim
19.3.0/221214/alpine3.16 alpine3.17=alpine bullseye-slim=slim bullseye= buster buster-slim
19.4.0/230106
19.5.0/230125
19.6.0/230203 14
19.7.0/230222
19.8.1/230316
19.9.0/230411/alpine3.16 alpine3.17 alpine3.18=alpine bullseye-slim=slim bullseye= buster buster-slim
20.0.0/230419/alpine3.16 alpine3.17=alpine bullseye-slim=slim bullseye= buster buster-slim
20.1.0/230504
20.2.0/230516/alpine3.16 alpine3.17 alpine3.18=alpine bullseye-slim=slim bullseye= buster buster-slim
20.3.0/230609 12/alpine3.17 alpine3.18=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
20.4.0/230707
20.5.0/230721 20
20.6.0/230905 4
20.7.0/230919
20.8.0/230929 15
20.9.0/231025
20.10.0/231122/alpine3.17 alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
20.11.0/240110 36/alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
20.12.0/240327 8 7
20.13.0/240507
20.13.1/240509/alpine3.18 alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
20.14.0/240528/alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim buster buster-slim
20.15.0/240624
20.15.1/240709/alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
20.16.0/240724
20.17.0/240821
20.18.0/241004
20.18.1/241120/alpine3.19 alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
20.18.2/250122 19/alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
20.19.0/250313 40
20.19.2/250515/alpine3.20 alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
20.19.3/250623/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
20.19.4/250715 50/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
20.19.6/251125/alpine3.21 alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
20.20.0/260114 51 19/alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
21.0.0/231019/alpine3.17 alpine3.18=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
21.1.0/231025
21.2.0/231115
21.3.0/231201
21.4.0/231205/alpine3.17 alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
21.5.0/231220/alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
21.6.0/240116 14 16
21.7.0/240307 2 26
21.7.3/240411/alpine3.18 alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.0.0/240425/alpine3.18 alpine3.19=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.1.0/240502
22.2.0/240516/alpine3.18 alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.3.0/240611/alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.4.0/240702 7
22.5.0/240718 1
22.6.0/240806
22.7.0/240822
22.8.0/240903
22.9.0/240917
22.10.0/241017
22.11.0/241029
22.12.0/241203/alpine3.19 alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.13.0/250108 14/alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.14.0/250213
22.15.0/250423 22
22.16.0/250521/alpine3.20 alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.17.0/250625 21/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
22.18.0/250801/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
22.19.0/250828
22.20.0/250924
22.21.0/251021
22.21.1/251029/alpine3.21 alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
22.22.0/260114 50 20/alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
22.22.3/260514/alpine3.22 alpine3.23 alpine3.24=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
22.23.0/260618 5 36/alpine3.23 alpine3.24=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
23.0.0/241016/alpine3.19 alpine3.20=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
23.1.0/241025
23.2.0/241116
23.3.0/241121/alpine3.19 alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
23.4.0/241210/alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
23.5.0/241219
23.6.0/250108 14
23.7.0/250131
23.8.0/250213
23.9.0/250226
23.10.0/250314
23.11.0/250401
23.11.1/250515/alpine3.20 alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
24.0.0/250506 2 7/alpine3.20 alpine3.21=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
24.1.0/250526/alpine3.20 alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
24.2.0/250609/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim
24.3.0/250625
24.4.0/250709 7
24.5.0/250801/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
24.6.0/250815
24.7.0/250828
24.8.0/250910
24.9.0/250926
24.10.0/251009
24.11.0/251028
24.11.1/251112/alpine3.21 alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
24.12.0/251211/alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
24.13.0/260114 28
24.14.0/260224 29
24.15.0/260416
24.16.0/260521/alpine3.22 alpine3.23 alpine3.24=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
24.17.0/260618/alpine3.23 alpine3.24=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
24.18.0/260624 36
24.19.0/260803
25.0.0/251016/alpine3.21 alpine3.22=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
25.1.0/251029
25.2.0/251112
25.2.1/251117/alpine3.21 alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
25.3.0/260114/alpine3.22 alpine3.23=alpine bookworm-slim=slim bookworm= bullseye bullseye-slim trixie trixie-slim
25.4.0/260119
25.5.0/260127
25.6.0/260203 8
25.7.0/260225
25.8.0/260303 8 14
25.9.0/260401
26.0.0/260506/alpine3.22 alpine3.23=alpine bookworm bookworm-slim bullseye bullseye-slim trixie-slim=slim trixie=
26.1.0/260507
26.2.0/260520
26.3.0/260601/alpine3.22 alpine3.23 alpine3.24=alpine bookworm bookworm-slim bullseye bullseye-slim trixie-slim=slim trixie=
26.3.1/260618/alpine3.23 alpine3.24=alpine bookworm bookworm-slim bullseye bullseye-slim trixie-slim=slim trixie=
26.4.0/260625
26.5.0/260708 22
26.6.0/260804
26.7.0/260805
!/alpine3.9
`,
};

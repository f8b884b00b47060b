/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const RUNTIMES = {
  perl: `
@latest/5.20.0..5.20.2 5.22.0..5.22.2 5.24.0..5.24.2 5.26.0..5.26.2 5.28.0..5.28.2 5.30.0..5.34.1 5.36.0..5.36.1 5.38.0..5.38.2 5.40.0..5.40.2 5.42.0..5.42.2 5.44.0
@stable/5.36.0..5.36.1 5.38.0..5.38.2 5.40.0..5.40.2 5.42.0..5.42.2 5.44.0
@devel/5.37.8..5.37.11 5.39.1..5.39.10 5.41.1..5.41.13 5.43.1..5.43.9 5.45.1..5.45.2
5.8.9/150504/= buster slim-buster slim-stretch slim-threaded-buster slim-threaded-stretch stretch threaded threaded-buster threaded-stretch
5.10.1/150504
5.12.5/150504
5.14.4/150504
5.16.3/150504
5.18.2/140707/= threaded
5.18.4/141003/= buster slim-buster slim-stretch slim-threaded-buster slim-threaded-stretch stretch threaded threaded-buster threaded-stretch
5.20.0/140707 71 152/= threaded
5.20.3/150918/= buster slim-buster slim-stretch slim-threaded-buster slim-threaded-stretch stretch threaded threaded-buster threaded-stretch
5.22.0/150602 195 139 307/= threaded
5.22.4/170728/= buster slim-buster slim-stretch slim-threaded-buster slim-threaded-stretch stretch threaded threaded-buster threaded-stretch
5.24.0/160520 288 146 129/= threaded
5.24.4/180419/= buster slim slim-buster slim-stretch slim-threaded slim-threaded-buster slim-threaded-stretch stretch threaded threaded-buster threaded-stretch
5.26.0/170728 129/= threaded
5.26.2/180419/= slim slim-threaded threaded
5.26.3/190128/buster= slim-buster=slim slim-stretch slim-threaded-buster=slim-threaded slim-threaded-stretch stretch threaded-buster=threaded threaded-stretch
5.28.0/180625/= slim slim-threaded threaded
5.28.1/190128/= slim-threaded threaded
5.28.2/190427 405/buster= slim-buster=slim slim-stretch slim-threaded-buster=slim-threaded slim-threaded-stretch stretch threaded-buster=threaded threaded-stretch
5.30.0/190528/= buster slim-buster=slim slim-stretch slim-threaded-buster=slim-threaded slim-threaded-stretch stretch threaded-buster=threaded threaded-stretch
5.30.1/191118 119/buster= slim-buster=slim slim-stretch slim-threaded-buster=slim-threaded slim-threaded-stretch stretch threaded-buster=threaded threaded-stretch
5.30.3/200605/bullseye= buster slim-bullseye=slim slim-buster slim-stretch slim-threaded-bullseye=slim-threaded slim-threaded-buster slim-threaded-stretch stretch threaded-bullseye=threaded threaded-buster threaded-stretch
5.32.0/200621/buster= slim-buster=slim slim-stretch slim-threaded-buster=slim-threaded slim-threaded-stretch stretch threaded-buster=threaded threaded-stretch
5.32.1/210126/bullseye= buster slim-bullseye=slim slim-buster slim-stretch slim-threaded-bullseye=slim-threaded slim-threaded-buster slim-threaded-stretch stretch threaded-bullseye=threaded threaded-buster threaded-stretch
5.34.0/210521 301/bullseye= buster slim-bullseye=slim slim-buster slim-threaded-bullseye=slim-threaded slim-threaded-buster threaded-bullseye=threaded threaded-buster
5.34.3/231130
5.36.0/220530
5.36.1/230424/bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster slim-threaded-bookworm=slim-threaded slim-threaded-bullseye slim-threaded-buster threaded-bookworm=threaded threaded-bullseye threaded-buster
5.36.3/231130
5.37.8/230124 28 28 31/bullseye= buster slim-bullseye=slim slim-buster slim-threaded-bullseye=slim-threaded slim-threaded-buster threaded-bullseye=threaded threaded-buster
5.38.0/230704/bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster slim-threaded-bookworm=slim-threaded slim-threaded-bullseye slim-threaded-buster threaded-bookworm=threaded threaded-bullseye threaded-buster
5.38.2/231130
5.38.3/250122 82/bookworm= bullseye slim-bookworm=slim slim-bullseye slim-threaded-bookworm=slim-threaded slim-threaded-bullseye threaded-bookworm=threaded threaded-bullseye
5.38.5/250817/bookworm bullseye slim-bookworm slim-bullseye slim-threaded-bookworm slim-threaded-bullseye slim-threaded-trixie=slim-threaded slim-trixie=slim threaded-bookworm threaded-bullseye threaded-trixie=threaded trixie=
5.39.1/230731 22 34 33 23 41 20 34 27 39/bookworm= bullseye slim-bookworm=slim slim-bullseye slim-threaded-bookworm=slim-threaded slim-threaded-bullseye threaded-bookworm=threaded threaded-bullseye
5.40.0/240610/bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster slim-threaded-bookworm=slim-threaded slim-threaded-bullseye slim-threaded-buster threaded-bookworm=threaded threaded-bullseye threaded-buster
5.40.1/250122 82/bookworm= bullseye slim-bookworm=slim slim-bullseye slim-threaded-bookworm=slim-threaded slim-threaded-bullseye threaded-bookworm=threaded threaded-bullseye
5.40.3/250817 227 125/bookworm bullseye slim-bookworm slim-bullseye slim-threaded-bookworm slim-threaded-bullseye slim-threaded-trixie=slim-threaded slim-trixie=slim threaded-bookworm threaded-bullseye threaded-trixie=threaded trixie=
5.41.1/240703 18 40 21 31 31/bookworm= bullseye slim-bookworm=slim slim-bullseye slim-threaded-bookworm=slim-threaded slim-threaded-bullseye threaded-bookworm=threaded threaded-bullseye
5.41.8/250122
5.41.10/250414
5.41.12/250506 38
5.42.0/250705 247 23 125/bookworm bullseye slim-bookworm slim-bullseye slim-threaded-bookworm slim-threaded-bullseye slim-threaded-trixie=slim-threaded slim-trixie=slim threaded-bookworm threaded-bullseye threaded-trixie=threaded trixie=
5.43.1/250817 7
5.43.4/251024 32 28 34 28 28
5.44.0/260717
5.45.1/260722 30
`,
  gcc: `
@latest/4.9.0..4.9.2 5.1.0..5.3.0 6.1.0..6.3.0 7.1.0..7.3.0 8.1.0..8.3.0 9.1.0..9.3.0 10.1.0..10.3.0 11.1.0..11.3.0 12.1.0..12.2.0 13.1.0..13.2.0 14.1.0..14.2.0 15.1.0..15.2.0 16.1.0..16.2.0
4.6.4/140915/=
4.7.4/140915
4.8.3/140915 102 182
4.9.0/140718 59 50 234 451
5.1.0/150429
5.2.0/150831
5.3.0/151216
5.4.0/160919
5.5.0/171018
6.1.0/160427
6.2.0/160919
6.3.0/161222
6.4.0/170705
6.5.0/181026
7.1.0/170502
7.2.0/170816
7.3.0/180126
7.4.0/181208
7.5.0/191114
8.1.0/180503
8.2.0/180726
8.3.0/190222
8.4.0/200304/buster=
8.5.0/210515
9.1.0/190503/=
9.2.0/190812
9.3.0/200312/buster=
9.4.0/210601
9.5.0/220527/bookworm bullseye= buster
10.1.0/200508/=
10.2.0/200723
10.3.0/210408/buster=
10.4.0/220628/bookworm bullseye= buster
10.5.0/230707/bullseye=
11.1.0/210429
11.2.0/210728
11.3.0/220421
11.4.0/230529/bookworm bullseye=
11.5.0/240719/bullseye=
12.1.0/220506
12.2.0/220819
12.3.0/230508/bookworm= bullseye
12.4.0/240621/bookworm=
12.5.0/250711
13.1.0/230426
13.2.0/230727
13.3.0/240521
13.4.0/250605
14.1.0/240508
14.2.0/240801
14.3.0/250523/bookworm trixie=
14.4.0/260626/trixie=
15.1.0/250425/bookworm=
15.2.0/250808/bookworm trixie=
15.3.0/260617/trixie=
16.1.0/260506
16.2.0/260811
!/buster
`,
  elixir: `
@latest/1.2..1.2.5 1.3.0..1.15.7 1.16.0..1.20.3
1.2/160505/onbuild slim
1.2.3/160304 28 34/=
1.2.6/160626/= slim
1.3.0/160626 9 11 73 12
1.4.0/170105 23 19
1.4.4/170516 40
1.5.0/170726 6 63 77/= alpine slim
1.6.0/180117 12 31 8 10 49
1.6.6/180625/= alpine otp-21 otp-21-alpine slim
1.7.1/180727 12 19 70/= alpine slim
1.8.0/190116 15
1.8.2/190528/= alpine otp-22 otp-22-alpine slim
1.9.0/190627 31 78/= alpine slim
1.9.4/191107
1.10.0/200130 12 24 51 73
1.11.1/201029 6 62 70
1.12.0/210520 9 34
1.12.3/210909/otp-24-alpine=alpine otp-24-slim=slim otp-24=
1.13.0/211205 10 35 28/= alpine slim
1.13.4/220413/otp-23-slim otp-24-alpine=alpine otp-24-slim=slim otp-24= otp-25 otp-25-alpine otp-25-slim
1.14.0/220903 39/= alpine slim
1.14.2/221113 65 76/= alpine otp-24 otp-24-alpine otp-24-slim slim
1.14.5/230523/otp-24 otp-24-alpine otp-24-slim otp-25 otp-25-alpine otp-25-slim otp-26-alpine=alpine otp-26-slim=slim otp-26=
1.15.0/230620 11/= alpine otp-24 otp-24-alpine otp-24-slim otp-25 otp-25-alpine otp-25-slim slim
1.15.4/230719
1.15.6/231003
1.15.7/231103 205/otp-24 otp-24-alpine otp-24-slim otp-25 otp-25-alpine otp-25-slim otp-26-alpine=alpine otp-26-slim=slim otp-26=
1.16.0/231223/= alpine otp-24 otp-24-alpine otp-24-slim otp-25 otp-25-alpine otp-25-slim slim
1.16.1/240206 34 76/otp-24 otp-24-alpine otp-24-slim otp-25 otp-25-alpine otp-25-slim otp-26-alpine=alpine otp-26-slim=slim otp-26=
1.17.0/240612 6 28 77/otp-25 otp-25-alpine otp-25-slim otp-26 otp-26-alpine otp-26-slim otp-27-alpine=alpine otp-27-slim=slim otp-27=
1.18.0/241226 2 43 35
1.18.4/250522/otp-25 otp-25-alpine otp-25-slim otp-26 otp-26-alpine otp-26-slim otp-27 otp-27-alpine otp-27-slim otp-28-alpine=alpine otp-28-slim=slim otp-28=
1.19.0/251021 1 17 6 17 46/otp-26 otp-26-alpine otp-26-slim otp-27 otp-27-alpine otp-27-slim otp-28-alpine=alpine otp-28-slim=slim otp-28=
1.20.0/260605 6 35 35/otp-27 otp-27-alpine otp-27-slim otp-28 otp-28-alpine otp-28-slim otp-29-alpine=alpine otp-29-slim=slim otp-29=
!/1-onbuild 1-otp-21 1-otp-21-alpine 1-otp-22 1-otp-22-alpine 1-otp-23-slim otp-23-slim 1-otp-24 1-otp-24-alpine 1-otp-24-slim 1-otp-25 1-otp-25-alpine 1-otp-25-slim 1-otp-26 1-otp-26-alpine 1-otp-26-slim 1-otp-27 1-otp-27-alpine 1-otp-27-slim 1-otp-28 1-otp-28-alpine 1-otp-28-slim 1-alpine 1-otp-29-alpine 1-slim 1-otp-29-slim 1 1-otp-29
`,
  swift: `
@latest/3.0.2..3.1.0 4.0..4.2.3 5.0..6.3.3
@bionic/5.1.1..5.1.5
3.0.2/161231/=
3.1.0/170328 227
4.0/170922
4.0.2/171110 31
4.1/180406
4.1.3/180803
4.2/180918
4.2.1/181108 89 27 28
5.0/190327/bionic= xenial
5.0.1/190423
5.0.2/190716 50/bionic-slim=slim bionic= xenial xenial-slim
5.1/190923
5.1.1/191011/bionic-sim=slim bionic= xenial xenial-sim xenial-slim
5.1.2/191108 37 50 37/bionic-sim=slim bionic= xenial xenial-slim
5.2/200325/bionic-slim=slim bionic= xenial xenial-slim
5.2.1/200331/bionic-slim=slim bionic= xenial xenial-sim xenial-slim
5.2.2/200417 14/bionic-slim=slim bionic= xenial xenial-slim
5.2.4/200530/amazonlinux2 bionic-slim=slim bionic= centos8 focal focal-slim xenial xenial-slim
5.2.5/200806/amazonlinux2 amazonlinux2-slim bionic-slim=slim bionic= centos7 centos7-slim centos8 centos8-slim focal focal-slim xenial xenial-slim
5.3/200917
5.3.1/201114 32 44
5.4.0/210428 28 34 73
5.5.0/210921 37 47
5.5.3/220211/amazonlinux2 amazonlinux2-slim bionic-slim=slim bionic= centos7 centos7-slim focal focal-slim xenial xenial-slim
5.6.0/220316 24 68 88/amazonlinux2 amazonlinux2-slim bionic-slim=slim bionic= centos7 centos7-slim focal focal-slim
5.7.0/220913 50 44 34/amazonlinux2 amazonlinux2-slim bionic bionic-slim centos7 centos7-slim focal focal-slim jammy-slim=slim jammy=
5.8.0/230331 63/amazonlinux2 amazonlinux2-slim bionic bionic-slim centos7 centos7-slim focal focal-slim jammy-slim=slim jammy= rhel-ubi9 rhel-ubi9-slim
5.9.0/230919
5.9.1/231019 53/amazonlinux2 amazonlinux2-slim centos7 centos7-slim focal focal-slim jammy-slim=slim jammy= rhel-ubi9 rhel-ubi9-slim
5.10.0/240306
5.10.1/240606/amazonlinux2 amazonlinux2-slim bookworm centos7 centos7-slim fedora39 focal focal-slim jammy-slim=slim jammy= mantic noble noble-slim rhel-ubi9 rhel-ubi9-slim
6.0.0/240917 8 33 45/amazonlinux2 amazonlinux2-slim bookworm fedora39 focal focal-slim jammy jammy-slim noble-slim=slim noble= rhel-ubi9 rhel-ubi9-slim
6.1.0/250401
6.1.1/250527 1/amazonlinux2 amazonlinux2-slim bookworm focal focal-slim jammy jammy-slim noble-slim=slim noble= rhel-ubi9 rhel-ubi9-slim
6.1.3/250906/amazonlinux2 amazonlinux2-slim bookworm jammy jammy-slim noble-slim=slim noble= rhel-ubi9 rhel-ubi9-slim
6.2.0/250916 49 35 3 77/amazonlinux2 amazonlinux2-slim bookworm bookworm-slim jammy jammy-slim noble-slim=slim noble= rhel-ubi9 rhel-ubi9-slim
6.3.0/260324
6.3.1/260420 23 48/amazonlinux2 amazonlinux2-slim amazonlinux2023 amazonlinux2023-slim bookworm bookworm-slim jammy jammy-slim noble-slim=slim noble= rhel-ubi9 rhel-ubi9-slim
!/5.1-xenial-sim bionic-xenial-sim 5.1-bionic-sim 5-bionic-sim bionic-sim bionic-bionic-sim bionic-bionic bionic-xenial bionic-xenial-slim 5-xenial-sim xenial-sim 5.2-xenial-sim 5-centos8 5-centos8-slim 5-xenial 5-xenial-slim 5-bionic 5-bionic-slim 5-amazonlinux2 5-amazonlinux2-slim 5-bookworm 5-centos7 5-centos7-slim 5-fedora39 5-focal 5-focal-slim 5-slim 5-jammy-slim 5 5-jammy 5-mantic 5-noble 5-noble-slim 5-rhel-ubi9 5-rhel-ubi9-slim 6-fedora39 6-focal 6-focal-slim 6-amazonlinux2 6-amazonlinux2-slim 6-amazonlinux2023 6-amazonlinux2023-slim 6-bookworm 6-bookworm-slim 6-jammy 6-jammy-slim 6-noble-slim 6-slim 6-noble 6 6-rhel-ubi9 6-rhel-ubi9-slim
`,
  'r-base': `
@latest/3.1.1..4.6.1
3.1.1/141118 1 119/=
3.2.0/150418 85 43 124 92 24
3.3.0/160510 50 131 128
3.4.0/170425 85 74 62 104
3.5.0/180430 70 168 89
3.6.0/190427 71 159 79
4.0.0/200501 36 16 111 129 44
4.1.0/210518 84 83 129
4.2.0/220422 63 130 134
4.3.0/230421 57 136 121
4.4.0/240424 53 138 119
4.5.0/250411 63 140 131
4.6.0/260424 61
!/3.1 3.2 3.3 3.4 3.5 3 3.6 4.0 4.1 4.2 4.3 4.4 4.5 4 4.6
`,
};

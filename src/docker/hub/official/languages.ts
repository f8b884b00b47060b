/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const LANGUAGES = {
  python: `
@latest/3.4.1..3.4.3 3.5.0..3.5.2 3.6.0..3.6.6 3.7.0..3.7.4 3.8.0..3.8.6 3.9.0..3.9.7 3.10.0..3.10.8 3.11.0..3.11.5 3.12.0..3.12.7 3.13.0..3.13.7 3.14.0..3.14.7
2.7.7/140623/=
2.7.8/140808 125 166/= onbuild slim wheezy
2.7.11/151208 203/= alpine onbuild slim wheezy
2.7.13/161222/alpine3.4=alpine alpine3.6 jessie= onbuild slim stretch wheezy
2.7.14/170918/alpine3.4=alpine alpine3.6 alpine3.7 jessie= onbuild slim-jessie=slim slim-stretch stretch wheezy
2.7.15/180503/alpine3.4 alpine3.6 alpine3.7 alpine3.8 alpine3.9=alpine jessie onbuild slim-jessie slim-stretch=slim stretch= wheezy
2.7.16/190304/alpine3.10=alpine alpine3.8 alpine3.9 buster= jessie slim-buster=slim slim-jessie slim-stretch stretch wheezy
2.7.17/191022/alpine3.10 alpine3.11=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.7.18/200420/alpine3.10 alpine3.11=alpine buster= slim-buster=slim slim-stretch stretch
3.2.6/150526/= onbuild slim wheezy
3.3.5/140922/= onbuild
3.3.6/141020 1065/alpine3.4=alpine jessie= onbuild slim wheezy
3.4.1/140623/= onbuild
3.4.2/141003 151/= onbuild slim wheezy
3.4.4/151222 189/= alpine onbuild slim wheezy
3.4.6/170120/alpine3.4=alpine jessie= onbuild slim wheezy
3.4.7/170809/alpine3.4=alpine jessie= onbuild slim-jessie=slim wheezy
3.4.8/180206/alpine3.4 alpine3.7 alpine3.8=alpine jessie onbuild slim-jessie slim-stretch=slim stretch= wheezy
3.4.9/180802/alpine3.7 alpine3.8 alpine3.9=alpine jessie slim-jessie slim-stretch=slim stretch= wheezy
3.4.10/190318/alpine3.8 alpine3.9=alpine jessie slim-jessie slim-stretch=slim stretch= wheezy
3.5.0/150914/= onbuild slim
3.5.1/151208 203/= alpine onbuild slim
3.5.3/170123/alpine3.4=alpine jessie= onbuild slim
3.5.4/170809/alpine3.4=alpine jessie= onbuild slim-jessie=slim
3.5.5/180206/alpine3.4 alpine3.7 alpine3.8=alpine jessie onbuild slim-jessie slim-stretch=slim stretch=
3.5.6/180802/alpine3.7 alpine3.8 alpine3.9=alpine jessie slim-jessie slim-stretch=slim stretch=
3.5.7/190318/alpine3.10=alpine alpine3.8 alpine3.9 buster= jessie slim-buster=slim slim-jessie slim-stretch stretch
3.5.8/191031/alpine3.10=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
3.5.9/191102/alpine3.10 alpine3.11 alpine3.12=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
3.5.10/200908/alpine3.11 alpine3.12=alpine buster= slim-buster=slim slim-stretch stretch
3.6.0/161228/= alpine onbuild slim
3.6.1/170322/= alpine alpine3.6 onbuild slim
3.6.2/170718/alpine3.4=alpine alpine3.6 jessie= onbuild slim stretch
3.6.3/171003 79/alpine3.4=alpine alpine3.6 alpine3.7 jessie= onbuild slim-jessie=slim slim-stretch stretch
3.6.5/180329/alpine3.4 alpine3.6 alpine3.7=alpine jessie onbuild slim-jessie slim-stretch=slim stretch=
3.6.6/180627/alpine3.6 alpine3.7 alpine3.8=alpine jessie onbuild slim-jessie slim-stretch=slim stretch=
3.6.7/181023/alpine3.6 alpine3.7 alpine3.8=alpine jessie slim-jessie slim-stretch=slim stretch=
3.6.8/181224/alpine3.10=alpine alpine3.6 alpine3.7 alpine3.8 alpine3.9 jessie slim-jessie slim-stretch=slim stretch=
3.6.9/190708/alpine3.10=alpine alpine3.9 buster= jessie slim-buster=slim slim-jessie slim-stretch stretch
3.6.10/191219/alpine3.10 alpine3.11 alpine3.12=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
3.6.11/200628/alpine3.11 alpine3.12=alpine buster= slim-buster=slim slim-stretch stretch
3.6.12/200818/alpine3.11 alpine3.12 alpine3.13=alpine buster= slim-buster=slim slim-stretch stretch
3.6.13/210216/alpine3.12 alpine3.13 alpine3.14=alpine buster= slim-buster=slim slim-stretch stretch
3.6.14/210629/alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster slim-stretch stretch
3.6.15/210907/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.7.0/180703 112/alpine3.7 alpine3.8=alpine slim-stretch=slim stretch=
3.7.2/181224/alpine3.7 alpine3.8 alpine3.9=alpine slim-stretch=slim stretch=
3.7.3/190327/alpine3.10=alpine alpine3.8 alpine3.9 slim-stretch=slim stretch=
3.7.4/190708 102/alpine3.10=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
3.7.6/191219/alpine3.10 alpine3.11=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
3.7.7/200310/alpine3.10 alpine3.11 alpine3.12=alpine buster= slim-buster=slim slim-stretch stretch
3.7.8/200628/alpine3.11 alpine3.12=alpine buster= slim-buster=slim slim-stretch stretch
3.7.9/200818/alpine3.11 alpine3.12 alpine3.13=alpine buster= slim-buster=slim slim-stretch stretch
3.7.10/210216/alpine3.12 alpine3.13 alpine3.14=alpine buster= slim-buster=slim slim-stretch stretch
3.7.11/210629/alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster slim-stretch stretch
3.7.12/210907/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.7.13/220316/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.7.14/220907/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.7.15/221011/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.7.16/221207/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster slim-bullseye=slim slim-buster
3.7.17/230607/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.8.0/191015/alpine3.10=alpine buster= slim-buster=slim
3.8.1/191219 68/alpine3.10 alpine3.11=alpine buster= slim-buster=slim
3.8.3/200514/alpine3.10 alpine3.11 alpine3.12=alpine buster= slim-buster=slim
3.8.4/200713 7 65/alpine3.11 alpine3.12=alpine buster= slim-buster=slim
3.8.7/201221/alpine3.11 alpine3.12 alpine3.13=alpine buster= slim-buster=slim
3.8.8/210219 42/alpine3.12 alpine3.13=alpine buster= slim-buster=slim
3.8.10/210504/alpine3.12 alpine3.13 alpine3.14=alpine buster= slim-buster=slim
3.8.11/210629/alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster
3.8.12/210831/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.8.13/220316/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.8.14/220907/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.8.15/221011/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.8.16/221207/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster slim-bullseye=slim slim-buster
3.8.17/230606/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.8.18/230825/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.8.19/240320/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.8.20/240909/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.9.0/201006/alpine3.12=alpine buster= slim-buster=slim
3.9.1/201207 74 42 3/alpine3.12 alpine3.13=alpine buster= slim-buster=slim
3.9.5/210504/alpine3.12 alpine3.13 alpine3.14=alpine buster= slim-buster=slim
3.9.6/210629 63 67/alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.9/211115/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.10/220115 60 8/alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.13/220517/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.14/220907/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.15/221011/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.16/221207/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster slim-bullseye=slim slim-buster
3.9.17/230606/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.9.18/230825/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.9.19/240320/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.9.20/240909/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.9.21/241204/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.9.22/250409/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.9.23/250604/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.9.24/251009 22/alpine3.21 alpine3.22=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.10.0/211005/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.1/211207 39 60/alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.4/220324/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.5/220606 57 36/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.8/221011/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.9/221207 63/alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.11/230405/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster slim-bullseye=slim slim-buster
3.10.12/230607/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.10.13/230825/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.10.14/240320/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.10.15/240909/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.10.16/241204/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.10.17/250408/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.10.18/250604/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.10.19/251009/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.10.20/260303/alpine3.22 alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.10.21/260813/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.11.0/221024/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.11.1/221207 63/alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.11.3/230405/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster slim-bullseye=slim slim-buster
3.11.4/230607/alpine3.17 alpine3.18=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.11.5/230825 38/alpine3.17 alpine3.18=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.7/231204/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.8/240207/alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.9/240403/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.10/240909/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.11/241204/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.12/250408/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.11.13/250604/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.11.14/251009/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.11.15/260303/alpine3.22 alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.11.16/260813/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.12.0/231002/alpine3.17 alpine3.18=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.1/231208 61/alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.3/240409/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.4/240607 61 33 22/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.8/241204/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.9/250204/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.10/250408/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.12.11/250604/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.12.12/251009/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.12.13/260303/alpine3.22 alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.12.14/260813/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.13.0/241007/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.13.1/241204/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.13.2/250204/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.13.3/250408/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.13.4/250604 7/alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.13.6/250806/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.13.7/250814 54 8/alpine3.21 alpine3.22=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.13.10/251203/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.13.11/251208 58 63/alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.13.14/260610 61/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.14.0/251007/alpine3.21 alpine3.22=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.14.1/251203/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.14.2/251208 58 63 33/alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.14.6/260610 56/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
`,
  golang: `
@latest/1.3 1.3.1..1.4.2 1.5.0..1.5.3 1.6.0..1.6.3 1.7.0..1.7.5 1.8.0..1.8.3 1.9.0..1.9.4 1.10.0..1.10.3 1.11.0..1.11.5 1.12.0..1.12.9 1.13.0..1.13.1 1.13.3..1.13.8 1.14.0..1.14.7 1.15.0..1.15.8 1.16.0..1.16.7 1.17.0..1.17.8 1.18.0..1.18.5 1.19.0..1.19.5 1.20.0..1.20.7 1.21.0..1.21.7 1.22.0..1.22.6 1.23.0..1.23.6 1.24.0..1.24.6 1.25.0..1.25.7 1.26.0..1.27.0
1.2/140814/= cross onbuild
1.2.0/141001
1.2.1/140814
1.2.2/140805
1.3/140805
1.3.0/141001
1.3.1/140814 48
1.3.3/141001/= cross onbuild wheezy
1.4.0/141211 36 33
1.4.3/150923/= alpine cross onbuild wheezy
1.5.0/150819/= onbuild wheezy
1.5.1/150909 85 41 91/= alpine onbuild wheezy
1.6.0/160217 56 8 88 136
1.7.0/160816 22
1.7.3/161019
1.7.4/161201 57/= alpine alpine3.5 onbuild wheezy
1.7.6/170523/alpine3.4=alpine alpine3.5 alpine3.6 jessie= onbuild wheezy
1.8.0/170216 50 46/= alpine onbuild stretch
1.8.3/170524 133 22 89 15/alpine3.5=alpine alpine3.6 jessie= onbuild stretch
1.9.0/170824 41/alpine3.6=alpine stretch=
1.9.2/171026 89 15 50 35/alpine3.6=alpine alpine3.7 stretch=
1.9.7/180608/alpine3.6 alpine3.7 alpine3.8=alpine stretch=
1.10.0/180216 41 35/alpine3.7=alpine stretch=
1.10.3/180608 80 67 41 4/alpine3.7 alpine3.8=alpine stretch=
1.10.8/190123/alpine3.7 alpine3.8 alpine3.9=alpine stretch=
1.11.0/180827 36 31 41 4/alpine3.7 alpine3.8=alpine stretch=
1.11.5/190123/alpine3.7 alpine3.8 alpine3.9=alpine stretch=
1.11.6/190314 22 3 4 25/alpine3.8 alpine3.9=alpine stretch=
1.11.11/190612/alpine3.10=alpine alpine3.8 alpine3.9 stretch=
1.11.12/190708 36/alpine3.10=alpine alpine3.9 buster= stretch
1.12.0/190226 16 22 3 4 25/alpine3.9=alpine stretch=
1.12.6/190612/alpine3.10=alpine alpine3.9 stretch=
1.12.7/190708 36 2 41 23 0 14/alpine3.10=alpine alpine3.9 buster= stretch
1.12.14/191205/alpine3.10 alpine3.11=alpine alpine3.9 buster= stretch
1.12.15/200109 19 15/alpine3.10 alpine3.11=alpine buster= stretch
1.13.0/190903 22 23 0 14/alpine3.10=alpine buster= stretch
1.13.5/191205 35 19 15 36 20 36/alpine3.10 alpine3.11=alpine buster= stretch
1.13.12/200601 43 3 20/alpine3.11 alpine3.12=alpine buster= stretch
1.14.0/200225 23 20 36/alpine3.11=alpine buster= stretch
1.14.4/200601 43 3 20 26 8 35 22 7/alpine3.11 alpine3.12=alpine buster= stretch
1.14.13/201203 47 16/alpine3.11 alpine3.12 alpine3.13=alpine buster= stretch
1.15.0/200811 21 8 35 22 7/alpine3.12=alpine buster=
1.15.6/201203 47/alpine3.12 alpine3.13=alpine buster=
1.15.8/210204 34 1 21 35/alpine3.12 alpine3.13=alpine buster= stretch
1.15.13/210603/alpine3.12 alpine3.13 alpine3.14=alpine buster= stretch
1.15.14/210712 24/alpine3.13 alpine3.14=alpine buster= stretch
1.16.0/210216 22 1 21 35/alpine3.12 alpine3.13=alpine buster= stretch
1.16.5/210603/alpine3.12 alpine3.13 alpine3.14=alpine buster= stretch
1.16.6/210712/alpine3.13 alpine3.14=alpine buster= stretch
1.16.7/210805 35 28/alpine3.13 alpine3.14=alpine bullseye= buster stretch
1.16.10/211104/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster stretch
1.16.11/211203 6 28 35 21/alpine3.14 alpine3.15=alpine bullseye= buster stretch
1.17.0/210816 24 28/alpine3.13 alpine3.14=alpine bullseye= buster stretch
1.17.3/211104/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster stretch
1.17.4/211203 6 28 35 21 41/alpine3.14 alpine3.15=alpine bullseye= buster stretch
1.17.10/220510/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster stretch
1.17.11/220601/alpine3.15 alpine3.16=alpine bullseye= buster stretch
1.17.12/220712 20/alpine3.15 alpine3.16=alpine bullseye= buster
1.18.0/220315 29/alpine3.14 alpine3.15=alpine bullseye= buster stretch
1.18.2/220510/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster stretch
1.18.3/220601/alpine3.15 alpine3.16=alpine bullseye= buster stretch
1.18.4/220712 20 36 28/alpine3.15 alpine3.16=alpine bullseye= buster
1.18.8/221101/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster
1.18.9/221206 35/alpine3.16 alpine3.17=alpine bullseye= buster
1.19.0/220802 35 28/alpine3.15 alpine3.16=alpine bullseye= buster
1.19.3/221101/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster
1.19.4/221206 35 35 21 28/alpine3.16 alpine3.17=alpine bullseye= buster
1.19.9/230502/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster
1.19.10/230606/alpine3.17 alpine3.18=alpine bookworm= bullseye buster
1.19.11/230711 21 38/alpine3.17 alpine3.18=alpine bookworm= bullseye
1.20.0/230201 13 21 28/alpine3.16 alpine3.17=alpine bullseye= buster
1.20.4/230502/alpine3.16 alpine3.17 alpine3.18=alpine bullseye= buster
1.20.5/230606/alpine3.17 alpine3.18=alpine bookworm= bullseye buster
1.20.6/230711 21 36 29 5 28/alpine3.17 alpine3.18=alpine bookworm= bullseye
1.20.12/231205/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
1.20.13/240109 28/alpine3.18 alpine3.19=alpine bookworm= bullseye
1.21.0/230808 29 29 5 28/alpine3.17 alpine3.18=alpine bookworm= bullseye
1.21.5/231205/alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye
1.21.6/240109 28 28 29/alpine3.18 alpine3.19=alpine bookworm= bullseye
1.21.10/240507/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
1.21.11/240604 28 35/alpine3.19 alpine3.20=alpine bookworm= bullseye
1.22.0/240207 27 29/alpine3.18 alpine3.19=alpine bookworm= bullseye
1.22.3/240507/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye
1.22.4/240604 28 35 30 26 37/alpine3.19 alpine3.20=alpine bookworm= bullseye
1.22.10/241203/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
1.22.11/250116 19/alpine3.20 alpine3.21=alpine bookworm= bullseye
1.23.0/240813 23 26 37/alpine3.19 alpine3.20=alpine bookworm= bullseye
1.23.4/241203/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye
1.23.5/250116 19 28 28/alpine3.20 alpine3.21=alpine bookworm= bullseye
1.23.9/250506/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye
1.23.10/250605 33 29/alpine3.21 alpine3.22=alpine bookworm= bullseye
1.24.0/250211 21 28/alpine3.20 alpine3.21=alpine bookworm= bullseye
1.24.3/250506/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye
1.24.4/250605 33/alpine3.21 alpine3.22=alpine bookworm= bullseye
1.24.6/250806/alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
1.24.7/250903 34 6 23/alpine3.21 alpine3.22=alpine bookworm trixie=
1.24.11/251202/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
1.24.12/260115 20/alpine3.22 alpine3.23=alpine bookworm trixie=
1.25.0/250812 22 34 6 23/alpine3.21 alpine3.22=alpine bookworm trixie=
1.25.5/251202/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
1.25.6/260115 20 30 32 30/alpine3.22 alpine3.23=alpine bookworm trixie=
1.25.11/260602/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
1.25.12/260707 37 6/alpine3.23 alpine3.24=alpine bookworm trixie=
1.26.0/260210 24 32 30/alpine3.22 alpine3.23=alpine bookworm trixie=
1.26.4/260602/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
1.26.5/260707 37 6/alpine3.23 alpine3.24=alpine bookworm trixie=
1.27.0/260819
tip/250209 7 7 6 6 9 6 7 8 7 7 6 8 5 8/alpine3.20 alpine3.21=alpine bookworm= bullseye
tip/250524/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye
tip/250530 8 6 7 9 5 7 9 6 6/alpine3.21 alpine3.22=alpine bookworm= bullseye
tip/250808/alpine3.21 alpine3.22=alpine bookworm bullseye trixie=
tip/250815 8 8 6 6 7 8 6 8 6 9 7 6 7 8/alpine3.21 alpine3.22=alpine bookworm trixie=
tip/251128/alpine3.21 alpine3.22 alpine3.23=alpine bookworm trixie=
tip/251206 7 7 7 7 6 7 8 7 7 8 6 8 7 6 7 7 7 7 7 8 7 7 7 6 7/alpine3.22 alpine3.23=alpine bookworm trixie=
tip/260606/alpine3.22 alpine3.23 alpine3.24=alpine bookworm trixie=
tip/260613 6 7 6 8 9 7 5 9 6/alpine3.23 alpine3.24=alpine bookworm trixie=
!/1-alpine3.4
`,
  ruby: `
@latest/2.1.2..2.1.5 2.2.0..2.2.4 2.3.0..2.3.3 2.4.0..2.4.3 2.5.0..2.5.3 2.6.0..2.6.5 2.7.0..2.7.2 3.0.0..3.0.3 3.1.0..3.1.3 3.2.0..3.2.2 3.3.0..3.3.6 3.4.1..3.4.8 4.0.0..4.0.6
1.9.3/140815/p547 p547-onbuild p550 p550-onbuild p551-onbuild=onbuild p551-slim=slim p551-wheezy=wheezy p551=
2.0.0/140922/p576 p576-onbuild p594 p594-onbuild p598 p598-onbuild p598-slim p598-wheezy p643 p643-onbuild p643-slim p643-wheezy p645 p645-onbuild p645-slim p645-wheezy=wheezy p647 p647-onbuild p647-slim p648-onbuild=onbuild p648-slim=slim p648=
2.1.2/140604 110 37/= onbuild
2.1.5/141114 151/= onbuild slim wheezy
2.1.7/150819/= onbuild slim
2.1.8/151216 110 119/= alpine onbuild slim
2.2.0/141226 67 42/= onbuild slim wheezy
2.2.3/150819/= onbuild slim
2.2.4/151216 132 205/= alpine onbuild slim
2.2.7/170330 169 91 104/alpine3.4=alpine jessie= onbuild slim-jessie=slim
2.3.0/151228 120 205 4/= alpine onbuild slim
2.3.4/170330 169/alpine3.4=alpine jessie= onbuild slim-jessie=slim
2.3.6/171215/alpine3.4=alpine jessie= onbuild slim-jessie=slim slim-stretch stretch
2.3.7/180329/alpine3.4 alpine3.7 alpine3.8=alpine jessie onbuild slim-jessie slim-stretch=slim stretch=
2.3.8/181018/alpine3.7 alpine3.8=alpine jessie slim-jessie slim-stretch=slim stretch=
2.4.0/161228/= alpine onbuild slim
2.4.1/170322/alpine3.4=alpine alpine3.6 jessie= onbuild slim-jessie=slim slim-stretch stretch
2.4.2/170915 91/alpine3.4=alpine alpine3.6 alpine3.7 jessie= onbuild slim-jessie=slim slim-stretch stretch
2.4.4/180329/alpine3.4 alpine3.6 alpine3.7=alpine jessie onbuild slim-jessie slim-stretch=slim stretch=
2.4.5/181018/alpine3.6 alpine3.7 alpine3.8 alpine3.9=alpine jessie slim-jessie slim-stretch=slim stretch=
2.4.6/190403/alpine3.10=alpine alpine3.8 alpine3.9 buster= jessie slim-buster=slim slim-jessie slim-stretch stretch
2.4.7/190828 34/alpine3.10=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.4.9/191002/alpine3.10 alpine3.11=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.4.10/200331/alpine3.10 alpine3.11=alpine buster= slim-buster=slim slim-stretch stretch
2.5.0/171226 93/alpine3.7=alpine slim-stretch=slim stretch=
2.5.3/181018/alpine3.7 alpine3.8 alpine3.9=alpine slim-stretch=slim stretch=
2.5.4/190314/alpine3.8 alpine3.9=alpine slim-stretch=slim stretch=
2.5.5/190318/alpine3.10=alpine alpine3.8 alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.5.6/190828/alpine3.10=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.5.7/191001/alpine3.10 alpine3.11=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.5.8/200331/alpine3.10 alpine3.11 alpine3.12 alpine3.13=alpine buster= slim-buster=slim slim-stretch stretch
2.5.9/210405/alpine3.12 alpine3.13=alpine buster= slim-buster=slim slim-stretch stretch
2.6.0/181227/alpine3.7 alpine3.8=alpine slim-stretch=slim stretch=
2.6.1/190201 41/alpine3.8 alpine3.9=alpine slim-stretch=slim stretch=
2.6.3/190417/alpine3.10=alpine alpine3.8 alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.6.4/190828/alpine3.10=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.6.5/191001/alpine3.10 alpine3.11=alpine alpine3.9 buster= slim-buster=slim slim-stretch stretch
2.6.6/200331/alpine3.10 alpine3.11 alpine3.12 alpine3.13=alpine buster= slim-buster=slim slim-stretch stretch
2.6.7/210405/alpine3.12 alpine3.13=alpine buster= slim-buster=slim slim-stretch stretch
2.6.8/210707/alpine3.12 alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster slim-stretch stretch
2.6.9/211124/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
2.6.10/220412/alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
2.7.0/191227/alpine3.10 alpine3.11=alpine buster= slim-buster=slim
2.7.1/200331/alpine3.10 alpine3.11 alpine3.12=alpine buster= slim-buster=slim
2.7.2/201002/alpine3.11 alpine3.12 alpine3.13=alpine buster= slim-buster=slim
2.7.3/210405/alpine3.12 alpine3.13=alpine buster= slim-buster=slim
2.7.4/210707/alpine3.12 alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster
2.7.5/211124/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
2.7.6/220412/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
2.7.7/221125/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
2.7.8/230330/alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.0.0/201228 98/alpine3.12 alpine3.13=alpine buster= slim-buster=slim
3.0.2/210707/alpine3.12 alpine3.13 alpine3.14=alpine bullseye= buster slim-bullseye=slim slim-buster
3.0.3/211124/alpine3.13 alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.0.4/220412/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.0.5/221125/alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.0.6/230330 390/alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.1.0/211227 53/alpine3.14 alpine3.15=alpine bullseye= buster slim-bullseye=slim slim-buster
3.1.2/220412/alpine3.14 alpine3.15 alpine3.16=alpine bullseye= buster slim-bullseye=slim slim-buster
3.1.3/221125/alpine3.15 alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.1.4/230330/alpine3.16 alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.1.5/240423/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.1.6/240529/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.1.7/250326/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.0/221227 43/alpine3.16 alpine3.17=alpine bullseye= buster slim-bullseye=slim slim-buster
3.2.2/230330/alpine3.16 alpine3.17 alpine3.18 alpine3.19=alpine bookworm= bullseye buster slim-bookworm=slim slim-bullseye slim-buster
3.2.3/240118/alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.4/240423/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.5/240726/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.6/241030/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.7/250204/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.8/250326/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.2.9/250724/alpine3.21 alpine3.22 alpine3.23=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.2.10/260114 72/alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.3.0/231226/alpine3.18 alpine3.19=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.3.1/240423/alpine3.18 alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.3.2/240530 13 27 56/alpine3.19 alpine3.20=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.3.6/241105/alpine3.19 alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.3.7/250115/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.3.8/250409/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.3.9/250724/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.3.10/251024/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.3.11/260326/alpine3.22 alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.3.12/260716/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.4.1/241225 52 58/alpine3.20 alpine3.21=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.4.4/250514/alpine3.20 alpine3.21 alpine3.22=alpine bookworm= bullseye slim-bookworm=slim slim-bullseye
3.4.5/250715/alpine3.21 alpine3.22=alpine bookworm bullseye slim-bookworm slim-bullseye slim-trixie=slim trixie=
3.4.6/250916/alpine3.21 alpine3.22=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.4.7/251008/alpine3.21 alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.4.8/251217/alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.4.9/260311/alpine3.22 alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
3.4.10/260630/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
4.0.0/251225 19 63 35 20/alpine3.22 alpine3.23=alpine bookworm slim-bookworm slim-trixie=slim trixie=
4.0.5/260520/alpine3.22 alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
4.0.6/260714/alpine3.23 alpine3.24=alpine bookworm slim-bookworm slim-trixie=slim trixie=
!/1.9-p547 1-p547 1.9-p547-onbuild 1-p547-onbuild 1.9-p550 1-p550 1.9-p550-onbuild 1-p550-onbuild 1.9-p551-onbuild 1-p551-onbuild 1.9-p551-slim 1-p551-slim 1.9-p551-wheezy 1-p551-wheezy 1.9-p551 1-p551 2.0-p576 2-p576 2.0-p576-onbuild 2-p576-onbuild 2.0-p594 2-p594 2.0-p594-onbuild 2-p594-onbuild 2.0-p598 2-p598 2.0-p598-onbuild 2-p598-onbuild 2.0-p598-slim 2-p598-slim 2.0-p598-wheezy 2-p598-wheezy 2.0-p643 2-p643 2.0-p643-onbuild 2-p643-onbuild 2.0-p643-slim 2-p643-slim 2.0-p643-wheezy 2-p643-wheezy 2.0-p645 2-p645 2.0-p645-onbuild 2-p645-onbuild 2.0-p645-slim 2-p645-slim 2.0-p645-wheezy 2-p645-wheezy 2.0-p647 2-p647 2.0-p647-onbuild 2-p647-onbuild 2.0-p647-slim 2-p647-slim 2.0-p648-onbuild 2-p648-onbuild 2.0-p648-slim 2-p648-slim 2.0-p648 2-p648
`,
  php: `
@latest/5.6.0..5.6.16 7.0.0..7.0.13 7.1.0..7.1.12 7.2.0..7.2.12 7.3.0..7.3.12 7.4.0..7.4.12 8.0.0..8.0.13 8.1.0..8.1.13 8.2.0..8.2.12 8.3.0..8.3.13 8.4.1..8.4.14 8.5.0..8.5.9
5.3.29/140903/apache cli=
5.4.32/140903/apache cli
5.4.33/140922 28/apache cli=
5.4.35/141114 35 38 24 29 32 24 28 31 29 27/apache cli= fpm
5.5.16/140903/apache cli
5.5.17/140922 28/apache cli=
5.5.19/141114 34 39 24 29 32 24 28 31 29 27 25/apache cli= fpm
5.5.31/160107 28/apache cli= fpm zts
5.5.33/160308 27 25 28 28 27/alpine apache cli= fpm fpm-alpine zts zts-alpine
5.6.0/140903/apache cli
5.6.1/141003 17/apache cli=
5.6.3/141114 35 38 24 29 32 24 28 31 29 27 25 29 32/apache cli= fpm
5.6.17/160107 28/apache cli= fpm zts
5.6.19/160308 27 25 28 27 29 31 25 31 28 29 41/alpine apache cli= fpm fpm-alpine zts zts-alpine
5.6.31/170710 112 70 56 29/apache-jessie=apache cli-alpine3.4=cli-alpine=alpine3.4=alpine cli-jessie=jessie=cli= fpm-alpine3.4=fpm-alpine fpm-jessie=fpm zts-alpine3.4=zts-alpine zts-jessie=zts
5.6.36/180503/apache-jessie apache-stretch=apache cli-alpine3.4=alpine3.4 cli-alpine3.7=cli-alpine=alpine3.7=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.4 fpm-alpine3.7=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.4 zts-alpine3.7=zts-alpine zts-jessie zts-stretch=zts
5.6.37/180720 56/apache-jessie apache-stretch=apache cli-alpine3.7=alpine3.7 cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.7 fpm-alpine3.8=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.7 zts-alpine3.8=zts-alpine zts-jessie zts-stretch=zts
5.6.39/181208 35/apache-jessie apache-stretch=apache cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.8=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.8=zts-alpine zts-jessie zts-stretch=zts
7.0.0/151203 15/apache cli= fpm
7.0.2/160107 28/apache cli= fpm zts
7.0.4/160308 27 25 28 27 28 29 28 28 31 25 45 25 28 32 24 27 29 27 28/alpine apache cli= fpm fpm-alpine zts zts-alpine
7.0.24/170928 28 32 42 56 29/apache-jessie=apache cli-alpine3.4=cli-alpine=alpine3.4=alpine cli-jessie=jessie=cli= fpm-alpine3.4=fpm-alpine fpm-jessie=fpm zts-alpine3.4=zts-alpine zts-jessie=zts
7.0.30/180426/apache-jessie apache-stretch=apache cli-alpine3.4=alpine3.4 cli-alpine3.7=cli-alpine=alpine3.7=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.4 fpm-alpine3.7=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.4 zts-alpine3.7=zts-alpine zts-jessie zts-stretch=zts
7.0.31/180720 56 85/apache-jessie apache-stretch=apache cli-alpine3.7=cli-alpine=alpine3.7=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.7=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.7=zts-alpine zts-jessie zts-stretch=zts
7.1.0/161206 48 28 25 32 24 31 25 27 29/alpine apache cli= fpm fpm-alpine zts zts-alpine
7.1.10/170929 31 28 42 29 27 29/apache-jessie=apache cli-alpine3.4=cli-alpine=alpine3.4=alpine cli-jessie=jessie=cli= fpm-alpine3.4=fpm-alpine fpm-jessie=fpm zts-alpine3.4=zts-alpine zts-jessie=zts
7.1.17/180503/apache-jessie apache-stretch=apache cli-alpine3.4=alpine3.4 cli-alpine3.7=cli-alpine=alpine3.7=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.4 fpm-alpine3.7=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.4 zts-alpine3.7=zts-alpine zts-jessie zts-stretch=zts
7.1.18/180529 29 23/apache-jessie apache-stretch=apache cli-alpine3.7=cli-alpine=alpine3.7=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.7=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.7=zts-alpine zts-jessie zts-stretch=zts
7.1.21/180821 24 28/apache-jessie apache-stretch=apache cli-alpine3.7=alpine3.7 cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.7 fpm-alpine3.8=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.7 zts-alpine3.8=zts-alpine zts-jessie zts-stretch=zts
7.1.24/181112 26/apache-jessie apache-stretch=apache cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.8=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.8=zts-alpine zts-jessie zts-stretch=zts
7.1.26/190110 56 29 28/apache-jessie apache-stretch=apache cli-alpine3.8=alpine3.8 cli-alpine3.9=cli-alpine=alpine3.9=alpine cli-jessie=jessie cli-stretch=stretch=cli= fpm-alpine3.8 fpm-alpine3.9=fpm-alpine fpm-jessie fpm-stretch=fpm zts-alpine3.8 zts-alpine3.9=zts-alpine zts-jessie zts-stretch=zts
7.1.30/190530/apache-buster=apache apache-jessie apache-stretch cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-alpine3.8=alpine3.8 cli-alpine3.9=alpine3.9 cli-buster=buster=cli= cli-jessie=jessie cli-stretch=stretch fpm-alpine3.10=fpm-alpine fpm-alpine3.8 fpm-alpine3.9 fpm-buster=fpm fpm-jessie fpm-stretch zts-alpine3.10=zts-alpine zts-alpine3.8 zts-alpine3.9 zts-buster=zts zts-jessie zts-stretch
7.1.31/190802 28 56/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-alpine3.9=alpine3.9 cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10=fpm-alpine fpm-alpine3.9 fpm-buster=fpm fpm-stretch zts-alpine3.10=zts-alpine zts-alpine3.9 zts-buster=zts zts-stretch
7.2.0/171130 39 29 27 29/apache-stretch=apache cli-alpine3.6=cli-alpine=alpine3.6=alpine cli-alpine3.7=alpine3.7 cli-stretch=stretch=cli= fpm-alpine3.6=fpm-alpine fpm-alpine3.7 fpm-stretch=fpm zts-alpine3.6=zts-alpine zts-alpine3.7 zts-stretch=zts
7.2.5/180426 29 33 23/apache-stretch=apache cli-alpine3.6=alpine3.6 cli-alpine3.7=cli-alpine=alpine3.7=alpine cli-stretch=stretch=cli= fpm-alpine3.6 fpm-alpine3.7=fpm-alpine fpm-stretch=fpm zts-alpine3.6 zts-alpine3.7=zts-alpine zts-stretch=zts
7.2.9/180821 24 28/apache-stretch=apache cli-alpine3.6=alpine3.6 cli-alpine3.7=alpine3.7 cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-stretch=stretch=cli= fpm-alpine3.6 fpm-alpine3.7 fpm-alpine3.8=fpm-alpine fpm-stretch=fpm zts-alpine3.6 zts-alpine3.7 zts-alpine3.8=zts-alpine zts-stretch=zts
7.2.12/181109 29/apache-stretch=apache cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-stretch=stretch=cli= fpm-alpine3.8=fpm-alpine fpm-stretch=fpm zts-alpine3.8=zts-alpine zts-stretch=zts
7.2.14/190110 29 27 29 28/apache-stretch=apache cli-alpine3.8=alpine3.8 cli-alpine3.9=cli-alpine=alpine3.9=alpine cli-stretch=stretch=cli= fpm-alpine3.8 fpm-alpine3.9=fpm-alpine fpm-stretch=fpm zts-alpine3.8 zts-alpine3.9=zts-alpine zts-stretch=zts
7.2.19/190530/apache-stretch=apache cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-alpine3.8=alpine3.8 cli-alpine3.9=alpine3.9 cli-stretch=stretch=cli= fpm-alpine3.10=fpm-alpine fpm-alpine3.8 fpm-alpine3.9 fpm-stretch=fpm zts-alpine3.10=zts-alpine zts-alpine3.8 zts-alpine3.9 zts-stretch=zts
7.2.20/190704 28 29 27 28 28/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-alpine3.9=alpine3.9 cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10=fpm-alpine fpm-alpine3.9 fpm-buster=fpm fpm-stretch zts-alpine3.10=zts-alpine zts-alpine3.9 zts-buster=zts zts-stretch
7.2.26/191218/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10 cli-alpine3.11=alpine3.11=cli-alpine=alpine cli-alpine3.9=alpine3.9 cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10 fpm-alpine3.11=fpm-alpine fpm-alpine3.9 fpm-buster=fpm fpm-stretch zts-alpine3.10 zts-alpine3.11=zts-alpine zts-alpine3.9 zts-buster=zts zts-stretch
7.2.27/200123 28 28 29/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10 cli-alpine3.11=alpine3.11=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10 fpm-alpine3.11=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.10 zts-alpine3.11=zts-alpine zts-buster=zts zts-stretch
7.2.31/200514/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10 cli-alpine3.11=alpine3.11 cli-alpine3.12=alpine3.12=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10 fpm-alpine3.11 fpm-alpine3.12=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.10 zts-alpine3.11 zts-alpine3.12=zts-alpine zts-buster=zts zts-stretch
7.2.32/200709 28 56/apache-buster=apache apache-stretch cli-alpine3.11=alpine3.11 cli-alpine3.12=alpine3.12=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.11 fpm-alpine3.12=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.11 zts-alpine3.12=zts-alpine zts-buster=zts zts-stretch
7.3.0/181208/apache-stretch=apache cli-alpine3.8=cli-alpine=alpine3.8=alpine cli-stretch=stretch=cli= fpm-alpine3.8=fpm-alpine fpm-stretch=fpm zts-alpine3.8=zts-alpine zts-stretch=zts
7.3.1/190110 29 27 29 28/apache-stretch=apache cli-alpine3.8=alpine3.8 cli-alpine3.9=cli-alpine=alpine3.9=alpine cli-stretch=stretch=cli= fpm-alpine3.8 fpm-alpine3.9=fpm-alpine fpm-stretch=fpm zts-alpine3.8 zts-alpine3.9=zts-alpine zts-stretch=zts
7.3.6/190530/apache-stretch=apache cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-alpine3.8=alpine3.8 cli-alpine3.9=alpine3.9 cli-stretch=stretch=cli= fpm-alpine3.10=fpm-alpine fpm-alpine3.8 fpm-alpine3.9 fpm-stretch=fpm zts-alpine3.10=zts-alpine zts-alpine3.8 zts-alpine3.9 zts-stretch=zts
7.3.7/190704 28 29 27 28 28/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-alpine3.9=alpine3.9 cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10=fpm-alpine fpm-alpine3.9 fpm-buster=fpm fpm-stretch zts-alpine3.10=zts-alpine zts-alpine3.9 zts-buster=zts zts-stretch
7.3.13/191218/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10 cli-alpine3.11=alpine3.11=cli-alpine=alpine cli-alpine3.9=alpine3.9 cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10 fpm-alpine3.11=fpm-alpine fpm-alpine3.9 fpm-buster=fpm fpm-stretch zts-alpine3.10 zts-alpine3.11=zts-alpine zts-alpine3.9 zts-buster=zts zts-stretch
7.3.14/200123 28 28 28 28/apache-buster=apache apache-stretch cli-alpine3.10=alpine3.10 cli-alpine3.11=alpine3.11=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.10 fpm-alpine3.11=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.10 zts-alpine3.11=zts-alpine zts-buster=zts zts-stretch
7.3.19/200611 28 28 28 28 28 32/apache-buster=apache apache-stretch cli-alpine3.11=alpine3.11 cli-alpine3.12=alpine3.12=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.11 fpm-alpine3.12=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.11 zts-alpine3.12=zts-alpine zts-buster=zts zts-stretch
7.3.26/210107/apache-buster=apache apache-stretch cli-alpine3.11=alpine3.11 cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.11 fpm-alpine3.12 fpm-alpine3.13=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.11 zts-alpine3.12 zts-alpine3.13=zts-alpine zts-buster=zts zts-stretch
7.3.27/210204/apache-buster=apache apache-stretch cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.12 fpm-alpine3.13=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.12 zts-alpine3.13=zts-alpine zts-buster=zts zts-stretch
7.3.28/210429/apache-buster=apache apache-stretch cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-buster=buster=cli= cli-stretch=stretch fpm-alpine3.12 fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-buster=fpm fpm-stretch zts-alpine3.12 zts-alpine3.13 zts-alpine3.14=zts-alpine zts-buster=zts zts-stretch
7.3.29/210701/apache-bullseye=apache apache-buster apache-stretch cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster cli-stretch=stretch fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-bullseye=fpm fpm-buster fpm-stretch zts-alpine3.13 zts-alpine3.14=zts-alpine zts-bullseye=zts zts-buster zts-stretch
7.3.30/210826 28 35/apache-bullseye=apache apache-buster cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.13 zts-alpine3.14=zts-alpine zts-bullseye=zts zts-buster
7.3.33/211118/apache-bullseye=apache apache-buster cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.13 fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.13 zts-alpine3.14 zts-alpine3.15=zts-alpine zts-bullseye=zts zts-buster
7.4.0/191128/apache-buster=apache cli-alpine3.10=alpine3.10=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.10=fpm-alpine fpm-buster=fpm zts-alpine3.10=zts-alpine zts-buster=zts
7.4.1/191218 36 28 28 28 28/apache-buster=apache cli-alpine3.10=alpine3.10 cli-alpine3.11=alpine3.11=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.10 fpm-alpine3.11=fpm-alpine fpm-buster=fpm zts-alpine3.10 zts-alpine3.11=zts-alpine zts-buster=zts
7.4.7/200611 28 28 28 28 28 32/apache-buster=apache cli-alpine3.11=alpine3.11 cli-alpine3.12=alpine3.12=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.11 fpm-alpine3.12=fpm-alpine fpm-buster=fpm zts-alpine3.11 zts-alpine3.12=zts-alpine zts-buster=zts
7.4.14/210107/apache-buster=apache cli-alpine3.11=alpine3.11 cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.11 fpm-alpine3.12 fpm-alpine3.13=fpm-alpine fpm-buster=fpm zts-alpine3.11 zts-alpine3.12 zts-alpine3.13=zts-alpine zts-buster=zts
7.4.15/210204 28/apache-buster=apache cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.12 fpm-alpine3.13=fpm-alpine fpm-buster=fpm zts-alpine3.12 zts-alpine3.13=zts-alpine zts-buster=zts
7.4.18/210430 6
7.4.20/210603/apache-buster=apache cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.12 fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-buster=fpm zts-alpine3.12 zts-alpine3.13 zts-alpine3.14=zts-alpine zts-buster=zts
7.4.21/210701/apache-buster=apache cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-buster=fpm zts-alpine3.13 zts-alpine3.14=zts-alpine zts-buster=zts
7.4.22/210729 28 28 29/apache-bullseye=apache apache-buster cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.13 zts-alpine3.14=zts-alpine zts-bullseye=zts zts-buster
7.4.26/211118/apache-bullseye=apache apache-buster cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.13 fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.13 zts-alpine3.14 zts-alpine3.15=zts-alpine zts-bullseye=zts zts-buster
7.4.27/211216 63/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.14 zts-alpine3.15=zts-alpine zts-bullseye=zts zts-buster
7.4.29/220415/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15 fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.14 zts-alpine3.15 zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
7.4.30/220609/apache-bullseye=apache apache-buster cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.15 fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.15 zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
7.4.32/220929 35
8.0.0/201130/apache-buster=apache cli-alpine3.12=alpine3.12=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.12=fpm-alpine fpm-buster=fpm zts-buster=zts
8.0.1/210107 28 28/apache-buster=apache cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.12 fpm-alpine3.13=fpm-alpine fpm-buster=fpm zts-buster=zts
8.0.5/210429 8
8.0.7/210603/apache-buster=apache cli-alpine3.12=alpine3.12 cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.12 fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-buster=fpm zts-buster=zts
8.0.8/210701/apache-buster=apache cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-buster=buster=cli= fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-buster=fpm zts-buster=zts
8.0.9/210729 28 28 28/apache-bullseye=apache apache-buster cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.13 fpm-alpine3.14=fpm-alpine fpm-bullseye=fpm fpm-buster zts-bullseye=zts zts-buster
8.0.13/211119/apache-bullseye=apache apache-buster cli-alpine3.13=alpine3.13 cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.13 fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-bullseye=zts zts-buster
8.0.14/211217 34 29 28/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-bullseye=zts zts-buster
8.0.18/220415/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.14 zts-alpine3.15=zts-alpine zts-bullseye=zts zts-buster
8.0.19/220512/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15 fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.14 zts-alpine3.15 zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
8.0.20/220609 28 28 28 29 28 29/apache-bullseye=apache apache-buster cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.15 fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.15 zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
8.0.27/230105 40 114 61/apache-bullseye=apache apache-buster cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
8.1.0/211129 18 35 28 28/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-bullseye=zts zts-buster
8.1.5/220415/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.14 zts-alpine3.15=zts-alpine zts-bullseye=zts zts-buster
8.1.6/220512/apache-bullseye=apache apache-buster cli-alpine3.14=alpine3.14 cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.14 fpm-alpine3.15 fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.14 zts-alpine3.15 zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
8.1.7/220609 28 28 28 28 29/apache-bullseye=apache apache-buster cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.15 fpm-alpine3.16=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.15 zts-alpine3.16=zts-alpine zts-bullseye=zts zts-buster
8.1.13/221126/apache-bullseye=apache apache-buster cli-alpine3.15=alpine3.15 cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.15 fpm-alpine3.16 fpm-alpine3.17=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.15 zts-alpine3.16 zts-alpine3.17=zts-alpine zts-bullseye=zts zts-buster
8.1.14/230105 29 11 30/apache-bullseye=apache apache-buster cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.16 fpm-alpine3.17=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.16 zts-alpine3.17=zts-alpine zts-bullseye=zts zts-buster
8.1.18/230414 28/apache-bullseye=apache apache-buster cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.16 fpm-alpine3.17 fpm-alpine3.18=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.16 zts-alpine3.17 zts-alpine3.18=zts-alpine zts-bullseye=zts zts-buster
8.1.20/230608/apache-bookworm=apache apache-bullseye apache-buster cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye cli-buster=buster fpm-alpine3.16 fpm-alpine3.17 fpm-alpine3.18=fpm-alpine fpm-bookworm=fpm fpm-bullseye fpm-buster zts-alpine3.16 zts-alpine3.17 zts-alpine3.18=zts-alpine zts-bookworm=zts zts-bullseye zts-buster
8.1.21/230706 28 29 28 28/apache-bookworm=apache apache-bullseye cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.16 fpm-alpine3.17 fpm-alpine3.18=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.16 zts-alpine3.17 zts-alpine3.18=zts-alpine zts-bookworm=zts zts-bullseye
8.1.26/231127/apache-bookworm=apache apache-bullseye cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.16 fpm-alpine3.17 fpm-alpine3.18 fpm-alpine3.19=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.16 zts-alpine3.17 zts-alpine3.18 zts-alpine3.19=zts-alpine zts-bookworm=zts zts-bullseye
8.1.27/231222/apache-bookworm=apache apache-bullseye cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.18 fpm-alpine3.19=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.18 zts-alpine3.19=zts-alpine zts-bookworm=zts zts-bullseye
8.1.28/240412/apache-bookworm=apache apache-bullseye cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.18 fpm-alpine3.19 fpm-alpine3.20=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.18 zts-alpine3.19 zts-alpine3.20=zts-alpine zts-bookworm=zts zts-bullseye
8.1.29/240606 112/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20=zts-alpine zts-bookworm=zts zts-bullseye
8.1.31/241121/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.1.32/250313/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-alpine3.22=alpine3.22 cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-alpine3.22 fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21=zts-alpine zts-alpine3.22 zts-bookworm=zts zts-bullseye
8.1.33/250703/apache-bookworm apache-bullseye apache-trixie=apache cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-alpine3.22=alpine3.22 cli-bookworm=bookworm cli-bullseye=bullseye cli-trixie=trixie=cli= fpm-alpine3.21=fpm-alpine fpm-alpine3.22 fpm-bookworm fpm-bullseye fpm-trixie=fpm zts-alpine3.21=zts-alpine zts-alpine3.22 zts-bookworm zts-bullseye zts-trixie=zts
8.1.34/251219/apache-bookworm apache-trixie=apache cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-alpine3.22=alpine3.22 cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.21=fpm-alpine fpm-alpine3.22 fpm-bookworm fpm-trixie=fpm zts-alpine3.21=zts-alpine zts-alpine3.22 zts-bookworm zts-trixie=zts
8.2.0/221208 28 28 12 30 29/apache-bullseye=apache apache-buster cli-alpine3.16=alpine3.16 cli-alpine3.17=alpine3.17=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.16 fpm-alpine3.17=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.16 zts-alpine3.17=zts-alpine zts-bullseye=zts zts-buster
8.2.6/230511/apache-bullseye=apache apache-buster cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli-alpine=alpine cli-bullseye=bullseye=cli= cli-buster=buster fpm-alpine3.17 fpm-alpine3.18=fpm-alpine fpm-bullseye=fpm fpm-buster zts-alpine3.17 zts-alpine3.18=zts-alpine zts-bullseye=zts zts-buster
8.2.7/230608/apache-bookworm=apache apache-bullseye apache-buster cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye cli-buster=buster fpm-alpine3.17 fpm-alpine3.18=fpm-alpine fpm-bookworm=fpm fpm-bullseye fpm-buster zts-alpine3.17 zts-alpine3.18=zts-alpine zts-bookworm=zts zts-bullseye zts-buster
8.2.8/230706 42 15 28 28/apache-bookworm=apache apache-bullseye cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.17 fpm-alpine3.18=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.17 zts-alpine3.18=zts-alpine zts-bookworm=zts zts-bullseye
8.2.13/231127/apache-bookworm=apache apache-bullseye cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.17 fpm-alpine3.18 fpm-alpine3.19=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.17 zts-alpine3.18 zts-alpine3.19=zts-alpine zts-bookworm=zts zts-bullseye
8.2.14/231222 28 28 28 27/apache-bookworm=apache apache-bullseye cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.18 fpm-alpine3.19=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.18 zts-alpine3.19=zts-alpine zts-bookworm=zts zts-bullseye
8.2.19/240510/apache-bookworm=apache apache-bullseye cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.18 fpm-alpine3.19 fpm-alpine3.20=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.18 zts-alpine3.19 zts-alpine3.20=zts-alpine zts-bookworm=zts zts-bullseye
8.2.20/240606 29 27 29 27 28/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20=zts-alpine zts-bookworm=zts zts-bullseye
8.2.26/241121/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.2.27/241219/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.2.28/250313/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm=zts zts-bullseye
8.2.29/250703/apache-bookworm apache-bullseye apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-bullseye=bullseye cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-bullseye fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-bullseye zts-trixie=zts
8.2.30/251218/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.2.31/260507/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.2.32/260702 28/apache-bookworm apache-trixie=apache cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.3.0/231127/apache-bookworm=apache apache-bullseye cli-alpine3.17=alpine3.17 cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.17 fpm-alpine3.18 fpm-alpine3.19=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.17 zts-alpine3.18 zts-alpine3.19=zts-alpine zts-bookworm=zts zts-bullseye
8.3.1/231222 28 28 28/apache-bookworm=apache apache-bullseye cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.18 fpm-alpine3.19=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.18 zts-alpine3.19=zts-alpine zts-bookworm=zts zts-bullseye
8.3.6/240411
8.3.7/240510/apache-bookworm=apache apache-bullseye cli-alpine3.18=alpine3.18 cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.18 fpm-alpine3.19 fpm-alpine3.20=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.18 zts-alpine3.19 zts-alpine3.20=zts-alpine zts-bookworm=zts zts-bullseye
8.3.8/240606 29 27 29 27 28/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20=zts-alpine zts-bookworm=zts zts-bullseye
8.3.14/241121/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.3.15/241219 28 28/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.3.19/250313 28 29
8.3.22/250606/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm=zts zts-bullseye
8.3.23/250703/apache-bookworm=apache apache-bullseye cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm=zts zts-bullseye
8.3.24/250801/apache-bookworm apache-bullseye apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm cli-bullseye=bullseye cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm fpm-bullseye fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm zts-bullseye zts-trixie=zts
8.3.25/250828 29 28/apache-bookworm apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm zts-trixie=zts
8.3.28/251120/apache-bookworm apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.3.29/251218 29/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.3.31/260507/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.3.32/260702 28/apache-bookworm apache-trixie=apache cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.4.1/241121/apache-bookworm=apache apache-bullseye cli-alpine3.19=alpine3.19 cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.19 fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.19 zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.4.2/241219 29 27 28 28 28/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21=zts-alpine zts-bookworm=zts zts-bullseye
8.4.8/250606/apache-bookworm=apache apache-bullseye cli-alpine3.20=alpine3.20 cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.20 fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.20 zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm=zts zts-bullseye
8.4.10/250703/apache-bookworm=apache apache-bullseye cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm=cli= cli-bullseye=bullseye fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm=fpm fpm-bullseye zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm=zts zts-bullseye
8.4.11/250801/apache-bookworm apache-bullseye apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm cli-bullseye=bullseye cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm fpm-bullseye fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm zts-bullseye zts-trixie=zts
8.4.12/250828 28 29/apache-bookworm apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22=zts-alpine zts-bookworm zts-trixie=zts
8.4.15/251120/apache-bookworm apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.4.16/251219 27 29 27 28 28/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.4.22/260605/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.4.23/260702 28/apache-bookworm apache-trixie=apache cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.5.0/251120/apache-bookworm apache-trixie=apache cli-alpine3.21=alpine3.21 cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.21 fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.21 zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.5.1/251218 29 28 27 28 29/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23=zts-alpine zts-bookworm zts-trixie=zts
8.5.7/260605/apache-bookworm apache-trixie=apache cli-alpine3.22=alpine3.22 cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.22 fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.22 zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
8.5.8/260706 24/apache-bookworm apache-trixie=apache cli-alpine3.23=alpine3.23 cli-alpine3.24=alpine3.24=cli-alpine=alpine cli-bookworm=bookworm cli-trixie=trixie=cli= fpm-alpine3.23 fpm-alpine3.24=fpm-alpine fpm-bookworm fpm-trixie=fpm zts-alpine3.23 zts-alpine3.24=zts-alpine zts-bookworm zts-trixie=zts
`,
};

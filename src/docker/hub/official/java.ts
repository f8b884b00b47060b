/** Versions of official images as of 2026-08-21, written by tools/official-tables.ts. */
export const JAVA = {
  openjdk: `
@latest/8u92..8u171 10.0.2..11.0.2 12..17.0.2 18.0.1.1..18.0.2.1
7u91/160811/jdk-alpine=alpine jre-alpine
7u111/160811/jdk-alpine=alpine jdk= jre jre-alpine
7u121/161117
7u131/170519/jdk-alpine=alpine jdk-slim=slim jdk= jre jre-alpine jre-slim
7u151/170825/jdk-alpine3.7=jdk-alpine=alpine3.7=alpine jdk-jessie=jessie=jdk= jdk-slim-jessie=slim-jessie=jdk-slim=slim jre-alpine3.7=jre-alpine jre-jessie=jre jre-slim-jessie=jre-slim
7u171/180405/jdk-jessie=jessie=jdk= jdk-slim-jessie=slim-jessie=jdk-slim=slim jre-jessie=jre jre-slim-jessie=jre-slim
7u181/180611/jdk-alpine3.7=alpine3.7 jdk-alpine3.8=alpine3.8 jdk-alpine3.9=jdk-alpine=alpine3.9=alpine jdk-jessie=jessie=jdk= jdk-slim-jessie=slim-jessie=jdk-slim=slim jre-alpine3.7 jre-alpine3.8 jre-alpine3.9=jre-alpine jre-jessie=jre jre-slim-jessie=jre-slim
7u201/190207/jdk-alpine3.9=jdk-alpine=alpine3.9=alpine jre-alpine3.9=jre-alpine
7u211/190327/jdk-alpine3.9=jdk-alpine=alpine3.9=alpine jdk-jessie=jessie=jdk= jdk-slim-jessie=slim-jessie=jdk-slim=slim jre-alpine3.9=jre-alpine jre-jessie=jre jre-slim-jessie=jre-slim
7u221/190510/jdk-jessie=jessie=jdk= jdk-slim-jessie=slim-jessie=jdk-slim=slim jre-jessie=jre jre-slim-jessie=jre-slim
8u92/160811/jdk-alpine=alpine jre-alpine
8u102/160811/jdk= jre
8u111/161107/jdk-alpine=alpine jdk= jre jre-alpine
8u121/170207
8u131/170516/jdk-alpine=alpine jdk-slim=slim jdk= jre jre-alpine jre-slim
8u141/170726/jdk-slim=slim jdk= jre jre-slim
8u151/171102/jdk-alpine3.7=jdk-alpine=alpine3.7=alpine jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-alpine3.7=jre-alpine jre-slim-stretch=jre-slim jre-stretch=jre
8u162/180319/jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-slim-stretch=jre-slim jre-stretch=jre
8u171/180503/jdk-alpine3.7=alpine3.7 jdk-alpine3.8=jdk-alpine=alpine3.8=alpine jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-alpine3.7 jre-alpine3.8=jre-alpine jre-slim-stretch=jre-slim jre-stretch=jre
8u181/180814/jdk-alpine3.8=jdk-alpine=alpine3.8=alpine jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-alpine3.8=jre-alpine jre-slim-stretch=jre-slim jre-stretch=jre
8u191/190110/jdk-alpine3.8=alpine3.8 jdk-alpine3.9=jdk-alpine=alpine3.9=alpine jre-alpine3.8 jre-alpine3.9=jre-alpine
8u201/190327/jdk-alpine3.9=jdk-alpine=alpine3.9=alpine jre-alpine3.9=jre-alpine
8u212/190327/jdk-alpine3.9=jdk-alpine=alpine3.9=alpine jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-alpine3.9=jre-alpine jre-slim-stretch=jre-slim jre-stretch=jre
8u212-b04/190524/jdk-slim-buster=slim-buster=jdk-slim=slim jdk-slim-stretch=slim-stretch jdk-stretch=stretch=jdk= jre-slim-buster=jre-slim jre-slim-stretch jre-stretch=jre
8u222/190716/jdk-slim-buster=slim-buster=jdk-slim=slim jdk-stretch=stretch=jdk= jre-slim-buster=jre-slim jre-stretch=jre
8u232/191018
8u242/200118/jdk-buster=buster=jdk= jdk-slim-buster=slim-buster=jdk-slim=slim jdk-stretch=stretch jre-buster=jre jre-slim-buster=jre-slim jre-stretch
8u252/200415/jdk-buster=buster=jdk= jdk-slim-buster=slim-buster=jdk-slim=slim jre-buster=jre jre-slim-buster=jre-slim
8u262/200716
8u265/200730
8u272/201026
8u275/201111/jdk-buster=buster=jdk= jdk-oraclelinux7=oraclelinux7 jdk-oraclelinux8=oraclelinux8=jdk-oracle=oracle jdk-slim-buster=slim-buster=jdk-slim=slim jre-buster=jre jre-slim-buster=jre-slim
8u282/210120
8u292/210421
8u302/210721/jdk-bullseye=bullseye=jdk= jdk-buster=buster jdk-oraclelinux7=oraclelinux7 jdk-oraclelinux8=oraclelinux8=jdk-oracle=oracle jdk-slim-bullseye=slim-bullseye=jdk-slim=slim jdk-slim-buster=slim-buster jre-bullseye=jre jre-buster jre-slim-bullseye=jre-slim jre-slim-buster
8u312/211021
8u322/220201
8u332/220427
8u342/220725
9.0.1/171102/11-jdk-sid=jdk-sid=11-jdk=11-sid=jdk=sid=11= 11-jdk-slim-sid=jdk-slim-sid=11-jdk-slim=11-slim-sid=jdk-slim=slim-sid=11-slim=slim 11-jre-sid=jre-sid=11-jre=jre 11-jre-slim-sid=jre-slim-sid=11-jre-slim=jre-slim
9.0.4/180319/12-jdk-sid=jdk-sid=12-jdk=12-sid=jdk=sid=12= 12-jdk-slim-sid=jdk-slim-sid=12-jdk-slim=12-slim-sid=jdk-slim=slim-sid=12-slim=slim 12-jre-sid=jre-sid=12-jre=jre 12-jre-slim-sid=jre-slim-sid=12-jre-slim=jre-slim
9-b130/160811/jdk= jre
9-b133/160830 7 10 5
9-b139/161010 7
9-b142/161031 7 7
9-b147/161206 7 6
9-b151/170111
9-b153/170123 4 11
9-b158/170227 7
9-b161/170317
9-b168/170508 7 4
9-b177/170710/jdk-slim=slim jdk= jre jre-slim
9-b179/170724
9-b181/170807
10.0.1/180420/10-jdk-sid=jdk-sid=10-jdk=10-sid=jdk=sid=10= 10-jdk-slim-sid=jdk-slim-sid=10-jdk-slim=10-slim-sid=jdk-slim=slim-sid=10-slim=slim 10-jre-sid=jre-sid=10-jre=jre 10-jre-slim-sid=jre-slim-sid=10-jre-slim=jre-slim
10.0.2/180720/13-jdk-sid=13-jdk=13-sid=13 13-jdk-slim-sid=13-jdk-slim=13-slim-sid=13-slim 13-jre-sid=13-jre 13-jre-slim-sid=13-jre-slim jdk-oraclelinux7=oraclelinux7=jdk-oracle=oracle jdk-sid=jdk=sid= jdk-slim-sid=jdk-slim=slim-sid=slim jre-sid=jre jre-slim-sid=jre-slim
11/180928/jdk-oraclelinux7=oraclelinux7=jdk-oracle=oracle jdk-sid=jdk=sid= jdk-slim-sid=jdk-slim=slim-sid=slim jre-sid=jre jre-slim-sid=jre-slim
11.0.1/181018/jdk-oraclelinux7=oraclelinux7=jdk-oracle=oracle jdk-sid=sid jdk-slim-sid=slim-sid jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-sid jre-slim-sid jre-slim-stretch=jre-slim jre-stretch=jre
11.0.2/190117/jdk-oraclelinux7=oraclelinux7=jdk-oracle=oracle jdk-slim-stretch=slim-stretch=jdk-slim=slim jdk-stretch=stretch=jdk= jre-slim-stretch=jre-slim jre-stretch=jre
11.0.3/190404/jdk-slim-buster=slim-buster=jdk-slim=slim jdk-slim-stretch=slim-stretch jdk-stretch=stretch=jdk= jre-slim-stretch=jre-slim jre-stretch=jre
11.0.4/190716 94/jdk-slim-buster=slim-buster=jdk-slim=slim jdk-stretch=stretch=jdk= jre-slim-buster=jre-slim jre-stretch=jre
11.0.6/200115/jdk-buster=buster=jdk= jdk-slim-buster=slim-buster=jdk-slim=slim jdk-stretch=stretch jre-buster=jre jre-slim-buster=jre-slim jre-stretch
11.0.7/200415 92 98/jdk-buster=buster=jdk= jdk-slim-buster=slim-buster=jdk-slim=slim jre-buster=jre jre-slim-buster=jre-slim
11.0.9.1/201111/jdk-buster=buster=jdk= jdk-oraclelinux7=oraclelinux7 jdk-oraclelinux8=oraclelinux8=jdk-oracle=oracle jdk-slim-buster=slim-buster=jdk-slim=slim jre-buster=jre jre-slim-buster=jre-slim
11.0.10/210120
11.0.11/210421/9-jdk-buster=jdk-buster=9-buster=buster=9-jdk=jdk=9= 9-jdk-oraclelinux7=jdk-oraclelinux7=9-oraclelinux7=oraclelinux7 9-jdk-oraclelinux8=jdk-oraclelinux8=9-oraclelinux8=9-jdk-oracle=oraclelinux8=jdk-oracle=9-oracle=oracle 9-jdk-slim-buster=jdk-slim-buster=9-slim-buster=slim-buster=9-jdk-slim=jdk-slim=9-slim=slim 9-jre-buster=jre-buster=9-jre=jre 9-jre-slim-buster=jre-slim-buster=9-jre-slim=jre-slim
11.0.12/210721 92 103/jdk-bullseye=bullseye=jdk= jdk-buster=buster jdk-oraclelinux7=oraclelinux7 jdk-oraclelinux8=oraclelinux8=jdk-oracle=oracle jdk-slim-bullseye=slim-bullseye=jdk-slim=slim jdk-slim-buster=slim-buster jre-bullseye=jre jre-buster jre-slim-bullseye=jre-slim jre-slim-buster
11.0.14.1/220211
11.0.15/220425 91
12/190215/jdk-oraclelinux7=oraclelinux7=jdk-oracle=oracle=jdk=
12.0.1/190417 90
13/190809/jdk-buster=buster jdk-oraclelinux7=oraclelinux7=jdk-oracle=oracle=jdk= jdk-slim-buster=slim-buster=jdk-slim=slim
13.0.1/191015 91
14/200210
14.0.1/200414
14.0.2/200714/jdk-buster=buster jdk-oraclelinux7=oraclelinux7 jdk-oraclelinux8=oraclelinux8=jdk-oracle=oracle=jdk= jdk-slim-buster=slim-buster=jdk-slim=slim
15/200807
15.0.1/201020 91
16/210205
16.0.1/210420
16.0.2/210720/jdk-bullseye=bullseye jdk-buster=buster jdk-oraclelinux7=oraclelinux7 jdk-oraclelinux8=oraclelinux8=jdk-oracle=oracle=jdk= jdk-slim-bullseye=slim-bullseye=jdk-slim=slim jdk-slim-buster=slim-buster
17/210806
17.0.1/211019 91
18/220217
18.0.1/220420
18.0.1.1/220502
18.0.2/220719
18.0.2.1/220819
!/9.0-11-jdk-sid 9.0-11-jdk 9.0-11-sid 9.0-11 9-11-jdk-sid 9-11-jdk 9-11-sid 9-11 9.0-11-jdk-slim-sid 9.0-11-jdk-slim 9.0-11-slim-sid 9.0-11-slim 9-11-jdk-slim-sid 9-11-jdk-slim 9-11-slim-sid 9-11-slim 9.0-11-jre-sid 9.0-11-jre 9-11-jre-sid 9-11-jre 9.0-11-jre-slim-sid 9.0-11-jre-slim 9-11-jre-slim-sid 9-11-jre-slim 9.0-12-jdk-sid 9.0-12-jdk 9.0-12-sid 9.0-12 9-12-jdk-sid 9-12-jdk 9-12-sid 9-12 9.0-12-jdk-slim-sid 9.0-12-jdk-slim 9.0-12-slim-sid 9.0-12-slim 9-12-jdk-slim-sid 9-12-jdk-slim 9-12-slim-sid 9-12-slim 9.0-12-jre-sid 9.0-12-jre 9-12-jre-sid 9-12-jre 9.0-12-jre-slim-sid 9.0-12-jre-slim 9-12-jre-slim-sid 9-12-jre-slim 10.0-10-jdk-sid 10.0-10-jdk 10.0-10-sid 10.0-10 10-10-jdk-sid 10-10-jdk 10-10-sid 10-10 10.0-10-jdk-slim-sid 10.0-10-jdk-slim 10.0-10-slim-sid 10.0-10-slim 10-10-jdk-slim-sid 10-10-jdk-slim 10-10-slim-sid 10-10-slim 10.0-10-jre-sid 10.0-10-jre 10-10-jre-sid 10-10-jre 10.0-10-jre-slim-sid 10.0-10-jre-slim 10-10-jre-slim-sid 10-10-jre-slim 10.0-13-jdk-sid 10.0-13-jdk 10.0-13-sid 10.0-13 10-13-jdk-sid 10-13-jdk 10-13-sid 10-13 13-jdk-sid 13-sid 10.0-13-jdk-slim-sid 10.0-13-jdk-slim 10.0-13-slim-sid 10.0-13-slim 10-13-jdk-slim-sid 10-13-jdk-slim 10-13-slim-sid 10-13-slim 13-jdk-slim-sid 13-slim-sid 10.0-13-jre-sid 10.0-13-jre 10-13-jre-sid 10-13-jre 13-jre-sid 13-jre 10.0-13-jre-slim-sid 10.0-13-jre-slim 10-13-jre-slim-sid 10-13-jre-slim 13-jre-slim-sid 13-jre-slim 11.0-9-jdk-buster 11.0-9-buster 11.0-9-jdk 11.0-9 11-9-jdk-buster 11-9-buster 11-9-jdk 11-9 11.0-9-jdk-oraclelinux7 11.0-9-oraclelinux7 11-9-jdk-oraclelinux7 11-9-oraclelinux7 11.0-9-jdk-oraclelinux8 11.0-9-oraclelinux8 11.0-9-jdk-oracle 11.0-9-oracle 11-9-jdk-oraclelinux8 11-9-oraclelinux8 11-9-jdk-oracle 11-9-oracle 11.0-9-jdk-slim-buster 11.0-9-slim-buster 11.0-9-jdk-slim 11.0-9-slim 11-9-jdk-slim-buster 11-9-slim-buster 11-9-jdk-slim 11-9-slim 11.0-9-jre-buster 11.0-9-jre 11-9-jre-buster 11-9-jre 11.0-9-jre-slim-buster 11.0-9-jre-slim 11-9-jre-slim-buster 11-9-jre-slim
`,
  'eclipse-temurin': `
8u302-b08/210813/jdk-centos7 jdk-focal=jdk jre-centos7 jre-focal=jre
8u312-b07/211105
8u322-b06/220201/jdk-alpine jdk-centos7 jdk-focal=jdk jre-alpine jre-centos7 jre-focal=jre
8u332-b09/220505/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jre-alpine jre-centos7 jre-focal jre-jammy=jre
8u342-b07/220802
8u345-b01/220811
8u352-b08/221104/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-centos7 jre-focal jre-jammy=jre jre-ubi9-minimal
8u362-b09/230125
8u372-b07/230426
8u382-b05/230801
8u392-b08/231101
8u402-b06/240124
8u412-b08/240423
8u422-b05/240724/jdk-alpine jdk-focal jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine jre-focal jre-jammy jre-noble=jre jre-ubi9-minimal
8u432-b06/241024/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-focal jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-focal jre-jammy jre-noble=jre jre-ubi9-minimal
8u442-b06/250131
8u452-b09/250428
8u462-b08/250801/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
8u472-b08/251108/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-alpine-3.23 jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-alpine-3.23 jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
8u482-b08/260205/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
8u492-b09/260512/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
8u502-b07/260821/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23 jdk-alpine-3.24=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23 jre-alpine-3.24=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
11.0.12_7/210813/jdk-centos7 jdk-focal=jdk jre-centos7 jre-focal=jre
11.0.13_8/211026/jdk-alpine jdk-centos7 jdk-focal=jdk jre-alpine jre-centos7 jre-focal=jre
11.0.14.1_1/220210
11.0.14_9/220201
11.0.15_10/220422/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jre-alpine jre-centos7 jre-focal jre-jammy=jre
11.0.16.1_1/220824
11.0.16_8/220728
11.0.17_8/221104/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-centos7 jre-focal jre-jammy=jre jre-ubi9-minimal
11.0.18_10/230124
11.0.19_7/230426
11.0.20.1_1/230831
11.0.20_8/230725
11.0.21_9/231030
11.0.22_7/240119
11.0.23_9/240423
11.0.24_8/240723/jdk-alpine jdk-focal jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine jre-focal jre-jammy jre-noble=jre jre-ubi9-minimal
11.0.25_9/241024/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-focal jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-focal jre-jammy jre-noble=jre jre-ubi9-minimal
11.0.26_4/250131
11.0.27_6/250423
11.0.28_6/250801/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
11.0.29_7/251108/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-alpine-3.23 jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-alpine-3.23 jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
11.0.30_7/260205/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
11.0.31_11/260429/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
11.0.32_9/260821/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23 jdk-alpine-3.24=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23 jre-alpine-3.24=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
16.0.2_7/210813/jdk-alpine jdk-centos7 jdk-focal=jdk
17.0.1_12/211105/jdk-alpine jdk-centos7 jdk-focal=jdk jre-alpine jre-centos7 jre-focal=jre
17.0.2_8/220201
17.0.3_7/220422/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jre-alpine jre-centos7 jre-focal jre-jammy=jre
17.0.4.1_1/220824
17.0.4_8/220728
17.0.5_8/221107/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-centos7 jre-focal jre-jammy=jre jre-ubi9-minimal
17.0.6_10/230124
17.0.7_7/230426
17.0.8.1_1/230831
17.0.8_7/230725
17.0.9_9/231030
17.0.10_7/240119
17.0.11_9/240423
17.0.12_7/240722/jdk-alpine jdk-focal jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine jre-focal jre-jammy jre-noble=jre jre-ubi9-minimal
17.0.13_11/241024/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-focal jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-focal jre-jammy jre-noble=jre jre-ubi9-minimal
17.0.14_7/250131
17.0.15_6/250423
17.0.16_8/250801/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
17.0.17_10/251108/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-alpine-3.23 jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-alpine-3.23 jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
17.0.18_8/260205/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
17.0.19_10/260507/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
17.0.20_8/260821/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23 jdk-alpine-3.24=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23 jre-alpine-3.24=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
17_35/210922/jdk-alpine jdk-centos7 jdk-focal=jdk
18.0.1_10/220422/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jre-alpine jre-centos7 jre-focal jre-jammy=jre
18.0.2.1_1/220827
18.0.2_9/220802
18_36/220329/jdk-alpine jdk-centos7 jdk-focal=jdk
19.0.1_10/221105/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-centos7 jre-focal jre-jammy=jre jre-ubi9-minimal
19.0.2_7/230125
19_36/220926/jdk-alpine jdk-centos7 jdk-focal jdk-jammy=jdk jre-alpine jre-centos7 jre-focal jre-jammy=jre
20.0.1_9/230426/jdk-alpine jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-jammy=jre jre-ubi9-minimal
20.0.2_9/230724
20_36/230327
21.0.1_12/231030
21.0.2_13/240119
21.0.3_9/240423
21.0.4_7/240722/jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine jre-jammy jre-noble=jre jre-ubi9-minimal
21.0.5_11/241024/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-jammy jre-noble=jre jre-ubi9-minimal
21.0.6_7/250131
21.0.7_6/250423
21.0.8_9/250801/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
21.0.9_10/251108/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-alpine-3.23 jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-alpine-3.23 jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
21.0.10_7/260205/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
21.0.11_10/260507/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
21.0.12_8/260821/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23 jdk-alpine-3.24=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23 jre-alpine-3.24=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal jre-ubi9-minimal
21_35/231011/jdk-alpine jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-jammy=jre jre-ubi9-minimal
22.0.1_8/240423
22.0.2_9/240723/jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi9-minimal jre-alpine jre-jammy jre-noble=jre jre-ubi9-minimal
22_36/240327/jdk-alpine jdk-jammy=jdk jdk-ubi9-minimal jre-alpine jre-jammy=jre jre-ubi9-minimal
23.0.1_11/241024/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-noble=jre jre-ubi9-minimal
23.0.2_7/250131
23_37/240918/jdk-alpine jdk-noble=jdk jdk-ubi9-minimal jre-alpine jre-noble=jre jre-ubi9-minimal
24.0.1_9/250423/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-noble=jre jre-ubi9-minimal
24.0.2_12/250801/jdk-alpine-3.20 jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-noble=jdk jdk-ubi10-minimal jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-noble=jre jre-ubi10-minimal jre-ubi9-minimal
24_36/250325/jdk-alpine-3.20 jdk-alpine-3.21=jdk-alpine jdk-noble=jdk jdk-ubi9-minimal jre-alpine-3.20 jre-alpine-3.21=jre-alpine jre-noble=jre jre-ubi9-minimal
25.0.1_8/251108/jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-alpine-3.23 jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-alpine-3.23 jre-jammy jre-noble=jre jre-ubi10-minimal
25.0.2_10/260205/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal
25.0.3_9/260430/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal
25.0.4_7/260821/jdk-alpine-3.21 jdk-alpine-3.22 jdk-alpine-3.23 jdk-alpine-3.24=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jre-alpine-3.21 jre-alpine-3.22 jre-alpine-3.23 jre-alpine-3.24=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal
25_36/250925/jdk-alpine-3.21 jdk-alpine-3.22=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jre-alpine-3.21 jre-alpine-3.22=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal
26.0.1_8/260515/jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jre-alpine-3.23=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal
26.0.2_10/260821/jdk-alpine-3.23 jdk-alpine-3.24=jdk-alpine jdk-jammy jdk-noble jdk-resolute=jdk jdk-ubi10-minimal jre-alpine-3.23 jre-alpine-3.24=jre-alpine jre-jammy jre-noble jre-resolute=jre jre-ubi10-minimal
26_35/260408/jdk-alpine-3.23=jdk-alpine jdk-jammy jdk-noble=jdk jdk-ubi10-minimal jre-alpine-3.23=jre-alpine jre-jammy jre-noble=jre jre-ubi10-minimal
`,
  java: `
@latest/7..7u79 8u45..8u111
7/140605/=
7u60/140718
7u65/140808/jdk= jre
7u71/141104
7u75/150303
7u79/150501
7u85/151028
7u91/151123/jdk-alpine=alpine jdk= jre jre-alpine
7u95/160127
7u101/160426/jdk= jre
7u111/160805/jdk-alpine=alpine jdk= jre jre-alpine
7u121/161117/jdk-alpine=alpine jre-alpine
8u20/140718/=
8u40/140915/jdk= jre
8u40-b09/141104
8u40-b22/150128
8u45/150421
8u66/150806
8u72/160201/jdk-alpine=alpine jdk= jre jre-alpine
8u77/160404/jdk-alpine=alpine jre-alpine
8u91/160523/jdk= jre
8u92/160511/jdk-alpine=alpine jre-alpine
8u102/160810/jdk= jre
8u111/161107/jdk-alpine=alpine jdk= jre jre-alpine
9-b88/151120/jdk= jre
9-b94/151206
9-b96/151216
9-b101/160118 9
9-b107/160312
9-b112/160404 14
9-b115/160426 6
9-b124/160625
9-b130/160808
9-b133/160830 7 10 5
9-b139/161010 7
9-b142/161031 7 7
9-b147/161206 7 6
`,
  amazoncorretto: `
@latest/8u192..8u504
8u192/190104/=
8u202/190125
8u212/190416
8u222/190717
8u232/191016
8u242/200115
8u252/200414/al2=
8u262/200715/al2= alpine alpine-jre
8u265/200729/al2=
8u272/201027/al2= alpine alpine-jre
8u275/201106
8u282/210121
8u292/210420
8u302/210720/al2= alpine3.12-jre=alpine-jre alpine3.12=alpine alpine3.13 alpine3.13-jre alpine3.14 alpine3.14-jre
8u312/211020/al2= alpine3.12 alpine3.12-jre alpine3.13 alpine3.13-jre alpine3.14 alpine3.14-jre alpine3.15-jre=alpine-jre alpine3.15=alpine
8u322/220119
8u332/220419
8u342/220719/al2= alpine3.13 alpine3.13-jre alpine3.14 alpine3.14-jre alpine3.15 alpine3.15-jre alpine3.16-jre=alpine-jre alpine3.16=alpine
8u352/221018/al2022-RC al2022-RC-jre al2= alpine3.13 alpine3.13-jre alpine3.14 alpine3.14-jre alpine3.15 alpine3.15-jre alpine3.16-jre=alpine-jre alpine3.16=alpine
8u362/230118/al2022-RC al2022-RC-jre al2023 al2023-RC al2023-RC-jre al2023-jre al2= alpine3.14 alpine3.14-jre alpine3.15 alpine3.15-jre alpine3.16 alpine3.16-jre alpine3.17-jre=alpine-jre alpine3.17=alpine
8u372/230419/al2-generic=al2= al2-native-RC-jdk al2-native-RC-jre al2023 al2023-jre alpine3.14 alpine3.14-jre alpine3.15 alpine3.15-jre alpine3.16 alpine3.16-jre alpine3.17-jre=alpine-jre alpine3.17=alpine
8u382/230718/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.15 alpine3.15-jre alpine3.16 alpine3.16-jre alpine3.17 alpine3.17-jre alpine3.18-jre=alpine-jre alpine3.18=alpine
8u392/231019
8u402/240117/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.16 alpine3.16-jre alpine3.17 alpine3.17-jre alpine3.18 alpine3.18-jre alpine3.19-jre=alpine-jre alpine3.19=alpine
8u412/240416
8u422/240716/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.17 alpine3.17-jre alpine3.18 alpine3.18-jre alpine3.19 alpine3.19-jre alpine3.20-jre=alpine-jre alpine3.20=alpine
8u432/241016
8u442/250123/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.18 alpine3.18-jre alpine3.19 alpine3.19-jre alpine3.20 alpine3.20-jre alpine3.21-jre=alpine-jre alpine3.21=alpine
8u452/250415
8u462/250716/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.19 alpine3.19-jre alpine3.20 alpine3.20-jre alpine3.21 alpine3.21-jre alpine3.22-jre=alpine-jre alpine3.22=alpine
8u472/251021
8u482/260121/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.20 alpine3.20-jre alpine3.21 alpine3.21-jre alpine3.22 alpine3.22-jre alpine3.23-jre=alpine-jre alpine3.23=alpine
8u492/260422/al2-generic=al2= al2-native-jdk al2-native-jre al2023 al2023-jre alpine3.20 alpine3.20-jre alpine3.21 alpine3.21-jre alpine3.22 alpine3.22-jre alpine3.23 alpine3.23-jre alpine3.24-jre=alpine-jre alpine3.24=alpine
8u502/260723/al2-generic=al2 al2-native-jdk al2-native-jre al2023-jre al2023= alpine3.21 alpine3.21-jre alpine3.22 alpine3.22-jre alpine3.23 alpine3.23-jre alpine3.24-jre=alpine-jre alpine3.24=alpine
8u504/260820
11.0.2/190314 33 92 91 91/=
11.0.7/200414/al2=
11.0.8/200715/al2= alpine alpine-jre
11.0.9/201021 92 89/al2= alpine
11.0.12/210720/al2= alpine3.12=alpine alpine3.13 alpine3.14
11.0.13/211020 91 90/al2= alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine
11.0.16/220719/al2= alpine3.13 alpine3.14 alpine3.15 alpine3.16=alpine
11.0.17/221018/al2022-RC al2022-RC-headful al2022-RC-headless al2= alpine3.13 alpine3.14 alpine3.15 alpine3.16=alpine
11.0.18/230118/al2022-RC al2022-RC-headful al2022-RC-headless al2023 al2023-RC al2023-RC-headful al2023-RC-headless al2023-headful al2023-headless al2= alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine
11.0.19/230419/al2-generic=al2= al2-native-RC-headless al2-native-RC-jdk al2023 al2023-headful al2023-headless alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine
11.0.20/230718 93/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.15 alpine3.16 alpine3.17 alpine3.18=alpine
11.0.22/240117 90/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.16 alpine3.17 alpine3.18 alpine3.19=alpine
11.0.24/240716 92/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.17 alpine3.18 alpine3.19 alpine3.20=alpine
11.0.26/250123 82/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.18 alpine3.19 alpine3.20 alpine3.21=alpine
11.0.28/250716 97/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.19 alpine3.20 alpine3.21 alpine3.22=alpine
11.0.30/260121/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.20 alpine3.21 alpine3.22 alpine3.23=alpine
11.0.31/260422/al2-generic=al2= al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.20 alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
11.0.32/260723/al2-generic=al2 al2-native-headless al2-native-jdk al2023-headful al2023-headless al2023= alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
15/201012/al2-full=al2-jdk= alpine-full=alpine-jdk=alpine
15.0.1/201027 87/al2= alpine
16.0.0/210317 37
16.0.2/210723/al2= alpine3.12=alpine alpine3.13 alpine3.14
17.0.0/210917/al2= alpine3.12 alpine3.13 alpine3.14=alpine
17.0.1/211023 88 90/al2= alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine
17.0.4/220719/al2= alpine3.13 alpine3.14 alpine3.15 alpine3.16=alpine
17.0.5/221018/al2022-RC al2022-RC-headful al2022-RC-headless al2= alpine3.13 alpine3.14 alpine3.15 alpine3.16=alpine
17.0.6/230118/al2022-RC al2022-RC-headful al2022-RC-headless al2023 al2023-RC al2023-RC-headful al2023-RC-headless al2023-headful al2023-headless al2= alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine
17.0.7/230419/al2-generic=al2= al2-native-RC-headful al2-native-RC-headless al2-native-RC-jdk al2023 al2023-headful al2023-headless alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine
17.0.8/230718 93/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.15 alpine3.16 alpine3.17 alpine3.18=alpine
17.0.10/240117 90/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.16 alpine3.17 alpine3.18 alpine3.19=alpine
17.0.12/240716 92/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.17 alpine3.18 alpine3.19 alpine3.20=alpine
17.0.14/250123 82/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.18 alpine3.19 alpine3.20 alpine3.21=alpine
17.0.16/250716 97/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.19 alpine3.20 alpine3.21 alpine3.22=alpine
17.0.18/260121/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.20 alpine3.21 alpine3.22 alpine3.23=alpine
17.0.19/260422/al2-generic=al2= al2-native-headful al2-native-headless al2-native-jdk al2023 al2023-headful al2023-headless alpine3.20 alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
17.0.20/260723/al2-generic=al2 al2-native-headful al2-native-headless al2-native-jdk al2023-headful al2023-headless al2023= alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
18.0.0/220406 13/al2= alpine3.12 alpine3.13 alpine3.14 alpine3.15=alpine
18.0.2/220719/al2= alpine3.13 alpine3.14 alpine3.15 alpine3.16=alpine
19.0.0/220919 29
19.0.2/230118/al2= alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine
20.0.0/230321
20.0.1/230419/al2-generic=al2= alpine3.14 alpine3.15 alpine3.16 alpine3.17=alpine
20.0.2/230718/al2-generic=al2= al2023-generic alpine3.15 alpine3.16 alpine3.17 alpine3.18=alpine
21.0.0/230921 28/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.15 alpine3.16 alpine3.17 alpine3.18=alpine
21.0.2/240117 90/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.16 alpine3.17 alpine3.18 alpine3.19=alpine
21.0.4/240716 92/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.17 alpine3.18 alpine3.19 alpine3.20=alpine
21.0.6/250123 82/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.18 alpine3.19 alpine3.20 alpine3.21=alpine
21.0.8/250716 97/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.19 alpine3.20 alpine3.21 alpine3.22=alpine
21.0.10/260121/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.20 alpine3.21 alpine3.22 alpine3.23=alpine
21.0.11/260422/al2-generic=al2= al2023 al2023-headful al2023-headless alpine3.20 alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
21.0.12/260723/al2-generic=al2 al2023-headful al2023-headless al2023= alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
22.0.0/240326 21/al2023 al2023-headful al2023-headless alpine3.16 alpine3.17 alpine3.18 alpine3.19=alpine
22.0.2/240716/al2023 al2023-headful al2023-headless alpine3.17 alpine3.18 alpine3.19 alpine3.20=alpine
23.0.0/240919 27
23.0.2/250123/al2023 al2023-headful al2023-headless alpine3.18 alpine3.19 alpine3.20 alpine3.21=alpine
24.0.0/250324 22
24.0.2/250716/al2023 al2023-headful al2023-headless alpine3.19 alpine3.20 alpine3.21 alpine3.22=alpine
25.0.0/250917
25.0.1/251021/al2023-headful al2023-headless al2023= alpine3.19 alpine3.20 alpine3.21 alpine3.22=alpine
25.0.2/260121/al2023-headful al2023-headless al2023= alpine3.20 alpine3.21 alpine3.22 alpine3.23=alpine
25.0.3/260422/al2023-headful al2023-headless al2023= alpine3.20 alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
25.0.4/260723/al2023-headful al2023-headless al2023= alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
26.0.0/260317/al2023-headful al2023-headless al2023= alpine3.20 alpine3.21 alpine3.22 alpine3.23=alpine
26.0.1/260422/al2023-headful al2023-headless al2023= alpine3.20 alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
26.0.2/260723/al2023-headful al2023-headless al2023= alpine3.21 alpine3.22 alpine3.23 alpine3.24=alpine
!/alpine3.12 alpine3.12-jre alpine3.13 alpine3.13-jre al2022-RC al2022-RC-jre al2023-RC al2023-RC-jre al2-native-RC-jdk al2-native-RC-jre alpine3.14 alpine3.14-jre alpine3.15 alpine3.15-jre alpine3.16 alpine3.16-jre alpine3.17 alpine3.17-jre alpine3.18 alpine3.18-jre alpine3.19 alpine3.19-jre alpine3.20 alpine3.20-jre al2 al2-generic al2-native-jdk al2-native-jre al2023-jre al2023 alpine3.21 alpine3.21-jre alpine3.22 alpine3.22-jre alpine3.23 alpine3.23-jre alpine-jre alpine3.24-jre alpine alpine3.24 11.0-alpine-jre 11.0-alpine3.12 11.0-alpine3.13 11.0-al2022-RC 11.0-al2022-RC-headful 11.0-al2022-RC-headless 11.0-al2023-RC 11.0-al2023-RC-headful 11.0-al2023-RC-headless 11.0-al2-native-RC-headless 11.0-al2-native-RC-jdk 11.0-alpine3.14 11.0-alpine3.15 11.0-alpine3.16 11.0-alpine3.17 11.0-alpine3.18 11.0-alpine3.19 11.0-alpine3.20 11.0-al2 11.0-al2-generic 11.0-al2-native-headless 11.0-al2-native-jdk 11.0-al2023-headful 11.0-al2023-headless 11.0 11.0-al2023 11.0-alpine3.21 11.0-alpine3.22 11.0-alpine3.23 11.0-alpine 11.0-alpine3.24 15.0-al2 15.0 15-al2 15.0-alpine 16.0-al2 16.0 16-al2 16.0-alpine 16.0-alpine3.12 16.0-alpine3.13 16.0-alpine3.14 17.0-alpine3.12 17.0-alpine3.13 17.0-al2022-RC 17.0-al2022-RC-headful 17.0-al2022-RC-headless 17.0-al2023-RC 17.0-al2023-RC-headful 17.0-al2023-RC-headless 17.0-al2-native-RC-headful 17.0-al2-native-RC-headless 17.0-al2-native-RC-jdk 17.0-alpine3.14 17.0-alpine3.15 17.0-alpine3.16 17.0-alpine3.17 17.0-alpine3.18 17.0-alpine3.19 17.0-alpine3.20 17.0-al2 17.0-al2-generic 17.0-al2-native-headful 17.0-al2-native-headless 17.0-al2-native-jdk 17.0-al2023-headful 17.0-al2023-headless 17.0 17.0-al2023 17.0-alpine3.21 17.0-alpine3.22 17.0-alpine3.23 17.0-alpine 17.0-alpine3.24 18.0-alpine3.12 18.0-al2 18.0 18-al2 18.0-alpine3.13 18.0-alpine3.14 18.0-alpine3.15 18.0-alpine 18.0-alpine3.16 19.0-alpine3.13 19.0-al2 19.0 19-al2 19.0-alpine3.14 19.0-alpine3.15 19.0-alpine3.16 19.0-alpine 19.0-alpine3.17 20.0-alpine3.14 20.0-al2 20.0 20-al2 20.0-al2-generic 20.0-al2023-generic 20.0-alpine3.15 20.0-alpine3.16 20.0-alpine3.17 20.0-alpine 20.0-alpine3.18 21.0-alpine3.15 21.0-alpine3.16 21.0-alpine3.17 21.0-alpine3.18 21.0-alpine3.19 21.0-alpine3.20 21.0-al2-generic 21.0-al2 21.0-al2023-headful 21.0-al2023-headless 21.0 21.0-al2023 21.0-alpine3.21 21.0-alpine3.22 21.0-alpine3.23 21.0-alpine 21.0-alpine3.24 22.0-alpine3.16 22.0-al2023 22.0-al2023-headful 22.0-al2023-headless 22.0-alpine3.17 22.0-alpine3.18 22.0-alpine3.19 22.0-alpine 22.0-alpine3.20 23.0-alpine3.17 23.0-al2023 23.0-al2023-headful 23.0-al2023-headless 23.0-alpine3.18 23.0-alpine3.19 23.0-alpine3.20 23.0-alpine 23.0-alpine3.21 24.0-alpine3.18 24.0-al2023 24.0-al2023-headful 24.0-al2023-headless 24.0-alpine3.19 24.0-alpine3.20 24.0-alpine3.21 24.0-alpine 24.0-alpine3.22 25.0-alpine3.19 25.0-alpine3.20 25.0-al2023-headful 25.0-al2023-headless 25.0-al2023 25.0 25.0-alpine3.21 25.0-alpine3.22 25.0-alpine3.23 25.0-alpine 25.0-alpine3.24 26.0-alpine3.20 26.0-al2023-headful 26.0-al2023-headless 26.0-al2023 26.0 26.0-alpine3.21 26.0-alpine3.22 26.0-alpine3.23 26.0-alpine 26.0-alpine3.24
`,
};

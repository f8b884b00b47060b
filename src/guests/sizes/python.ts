/**
 * Estimated sizes of Python packages with their bytecode, mostly from their Debian equivalents. The rows here are
 * for packages that Debian lacks or builds very differently, and list only the main dependencies.
 *
 * Download sizes come from GitHub: the uv.lock files of pydantic/pydantic-ai, pydantic/logfire, ag2ai/faststream
 * and Physical-Intelligence/openpi, or else published pip logs. That of json-tricks is Debian's.
 */
import DEBIAN from './pip.json' with { type: 'json' };
import { sizeTable } from './table.ts';

/**
 * Rows with their own installed size:
 * - torch and nvidia (all of torch's CUDA wheels): `du` output in tenstorrent/tt-inference-server#487.
 * - faker, json-tricks and uwsgi: Debian's equivalents.
 * - mysql-connector: GROWTH times the 243 KiB wheel that pip builds from the source archive.
 * - The other nine: measured in a real pip installation on Python 3.11.
 */
const INSTALLED = `
botocore 20697 14297 jmespath python-dateutil urllib3; certifi 243 156
cryptography 14656 4606 cffi; faker 18464 1758 tzdata; json-tricks 170 25
mysql-connector 972 11622; networkx 16195 2021; numpy 69731 16270; nvidia 2831155 1960912
pip 13970 1771; pyyaml 3078 789; scipy 139604 34841 numpy
torch 1572864 801783 filelock fsspec networkx nvidia sympy; typing-inspection 88 15
uwsgi 2375 797`;

/** Installed size relative to the download: the median of the nine measured packages, which span 1.4 to 8. */
const GROWTH = 4;

/** Rows with only a download size. */
const DOWNLOADS = `
bcolz 1465 numpy; django 8221 asgiref sqlparse
docker-compose 113 docker jsonschema paramiko pyyaml; environs 17 python-dotenv; ffmpy 6
fonttools 4768; fsspec 197; google-pasta 57 six
gradio 30546 fastapi gradio-client pandas pillow uvicorn; gradio-client 59 httpx huggingface-hub
groovy 14; h5py 4817 numpy; huggingface-hub 653 filelock fsspec pyyaml requests tqdm
jupyterthemes 6836 ipython matplotlib; keras 1671 absl-py h5py ml-dtypes optree rich
libclang 23942; markdown-it-py 86 mdurl
matplotlib 8400 contourpy cycler fonttools kiwisolver numpy pillow pyparsing python-dateutil
missingno 9 matplotlib pandas scipy; mkdocs-minify-plugin 7 mkdocs; ml-dtypes 2110 numpy
mysql-connector-python 21237; namex 6; opencv-python 61511 numpy
opencv-python-headless 48799 numpy; opt-einsum 71; optree 410
pandas 12073 numpy python-dateutil pytz tzdata; pillow 6779; pip-tools 44 build click
prophet 12989 matplotlib pandas; psycopg2-binary 4175; pyarrow 47718; pytz 498; ruff 11345
safehttpx 9 httpx; scikit-learn 8723 joblib scipy threadpoolctl
tensorboard 5410 grpcio numpy tensorboard-data-server; tensorboard-data-server 6436
tensorflow 464120 keras libclang tensorboard; tf-keras 1661 tensorflow
tokenizers 3175 huggingface-hub; transformers 11235 numpy regex safetensors tokenizers; tzdata 341
uv 20020`;

const rowsOf = (text: string) => text.trim().split(/; |\n/);
const withInstalledSize = (row: string) =>
  row.replace(/ \d+/, (download) => ` ${Number(download) * GROWTH}${download}`);

export const PYTHON_SIZES = sizeTable([
  ...DEBIAN,
  ...rowsOf(INSTALLED),
  ...rowsOf(DOWNLOADS).map(withInstalledSize),
]);

/** Compression for Node's `zlib`. Its bytes differ from those of the real one, which packs a little tighter. */
import { PackingError, type Wrapper } from '../../../lib/base/index.ts';
import { Compression, Decompression } from '../../interpreter/packing-streams.ts';
import { newBytes, toBytes } from '../builtins/bytes.ts';
import { Fault } from '../fault.ts';
import { natives } from '../realm.ts';
import { JsObject, type Value } from '../values.ts';

class Handle<Stream> extends JsObject {
  readonly stream: Stream;

  constructor(stream: Stream) {
    super(null);
    this.stream = stream;
  }
}
const compression = (v: Value) => (v as Handle<Compression>).stream;
const decompression = (v: Value) => (v as Handle<Decompression>).stream;

/** The program may reuse its buffer. */
const copyOf = (v: Value) => toBytes(v).slice();

export const ZIPS = natives({
  packer: (_vm, _self, [format]) => new Handle(new Compression(format as Wrapper, -1)),
  pack: (vm, _self, [handle, bytes, flush]) =>
    newBytes(vm, compression(handle).write(vm.pace, copyOf(bytes), flush as number)),
  unpacker: (_vm, _self, [format]) => new Handle(new Decompression(format as Wrapper)),
  addPacked: (_vm, _self, [handle, bytes]) =>
    void decompression(handle).unpacker.add(copyOf(bytes)),
  unusedPacked: (vm, _self, [handle]) => newBytes(vm, decompression(handle).unpacker.input),
  unpack: (vm, _self, [handle]) => {
    try {
      const piece = decompression(handle).next(vm.pace);
      return piece && newBytes(vm, piece);
    } catch (error) {
      if (!(error instanceof PackingError)) throw error;
      const [errno, code] = error.kind === 'truncated' ? [-5, 'Z_BUF_ERROR'] : [-3, 'Z_DATA_ERROR'];
      throw new Fault('Error', error.message, undefined, { errno, code });
    }
  },
});

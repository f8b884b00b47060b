package sha256

import "hash"

const Size = 32
const BlockSize = 64

func add(state, s string) string
func sum(state string) string

func Sum256(data []byte) (out [32]byte) {
	copy(out[:], sum(add("", string(data))))
	return
}

type digest struct{ s string }

func New() hash.Hash { return &digest{} }

func (d *digest) Write(p []byte) (int, error)       { d.s = add(d.s, string(p)); return len(p), nil }
func (d *digest) WriteString(s string) (int, error) { d.s = add(d.s, s); return len(s), nil }
func (d *digest) Sum(b []byte) []byte               { return append(b, sum(d.s)...) }
func (d *digest) Reset()                            { d.s = "" }
func (d *digest) Size() int                         { return Size }
func (d *digest) BlockSize() int                    { return BlockSize }

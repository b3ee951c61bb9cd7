package localmodel

import (
	"cmp"
	"encoding/binary"
	"encoding/json/v2"
	"fmt"
	"io"
	"math"
)

// A tensorFile reads float32 and bfloat16 tensors from a trusted file in the safetensors format: the length of a JSON
// header, the header, and the data. After an error it returns zeros.
type tensorFile struct {
	file    io.ReaderAt
	data    int64 // the offset of the data
	tensors map[string]tensorInfo
	err     error // the first
}

type tensorInfo struct {
	Type    string   `json:"dtype"`
	Offsets [2]int64 `json:"data_offsets"`
}

func (t tensorInfo) valueBytes() int {
	if t.Type == "BF16" {
		return 2
	}
	return 4
}

func openTensors(file io.ReaderAt) *tensorFile {
	var length [8]byte
	f := &tensorFile{file: file}
	if _, f.err = file.ReadAt(length[:], 0); f.err == nil {
		f.data = 8 + int64(binary.LittleEndian.Uint64(length[:]))
		f.err = json.UnmarshalRead(io.NewSectionReader(file, 8, f.data-8), &f.tensors)
	}
	return f
}

func (f *tensorFile) has(name string) bool { return f.tensors[name].Type != "" }

func (f *tensorFile) all(name string) []float32 {
	t := f.tensors[name]
	return f.read(name, 0, int(t.Offsets[1]-t.Offsets[0])/t.valueBytes())
}

// read returns n values of a tensor, starting at an index.
func (f *tensorFile) read(name string, index, n int) []float32 {
	t := f.tensors[name]
	values := make([]float32, n)
	if t.Type != "F32" && t.Type != "BF16" {
		f.err = cmp.Or(f.err, fmt.Errorf("the tensor %s is missing", name))
	}
	if f.err != nil {
		return values
	}
	size := t.valueBytes()
	raw := make([]byte, n*size)
	_, f.err = f.file.ReadAt(raw, f.data+t.Offsets[0]+int64(index*size))
	for i := range values {
		if size == 2 { // the upper half of a float32
			values[i] = math.Float32frombits(uint32(binary.LittleEndian.Uint16(raw[2*i:])) << 16)
		} else {
			values[i] = math.Float32frombits(binary.LittleEndian.Uint32(raw[4*i:]))
		}
	}
	return values
}

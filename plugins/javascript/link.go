package javascript

import (
	"bytes"
	_ "embed"
	"encoding/binary"
	"slices"

	"ticketing/plugins/abi"
)

//go:embed engine/engine.wasm
var engine []byte

// PayloadAddress is where the engine expects the payload in its memory.
const PayloadAddress = 512 << 10

// UnusedAddress is above the engine's stack and variables. The engine never accesses the memory from there to
// PayloadAddress.
const UnusedAddress = 376 << 10

// RestoreFunction is the index of heap_restore in the engine, which has no names. A new build of the engine can change
// it, and then fails TestSharedEngineRestoresTheWholeHeap in package host.
const RestoreFunction = 41

// ExportLocate is the engine's function that finds where the host stopped a script. It returns the address and length
// of a text such as "rule.js:12", packed like the result of tk_buf.
const ExportLocate = "tk_locate"

// maxPayload leaves room for the runtime and the origins of lines beside the largest script.
const maxPayload = 2 * MaxScript

const (
	pageSize    = 64 << 10
	enginePages = 16 // the initial memory of the engine alone
)

// initialPages returns the size of the memory, in pages, with which the engine must start for a payload.
func initialPages(payload []byte) uint64 {
	const alignment = 8 // of the heap, which follows the payload, and whose first page must exist
	return uint64(max(enginePages, (PayloadAddress+len(payload)+alignment)/pageSize+1))
}

const (
	header        = "\x00asm\x01\x00\x00\x00"
	customSection = 0
	importSection = 2
	memorySection = 5
	dataSection   = 11

	// segmentHeader starts an active data segment at PayloadAddress: flags, i32.const, the address, end.
	segmentHeader = "\x00\x41\x80\x80\x20\x0b"
)

// Engine returns the module without a payload and with all of its imports. The caller must not modify it.
func Engine() []byte { return engine }

// Payload returns the payload of a module that consists of this release's engine, linked for exactly the given
// capabilities. For any other module, including a script with another release's engine, it returns false.
func Payload(module []byte, can abi.Capabilities) ([]byte, bool) {
	code := []byte(header)
	var data []byte
	for _, s := range sections(module) {
		if s.id == dataSection {
			data = s.body
		}
		if s.id != customSection {
			code = appendSection(code, s.id, s.body)
		}
	}
	payload := lastSegment(data)
	if payload == nil || len(payload) > maxPayload || !bytes.Equal(code, link(payload, can)) {
		return nil, false
	}
	return payload, true
}

// link returns the engine with a payload, and with only the imports that the capabilities allow.
func link(payload []byte, can abi.Capabilities) []byte {
	module := append(make([]byte, 0, len(engine)+len(payload)+16), header...)
	for _, s := range sections(engine) {
		switch s.id {
		case importSection:
			s.body = restrictImports(s.body, can)
		case memorySection:
			s.body = binary.AppendUvarint([]byte{1, 0}, initialPages(payload)) // one memory, without a maximum
		case dataSection:
			count, n := binary.Uvarint(s.body)
			s.body = slices.Concat(binary.AppendUvarint(nil, count+1), s.body[n:],
				appendVector([]byte(segmentHeader), payload))
		}
		module = appendSection(module, s.id, s.body)
	}
	return module
}

// restrictImports rewrites the engine's import section, in which every type index takes one byte.
func restrictImports(body []byte, can abi.Capabilities) []byte {
	var names []string
	entries := map[string][]byte{}
	for rest := body[1:]; len(rest) > 0; {
		_, afterModule := vector(rest)
		name, afterName := vector(afterModule)
		size := len(rest) - len(afterName) + 2 // the kind and the type index
		names, entries[string(name)], rest = append(names, string(name)), rest[:size], rest[size:]
	}
	out := []byte{body[0]}
	for _, name := range names {
		if !can.Has(abi.Needs(abi.Module, name)) {
			name = abi.ImportField
		}
		out = append(out, entries[name]...)
	}
	return out
}

// lastSegment returns the contents of a data section's last segment if that is at PayloadAddress, and otherwise nil.
func lastSegment(body []byte) []byte {
	_, n := binary.Uvarint(body)
	if n <= 0 {
		return nil
	}
	var last []byte
	for rest := body[n:]; len(rest) > 2; {
		_, n := binary.Uvarint(rest[2:]) // the address, between i32.const and end
		if n <= 0 || len(rest) < n+3 {
			return nil
		}
		isPayload := bytes.HasPrefix(rest, []byte(segmentHeader))
		last, rest = vector(rest[n+3:])
		if !isPayload {
			last = nil
		}
	}
	return last
}

type section struct {
	id   byte
	body []byte
}

// sections returns a module's sections, or nil if it is malformed.
func sections(module []byte) []section {
	rest, ok := bytes.CutPrefix(module, []byte(header))
	var all []section
	for ok && len(rest) > 0 {
		s := section{id: rest[0]}
		if s.body, rest = vector(rest[1:]); s.body == nil || len(all) == maxSections {
			return nil
		}
		all = append(all, s)
	}
	return all
}

// maxSections is more than a script's module has, even after tools have added their own.
const maxSections = 64

// vector splits off a length-prefixed byte string. Both results are nil if b is truncated.
func vector(b []byte) (contents, rest []byte) {
	size, n := binary.Uvarint(b)
	if n <= 0 || size > uint64(len(b)-n) {
		return nil, nil
	}
	return b[n : n+int(size)], b[n+int(size):]
}

func appendVector(b, contents []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(contents))), contents...)
}

func appendSection(module []byte, id byte, body []byte) []byte {
	return appendVector(append(module, id), body)
}

func appendCustom(module []byte, name string, contents []byte) []byte {
	return appendSection(module, customSection, append(appendVector(nil, []byte(name)), contents...))
}

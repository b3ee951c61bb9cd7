package system

import (
	"encoding/binary"
	"errors"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/wire"
)

// Messages between nodes are envelopes inside a google.protobuf.BytesValue. Each starts with the version (1 byte), the
// kind (1) and a correlation ID (8), which the response repeats. Each process of a node uses different IDs. The kinds
// and their bodies are:
//
//	request  1 code(2) flags(1) command or query in CBOR; sent to a shard's actor
//	call     2 operation(1) timeout in ms (uvarint) payload; sent to the actor "node"
//	answer   3 flags(1) leader length(1) leader, epoch (uvarint) seq (uvarint) the value, or an error in CBOR;
//	           sent to the actor "answers"
//
// An envelope of another version gets an error response, and has no effect.
const (
	envelopeVersion = 1

	isRequest = 1
	isCall    = 2
	isAnswer  = 3

	envelopeHeader = 1 + 1 + 8
)

// Flags of a request.
const flagAgain = 1

// Flags of an answer.
const (
	flagRetry   = 1
	flagFailed  = 2
	flagAudited = 4
)

var errEnvelope = errors.New("system: unknown message format")

func appendEnvelope(b []byte, kind byte, number uint64) []byte {
	return binary.BigEndian.AppendUint64(append(b, envelopeVersion, kind), number)
}

// openEnvelope returns a message's kind, correlation ID and body. For an unsupported version, it returns the kind and
// the ID along with the error, so that the sender can get a response.
func openEnvelope(b []byte) (kind byte, number uint64, body []byte, err error) {
	if len(b) < envelopeHeader {
		return 0, 0, nil, errEnvelope
	}
	number = binary.BigEndian.Uint64(b[2:])
	if b[0] != envelopeVersion {
		return b[1], number, nil, errEnvelope
	}
	return b[1], number, b[envelopeHeader:], nil
}

func appendRequest(b []byte, code uint16, again bool, payload []byte) []byte {
	flags := byte(0)
	if again {
		flags = flagAgain
	}
	return append(append(binary.BigEndian.AppendUint16(b, code), flags), payload...)
}

// An answer is a response from another node. Its value is still encoded.
type answer struct {
	retry      bool
	audited    bool
	leader     string
	epoch, seq uint64
	value      []byte
	err        error
}

// appendAnswer encodes a reply to a request, or a call's outcome.
func appendAnswer(b []byte, r shard.Reply, value []byte) []byte {
	flags := byte(0)
	if r.Retry {
		flags |= flagRetry
	}
	if r.Audited {
		flags |= flagAudited
	}
	if r.Err != nil {
		flags |= flagFailed
		var e *domain.Error
		if !errors.As(r.Err, &e) {
			e = &domain.Error{Kind: domain.Internal}
		}
		value = wire.Marshal(e)
	}

	leader := r.Leader[:min(len(r.Leader), 255)]
	b = append(append(b, flags, byte(len(leader))), leader...)
	b = binary.AppendUvarint(b, r.Position.Epoch)
	b = binary.AppendUvarint(b, r.Position.Seq)
	return append(b, value...)
}

// readAnswer decodes the output of appendAnswer.
func readAnswer(b []byte) (a answer, err error) {
	if len(b) < 2 || len(b) < 2+int(b[1]) {
		return a, errEnvelope
	}

	flags := b[0]
	leader := string(b[2 : 2+int(b[1])])
	rest := b[2+int(b[1]):]
	a.retry = flags&flagRetry != 0
	a.audited = flags&flagAudited != 0
	a.leader = leader
	for _, n := range []*uint64{&a.epoch, &a.seq} {
		v, size := binary.Uvarint(rest)
		if size <= 0 {
			return a, errEnvelope
		}
		*n, rest = v, rest[size:]
	}

	if flags&flagFailed == 0 {
		a.value = rest
		return a, nil
	}

	e := new(domain.Error)
	if err := wire.Unmarshal(rest, e); err != nil {
		return a, err
	}

	a.err = e
	return a, nil
}

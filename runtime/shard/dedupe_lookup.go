package shard

import (
	"bytes"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// OpFindReply returns the stored reply of a command without executing the command.
const OpFindReply uint16 = 0xff03 // domain.Meta → FoundReply

// FoundReply is the result of [OpFindReply].
type FoundReply struct {
	Reply []byte `cbor:"1,keyasint,omitempty"` // encoded; empty if the command has not been committed
	Note  string `cbor:"2,keyasint,omitempty"`
}

func replyHandlers() []Handler { return []Handler{Query(OpFindReply, findReply)} }

func findReply(v *View, m *domain.Meta) (found FoundReply, err error) {
	_, err = readReply(v, m, func(reply []byte) error {
		found.Reply = bytes.Clone(reply)
		return nil
	})
	if err != nil || found.Reply == nil {
		return found, err
	}

	_, err = readReply(v, noteMeta(m), func(note []byte) error { return wire.Unmarshal(note, &found.Note) })
	return found, err
}

// noteMeta identifies the dedupe record of a command's retry note. As an ordinary record, it expires with the reply.
func noteMeta(m *domain.Meta) *domain.Meta {
	return &domain.Meta{ID: domain.DerivedCommandID("retry note", m.ID[:]), Body: m.Body}
}

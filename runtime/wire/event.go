package wire

import (
	"encoding/binary"
	"fmt"
	"time"

	"ticketing/domain"
)

// eventHeader is the length of the part before the data.
const eventHeader = 1 + 2 + 8 + 4 + 16 + 16

// AppendEvent encodes an event's value; the sequence number is its key.
func AppendEvent(b []byte, at int64, d domain.EventData) []byte {
	typ, subject, author, rev := d.Header()
	return Append(appendEventHeader(b, at, typ, subject, author, rev), d)
}

// AppendEventOf re-encodes an event, whether or not its data has been decoded.
func AppendEventOf(b []byte, ev *domain.Event) []byte {
	b = appendEventHeader(b, ev.At.UnixMilli(), ev.Type, ev.Subject, ev.Author, ev.Rev)
	if raw, ok := ev.Data.([]byte); ok {
		return append(b, raw...)
	}
	return Append(b, ev.Data)
}

func appendEventHeader(b []byte, at int64, typ domain.EventType, subject, author domain.ID, rev uint32) []byte {
	b = append(b, 1)
	b = binary.BigEndian.AppendUint16(b, uint16(typ))
	b = binary.BigEndian.AppendUint64(b, uint64(at))
	b = binary.BigEndian.AppendUint32(b, rev)
	b = append(b, subject[:]...)
	return append(b, author[:]...)
}

// EventData returns the encoded data of an event's value, or nil if it has none.
func EventData(v []byte) []byte {
	if len(v) < eventHeader {
		return nil
	}
	return v[eventHeader:]
}

// ReadEventHeader decodes an event's header. Data holds the encoded data as a []byte that aliases v.
func ReadEventHeader(seq uint64, v []byte) (domain.Event, error) {
	if len(v) < eventHeader || v[0] != 1 {
		return domain.Event{}, fmt.Errorf("wire: event %d has an unknown format", seq)
	}
	ev := domain.Event{
		Seq:  seq,
		Type: domain.EventType(binary.BigEndian.Uint16(v[1:])),
		At:   time.UnixMilli(int64(binary.BigEndian.Uint64(v[3:]))).UTC(),
		Rev:  binary.BigEndian.Uint32(v[11:]),
		Data: v[eventHeader:],
	}
	copy(ev.Subject[:], v[15:])
	copy(ev.Author[:], v[31:])
	return ev, nil
}

// DecodeEventData replaces an event's encoded data with the decoded struct. An unknown type is an error.
func DecodeEventData(ev *domain.Event) error {
	raw, ok := ev.Data.([]byte)
	if !ok {
		return nil
	}
	d := domain.NewEventData(ev.Type)
	if d == nil {
		return fmt.Errorf("wire: event %d has unknown type %d", ev.Seq, ev.Type)
	}
	if err := Unmarshal(raw, d); err != nil {
		return err
	}
	ev.Data = d
	return nil
}

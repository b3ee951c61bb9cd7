package domain

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
)

// A DeadLetter is an event that a shard failed to process. The shard stores it and continues with the next event.
type DeadLetter struct {
	ID       LetterID  `cbor:"1,keyasint" json:"id"`
	Event    string    `cbor:"2,keyasint" json:"event"`
	Subject  ID        `cbor:"3,keyasint" json:"subject"`
	ParkedAt time.Time `cbor:"4,keyasint" json:"parkedAt"`
	Error    string    `cbor:"5,keyasint" json:"error"`
}

// A LetterID identifies a dead letter by the consumer shard and the event's position in the producer's log.
type LetterID struct {
	Service  string `cbor:"1,keyasint"`
	Shard    int    `cbor:"2,keyasint"`
	Producer string `cbor:"3,keyasint"`
	From     int    `cbor:"4,keyasint"` // the producer's shard
	Seq      uint64 `cbor:"5,keyasint"`
}

// String returns the text form, such as comments.3.moderation.1.512.
func (id LetterID) String() string {
	return fmt.Sprintf("%s.%d.%s.%d.%d", id.Service, id.Shard, id.Producer, id.From, id.Seq)
}

// MarshalText returns the text form.
func (id LetterID) MarshalText() ([]byte, error) { return []byte(id.String()), nil }

// UnmarshalText parses the text form.
func (id *LetterID) UnmarshalText(b []byte) (err error) {
	*id, err = ParseLetterID(string(b))
	return err
}

// ParseLetterID parses the result of [LetterID.String].
func ParseLetterID(s string) (id LetterID, err error) {
	parts := strings.Split(s, ".")
	if len(parts) != 5 {
		return id, errLetterID
	}
	id.Service = parts[0]
	id.Producer = parts[2]
	id.Shard, _ = strconv.Atoi(parts[1])
	id.From, _ = strconv.Atoi(parts[3])
	id.Seq, _ = strconv.ParseUint(parts[4], 10, 64)
	if id.String() != s {
		return LetterID{}, errLetterID
	}
	return id, nil
}

var errLetterID = errors.New("ticketing: invalid dead letter name")

// Redeliver retries a dead letter on an operator's behalf. The shard applies the event and deletes the dead letter
// atomically. If processing fails again, the command fails with Conflict and the dead letter remains.
type Redeliver struct {
	Meta   `cbor:"1,keyasint"`
	By     Principal `cbor:"2,keyasint"`
	Letter LetterID  `cbor:"3,keyasint"`
}

package domain

// A ChatEvent adds to a [JudgeText] what a federated chat needs.
//
// The event may have no text. Only sanctions apply to it then, and nothing is stored or counted. An event that was
// created before a sanction is exempt from it, up to [MaxEventsBeforeSanction] times.
type ChatEvent struct {
	// Names are shown with the text, but are not prose: file names, and the words in IDs. They are evaluated apart from
	// the text and without the spam model, and become part of the text only if a rule objects to them.
	Names string `cbor:"1,keyasint,omitempty"`
	// Addresses are like Names, but only the lists of the blocklist rule read them, so that they do not count as links.
	Addresses string `cbor:"2,keyasint,omitempty"`
	// Hold is a reason to hold the event even if the rules allow it.
	Hold string `cbor:"3,keyasint,omitempty"`
}

// MaxEventsBeforeSanction is how many events of a sanctioned author can be exempt in 24 hours because of their age. The
// author's own server states an event's time, so history cannot be told from a new event with a false time.
const MaxEventsBeforeSanction = 50

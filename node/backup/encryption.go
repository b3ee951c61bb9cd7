package backup

import (
	"bufio"
	"errors"
	"io"
	"strings"

	"filippo.io/age"
)

// ageHeader starts every file in the age format.
const ageHeader = "age-encryption.org/"

// ErrEncrypted is the error of reading an encrypted backup without an [Identity].
var ErrEncrypted = errors.New("the backup is encrypted")

var errWrongIdentity = errors.New("the backup was encrypted with a different key")

// parseRecipient parses an age public key.
func parseRecipient(text string) (age.Recipient, error) {
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	all, err := age.ParseRecipients(strings.NewReader(text))
	if err != nil {
		return nil, err
	}
	if len(all) != 1 {
		return nil, errors.New("expected one public key")
	}
	return all[0], nil
}

// An Identity holds the age private keys that decrypt scheduled backups.
type Identity struct{ keys []age.Identity }

// ParseIdentity reads the private keys in a text, such as a file from age-keygen. It ignores everything else, so a key
// may be saved with a note around it. Errors never quote the text.
func ParseIdentity(text string) (*Identity, error) {
	const keyPrefix = "AGE-SECRET-KEY-"
	var id Identity
	for word := range strings.FieldsSeq(strings.ToUpper(text)) {
		word = strings.Trim(word, "\"'`")
		if !strings.HasPrefix(word, keyPrefix) {
			continue
		}

		keys, err := age.ParseIdentities(strings.NewReader(word))
		if err != nil {
			return nil, errors.New("the private key is incomplete or has a typing error")
		}
		id.keys = append(id.keys, keys...)
	}

	if len(id.keys) == 0 {
		return nil, errors.New("expected an age private key, which starts with " + keyPrefix)
	}
	return &id, nil
}

// decrypt returns the plaintext of a stream, which is the stream itself if it is not encrypted. id may be nil.
func decrypt(stream *bufio.Reader, id *Identity) (*bufio.Reader, error) {
	if start, _ := stream.Peek(len(ageHeader)); string(start) != ageHeader {
		return stream, nil
	}
	if id == nil {
		return nil, ErrEncrypted
	}

	plain, err := id.decrypt(stream)
	if err != nil {
		return nil, err
	}
	return bufio.NewReaderSize(plain, stream.Size()), nil
}

func (id *Identity) decrypt(encrypted io.Reader) (io.Reader, error) {
	plain, err := age.Decrypt(encrypted, id.keys...)
	if _, wrong := errors.AsType[*age.NoIdentityMatchError](err); wrong {
		return nil, errWrongIdentity
	}
	return plain, err
}

package perspective

import (
	"bytes"
	"compress/gzip"
	"io"
	"strings"

	"ticketing/domain"
)

// An inflater decompresses the bodies of one request. Its value is the number of bytes that it may still produce.
type inflater int

// inflate undoes a body's Content-Encoding. Google's Java client compresses every request.
func (left *inflater) inflate(body []byte, encoding string) ([]byte, error) {
	switch strings.ToLower(encoding) {
	case "", "identity":
		return body, nil
	case "gzip", "x-gzip":
	default:
		return nil, domain.Errorf(domain.BadRequest, "The only supported Content-Encoding is gzip.")
	}
	var plain []byte
	r, err := gzip.NewReader(bytes.NewReader(body))
	if err == nil {
		plain, err = io.ReadAll(io.LimitReader(r, int64(*left)+1))
	}
	*left -= inflater(len(plain))
	if *left < 0 {
		return nil, domain.Errorf(domain.TooLarge, "The request is too large when it is decompressed.")
	}
	if err != nil {
		return nil, domain.Errorf(domain.BadRequest, "The body is not valid gzip data.")
	}
	return plain, nil
}

package edge

import (
	"bytes"
	"crypto/sha256"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"ticketing/domain"
)

// Form is a parsed HTML form. It is a copy, and stays valid after the request.
type Form struct {
	Values   url.Values
	File     []byte // the uploaded file
	FileName string // empty if no file was chosen
	// Images are the files of the field "attach", on routes with [Route.Images].
	Images [][]byte
	// MoreFiles are the chosen files of the fields whose names start with "file-", by field name.
	MoreFiles map[string][]byte
}

// Get returns a field's value, or "" if it is absent.
func (f *Form) Get(name string) string { return f.Values.Get(name) }

// ID parses a field as an ID. An empty field is the zero ID.
func (f *Form) ID(name string) (domain.ID, error) {
	var id domain.ID
	if err := id.UnmarshalText([]byte(f.Get(name))); err != nil {
		return id, domain.InvalidField(name, "This is not a valid ID.")
	}
	return id, nil
}

// Form parses the request body as a form, and caches the result.
func (c *Call) Form() (*Form, error) {
	if c.Sent != nil {
		return c.Sent, nil
	}

	body, err := c.Body("application/x-www-form-urlencoded", "multipart/form-data")
	if err != nil {
		return nil, err
	}

	if !c.holdFields(body) {
		return nil, errOverloaded
	}

	f := &Form{}
	if c.isMultipart() {
		err = f.readParts(body, string(c.Request.Header.ContentType()))
	} else if f.Values, err = url.ParseQuery(string(body)); err != nil {
		err = domain.Errorf(domain.BadRequest, "The form could not be read.")
	}
	if err == nil {
		err = f.normalize()
	}
	if err == nil && c.Route.Images && f.textBytes() > TextLimit {
		err = domain.Errorf(domain.TooLarge, "Nothing was saved. This form can have at most %d KB.", TextLimit>>10)
	}
	if err != nil {
		return nil, err
	}

	c.Sent = f
	return f, nil
}

// holdFields charges the connection for a form with very many fields, which take far more memory than their text. It
// reports false if there is none.
func (c *Call) holdFields(body []byte) bool {
	const (
		usualFields = 100
		maxFields   = 10_000 // url.ParseQuery refuses more
		perField    = 128
	)

	nc := unwrapConn(c.Conn())
	if nc == nil || c.isMultipart() { // see maxParts
		return true
	}
	fields := min(bytes.Count(body, []byte("&")), maxFields)
	return fields <= usualFields || nc.holdForRequest(int64(fields*perField))
}

func (c *Call) isMultipart() bool {
	return bytes.EqualFold(c.mediaType(), []byte("multipart/form-data"))
}

func (f *Form) textBytes() (n int) {
	for _, values := range f.Values {
		for _, v := range values {
			n += len(v)
		}
	}
	return n
}

// IdempotentBody returns the bytes that an idempotency key is bound to: the body, or a form's fields and files. A
// form's CSRF token and multipart boundaries are left out, because they differ in every request.
func (c *Call) IdempotentBody() []byte {
	if c.Sent == nil {
		return c.PostBody()
	}
	said := maps.Clone(c.Sent.Values)
	said.Del(csrfField)
	asked := append([]byte(said.Encode()+"\x00"), c.Sent.File...)
	for _, image := range c.Sent.Images {
		digest := sha256.Sum256(image)
		asked = append(asked, digest[:]...)
	}
	for _, name := range slices.Sorted(maps.Keys(c.Sent.MoreFiles)) {
		digest := sha256.Sum256(c.Sent.MoreFiles[name])
		asked = append(append(asked, name...), digest[:]...)
	}
	return asked
}

// maxParts limits the number of parts in a multipart form.
const maxParts = 200

// readParts parses a multipart form. The body is already in memory, so its size is bounded.
func (f *Form) readParts(body []byte, contentType string) error {
	fault := domain.Errorf(domain.BadRequest, "The form could not be read.")
	_, params, err := mime.ParseMediaType(contentType)
	if err != nil || params["boundary"] == "" {
		return fault
	}

	f.Values = url.Values{}
	f.MoreFiles = map[string][]byte{}
	r := multipart.NewReader(bytes.NewReader(body), params["boundary"])
	parts := bytes.NewBuffer(make([]byte, 0, len(body)+bytes.MinRead)) // never grows, so each file is copied once
	for range maxParts {
		p, err := r.NextRawPart()
		if err == io.EOF {
			return nil
		} else if err != nil {
			return fault
		}
		start := parts.Len()
		if _, err := parts.ReadFrom(p); err != nil {
			return fault
		}
		b := slices.Clip(parts.Bytes()[start:])
		chosen := len(b) > 0 || p.FileName() != "" // browsers send an empty part if no file was chosen
		switch name := p.FormName(); {
		case name == "file":
			f.File = b
			f.FileName = p.FileName()
		case name == "attach":
			if chosen {
				f.Images = append(f.Images, b)
			}
		case strings.HasPrefix(name, "file-"):
			if chosen {
				f.MoreFiles[name] = b
			}
		default:
			f.Values.Add(name, string(b))
		}
	}
	return fault
}

// normalize validates UTF-8, and converts the CRLF line endings that browsers send back to LF.
func (f *Form) normalize() error {
	for name, all := range f.Values {
		for i, v := range all {
			if !utf8.ValidString(v) {
				return domain.InvalidField(name, "This value is not valid UTF-8.")
			}
			all[i] = strings.ReplaceAll(v, "\r\n", "\n")
		}
	}
	return nil
}

// FormVersion returns the version of the item that a form was rendered from. Unlike If-Match, it can never be AnyMatch.
func FormVersion(f *Form) (uint64, error) {
	n, err := strconv.ParseUint(f.Get("version"), 10, 64)
	if err != nil || n == domain.AnyMatch {
		return 0, domain.Errorf(domain.BadRequest,
			"The form is missing the version number. Reload the page and try again.")
	}
	return n, nil
}

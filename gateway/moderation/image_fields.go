package moderation

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"encoding/json/jsontext"
	"strconv"
	"strings"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// sentImage is api.JudgedImage with a file whose faults do not fail a whole batch.
type sentImage struct {
	api.JudgedImage
	Data EncodedFile `json:"data"`
}

// An EncodedFile is a JSON string that holds a file in base64, with or without the prefix of a data: URL.
type EncodedFile struct {
	File    []byte
	Size    int  // of the JSON value; 0 if there is none
	DataURL bool // it has the prefix
	Invalid bool // it is not base64
}

// UnmarshalJSONFrom decodes the file straight from the request's body, without a copy of the string.
func (f *EncodedFile) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	value, err := d.ReadValue()
	*f = (EncodedFile{})
	if err != nil || value.Kind() == 'n' {
		return err
	}
	f.Size = len(value)
	f.Invalid = true
	if value.Kind() != '"' {
		return nil
	}
	text := value[1 : len(value)-1]
	if bytes.IndexByte(text, '\\') >= 0 { // some encoders escape / and +, or break lines
		text, _ = jsontext.AppendUnquote(make([]byte, 0, len(text)), value) // invalid UTF-8 is not base64 either
	}
	if f.DataURL = bytes.HasPrefix(text, []byte("data:")); f.DataURL {
		header, rest, _ := bytes.Cut(text, []byte(","))
		text = rest
		if !bytes.HasSuffix(header, []byte(";base64")) {
			return nil
		}
	}
	encoding := base64.RawStdEncoding
	if bytes.IndexByte(text, '-') >= 0 || bytes.IndexByte(text, '_') >= 0 {
		encoding = base64.RawURLEncoding
	}
	f.File, err = encoding.AppendDecode([]byte{}, bytes.TrimRight(text, "=\r\n"))
	f.Invalid = err != nil
	return nil
}

// CheckTextSize keeps the text of a request within its own limit on a route that takes large images. parsed is the
// result of parsing the body, and imageBytes is the size of the files in it.
func CheckTextSize(c *edge.Call, parsed error, imageBytes, limit int) error {
	body := c.PostBody()
	if len(body)-imageBytes <= limit || (parsed != nil && bytes.Contains(body, []byte(`"image`))) {
		return parsed
	}
	c.SetConnectionClose()
	return domain.Errorf(domain.TooLarge, "The request body must be at most %d bytes, not counting images.", limit)
}

// attachedBytes returns the size of the items' files and contexts, which do not count as the request's text.
func attachedBytes(items []item) (n int) {
	for i := range items {
		n += items[i].Context.size
		for j := range items[i].Images {
			n += items[i].Images[j].Data.Size
		}
	}
	return n
}

// readImages returns what an item says about its images, and adds every fault to f. Files are decoded later, once the
// caller is authenticated.
func readImages(f *domain.Fields, sent []sentImage) *domain.Images {
	if len(sent) > domain.MaxImages {
		f.Say(domain.CodeTooLong, "images", "An item can have at most %d images.", domain.MaxImages)
		return nil
	}
	var all []domain.Image
	for i := range sent {
		in, image := &sent[i], domain.Image{Alt: withoutControls(sent[i].Alt)}
		switch hashes := in.PDQ != "" || in.SHA256 != "" || in.Quality != nil; {
		case utf8.RuneCountInString(in.Alt) > domain.MaxImageAlt:
			f.Say(domain.CodeTooLong, imageField(i, "alt"), "The alt text must be at most %d characters.",
				domain.MaxImageAlt)
		case in.Data.Size > 0 && hashes:
			f.Add(imageField(i, "data"), "Send either the file or its hashes, not both.")
		case in.Data.Invalid:
			f.Add(imageField(i, "data"), "The file must be a string in base64. URLs are not fetched.")
		case in.Data.Size == 0:
			in.readHashes(f, i, &image)
		}
		all = append(all, image)
	}
	return domain.NewImages(all)
}

func (in *sentImage) readHashes(f *domain.Fields, i int, image *domain.Image) {
	if in.SHA256 != "" {
		sum, err := hex.DecodeString(strings.TrimPrefix(in.SHA256, "sha256:"))
		copy(image.SHA256[:], sum)
		if err != nil || len(sum) != len(image.SHA256) {
			f.Add(imageField(i, "sha256"), "A SHA-256 hash must be 64 hexadecimal digits.")
		}
	}
	switch {
	case in.PDQ == "" && in.SHA256 == "":
		f.Say(domain.CodeRequired, imageField(i, "data"), "Send the file in data, or its hashes in pdq or sha256.")
	case in.PDQ == "":
	case image.PDQ.UnmarshalText([]byte(in.PDQ)) != nil:
		f.Add(imageField(i, "pdq"), "A PDQ hash must be 64 hexadecimal digits.")
	case in.Quality == nil || *in.Quality < 0 || *in.Quality > 100:
		f.Add(imageField(i, "quality"), "A PDQ hash needs its quality, from 0 to 100.")
	default:
		image.Quality = uint8(*in.Quality)
	}
}

func imageField(i int, name string) string { return "images." + strconv.Itoa(i) + "." + name }

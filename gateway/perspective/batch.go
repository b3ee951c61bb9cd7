package perspective

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/gateway/edge"
)

// maxBatch is how many requests Google's clients put into one.
const maxBatch = 1000

// Batch answers requests that come as the parts of one, as Google's clients send them that have many texts. Each has its own key, and its own answer.
func (g *Handlers) Batch(c *edge.Call) error {
	kind, params, err := mime.ParseMediaType(string(c.Request.Header.ContentType()))
	if err != nil || kind != "multipart/mixed" {
		edge.GoogleError(c.RequestCtx, http.StatusBadRequest,
			"A batch request must have the content type multipart/mixed.", edge.PerspectiveFault("INVALID_REQUEST"))
		return nil
	}
	forBatch := inflater(c.Route.Limit)
	forParts := inflater(c.Route.Limit)
	body, err := forBatch.inflate(c.PostBody(), string(c.Request.Header.ContentEncoding()))
	if err != nil {
		return err
	}
	var out bytes.Buffer
	answers := multipart.NewWriter(&out)
	parts := multipart.NewReader(bytes.NewReader(body), params["boundary"])
	for n := 0; ; n++ {
		part, err := parts.NextRawPart()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil || n == maxBatch {
			edge.GoogleError(c.RequestCtx, http.StatusBadRequest, fmt.Sprintf("The batch is malformed, or has more than %d requests.", maxBatch), edge.PerspectiveFault("INVALID_REQUEST"))
			return nil
		}
		if err := write(answers, part.Header.Get("Content-Id"), g.one(c, part, &forParts)); err != nil {
			return err
		}
	}
	if err := answers.Close(); err != nil {
		return err
	}
	c.SetContentType("multipart/mixed; boundary=" + answers.Boundary())
	c.SetBody(out.Bytes())
	return nil
}

// one answers a part. Of what it says about itself only path, key and body count: who asks is who sent the batch.
func (g *Handlers) one(c *edge.Call, part io.Reader, z *inflater) *fasthttp.Response {
	in := new(fasthttp.Request)
	c.Request.Header.CopyTo(&in.Header)
	in.Header.Del(fasthttp.HeaderContentEncoding)
	handle := func(c *edge.Call) error { return edge.NotFound() }
	if r, err := http.ReadRequest(bufio.NewReader(part)); err == nil {
		body, _ := io.ReadAll(r.Body) // what is missing of it makes it malformed
		body, err = z.inflate(body, r.Header.Get("Content-Encoding"))
		in.SetBody(body)
		in.SetRequestURI(string(c.Path()) + "?" + r.URL.RawQuery)
		if key := r.Header.Get("X-Goog-Api-Key"); key != "" {
			in.Header.Set("X-Goog-Api-Key", key)
		}
		switch r.URL.Path {
		case "/v1alpha1/comments:analyze":
			handle = g.Analyze
		case "/v1alpha1/comments:suggestscore":
			handle = g.Suggest
		}
		if err != nil {
			handle = func(*edge.Call) error { return err }
		}
	}
	return g.Within(c, in, handle)
}

// write adds the answer to a part, under the part's id.
func write(answers *multipart.Writer, id string, r *fasthttp.Response) error {
	to, err := answers.CreatePart(textproto.MIMEHeader{"Content-Type": {"application/http"}, "Content-Id": {"<response-" + strings.TrimPrefix(id, "<")}})
	if err != nil {
		return err
	}
	status := r.StatusCode()
	_, err = fmt.Fprintf(to, "HTTP/1.1 %d %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", status, http.StatusText(status), len(r.Body()), r.Body())
	return err
}

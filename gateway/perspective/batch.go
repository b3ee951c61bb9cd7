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

// maxBatch is the maximum number of requests in a batch, as in Google's client libraries.
const maxBatch = 1000

// Batch serves a multipart batch, as sent by Google's client libraries. Each part has its own API key and its own
// response.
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
		if err := writePart(answers, part.Header.Get("Content-Id"), g.servePart(c, part, &forParts)); err != nil {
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

// servePart handles one request of a batch. It uses only the part's URL, API key and body. All other headers, and thus
// the client's identity, come from the batch.
func (g *Handlers) servePart(c *edge.Call, part io.Reader, z *inflater) *fasthttp.Response {
	in := new(fasthttp.Request)
	c.Request.Header.CopyTo(&in.Header)
	in.Header.Del(fasthttp.HeaderContentEncoding)
	handle := func(c *edge.Call) error { return edge.NotFound() }
	if r, err := http.ReadRequest(bufio.NewReader(part)); err == nil {
		body, _ := io.ReadAll(r.Body) // a truncated body fails to parse later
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
	return g.ServeSubrequest(c, in, handle)
}

// writePart appends a part's response, with a Content-Id that refers to the part.
func writePart(answers *multipart.Writer, id string, r *fasthttp.Response) error {
	to, err := answers.CreatePart(textproto.MIMEHeader{"Content-Type": {"application/http"}, "Content-Id": {"<response-" + strings.TrimPrefix(id, "<")}})
	if err != nil {
		return err
	}
	status := r.StatusCode()
	_, err = fmt.Fprintf(to, "HTTP/1.1 %d %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", status, http.StatusText(status), len(r.Body()), r.Body())
	return err
}

package edge

import (
	"io"
	"net/http"

	"github.com/valyala/fasthttp"
)

// smallFile is the size up to which a response goes into the socket at once, so that its memory is free again.
const smallFile = 64 << 10

// SendFile responds with data that has been read from file and verified. The server frees data after the handler, and
// reads file again as fast as the client takes the response, so a slow client needs no reservation. file may be nil.
func (c *Call) SendFile(data []byte, file io.ReaderAt) {
	c.Response.SetBodyRaw(data)
	if nc := unwrapConn(c.Conn()); nc != nil && file != nil && len(data) > smallFile {
		nc.request.file = &fileBody{io.NewSectionReader(file, 0, int64(len(data)))}
	}
}

// streamFile replaces the body from [Call.SendFile] by its file, unless a later stage has replaced the response.
func (c *conn) streamFile(response *fasthttp.Response) {
	file := c.request.file
	if file == nil {
		return
	}
	if response.StatusCode() != http.StatusOK || int64(len(response.Body())) != file.Size() {
		c.request.file = nil
		return
	}

	response.SetBodyStream(file, int(file.Size()))
	c.request.response.release()
	c.own.grow(writePiece)
	c.request.held += writePiece
}

// A fileBody is a response's body that is read in pieces.
type fileBody struct{ *io.SectionReader }

// WriteTo implements io.WriterTo. fasthttp would copy 4 KiB at a time.
func (f *fileBody) WriteTo(w io.Writer) (int64, error) {
	return io.CopyBuffer(struct{ io.Writer }{w}, f.SectionReader, make([]byte, writePiece))
}

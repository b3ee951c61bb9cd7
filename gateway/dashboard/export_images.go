package dashboard

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"slices"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// imageTimeout limits reading one image. The export as a whole has no time limit.
const imageTimeout = 2 * time.Minute

// imageMemory is what the largest stored image takes while it is encoded, in bytes.
const imageMemory = 12 << 20

// addImages notes the uploads of a post or comment.
func (e *personalData) addImages(c *domain.Content) {
	e.images = append(e.images, api.RecordImagesOf(c.Images)...)
	e.images = append(e.images, slices.DeleteFunc(api.RecordImagesOf(c.ShownImages),
		func(img api.RecordImage) bool { return c.Images.Has(img.ID) })...)
}

func (e *personalData) addPictures(u *domain.User) {
	for _, id := range []domain.ID{u.Picture, u.PendingPicture.Upload} {
		if !id.IsZero() {
			e.images = append(e.images, api.RecordImage{ID: id})
		}
	}
}

// appendImages adds the member "images" to the JSON object in the response. It is streamed, because all images of a
// user may not fit into memory. The first one is read beforehand, so that an unavailable store gets an error status.
func (g *Handlers) appendImages(c *edge.Call, images []api.RecordImage) error {
	if len(images) == 0 || c.IsHead() {
		return nil
	}
	if err := c.ReserveResponse(2*len(c.Response.Body()) + imageMemory); err != nil {
		return err
	}
	if err := g.LoadRecordImage(c.Context(), &images[0]); err != nil {
		return err
	}
	done, err := g.WatchAccess(c)
	if err != nil {
		return err
	}
	head := bytes.Clone(bytes.TrimSuffix(c.Response.Body(), []byte("}\n")))
	request := edge.RequestID(c.RequestCtx)
	conn := c.Conn()
	c.SetConnectionClose()
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer done()
		// RunConcurrently recovers from a panic.
		if err := g.RunConcurrently(1, func(int) error { return g.writeImages(w, head, images) })[0]; err != nil {
			g.Log.Warn("data export interrupted", "request", request, "error", err.Error())
			_ = conn.Close() // the status is sent, so only this tells the client that the download has failed
		}
	})
	return nil
}

func (g *Handlers) writeImages(w *bufio.Writer, head []byte, images []api.RecordImage) error {
	separator := string(head) + `,"images":[`
	for _, img := range images {
		if img.Data == nil {
			ctx, cancel := context.WithTimeout(context.Background(), imageTimeout)
			err := g.LoadRecordImage(ctx, &img)
			cancel()
			if err != nil {
				return err
			}
		}
		_, _ = w.WriteString(separator) // the next write returns its error
		if err := json.NewEncoder(w).Encode(img); err != nil {
			return err
		}
		separator = ","
	}
	if _, err := w.WriteString("]}\n"); err != nil {
		return err
	}
	return w.Flush()
}

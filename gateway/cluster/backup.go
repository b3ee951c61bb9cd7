package cluster

import (
	"bufio"
	"context"
	"fmt"
	"log/slog"
	"net"
	"runtime/debug"
	"slices"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	BackupBegins = 30 * time.Second // time limit to snapshot and inspect all shards
	backupChunk  = 64 << 10         // bytes per write
)

var typeTar = []byte("application/x-tar")

// Backup streams a backup as a tar archive.
func (g *Handlers) Backup(c *edge.Call) error {
	const op = "gateway.backup"
	recipient, err := c.Query("keys")
	if err != nil {
		return err
	}
	if c.IsHead() {
		c.SetContentTypeBytes(typeTar)
		return nil
	}
	done, err := g.WatchAccess(c)
	if err != nil {
		return err
	}
	b, err := g.Services.Backups.BeginBackup(c.Context(), recipient)
	if err != nil {
		done()
		return domain.Wrap(op, err)
	}
	c.AuditDetail("keys", strconv.FormatBool(recipient != ""))
	if err := c.AuditNow(); err != nil {
		done()
		b.Close()
		return domain.Wrap(op, err)
	}

	user := c.Caller.User
	withKeys := slog.Bool("keys", recipient != "")
	g.Audit(c, slog.LevelWarn, "backup started", user, withKeys)

	c.SetContentTypeBytes(typeTar)
	c.Response.Header.Set("Content-Disposition", `attachment; filename="ticketing-backup.tar"`)
	c.SetConnectionClose()
	request := edge.RequestID(c.RequestCtx)
	conn := c.Conn()
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer done()
		g.sendBackup(b, request, conn, w, func() {
			g.Audit(nil, slog.LevelWarn, "backup made", user, withKeys, slog.String("request", request))
		})
	})
	return nil
}

// sendBackup writes a backup to w and closes the backup. It runs in its own goroutine, while another copies w to the
// connection. It calls sent if the backup is complete.
func (g *Handlers) sendBackup(b edge.Backup, request string, conn net.Conn, w *bufio.Writer, sent func()) {
	defer func() {
		if r := recover(); r != nil {
			g.Log.Error("backup panicked", "request", request, "panic", fmt.Sprint(r), "stack", string(debug.Stack()))
			g.Metrics.Panics.Inc()
		}
	}()
	defer b.Close()
	defer context.AfterFunc(b.Context(), func() { _ = conn.Close() })() // unblocks a write to a stalled client
	err := b.WriteTar(chunkWriter{w})
	if err == nil {
		err = w.Flush()
	}
	if err != nil { // the status is already sent, so the client sees a truncated archive
		g.Log.Warn("backup interrupted", "request", request, "error", err.Error())
		return
	}
	sent()
}

// chunkWriter splits large writes, because the HTTP server copies each one.
type chunkWriter struct{ w *bufio.Writer }

func (p chunkWriter) Write(b []byte) (written int, _ error) {
	for chunk := range slices.Chunk(b, backupChunk) {
		n, err := p.w.Write(chunk)
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

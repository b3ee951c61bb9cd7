package cluster

import (
	"bufio"
	"context"
	"fmt"
	"log/slog"
	"net"
	"runtime/debug"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

const (
	BackupBegins = 30 * time.Second // for all shards to be frozen and looked at
	backupWrite  = time.Minute      // for one write to reach the connection
)

var typeTar = []byte("application/x-tar")

// Backup streams a backup as a tar.
func (g *Handlers) Backup(c *edge.Call) error {
	const op = "gateway.backup"
	recipient, err := c.Query("keys")
	if err != nil {
		return err
	}
	if g.Services.Backups == nil {
		return domain.Errorf(domain.Unavailable, "Backups are not available on this node.")
	}
	if c.IsHead() {
		c.SetContentTypeBytes(typeTar)
		return nil
	}
	done, err := g.WhileIn(c)
	if err != nil {
		return err
	}
	b, err := g.Services.Backups.BeginBackup(c.Context(), recipient)
	if err != nil {
		done()
		return domain.Wrap(op, err)
	}
	// The server's one deadline per reply would cut the backup: there is one per write instead.
	c.AuditDetail("keys", strconv.FormatBool(recipient != ""))
	err = c.SetWriteDeadline(time.Time{})
	if err == nil {
		err = c.AuditNow()
	}
	if err != nil {
		done()
		b.Close()
		return domain.Wrap(op, err)
	}
	g.Audit(c, slog.LevelWarn, "backup made", c.Who.User, slog.Bool("keys", recipient != ""))
	c.SetContentTypeBytes(typeTar)
	c.Response.Header.Set("Content-Disposition", `attachment; filename="ticketing-backup.tar"`)
	c.SetConnectionClose()
	request := edge.RequestID(c.RequestCtx)
	conn := c.Conn()
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer done()
		g.sendBackup(b, request, conn, w)
	})
	return nil
}

// sendBackup runs in a goroutine of its own, beside the one that carries what it writes to the connection.
func (g *Handlers) sendBackup(b edge.Backup, request string, conn net.Conn, w *bufio.Writer) {
	defer func() {
		if r := recover(); r != nil {
			g.Log.Error("backup panicked", "request", request, "panic", fmt.Sprint(r), "stack", string(debug.Stack()))
			g.Metrics.Panics.Inc()
		}
	}()
	defer b.Close()
	defer context.AfterFunc(b.Context(), func() { _ = conn.Close() })() // the client may not read
	err := b.WriteTar(&patientWriter{w, conn})
	if err == nil {
		err = w.Flush()
	}
	if err != nil { // the status is sent already; what the client has, has no end
		g.Log.Warn("backup interrupted", "request", request, "error", err.Error())
	}
}

// patientWriter gives every write to a connection a deadline of its own.
type patientWriter struct {
	w    *bufio.Writer
	conn net.Conn
}

func (p *patientWriter) Write(b []byte) (int, error) {
	if err := p.conn.SetWriteDeadline(time.Now().Add(backupWrite)); err != nil {
		return 0, err
	}
	return p.w.Write(b)
}

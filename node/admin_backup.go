package node

import (
	"context"
	"crypto/rand"
	"io"
	mathrand "math/rand/v2"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"ticketing/domain"
)

// The admin socket's paths for the two steps of an upgrade.
const (
	backupPath   = "/backup/archive"
	finalizePath = "/finalize-upgrade"
)

const archiveType = "application/x-tar"

// finalized is the response to finalizePath.
type finalized struct {
	Format int `json:"finalizedFormat"`
}

// routeUpgrade adds the routes with which the owner of the data directory backs up, and finalizes an upgrade.
func (n *Node) routeUpgrade(routes *http.ServeMux) {
	routes.HandleFunc("GET "+backupPath, n.sendBackup)
	routes.Handle("POST "+finalizePath, n.adminAction(n.finalizeUpgrade))
}

// localAudit returns the metadata of a command that carries the audit record of an action on the admin socket.
func (n *Node) localAudit(action string, details map[string]string) domain.Meta {
	now := n.opts.Now().UTC().Truncate(time.Millisecond)
	m := domain.Meta{ID: domain.NewCommandID(now, mathrand.Uint64()), At: now, Fresh: true}
	m.Audit = &domain.AuditRecord{
		ID:      m.ID,
		At:      now,
		Action:  action,
		Via:     domain.AuditViaLocal,
		Details: details,
		Salt:    []byte(rand.Text()),
	}
	return m
}

func (n *Node) finalizeUpgrade(r *http.Request) (any, error) {
	before := n.Format()
	format, err := n.RaiseFormat(r.Context(), domain.RaiseFormat{
		Meta: n.localAudit("cluster.upgrade", nil),
		By:   serverAdministrator(),
	})
	if err == nil && format != before {
		n.log.Warn("format raised", "via", domain.AuditViaLocal, "format", format)
	}
	return finalized{format}, err
}

func (n *Node) sendBackup(w http.ResponseWriter, r *http.Request) {
	if !n.healthStarted.Load() {
		http.Error(w, errStarting.Error(), http.StatusServiceUnavailable)
		return
	}
	b, err := n.beginLocalBackup(r.Context(), r.URL.Query().Get("keys"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	defer b.Close()

	// A client that has stopped reading must not keep the node from stopping.
	response := http.NewResponseController(w)
	defer context.AfterFunc(b.Context(), func() { _ = response.SetWriteDeadline(time.Now()) })()

	w.Header().Set("Content-Type", archiveType)
	if err := b.WriteTar(w); err != nil {
		n.log.Warn("backup failed", "via", domain.AuditViaLocal, "error", err)
		panic(http.ErrAbortHandler) // closes the connection, so that the client sees an incomplete response
	}
}

// beginLocalBackup returns a backup that the audit log has recorded. The caller must close it.
func (n *Node) beginLocalBackup(ctx context.Context, recipient string) (*runningBackup, error) {
	ctx, cancel := context.WithTimeout(ctx, adminActionTimeout)
	defer cancel()
	b, err := n.backups.begin(ctx, recipient)
	if err != nil {
		return nil, err
	}

	withKeys := recipient != ""
	m := n.localAudit("backup.create", map[string]string{"keys": strconv.FormatBool(withKeys)})
	if err := n.auditLog().AppendAudit(ctx, m); err != nil {
		b.Close()
		return nil, err
	}
	n.log.Warn("backup started", "via", domain.AuditViaLocal, "keys", withKeys)
	return b, nil
}

// BackupHere returns a backup of the server that runs in dir, as a tar archive. If recipient is an age public key, the
// backup includes the signing keys, encrypted for it.
func BackupHere(ctx context.Context, dir, recipient string) (io.ReadCloser, error) {
	response, err := requestAdminSocket(ctx, dir, http.MethodGet, backupPath+"?keys="+url.QueryEscape(recipient), nil)
	if err != nil {
		return nil, err
	}
	return response.Body, nil
}

// FinalizeUpgradeHere raises the cluster format through the server that runs in dir, and returns the format.
func FinalizeUpgradeHere(ctx context.Context, dir string) (int, error) {
	var result finalized
	err := callAdminSocket(ctx, dir, http.MethodPost, finalizePath, nil, &result)
	return result.Format, err
}

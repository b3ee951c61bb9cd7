package domain

import (
	"context"
	"time"
)

// Limits of imports.
const (
	// MaxImportUpload is the size limit of a file that is uploaded in the admin area, in bytes.
	MaxImportUpload = 15 << 20
	// ImportUploadTTL is how long an upload waits for its confirmation.
	ImportUploadTTL = 24 * time.Hour
	// ImportIdleTimeout is how long a client may send no rows before its import counts as interrupted.
	ImportIdleTimeout = 2 * time.Minute
)

// ImportState is the stage of an [Import].
type ImportState string

// The states of an import. One whose rows a client sends starts as ImportRunning.
const (
	ImportUploading   ImportState = "uploading"
	ImportPreviewing  ImportState = "previewing"
	ImportReady       ImportState = "ready" // the preview has finished, and the upload awaits confirmation
	ImportRunning     ImportState = "running"
	ImportInterrupted ImportState = "interrupted" // never stored: see [Import.StateAt]
	ImportDone        ImportState = "done"
	ImportUndoing     ImportState = "undoing"
	ImportUndone      ImportState = "undone"
	ImportFailed      ImportState = "failed" // never stored: the import or its undo ended with an Error
)

// Draft reports whether the import is an unconfirmed upload, which has created nothing.
func (s ImportState) Draft() bool {
	return s == ImportUploading || s == ImportPreviewing || s == ImportReady
}

// ImportCounts counts accounts, posts and comments.
type ImportCounts struct {
	Users    int `cbor:"1,keyasint,omitempty" json:"users"`
	Posts    int `cbor:"2,keyasint,omitempty" json:"posts"`
	Comments int `cbor:"3,keyasint,omitempty" json:"comments"`
}

// Add adds other to the counts.
func (c *ImportCounts) Add(other ImportCounts) {
	c.Users += other.Users
	c.Posts += other.Posts
	c.Comments += other.Comments
}

// Import is the record of one import. The users, posts and comments services mark what the import creates with its ID,
// in the same transaction, so that an undo finds exactly those records.
type Import struct {
	ID        ID          `cbor:"1,keyasint" json:"id"`
	State     ImportState `cbor:"2,keyasint" json:"state"`
	Name      string      `cbor:"3,keyasint,omitempty" json:"name"` // usually the file's
	Format    string      `cbor:"4,keyasint,omitempty" json:"format,omitempty"`
	Space     string      `cbor:"5,keyasint,omitempty" json:"space,omitempty"`
	Source    string      `cbor:"6,keyasint,omitempty" json:"source,omitempty"`
	By        ID          `cbor:"7,keyasint" json:"by"`
	CreatedAt time.Time   `cbor:"8,keyasint" json:"createdAt"`
	UpdatedAt time.Time   `cbor:"9,keyasint" json:"updatedAt"`

	Created ImportCounts `cbor:"10,keyasint,omitzero" json:"created"`
	Updated int          `cbor:"11,keyasint,omitempty" json:"updated"` // items of earlier imports that it changed
	Removed ImportCounts `cbor:"12,keyasint,omitzero" json:"removed"`  // by an undo
	// Progress is that of the server's current job, in percent.
	Progress int    `cbor:"13,keyasint,omitempty" json:"progress"`
	Error    string `cbor:"14,keyasint,omitempty" json:"error,omitempty"` // why the last job failed

	// Size is that of the uploaded file, or 0 if a client sends the rows. Options and Report are the gateway's JSON.
	Size    int    `cbor:"15,keyasint,omitempty" json:"-"`
	Options []byte `cbor:"16,keyasint,omitempty" json:"-"`
	Report  []byte `cbor:"17,keyasint,omitempty" json:"-"`
	// Lease is a fencing token. It grows when a node claims the job, and when the job is superseded.
	Lease uint64 `cbor:"18,keyasint,omitempty" json:"-"`
}

// HasJob reports whether the server is previewing, running or undoing the import in the background.
func (i *Import) HasJob() bool {
	return i.State == ImportPreviewing || i.State == ImportUndoing || (i.State == ImportRunning && i.Size > 0)
}

// StateAt returns the state to show at a time.
func (i *Import) StateAt(now time.Time) ImportState {
	if i.State == ImportRunning && i.Size == 0 && now.Sub(i.UpdatedAt) > ImportIdleTimeout {
		return ImportInterrupted
	}
	if i.Error != "" && (i.State == ImportDone || i.State == ImportUndone) {
		return ImportFailed
	}
	return i.State
}

// ImportAction is what a [ChangeImport] does.
type ImportAction uint8

// The actions. Their numbers are on the wire.
const (
	// ImportCount adds Counts and Updated. If the import is being undone or was undone, the undo starts over.
	ImportCount ImportAction = iota + 1
	// ImportFinish ends an import whose rows a client sends. If the import changed nothing, its record is deleted.
	ImportFinish
	// ImportConfigure sets a draft's Format, Space, Source and Options, and starts a preview.
	ImportConfigure
	// ImportConfirm starts to import a draft, if Lease is still that of the preview.
	ImportConfirm
	// ImportDiscard deletes a draft.
	ImportDiscard
	// ImportUndo stops the import and starts to undo it.
	ImportUndo
	// ImportClaim takes over the import's job. The reply has the new Lease.
	ImportClaim
	// ImportAdvance sets the job's Progress, and adds Counts to Removed. It needs the current Lease.
	ImportAdvance
	// ImportComplete ends the job with Report and Error. It needs the current Lease.
	ImportComplete
)

// ChangeImport changes an import. Each action documents the fields that it uses.
type ChangeImport struct {
	Meta     `cbor:"1,keyasint"`
	ID       ID           `cbor:"2,keyasint"`
	Action   ImportAction `cbor:"3,keyasint"`
	Lease    uint64       `cbor:"4,keyasint,omitempty"`
	Counts   ImportCounts `cbor:"5,keyasint,omitzero"`
	Updated  int          `cbor:"6,keyasint,omitempty"`
	Progress int          `cbor:"7,keyasint,omitempty"`
	Format   string       `cbor:"8,keyasint,omitempty"`
	Space    string       `cbor:"9,keyasint,omitempty"`
	Source   string       `cbor:"10,keyasint,omitempty"`
	Options  []byte       `cbor:"11,keyasint,omitempty"`
	Report   []byte       `cbor:"12,keyasint,omitempty"`
	Error    string       `cbor:"13,keyasint,omitempty"`
}

// ImportService stores the records of imports and their uploaded files. Callers check that the user is an operator.
// An action that the import's state does not allow is a Conflict.
type ImportService interface {
	// StartImport records an import. With a file, the record is a draft. Without one, an unfinished import with the
	// same name, format, space, source and user is resumed instead, and returned.
	StartImport(ctx context.Context, m Meta, record Import, file []byte) (Import, error)
	ChangeImport(ctx context.Context, c ChangeImport) (Import, error)
	Import(ctx context.Context, id ID) (Import, error)
	// Imports lists imports, newest first, without Options and Report. With pending, it lists only drafts and imports
	// that have a job.
	Imports(ctx context.Context, pending bool) ([]Import, error)
	// ImportFile returns the uploaded file, which is stored until the import ends.
	ImportFile(ctx context.Context, id ID) ([]byte, error)
}

// ImportUndoPlan says what undoing an import would do now.
type ImportUndoPlan struct {
	// Remove counts what would be deleted. Users is an upper bound: accounts that have other content are kept.
	Remove ImportCounts `json:"remove"`
	// KeptPosts is the number of imported posts that stay, because they have comments from members or other imports.
	KeptPosts int `json:"keptPosts"`
	// KeptComments is the number of those comments, and of replies to the import's comments on other posts.
	KeptComments int `json:"keptComments"`
}

// ImportUndoer deletes what an import created.
type ImportUndoer interface {
	PlanUndo(ctx context.Context, id ID) (ImportUndoPlan, error)
	// Remaining counts the records that the import created and no undo has deleted.
	Remaining(ctx context.Context, id ID) (ImportCounts, error)
	// Undo is idempotent, and safe to interrupt. It calls progress with what it has deleted since the last call, and
	// stops if that returns an error.
	Undo(ctx context.Context, id ID, progress func(percent int, removed ImportCounts) error) error
}

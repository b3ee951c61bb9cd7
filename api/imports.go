package api

// NewImport describes an import whose rows a client is about to send.
type NewImport struct {
	Name   string `json:"name"` // usually the file's
	Format string `json:"format,omitempty"`
	Source string `json:"source,omitempty"`
}
